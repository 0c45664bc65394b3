"""Translates NetworkPolicies into nftables rules for this node."""

from api import NODE


def selects(selector, thing):
    labels = thing["metadata"].get("labels") or {}

    def holds(e):
        value, values = labels.get(e["key"]), e.get("values") or []
        return {"In": value in values, "NotIn": value not in values, "Exists": value is not None, "DoesNotExist": value is None}[e["operator"]]

    wanted = (selector.get("matchLabels") or {}).items()
    return all(labels.get(k) == v for k, v in wanted) and all(map(holds, selector.get("matchExpressions") or []))


def address(pod):
    return pod["status"]["podIP"]


def peers(entries, side, space, pods, namespaces):
    """Yields pairs of a match on the peer's address and the pods that it covers."""
    if not entries:
        yield "", pods
    for entry in entries or []:
        if block := entry.get("ipBlock"):
            if ":" not in block["cidr"]:
                yield " ".join([f"ip {side} {block['cidr']}", *(f"ip {side} != {b}" for b in block.get("except") or [])]), pods
            continue
        chosen = {n["metadata"]["name"] for n in namespaces if selects(entry["namespaceSelector"], n)} if "namespaceSelector" in entry else {space}
        found = [p for p in pods if p["metadata"]["namespace"] in chosen and selects(entry.get("podSelector") or {}, p)]
        if found:
            yield f"ip {side} {{ {', '.join(map(address, found))} }}", found


def ports(entries, targets):
    """Yields matches on the port. A named port is looked up in the target pods."""
    if not entries:
        yield ""
    for entry in entries or []:
        protocol, port = entry["protocol"].lower(), entry.get("port")
        if port is None:
            yield f"meta l4proto {protocol}"
        elif isinstance(port, int):
            yield f"{protocol} dport {port}" + (f"-{entry['endPort']}" if "endPort" in entry else "")
        else:
            for pod in targets:
                named = [p["containerPort"] for c in pod["spec"]["containers"] for p in c.get("ports") or [] if p.get("name") == port]
                yield from (f"ip daddr {address(pod)} {protocol} dport {n}" for n in named)


def ruleset(pods, namespaces, policies):
    """Returns a table with a chain for each local pod and direction that a policy selects. Other traffic of these pods is dropped."""
    pods = [p for p in pods if "podIP" in p["status"] and not p["spec"].get("hostNetwork") and p["status"]["phase"] in ("Pending", "Running")]
    chains, jumps = [], {"Egress": [], "Ingress": []}
    for direction, own, other, key in ("Egress", "saddr", "daddr", "to"), ("Ingress", "daddr", "saddr", "from"):
        for pod in (p for p in pods if p["spec"]["nodeName"] == NODE):
            space, rules = pod["metadata"]["namespace"], []
            chosen = [p["spec"] for p in policies if p["metadata"]["namespace"] == space and selects(p["spec"].get("podSelector") or {}, pod)]
            chosen = [spec for spec in chosen if direction in spec["policyTypes"]]
            for rule in (r for spec in chosen for r in spec.get(direction.lower()) or []):
                for peer, found in peers(rule.get(key), other, space, pods, namespaces):
                    rules += [f"{peer} {port} return" for port in ports(rule.get("ports"), [pod] if direction == "Ingress" else found)]
            if chosen:
                chains += [f"chain {direction}-{address(pod)} {{", *rules, "drop", "}"]
                jumps[direction].append(f"ip {own} {address(pod)} jump {direction}-{address(pod)}")
    # Pods reach their own node through "input", all else through "forward".
    for hook, rules in ("forward", jumps["Egress"] + jumps["Ingress"]), ("input", jumps["Egress"]):
        chains += [f"chain {hook} {{", f"type filter hook {hook} priority -5", "ct state established,related accept", *rules, "}"]
    return "\n".join(["table inet policies", "delete table inet policies", "table inet policies {", *chains, "}", ""])
