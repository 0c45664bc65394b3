#!/usr/bin/env bash
# archive-test.sh PACKAGES: tests the command's archive (docs/start/check.md) against a real server, as an unprivileged user without Java.
# Also checks that each package format has the man pages and the shell completion. Runs in the toolbox, in its own network namespace.
set -euo pipefail
bin=/usr/lib/postgresql/17/bin
work=$(mktemp -d)
as() { setpriv --reuid="$1" --regid="$(id -g "$1")" --clear-groups -- env -i PATH=/usr/bin:/bin "${@:2}"; }
trap 'as postgres $bin/pg_ctl stop -s -m immediate -D "$work/data" || :; rm -rf "$work"' EXIT

# require_help_files PREFIX ZSH_DIRECTORY: fails unless the file list on standard input has the man pages and the completion scripts.
require_help_files() {
    local listed file
    listed=$(cat)
    for file in man/man1/pgbaton{,-options,-site-take}.1.gz bash-completion/completions/pgbaton "zsh/$2/_pgbaton"; do
        grep -qxF -- "$1/$file" <<<"$listed" || { echo "missing from a package: $1/$file" >&2; exit 1; }
    done
}

dpkg-deb --fsys-tarfile "$1"/pgbaton_*.deb | tar -t | require_help_files ./usr/share vendor-completions
rpm --dbpath "$work/rpm" --query --list --package "$1"/pgbaton-[0-9]*.rpm | require_help_files /usr/share site-functions
tar -tzf "$1"/pgbaton-[0-9]*.tar.gz | require_help_files ./usr/share site-functions
tar -tzf "$1"/pgbaton-command-*.tar.gz | require_help_files pgbaton-command/share site-functions

ip link set lo up
chmod 755 "$work"
install -d -o postgres "$work/data"
folder="$work/Jürgen's downloads"
mkdir "$folder"
tar -C "$folder" -xzf "$1"/pgbaton-command-*.tar.gz
ln -s "$folder/pgbaton-command/pgbaton" "$work/linked"
cd "$work"
as postgres $bin/initdb --no-sync --auth=trust -D data >/dev/null
as postgres $bin/pg_ctl start -s -D data -l data/log -o "-c unix_socket_directories="

for command in "$folder/pgbaton-command/pgbaton" ./linked; do
    said=$(as nobody "$command" check "host=localhost user=postgres") || :
    echo "$said"
    [[ $said == "If localhost died now, no known standby could take over"* ]]
done
