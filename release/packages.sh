#!/usr/bin/env bash
# packages.sh CHECKOUT VERSION TIME RUNTIME: packages the build output and the given Java runtime as deb, rpm and tar. Runs in the toolbox,
# and needs no network.
set -euo pipefail
cd -- "$1"
# shellcheck source=release/built.sh
. release/built.sh
# shellcheck source=release/glibc.sh
. release/glibc.sh
# shellcheck source=release/repository.sh
. release/repository.sh
version=$2
export SOURCE_DATE_EPOCH=$3
runtime=$4

out=target/packages
work=$PWD/$out/work
architecture=$(dpkg --print-architecture)
# The glibc version of RHEL 9. Debian 12 has 2.36, and Ubuntu 22.04 has 2.35.
newest_glibc=2.34
about="High availability for PostgreSQL"

say() { printf 'pgbaton: packages: %s\n' "$*" >&2; }

# needs PACKAGE: prints the glibc version that the package's files require. A version above $newest_glibc is an error, unless only the
# Java runtime needs it, as Debian's does; the package then declares that dependency.
needs() {
    local needed newer
    needed=$(glibc_of "$work/$1" | sort --version-sort)
    newer=$(awk -v most="${newest_glibc#2.}" 'substr($1, 3) + 0 > most' <<<"$needed")
    if [[ -n $newer ]]; then
        say "these files of $1 need a newer glibc than $newest_glibc, which RHEL 9 has (Debian 12: 2.36, Debian 13: 2.41):"
        sed 's/^/         /' <<<"$newer" >&2
        if grep -qv ' usr/lib/pgbaton/runtime/' <<<"$newer"; then
            say "no packages were built. Build the native executables on an older system, or remove them (SERVICE/target/*-runner) to package jars"
            exit 1
        fi
        say "the packages will install only on systems with that newer glibc. To avoid this, set PGBATON_JDK to Eclipse Temurin"
    fi
    tail -n 1 <<<"$needed" | cut -d' ' -f1
}

