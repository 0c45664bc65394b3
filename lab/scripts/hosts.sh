# Runs Debian hosts on this machine, each booted with systemd in its own namespaces, to test what needs a whole system: packages, systemd
# units and playbooks. The hosts share one network, which is isolated from this machine's.
# shellcheck shell=bash
# shellcheck source=release/repository.sh
. "$here/release/repository.sh"

hosts_suite=trixie
# The packages of a freshly installed server.
hosts_base=(ca-certificates systemd systemd-sysv dbus openssh-server python3 python3-apt sudo iproute2 iputils-ping procps nftables locales)
# The packages that the playbooks install. The hosts get them from a local directory, because they have no internet access.
hosts_packages=(postgresql-17 postgresql-client-17 etcd-server etcd-client pgbouncer pgbackrest zstd keepalived chrony ssl-cert
    patroni python3-etcd pgpool2 iputils-arping socat haproxy repmgr postgresql-17-repmgr)
hosts_home=$cache/hosts
hosts_folder=$hosts_home/run
hosts_network=pgbaton-hosts

hosts() {
    local command=${1-}
    shift || :
    case $command in
    up) hosts_up "${1:-3}" "${2-}" ;;
    down) hosts_down ;;
    add) hosts_add ;;
    kill | start | reboot | poweroff) "host_$command" "$(host_named "${1-}")" ;;
    move) host_renew "$(host_named "${1-}")" "${2:?hosts move: the new address is missing}" && hosts_inventory >"$hosts_folder/inventory.ini" && hosts_await ;;
    renew) hosts_renew "${@:-}" ;;
    sh) host_sh "$(host_named "${1-}")" "${@:2}" ;;
    run) hosts_run "$@" ;;
    status) hosts_each host_status ;;
    newer) hosts_newer ;;
    test) exec bash "$here/lab/scripts/hosts-test.sh" "$here" "$@" ;;
    *) die "hosts: unknown command '$command'." "Commands: up [NUMBER [ROUNDTRIP|subnets]], add, down, status, test [CASE...], kill|start|reboot|poweroff HOST, renew HOST..., move HOST ADDRESS, sh HOST COMMAND, run COMMAND" ;;
    esac
}

# Succeeds if hosts can be booted here. In a container the disk may already be an overlay, which cannot hold another upper layer.
hosts_can_boot() {
    local tried=$hosts_home/layers tool
    for tool in ip ssh-keygen dpkg-deb nsenter; do
        command -v "$tool" >/dev/null || { say "cannot boot test hosts on this machine: the command '$tool' is missing" && return 1; }
    done
    mkdir -p "$tried"/{lower,upper,work,root}
    if unshare --mount mount -t overlay overlay -o "lowerdir=$tried/lower,upperdir=$tried/upper,workdir=$tried/work" "$tried/root"; then
        rm -rf "$tried"
    else
        rm -rf "$tried"
        say "cannot boot test hosts on this machine: $hosts_home cannot be the upper layer of an overlay file system"
        return 1
    fi
}

# hosts_up NUMBER [ROUNDTRIP]: boots the hosts. With a round-trip time such as 80ms, each host is in its own simulated region.
# With "subnets" instead, each is in its own subnet, and packets to a host that is down are dropped without an answer.
hosts_up() {
    local count=$1 apart=${2-} i subnet=0
    [[ $apart != subnets ]] || apart='' subnet=i
    [[ $count =~ ^[1-9]$ ]] || die "hosts up $count: the number of hosts must be 1 to 9."
    [[ -z $apart || $apart =~ ^[1-9][0-9]{0,3}ms$ ]] || die "hosts up $count $apart: the round-trip time must be in milliseconds, such as 80ms."
    [[ ! -e $hosts_folder ]] || die "the hosts are already running." "Remove them: ./pgbaton hosts down"
    hosts_images
    mkdir -p "$hosts_folder"
    echo "$hosts_image" >"$hosts_folder/image"
    hosts_index "$here/target/packages" "$hosts_folder/pgbaton"
    # Simulates storage that all hosts share.
    install -d -m 1777 "$hosts_folder/shared"
    ssh-keygen -q -t ed25519 -N '' -C pgbaton-hosts -f "$hosts_folder/key"
    ip netns add $hosts_network
    ip -n $hosts_network link add hosts type bridge
    ip -n $hosts_network address add 10.77.0.1/24 dev hosts
    ip -n $hosts_network link set hosts up
    ip -n $hosts_network link set lo up
    [[ -z $apart ]] || hosts_part "${apart%ms}"
    for ((i = 1; i <= count; i++)); do
        ((subnet == 0)) || hosts_subnet "$i"
        host_make "db$i" "10.77.$((subnet)).1$i"
        host_start "db$i"
    done
    mkdir -p "$hosts_folder/collections/ansible_collections/pgbaton"
    ln -s "$here/ansible" "$hosts_folder/collections/ansible_collections/pgbaton/cluster"
    hosts_inventory >"$hosts_folder/inventory.ini"
    hosts_ssh >"$hosts_folder/ssh_config"
    hosts_await
    say "hosts are running: $(hosts_names | tr '\n' ' ')"
    say "Ansible inventory: $hosts_folder/inventory.ini; use './pgbaton hosts run COMMAND' to run a command on the hosts' network"
}

