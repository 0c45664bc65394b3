# Keeps the toolbox's builds of the commit guard, pgbaton's PostgreSQL module, up to date.
# shellcheck shell=bash

# ensure_commit_guard VERSION: builds the module for a version of PostgreSQL in the toolbox, unless it has been built from the same
# sources. With PGBATON_TOOLBOX=host nothing is installed, and this machine must have the module.
ensure_commit_guard() {
    local stamp=$toolbox/usr/lib/postgresql/$1/commit-guard-sources sources
    [[ $toolbox != / ]] || return 0
    sources=$(cat "$here"/commit-guard/{Makefile,install.sh,*.c} | sha256sum)
    [[ ! -e $stamp || $(<"$stamp") != "$sources" ]] || return 0
    add_packages "a C compiler, to build the commit guard" "gcc libc6-dev make" gcc make
    use_apt_proxy
    step "$cache/toolbox/added.log" "building the commit guard for PostgreSQL $1" \
        "$here/pgbaton" toolbox "$here/commit-guard/install.sh" "$1"
    echo "$sources" >"$stamp"
}
