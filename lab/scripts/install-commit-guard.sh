#!/usr/bin/env bash
# install-commit-guard.sh SOURCES VERSION: builds the commit guard, and installs it for that version of PostgreSQL. Runs in the toolbox.
set -euo pipefail
sources=$1 version=$2
home=/usr/lib/postgresql/$version
work=$(mktemp --directory /var/tmp/commit-guard.XXXXXX)
trap 'rm -rf -- "$work"' EXIT
cd "$work"
# A copy, because the checkout may contain objects that were built for another version.
cp "$sources"/{Makefile,*.c} .

# Only the headers are unpacked, because the package depends on Clang and LLVM.
if [[ ! -d $("$home/bin/pg_config" --includedir-server) ]]; then
    mkdir -p lists/partial
    apt=(--option "Dir::State::lists=$work/lists" --option APT::Sandbox::User=root)
    apt-get "${apt[@]}" update --error-on=any
    apt-get "${apt[@]}" download "postgresql-server-dev-$version"
    dpkg-deb --fsys-tarfile ./*.deb | tar --extract --directory=/ ./usr/include
fi

# conda-forge builds PostgreSQL with its own compiler, and with a glibc that still has this header.
touch xlocale.h
make "PG_CONFIG=$home/bin/pg_config" CC=gcc
# The file is replaced by renaming, because a server may have it loaded.
install --mode=755 pgbaton_commit_guard.so "$home/lib/pgbaton_commit_guard.new"
mv "$home/lib/pgbaton_commit_guard.new" "$home/lib/pgbaton_commit_guard.so"
