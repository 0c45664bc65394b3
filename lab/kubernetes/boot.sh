# Runs inside a host: mounts its file systems and starts its servers.
# shellcheck shell=bash

# boot HOST: the host's init process.
boot() {
    local pid
    declare -A names
    cd "$state" || exit
    hostname "$1"
    mount --make-rshared /
    mount --bind "$logs/$1" /var/log
    mount --bind "$1/lib" /var/lib
    mount -t tmpfs tmpfs /run
    # The default of systemd, which containers inherit from containerd 2.
    ulimit -Sn 1024
    if [[ $1 == control ]]; then boot_control; else boot_node "$1"; fi
    while wait -n -p pid || [[ ${pid-} ]]; do
        echo "${names[$pid]} on $1 has exited: see $logs/$1/${names[$pid]}.log" >>ended
    done
}

serve() {
    "$@" &>>"/var/log/${1#./}.log" &
    names[$!]=${1#./}
}

# The kubelet exits if containerd is still recovering its containers, and relies on being restarted.
kubelet() {
    for _ in {1..20}; do command kubelet "$@" || sleep 1; done
}

boot_control() {
    serve socat UNIX-LISTEN:api.socket,unlink-early,fork TCP:$api:6443
    serve etcd --data-dir=/var/lib/etcd --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379 --unsafe-no-fsync
    serve kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$api --service-cluster-ip-range=10.96.0.0/16 \
        --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction --allow-privileged --enable-aggregator-routing \
        --client-ca-file=ca.crt --tls-cert-file=server.crt --tls-private-key-file=server.key \
        --service-account-issuer=https://kubernetes.default.svc --service-account-signing-key-file=server.key --service-account-key-file=server.crt \
        --kubelet-client-certificate=admin.crt --kubelet-client-key=admin.key --kubelet-preferred-address-types=InternalIP
    until curl -fsko /dev/null --noproxy '*' https://$api:6443/readyz || ! kill -0 $!; do sleep 0.3; done
    serve kube-controller-manager --kubeconfig=admin.kubeconfig --leader-elect=false --secure-port=0 --use-service-account-credentials \
        --service-account-private-key-file=server.key --root-ca-file=ca.crt --flex-volume-plugin-dir=/var/lib/volume-plugins
    serve kube-scheduler --kubeconfig=admin.kubeconfig --leader-elect=false --secure-port=0
}

boot_node() {
    local n setting
    n=$(number "$1")
    mount_cgroups
    # The kubelet would change these settings for the whole machine, so it gets files that already contain its values.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        mkdir -p "/run/sysctl/${setting%/*}"
        echo "${setting#*=}" >"/run/sysctl/${setting%=*}"
        mount --bind "/run/sysctl/${setting%=*}" "/proc/sys/${setting%=*}"
    done
    mkdir /run/network
    sed "s/NUMBER/$n/" network.conflist >/run/network/network.conflist

    serve containerd --config=containerd.toml
    serve kubelet --config=kubelet.yaml --kubeconfig="$1.kubeconfig" --node-ip="172.31.77.1$n" --node-labels="topology.kubernetes.io/zone=zone-$n"
    serve kube-proxy --kubeconfig=admin.kubeconfig --cluster-cidr=10.244.0.0/16 --bind-address="172.31.77.1$n" \
        --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
    serve ./agent.py
}
