# Installs Kubernetes from conda-forge and the container runtime from Debian, and builds the images that every cluster needs.
# shellcheck shell=bash

conda_packages=(kubernetes-{server,node,client}'=1.34' 'etcd=3.4' 'coredns=1.8')
# These are unpacked in the cache. Installing them would start a service, and conflict with Docker's packages.
unpacked_packages=(containerd runc containernetworking-plugins catatonit)
machine_packages=(iptables nftables conntrack iproute2 procps openssl curl jq socat python3 libseccomp2)

install_all() {
    local wanted="${conda_packages[*]} ${unpacked_packages[*]}" log=$home/install.log
    command -v apt-get >/dev/null || die "the Kubernetes lab requires Debian or Ubuntu: apt-get was not found"
    mkdir -p "$home/images"
    install_machine_packages "$log"
    [[ $(cat "$home/installed" 2>/dev/null) != "$wanted" ]] || return 0
    command -v micromamba >/dev/null || die "Kubernetes is installed with micromamba, which is not on the PATH: see https://mamba.readthedocs.io"
    say "installing $wanted in $home (once, 1 GB)"
    rm -rf "$home"/{programs,debian,installed}
    micromamba create --yes --prefix "$home/programs" --override-channels --channel conda-forge "${conda_packages[@]}" &>>"$log" </dev/null ||
        die "micromamba failed: see $log"
    unpack_packages "$log"
    make_images
    echo "$wanted" >"$home/installed"
}

# run_apt LOG ARGUMENT...: retries once with fresh package lists.
run_apt() {
    { apt-get "${@:2}" || { apt-get update && apt-get "${@:2}"; }; } &>>"$1" </dev/null || die "apt-get failed: see $1"
}

install_machine_packages() {
    local installed
    installed=$(dpkg-query -Wf '${db:Status-Status}\n' "${machine_packages[@]}" 2>/dev/null | grep -cx installed) || true
    ((installed < ${#machine_packages[@]})) || return 0
    say "installing ${machine_packages[*]} on this machine"
    DEBIAN_FRONTEND=noninteractive run_apt "$1" install -y --no-install-recommends --no-upgrade "${machine_packages[@]}"
}

unpack_packages() (
    mkdir "$home/debian"
    cd "$home/debian" || exit
    run_apt "$1" download "${unpacked_packages[@]}"
    for package in ./*.deb; do dpkg --extract "$package" .; done
    rm ./*.deb
)

make_images() (
    root=$(mktemp -d)
    trap 'rm -rf "$root"' EXIT
    mkdir "$root"/{pause,coredns}
    cp "$home/debian/usr/bin/catatonit" "$root/pause"
    cp "$home/programs/bin/coredns" "$root/coredns"
    image "$root/pause" kube/pause:1 "$home/images/pause.tar" /catatonit -P
    image "$root/coredns" kube/coredns:1 "$home/images/coredns.tar" /coredns
)

# image DIRECTORY NAME:TAG ARCHIVE ENTRYPOINT...: packs a directory as an image with one layer.
image() (
    parts=$(mktemp -d "$3.XXXXXX")
    trap 'rm -rf "$parts"' EXIT
    tar -C "$1" --numeric-owner --sort=name -cf "$parts/layer.tar" .
    jq -n --arg layer "$(sha256sum <"$parts/layer.tar" | cut -d' ' -f1)" --arg machine "$(dpkg --print-architecture)" --args '{
        architecture: $machine, os: "linux", rootfs: {type: "layers", diff_ids: ["sha256:" + $layer]},
        config: {Entrypoint: $ARGS.positional, Env: ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]}
    }' -- "${@:4}" >"$parts/config.json"
    jq -n --arg name "$2" '[{Config: "config.json", RepoTags: [$name], Layers: ["layer.tar"]}]' >"$parts/manifest.json"
    tar -C "$parts" -cf "$3" manifest.json config.json layer.tar
)
