#!/usr/bin/env bash
# unprivileged-test.sh CHECKOUT: runs the demo as an ordinary user with an empty cache, beside a PostgreSQL that listens on all addresses,
# and checks that it leaves no process and no shared memory behind. Uses a copy of the checkout and its build output. Needs root.
set -euo pipefail
here=$1
# shellcheck source=all.sh
. "$here/lab/scripts/all.sh"

# The system user games exists on every Debian, and runs nothing.
user=games
as_user=(setpriv "--reuid=$user" "--regid=$(id -g $user)" --clear-groups --)

# The second part, in new network, IPC and mount namespaces.
run_demo() {
    local home=$1 programs
    ip link set lo up
    mount -t tmpfs -o mode=1777 none /dev/shm
    programs=$(compgen -G "$home/.cache/pgbaton/programs/servers-*/usr/lib/postgresql/17/bin")
    in_home "$home" "$programs/initdb" --no-sync --pgdata=own >/dev/null
    in_home "$home" "$programs/pg_ctl" --pgdata=own --log=own.log --options="-c listen_addresses=* -k ''" --wait start
    # shellcheck disable=SC2064 # the paths must expand now
    trap "in_home '$home' '$programs/pg_ctl' --pgdata=own --mode=immediate stop" EXIT
    in_home "$home" env PGHOST=127.0.0.1 PGPORT=5432 'a clone/lab/scripts/demo-test.sh' "$home/a clone"
    trap - EXIT
    in_home "$home" "$programs/pg_ctl" --pgdata=own --wait stop
    ! pgrep --list-full --uid $user --runstates R,S,D,T || die "the demo has left these processes behind."
    [[ -z $(ls /dev/shm) && $(wc -l </proc/sysvipc/shm) == 1 ]] || die "the demo has left shared memory behind."
}

# in_home HOME COMMAND...: runs a command as the user.
in_home() { "${as_user[@]}" env -i -C "$1" "HOME=$1" PATH=/usr/bin:/bin LANG=C.UTF-8 ${http_proxy:+"http_proxy=$http_proxy"} "${@:2}"; }

if (($# == 2)); then
    run_demo "$2"
    exit
fi

home=$(mktemp -d /var/tmp/pgbaton-user.XXXXXX)
trap 'rm -rf --one-file-system -- "$home"' EXIT
mkdir "$home/a clone"
tar -C "$here" --format=posix --exclude=./.git --exclude=./target --exclude=./operator/target -cf - . | tar -C "$home/a clone" -xf -
install -D /dev/null "$home/a clone/target/.built"
chown -R $user "$home"
# The network namespace has no route to Debian's mirror, so this part of the demo runs first. It also unpacks a JDK, whichever the machine has.
# shellcheck disable=SC2016 # expands in the inner shell
in_home "$home" bash -ec 'here=$1 && . "$here/lab/scripts/all.sh" && in_parallel ensure_unpacked_servers unpack_jdk' - "$home/a clone"
sed -i 's,/usr/lib/jvm/\*,,; s,command -v javac,false,' "$home/a clone/lab/scripts/jdk.sh"
unshare --net --ipc --mount "$0" "$here" "$home"
