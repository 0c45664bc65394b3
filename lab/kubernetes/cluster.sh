# Creates and removes the cluster.
# shellcheck shell=bash

hosts() { cat "$state/hosts" 2>/dev/null || true; }
nodes() { hosts | grep -vx control; }

require_host() {
    [[ -e $state/hosts ]] || die "no cluster is running: start one with '$tool/kube up'"
    grep -qxF -- "${1-}" "$state/hosts" || die "unknown host '${1-}': the hosts are $(hosts | xargs)"
}

kubectl() {
    require_host control
    command kubectl --kubeconfig="$state/kubeconfig" "$@"
}

up() {
    local count=${1-3} host
    [[ $count == [1-9] ]] || die "the number of nodes must be 1 to 9, not '$count'"
    lock
    ! running control || die "a cluster is already running on this machine: remove it with '$tool/kube down'"
    install_all
    remove_all
    # A cluster that starts only in part is removed. Its logs are kept.
    trap remove_all EXIT
    prepare "$count"
    for host in $(hosts); do power_on "$host"; done
    load "$home"/images/*.tar
    for host in $(nodes); do await "$host" kubectl wait --timeout=5s --for=condition=Ready "node/$host"; done
    await "the API server" kubectl apply --server-side -f "$state/addons.yaml"
    await DNS kubectl rollout status --timeout=5s -n kube-system deployment/coredns
    trap - EXIT
    echo "$state/kubeconfig"
}

down() {
    lock
    remove_all
}

remove_all() {
    local host
    for host in $(hosts); do power_off "$host"; done
    ip netns del kube-switch 2>/dev/null || true
    rm -rf --one-file-system $state
}

prepare() {
    rm -rf "$logs"
    mkdir -p "$state/shared" "$logs"
    find "$tool/node" -maxdepth 1 -type f -exec cp -t "$state" {} +
    ln -s "$home/debian/usr/lib/cni" "$state/cni"
    cgroup_parents >"$state/cgroups"
    { echo control && seq -f node-%g "$1"; } >"$state/hosts"
    (make_certificates) &>"$logs/certificates.log"
    # Without br_netfilter, replies between two pods of one node bypass the address translation of Services.
    [[ -d /proc/sys/net/bridge ]] || modprobe br_netfilter || die "the kernel module br_netfilter is required, and could not be loaded"
    ip netns add kube-switch
    ip netns exec kube-switch sysctl -qw net.bridge.bridge-nf-call-iptables=0
    ip -n kube-switch link add switch up type bridge
}

load() {
    local archive node job jobs
    require_host control
    for archive; do
        jobs=()
        for node in $(nodes); do
            on "$node" ctr --namespace k8s.io images import - <"$archive" >/dev/null &
            jobs+=($!)
        done
        for job in "${jobs[@]}"; do wait "$job"; done
    done
}
