# Powers a host on and off, and connects it to the network.
# shellcheck shell=bash

number() { [[ $1 == control ]] && echo 0 || echo "${1#node-}"; }

running() { [[ -s $state/$1/pid && $(ip netns identify "$(<"$state/$1/pid")" 2>/dev/null) == "kube-$1" ]]; }

# on HOST COMMAND...
on() {
    running "$1" || die "$1 is powered off: start it with '$tool/kube start $1'"
    nsenter --all --target "$(<"$state/$1/pid")" -- "${@:2}"
}

power_on() {
    local host=$1
    ! running "$host" || return 0
    power_off "$host" # removes what a crash has left
    mkdir -p "$state/$host/lib" "$logs/$host"
    plug_in "$host"
    (
        join_cgroups "$host"
        exec setsid unshare --cgroup "$tool/kube" isolate "$host"
    ) &>>"$logs/$host/boot.log" </dev/null 9>&- &
    until pgrep -P $! -f "^/bin/bash .* boot $host$" >"$state/$host/pid"; do
        kill -0 $! 2>/dev/null || die "$host did not start: $(tail -n 1 "$logs/$host/boot.log")"
        sleep 0.1
    done
    if [[ $host == control ]]; then await "the API server" kubectl get --raw /readyz; else await "containerd on $host" on "$host" ctr version; fi
}

# isolate HOST: runs in the host's cgroup namespace, and boots the host in its other namespaces.
isolate() {
    delegate_cgroup "$1"
    # The only connection from this machine into the cluster's network.
    [[ $1 != control ]] || setsid -f socat "TCP-LISTEN:$api_port,bind=127.0.0.1,reuseaddr,fork" "UNIX-CONNECT:$state/api.socket"
    exec ip netns exec "kube-$1" unshare --mount --propagation slave --mount-proc --pid --fork --kill-child --ipc --uts "$tool/kube" boot "$1"
}

# The network link is removed first, so that no peer sees a connection close.
power_off() {
    ip -n kube-switch link del "$1" 2>/dev/null || true
    remove_cgroups "$1"
    ip netns del "kube-$1" 2>/dev/null || true
    rm -f "$state/$1/pid" "$state/ended"
}

# Host N has the address 172.31.77.1N, and its pods are in 10.244.N.0/24. There is no route out of the cluster.
plug_in() {
    local space=kube-$1 n other
    n=$(number "$1")
    ip netns add "$space"
    ip -n kube-switch link add "$1" up master switch type veth peer name eth0 address "02:00:00:00:00:1$n" netns "$space"
    ip -n "$space" link set lo up
    ip -n "$space" addr add "172.31.77.1$n/24" dev eth0
    ip -n "$space" link set eth0 up
    for other in $(seq 0 "$(nodes | wc -l)" | grep -vx "$n"); do
        # With static ARP entries, a host that is down is silent, as in a cloud, instead of "unreachable". A packet from
        # that host may have created a dynamic entry already.
        ip -n "$space" neigh replace "172.31.77.1$other" lladdr "02:00:00:00:00:1$other" dev eth0
        ip -n "$space" route add "10.244.$other.0/24" via "172.31.77.1$other"
    done
    [[ $1 != control ]] || return 0
    ip -n "$space" route add 10.96.0.0/16 via $api # kube-proxy rewrites these before they leave
    ip netns exec "$space" sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
}