# Routes traffic between the hosts through a TUN device that delays each packet. Traffic from this machine is not delayed.
hosts_part() {
    local classes=$here/lab/target/classes cgroup tries
    [[ -e $classes ]] || die "the lab module, which simulates the delay between regions, is not built." "Build it: ./pgbaton mvn -q -Dquick package"
    echo "$1" >"$hosts_folder/apart"
    ip -n $hosts_network tuntap add dev far mode tun
    hosts_set all forwarding 1
    hosts_set all rp_filter 0
    hosts_set far rp_filter 0
    ip -n $hosts_network link set far up
    ip -n $hosts_network route add 10.77.0.0/24 dev far table 100
    cgroup=$(host_cgroup far)
    mkdir -p "$cgroup"
    (
        echo $BASHPID >"$cgroup/cgroup.procs"
        network=hosts
        enter setsid --fork java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp "$classes" \
            io.pgbaton.lab.distance.DelayLine far $(($1 * 500000)) >"$hosts_folder/far.log" 2>&1 </dev/null
    )
    for ((tries = 0; tries < 200; tries++)); do
        [[ $(ip -n $hosts_network -o link show dev far) != *LOWER_UP* ]] || return 0
        sleep 0.1
    done
    die "the simulated link between the regions did not start." "See $hosts_folder/far.log"
}

hosts_subnet() {
    : >"$hosts_folder/routed"
    hosts_set all forwarding 1
    hosts_set all send_redirects 0
    hosts_set hosts send_redirects 0
    ip -n $hosts_network address add "10.77.$1.1/24" dev hosts
}

hosts_set() { ip netns exec $hosts_network sh -c "echo $3 >/proc/sys/net/ipv4/conf/$1/$2"; }

# Boots one more host and adds it to the inventory.
hosts_add() {
    local number
    number=$(($(hosts_names | wc -l) + 1))
    host_make "db$number" "10.77.0.1$number"
    host_start "db$number"
    hosts_inventory >"$hosts_folder/inventory.ini"
    hosts_await
}

hosts_names() { find "$hosts_folder" -mindepth 2 -maxdepth 2 -name address -printf '%P\n' 2>/dev/null | sed 's,/.*,,' | sort; }

hosts_each() {
    local name
    for name in $(hosts_names); do "$1" "$name"; done
}