command_tree() {
    local to=$work/pgbaton/usr
    mkdir -p "$to/lib/pgbaton/cli" "$to/share/pgbaton" "$to/share/doc/pgbaton"
    cp -r packages/pgbaton/. "$work/pgbaton/"
    mv "$runtime" "$to/lib/pgbaton/runtime"
    cp -r cli/target/pgbaton-cli-*.jar cli/target/lib "$to/lib/pgbaton/cli/"
    install -m 755 share/pgbaton-{archive,hand-over} "$to/bin/"
    cp share/*.sql share/postgresql.conf share/cluster.schema.json "$to/share/pgbaton/"
    cp -r README.md CHANGELOG.md docs "$to/share/doc/pgbaton/"
    mkdir -p "$to/share/pgbaton/monitoring"
    cp -r monitoring/pgbaton.rules.yml monitoring/dashboards "$to/share/pgbaton/monitoring/"
    cp LICENSE "$to/share/doc/pgbaton/copyright"
}

# Runs a main class of the command on the packaged runtime.
run_packaged() {
    local home=$work/pgbaton/usr/lib/pgbaton
    "$home/runtime/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$home/cli/*:$home/cli/lib/*" "io.pgbaton.cli.$1" "${@:2}"
}

man_pages_and_completion() {
    local to=$work/pgbaton/usr/share
    mkdir -p "$to/man/man1" "$to/bash-completion/completions" "$to/zsh/site-functions"
    run_packaged ManPageWriter "$to/man/man1" "$version" "$(date --utc --date="@$SOURCE_DATE_EPOCH" +%F)"
    gzip -9 --no-name "$to/man/man1/"*.1
    run_packaged Main completion bash >"$to/bash-completion/completions/pgbaton"
    run_packaged Main completion zsh >"$to/zsh/site-functions/_pgbaton"
}

services_tree() {
    local to=$work/pgbaton-services/usr/lib/pgbaton/services
    mkdir -p "$to"
    cp -r packages/pgbaton-services/. "$work/pgbaton-services/"
    lay_out_services "$to" "${services[@]}"
    link_doubles "$to"
}

kafka_tree() {
    mkdir -p "$work/pgbaton-kafka/usr/lib/pgbaton"
    cp -r packages/pgbaton-kafka/. "$work/pgbaton-kafka/"
    cp -r lab/broker/target/lib "$work/pgbaton-kafka/usr/lib/pgbaton/kafka"
}

# guard_tree DIRECTORY: lays out the toolbox's builds of the commit guard. DIRECTORY followed by a version is that version's home.
guard_tree() {
    local major
    rm -rf "$work/pgbaton-commit-guard"
    for major in 15 16 17 18 19; do
        install -D -m 644 -t "$work/pgbaton-commit-guard/$1$major/lib" "/usr/lib/postgresql/$major/lib/pgbaton_commit_guard.so"
    done
}

# Prints the named maintainer script from packages/scripts, or a no-op if there is none.
script() {
    if [[ -e packages/scripts/$1 ]]; then cat "packages/scripts/$1"; else echo :; fi
}

deb() {
    local package=$1 depends=$2 control=$work/$1/DEBIAN
    mkdir "$control"
    {
        printf 'Package: %s\nVersion: %s\nArchitecture: %s\nSection: database\nPriority: optional\n' \
            "$package" "$version" "$architecture"
        printf 'Maintainer: the developers of pgbaton\nDepends: %s\n' "$depends"
        printf 'Installed-Size: %s\nDescription: %s\n' "$(du -sk "$work/$package" | cut -f1)" "$3"
    } >"$control/control"
    (cd "$work/$package" && find etc -type f -printf '/%p\n' 2>/dev/null) >"$control/conffiles" || rm "$control/conffiles"
    {
        echo '#!/bin/sh'
        script "$package.configure"
        # On an upgrade, dpkg passes the previous version as $2.
        printf 'if [ "$1" = configure ] && [ -n "$2" ]; then\n'
        script "$package.restart"
        echo 'fi'
    } >"$control/postinst"
    {
        printf '#!/bin/sh\n[ "$1" = remove ] || exit 0\n'
        script "$package.preremove"
    } >"$control/prerm"
    chmod 755 "$control"/p*
    find "$work/$package" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
    dpkg-deb --root-owner-group -Zzstd -z3 --build "$work/$package" "$out/${package}_${version}_$architecture.deb" >&2
    rm -r "$control"
}

rpm() {
    local package=$1 requires=$2 spec=$work/$1.spec
    {
        cat <<SPEC
Name: $package
Version: $version
Release: 1
Summary: $3
License: Apache-2.0
Requires: $requires
AutoReqProv: no
%global __os_install_post %{nil}
%global _build_id_links none
%description
$3
%install
cp -a $work/$package/. %{buildroot}/
%post
SPEC
        script "$package.configure"
        printf '%%posttrans\n'
        script "$package.restart"
        printf '%%preun\n[ "$1" = 0 ] || exit 0\n'
        script "$package.preremove"
        printf '%%files\n'
        (
            cd "$work/$package"
            find etc -type f -printf '%%config(noreplace) /%p\n' 2>/dev/null || :
            find usr \( -type f -o -type l \) -printf '"/%p"\n'
            find usr/lib/pgbaton usr/share/pgbaton usr/share/doc/pgbaton -type d -printf '%%dir "/%p"\n' 2>/dev/null || :
        )
    } >"$spec"
    rpmbuild -bb --quiet --define "_topdir $work/rpm" --define "_rpmdir $PWD/$out" --define '_buildhost localhost' \
        --define "_rpmfilename ${package}-$version.%{ARCH}.rpm" --define '_binary_payload w3.zstdio' \
        --define 'use_source_date_epoch_as_buildtime 1' --define 'clamp_mtime_to_source_date_epoch 1' "$spec" >&2
}

# Packs the command alone, for use without installation. Leaves out the AOT cache, which is not worth its size here.
command_archive() {
    local to=$work/pgbaton-command from=$work/pgbaton/usr
    mkdir -p "$to/share"
    cp -al "$from/share/"{man,bash-completion,zsh} "$to/share/"
    cp -al "$from/bin/pgbaton" "$from/lib/pgbaton/"{cli,runtime} "$from/share/doc/pgbaton/"* "$from/share/pgbaton/"*.sql "$to/"
    archive "pgbaton-command-$version-$architecture" pgbaton-command
}

# archive NAME ARGUMENT...: creates a reproducible tar archive.
archive() {
    tar --sort=name --mtime="@$SOURCE_DATE_EPOCH" --numeric-owner --owner=0 --group=0 -C "$work" -czf "$out/$1.tar.gz" "${@:2}"
}

rm -rf "$out"
mkdir -p "$work"
umask 022
say "bundling the Java runtime $("$runtime/bin/java" --version | head -n 1)"
command_tree
man_pages_and_completion
services_tree
kafka_tree
guard_tree usr/pgsql-
say "checking which glibc version the files need"
glibc=$(needs pgbaton)
glibc_services=$(needs pgbaton-services)
glibc_kafka=$(needs pgbaton-kafka)
glibc_guard=$(needs pgbaton-commit-guard)
command_archive
# Set the final modification times now: the JVM uses an AOT cache only if the jars' times are the same as when it was recorded.
find "$work" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
trees=$work/pgbaton-services:$work/pgbaton
record_aot services /usr/lib/pgbaton "$trees" /usr/lib/pgbaton/service "$work/pgbaton-services"
record_aot command /usr/lib/pgbaton "$trees" "$work/pgbaton/usr/bin/pgbaton" "$work/pgbaton"
about_services="$about: the services for monitoring, failover and pool routing"
about_kafka="A Kafka broker for pgbaton's events, for installations without one"
about_command="$about: the pgbaton command, and everything that a database host needs"
about_guard="$about: the module that guards commits in PostgreSQL 15 to 19"
rpm pgbaton-commit-guard "glibc >= $glibc_guard" "$about_guard"
guard_tree usr/lib/postgresql/
deb pgbaton-commit-guard "libc6 (>= $glibc_guard)" "$about_guard"
# Debian's zsh reads the completion functions of packages from vendor-completions; other systems use site-functions.
mv "$work/pgbaton/usr/share/zsh/"{site-functions,vendor-completions}
deb pgbaton "pgbaton-commit-guard (>= $version), libc6 (>= $glibc), zlib1g, libstdc++6" "$about_command"
mv "$work/pgbaton/usr/share/zsh/"{vendor-completions,site-functions}
deb pgbaton-services "pgbaton (= $version), adduser | systemd${glibc_services:+, libc6 (>= $glibc_services)}" "$about_services"
deb pgbaton-kafka "pgbaton-services${glibc_kafka:+, libc6 (>= $glibc_kafka)}" "$about_kafka"
rpm pgbaton "pgbaton-commit-guard >= $version, glibc >= $glibc, zlib, libstdc++" "$about_command"
rpm pgbaton-services "pgbaton = $version, shadow-utils${glibc_services:+, glibc >= $glibc_services}" "$about_services"
rpm pgbaton-kafka "pgbaton-services${glibc_kafka:+, glibc >= $glibc_kafka}" "$about_kafka"
archive "pgbaton-$version-$architecture" --transform='s,^pgbaton[^/]*,.,' pgbaton pgbaton-commit-guard pgbaton-services pgbaton-kafka
rm -rf "$work"
index_packages "$out"
(cd "$out" && du -h -- * | sed 's/^/         /' >&2)
