#!/usr/bin/env bash
# install.sh VERSION: builds the commit guard, and installs it for that version of PostgreSQL. Runs in the toolbox and in the images' build.
set -euo pipefail
version=$1
home=/usr/lib/postgresql/$version
work=$(mktemp --directory /var/tmp/commit-guard.XXXXXX)
trap 'rm -rf -- "$work"' EXIT
# A copy, because the checkout may contain objects that were built for another version.
cp "$(dirname -- "$0")"/{Makefile,*.c} "$work"
cd "$work"

# Only the headers are unpacked, because the package depends on Clang and LLVM.
if [[ ! -d $("$home/bin/pg_config" --includedir-server) ]]; then
    mkdir -p lists/partial
    apt=(--option "Dir::State::lists=$work/lists" --option APT::Sandbox::User=root)
    apt-get "${apt[@]}" update --error-on=any
    apt-get "${apt[@]}" download "postgresql-server-dev-$version"
    dpkg-deb --fsys-tarfile ./*.deb | tar --extract --directory=/ ./usr/include
fi

# conda-forge builds PostgreSQL with its own compiler and library path, and with a glibc that still has this header.
touch xlocale.h
# Debugging information would contain the temporary directory's name, and so differ in each build.
make "PG_CONFIG=$home/bin/pg_config" CC=gcc COPT=-g0 LDFLAGS=-Wl,-z,relro,-z,now
# The file is replaced by renaming, because a server may have it loaded.
install --mode=644 pgbaton_commit_guard.so "$home/lib/pgbaton_commit_guard.new"
mv "$home/lib/pgbaton_commit_guard.new" "$home/lib/pgbaton_commit_guard.so"