# Creates the root file system that all hosts start from, and their package directory, unless they exist.
hosts_images() {
    local stamp new
    stamp=$(printf '%s\n' "$hosts_suite" "${hosts_base[@]}" -- "${hosts_packages[@]}" | sha256sum | cut -c1-12)
    hosts_image=$hosts_home/$stamp
    [[ ! -e $hosts_image/packages/Packages ]] || return 0
    mkdir -p "$hosts_home"
    rm -rf --one-file-system -- "$hosts_home"/*.new
    new=$hosts_image.new
    mkdir -p "$new"
    local log=$hosts_home/setup.log
    : >"$log"
    ensure_debootstrap "$log"
    use_apt_proxy
    step "$log" "installing Debian 13 for the hosts (once, about two minutes)" \
        debootstrap --variant=minbase --include="$(printf '%s,' "${hosts_base[@]}")" "$hosts_suite" "$new/root"
    # shellcheck disable=SC2016 # expands in the chroot
    step "$log" "downloading the packages for the hosts (once)" \
        chroot "$new/root" sh -ec 'apt-get update && apt-get install -y --no-install-recommends --download-only "$@"' - "${hosts_packages[@]}"
    rm -f "$new/root"/etc/machine-id "$new/root"/etc/ssh/ssh_host_* "$new/root"/etc/apt/sources.list "$new/root"/etc/apt/sources.list.d/*
    : >"$new/root/etc/machine-id"
    hosts_index "$new/root/var/cache/apt/archives" "$new/packages"
    rm -rf "$new/root"/var/cache/apt/archives/*.deb "$new/root"/var/lib/apt/lists/*
    mv "$new" "$hosts_image"
}

# hosts_index FROM TO: copies the deb packages in FROM to TO, and makes TO an apt repository.
hosts_index() {
    local from=$1 to=$2
    compgen -G "$from/*.deb" >/dev/null || die "no packages were found in $from." "Build them: ./pgbaton packages"
    mkdir -p "$to"
    cp "$from"/*.deb "$to/"
    index_packages "$to"
}

# Rebuilds the packages with a higher version number, so that there is something to upgrade to.
hosts_newer() {
    local deb name tree=$hosts_folder/newer
    mkdir "$tree"
    for deb in "$hosts_folder"/pgbaton/pgbaton*.deb "$(<"$hosts_folder/image")"/packages/postgresql-17_*.deb; do
        name=$(dpkg-deb --field "$deb" Package)
        dpkg-deb --raw-extract "$deb" "$tree/$name"
        # pgbaton's packages depend on each other's exact version.
        sed -i -E 's/^(Version: .*)/\1+newer/; s/^(Depends: .*pgbaton \(= [^)]+)\)/\1+newer)/' "$tree/$name/DEBIAN/control"
        dpkg-deb -Zzstd -z1 --build "$tree/$name" "$tree/$name.deb" >/dev/null
    done
    hosts_index "$tree" "$hosts_folder/pgbaton"
    rm -r "$tree"
}

hosts_inventory() {
    local name
    echo '[pgbaton]'
    for name in $(hosts_names); do
        echo "$name ansible_host=$(<"$hosts_folder/$name/address")$([[ ! -e $hosts_folder/apart ]] || echo " region=$name")"
    done
    echo '[pgbaton:vars]'
    # A shared address cannot move between regions or subnets.
    if [[ -e $hosts_folder/apart ]]; then
        echo "etcd_heartbeat=$(($(<"$hosts_folder/apart") * 5 / 4))"
    elif [[ ! -e $hosts_folder/routed ]]; then
        echo 'pgbaton_shared_address=10.77.0.10/24'
    fi
    echo "pgbaton_backups={'repo1-path': '/srv/shared'}"
    echo "pgbaton_apt_sources=['deb [trusted=yes] file:/srv/packages ./']"
    echo "pgbaton_packages=$hosts_folder/pgbaton"
}

hosts_ssh() {
    printf '%s\n' 'Host *' '  User root' "  IdentityFile $hosts_folder/key" '  StrictHostKeyChecking no' \
        '  UserKnownHostsFile /dev/null' '  LogLevel ERROR' '  ControlMaster auto' '  ControlPersist 60s' "  ControlPath $hosts_folder/%h"
}

# Runs a command in the toolbox, on the hosts' network, with Ansible configured for them.
hosts_run() {
    ensure_test_packages
    network=hosts
    enter env "ANSIBLE_SSH_ARGS=-F $hosts_folder/ssh_config" "ANSIBLE_INVENTORY=$hosts_folder/inventory.ini" \
        "ANSIBLE_COLLECTIONS_PATH=$hosts_folder/collections" ANSIBLE_RETRY_FILES_ENABLED=no ANSIBLE_PIPELINING=yes "$@"
}

# host_sh HOST COMMAND...: runs a command on a host as root.
host_sh() {
    local name=$1 first
    shift
    first=$(head -n 1 "$(host_cgroup "$name")/init.scope/cgroup.procs" 2>/dev/null) || die "$name is down." "Start it: ./pgbaton hosts start $name"
    nsenter --all --target "$first" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 "$@"
}

host_named() {
    [[ -n $1 && -e $hosts_folder/$1/address ]] || die "unknown host '$1'." "Hosts: $(hosts_names | tr '\n' ' ')"
    echo "$1"
}

host_make() {
    local name=$1 home=$hosts_folder/$1
    mkdir -p "$home"/{upper,work,root}
    mkdir -p "$home/upper/root/.ssh" "$home/upper/srv"/{packages,pgbaton,shared} "$home/upper/etc"/{ssh,systemd/system}
    ssh-keygen -A -f "$home/upper" >/dev/null
    echo "$name" >"$home/upper/etc/hostname"
    # The host uses this machine's kernel, and must not load modules.
    ln -s /dev/null "$home/upper/etc/systemd/system/systemd-modules-load.service"
    install -m 600 "$hosts_folder/key.pub" "$home/upper/root/.ssh/authorized_keys"
    chmod 700 "$home/upper/root/.ssh"
    echo "$2" >"$home/address"
    ip netns add "pgbaton-$name"
    ip -n $hosts_network link add "$name" type veth peer name eth0 netns "pgbaton-$name"
    if [[ -e $hosts_folder/apart ]]; then
        host_part "$name" "$2"
    else
        ip -n $hosts_network link set "$name" master hosts up
    fi
    ip -n "pgbaton-$name" address add "$2/24" dev eth0
    ip -n "pgbaton-$name" link set eth0 up
    ip -n "pgbaton-$name" link set lo up
    # Clear the ARP cache, because another host may have had this address.
    ip -n $hosts_network neighbour flush dev hosts
    [[ -e $hosts_folder/routed ]] || return 0
    ip -n "pgbaton-$name" route add 10.77.0.0/16 via "${2%.*}.1"
    # With a permanent entry, the router never reports the host as unreachable.
    ip -n $hosts_network neighbour replace "$2" dev hosts lladdr "$(ip netns exec "pgbaton-$name" cat /sys/class/net/eth0/address)"
}

# Connects a host through the delaying device. Proxy ARP answers for the other hosts, so that its packets to them are routed there.
host_part() {
    hosts_set "$1" rp_filter 0
    hosts_set "$1" proxy_arp 1
    ip netns exec $hosts_network sh -c "echo 0 >/proc/sys/net/ipv4/neigh/$1/proxy_delay"
    ip -n $hosts_network link set "$1" up
    ip -n $hosts_network route add "$2/32" dev "$1"
    # An earlier host with the same name may have left this rule.
    ip -n $hosts_network rule delete iif "$1" lookup 100 2>/dev/null || :
    ip -n $hosts_network rule add iif "$1" lookup 100
}

host_cgroup() { echo "$(cgroup_root)/pgbaton-hosts/$1"; }

host_start() {
    local name=$1 cgroup
    cgroup=$(host_cgroup "$name")
    ! grep -q 'populated 1' "$cgroup/cgroup.events" 2>/dev/null || return 0
    [[ ! -e $hosts_folder/routed ]] || ip -n $hosts_network link set "$name" master hosts
    # Recreate the cgroup: one that was killed may also kill the next process started in it.
    find "$cgroup" -depth -type d -delete 2>/dev/null || :
    mkdir -p "$cgroup"
    (
        echo $BASHPID >"$cgroup/cgroup.procs"
        exec setsid --fork nsenter "--net=/run/netns/pgbaton-$name" \
            unshare --mount --uts --ipc --pid --cgroup --fork --kill-child --propagation private \
            bash "$here/lab/scripts/boot.sh" "$(<"$hosts_folder/image")" "$hosts_folder" "$name" >>"$hosts_folder/$name/console.log" 2>&1 </dev/null
    )
}

# Kills all processes of a host at once, like a power failure.
host_kill() {
    [[ ! -e $hosts_folder/routed ]] || ip -n $hosts_network link set "$1" nomaster
    echo 1 >"$(host_cgroup "$1")/cgroup.kill"
    # The host's network namespace survives, and would keep answering for a shared address.
    ip -n "pgbaton-$1" -4 address flush dev eth0 secondary
}

# Shuts a host down in an orderly way.
host_poweroff() {
    host_sh "$1" systemctl poweroff || :
    while grep -q 'populated 1' "$(host_cgroup "$1")/cgroup.events"; do sleep 0.05; done
    host_kill "$1"
}

host_reboot() {
    host_poweroff "$1"
    host_start "$1"
    hosts_await "$1"
}

# host_renew HOST [ADDRESS]: replaces a host with a freshly installed one that has the same name, and by default the same address.
host_renew() {
    local home=$hosts_folder/$1 address
    address=${2-$(<"$home/address")}
    host_end "$1"
    rm -rf --one-file-system -- "$home"
    host_make "$1" "$address"
    host_start "$1"
}

hosts_renew() {
    local name
    for name in "$@"; do host_renew "$(host_named "$name")"; done
    hosts_await
}

# Kills a host and removes its cgroup and network, but keeps its files.
host_end() {
    local cgroup
    cgroup=$(host_cgroup "$1")
    host_kill "$1" 2>/dev/null || :
    while grep -q 'populated 1' "$cgroup/cgroup.events" 2>/dev/null; do sleep 0.05; done
    find "$cgroup" -depth -type d -delete 2>/dev/null || :
    ip -n $hosts_network link delete "$1" 2>/dev/null || :
    ip netns delete "pgbaton-$1" 2>/dev/null || :
}

host_status() {
    printf '%-6s %-15s %s\n' "$1" "$(<"$hosts_folder/$1/address")" \
        "$(grep -q 'populated 1' "$(host_cgroup "$1")/cgroup.events" && echo up || echo down)"
}

hosts_await() {
    local name tries
    for name in ${1:-$(hosts_names)}; do
        for ((tries = 0; tries < 300; tries++)); do
            # shellcheck disable=SC2310 # fails until the host has booted
            ! (host_sh "$name" systemctl --quiet is-active ssh) 2>/dev/null || continue 2
            sleep 0.2
        done
        die "$name did not finish booting." "Console log: $hosts_folder/$name/console.log"
    done
}

hosts_down() {
    hosts_each host_end
    [[ ! -e $hosts_folder/apart ]] || host_end far
    ip netns delete $hosts_network 2>/dev/null || :
    rm -rf --one-file-system -- "$hosts_folder"
    say "the hosts have been removed"
}
