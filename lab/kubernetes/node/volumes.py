"""Provisions volumes: ReadWriteOnce on this node's disk, ReadWriteMany and zonal ones in a directory that all nodes share."""

import json
import os
import shutil

from api import NODE, PATHS, call

ZONE = "topology.kubernetes.io/zone"


def provide(claims, volumes):
    """Creates a volume for each claim whose first pod is scheduled here, and deletes released volumes."""
    served = {v["spec"]["claimRef"].get("uid") for v in volumes if "claimRef" in v["spec"]}
    for claim in claims:
        spec, meta = claim["spec"], claim["metadata"]
        chosen = meta.get("annotations", {}).get("volume.kubernetes.io/selected-node")
        kind = spec.get("storageClassName")
        if kind not in ("standard", "zonal") or chosen != NODE or "volumeName" in spec or meta["uid"] in served:
            continue
        if kind == "zonal":
            zone = json.load(call("GET", f"/api/v1/nodes/{NODE}"))["metadata"]["labels"][ZONE]
            directory, where = "/var/cache/pgbaton-kube/shared", {"key": ZONE, "operator": "In", "values": [zone]}
        elif "ReadWriteMany" in spec["accessModes"]:
            directory, where = "/var/cache/pgbaton-kube/shared", {"operator": "Exists"}
        else:
            directory, where = "/var/lib/volumes", {"operator": "In", "values": [NODE]}
        name = f"pvc-{meta['uid']}"
        os.makedirs(f"{directory}/{name}", exist_ok=True)
        volume = {
            "metadata": {"name": name, "annotations": {"pv.kubernetes.io/provisioned-by": "kube/volumes", "kube/made-on": NODE}},
            "spec": {
                "local": {"path": f"{directory}/{name}"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", **where}]}]}},
                "capacity": spec["resources"]["requests"],
                "accessModes": spec["accessModes"],
                "storageClassName": kind,
                "persistentVolumeReclaimPolicy": "Delete",
                "claimRef": {"kind": "PersistentVolumeClaim", "namespace": meta["namespace"], "name": meta["name"], "uid": meta["uid"]},
            },
        }
        call("POST", PATHS["volumes"], volume)
    for volume in volumes:
        spec, meta = volume["spec"], volume["metadata"]
        ours = meta.get("annotations", {}).get("kube/made-on") == NODE and "deletionTimestamp" not in meta
        if ours and volume["status"]["phase"] == "Released" and spec["persistentVolumeReclaimPolicy"] == "Delete":
            shutil.rmtree(spec["local"]["path"], ignore_errors=True)
            call("DELETE", f"{PATHS['volumes']}/{meta['name']}")
