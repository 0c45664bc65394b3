#!/usr/bin/env bash
# boot.sh IMAGE RUN NAME: boots one host for "./pgbaton hosts". Must be started in new mount, PID, UTS, IPC, cgroup and network namespaces;
# its mounts disappear with them.
set -euo pipefail
image=$1 run=$2 name=$3
root=$run/$name/root

hostname "$name"
mount -t overlay overlay -o "lowerdir=$image/root,upperdir=$run/$name/upper,workdir=$run/$name/work" "$root"
cd "$root"
mount -t proc proc proc
# Kernel settings are shared with this machine, so they are read-only. Only the network settings belong to the host.
mount --bind proc/sys proc/sys
mount --bind proc/sys/net proc/sys/net
mount -o remount,bind,ro proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 none sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs run
mount -t tmpfs -o mode=1777 tmpfs tmp
mount -t tmpfs -o mode=755 tmpfs dev
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
mount -t tmpfs -o mode=1777 tmpfs dev/shm
for device in null zero full random urandom tty; do
    : >"dev/$device"
    mount --bind "/dev/$device" "dev/$device"
done
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
ln -s fd/0 dev/stdin
ln -s fd/1 dev/stdout
ln -s fd/2 dev/stderr
mount --bind "$image/packages" srv/packages
mount --bind "$run/pgbaton" srv/pgbaton
mount --bind "$run/shared" srv/shared
mkdir -p mnt/old
pivot_root . mnt/old
umount --lazy /mnt/old
# Drop CAP_SYS_TIME, so that the host cannot set this machine's clock.
exec setpriv --bounding-set=-sys_time env -i container=pgbaton PATH=/usr/sbin:/usr/bin:/sbin:/bin /sbin/init
