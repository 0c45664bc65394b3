#!/usr/bin/env bash
# unstable-postgres.sh VERSION: installs a version of PostgreSQL from Debian's unstable or experimental suite. Runs in the toolbox.
# Those packages need a newer C library than the toolbox has, so the programs get their own copies of all libraries.
set -euo pipefail
version=$1
home=/usr/lib/postgresql/$version
root=$(mktemp --directory /var/tmp/postgresql.XXXXXX)
trap 'rm -rf --one-file-system -- "$root"' EXIT

mkdir -p "$root"/{etc/apt/preferences.d,var/lib/apt/lists,var/cache/apt/archives}
for suite in sid experimental; do
    # The indexes of these suites expire within a week, which a caching mirror may not notice. Their signatures are still checked.
    echo "deb [check-valid-until=no signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian $suite main"
done >"$root/etc/apt/sources.list"
apt=(--option "Dir=$root" --option Dir::State::status=/dev/null --option APT::Sandbox::User=root)
apt-get "${apt[@]}" update --error-on=any

# Only the libraries are resolved, because the other dependencies are not always installable in these suites.
cd "$root/var/cache/apt/archives"
mapfile -t needed < <(apt-cache "${apt[@]}" depends "postgresql-$version" "postgresql-client-$version" | awk '$1 == "Depends:" && $2 ~ /^lib/ && $2 != "libpq5" { print $2 }')
apt-get "${apt[@]}" install --yes --download-only --no-install-recommends "${needed[@]}"
apt-get "${apt[@]}" download --target-release=experimental "postgresql-$version" "postgresql-client-$version" libpq5
for package in *.deb; do dpkg-deb --extract "$package" "$root"; done
apt-get "${apt[@]}" download --target-release=experimental "postgresql-server-dev-$version"
dpkg-deb --fsys-tarfile postgresql-server-dev-*.deb | tar --extract --directory="$root" ./usr/include

libraries=$(echo "$root"/usr/lib/*-linux-gnu)
loader=$(basename "$(patchelf --print-interpreter "$root$home/bin/postgres")")
mkdir "$root$home/system"
cp --dereference "$libraries/$loader" "$root$home/system"
for file in "$root$home"/bin/* "$root$home"/lib/*.so; do
    "$libraries/$loader" --library-path "$libraries" --list "$file" 2>/dev/null |
        awk '$2 == "=>" && $3 ~ /^\// { print $3 }' | xargs --no-run-if-empty cp --dereference --update=none --target-directory="$root$home/system" || :
done
for file in "$root$home"/bin/*; do
    # Unlike RUNPATH, a program's RPATH also applies to the libraries that it loads.
    patchelf --set-interpreter "$home/system/$loader" --force-rpath --set-rpath "$home/system" "$file"
done

mkdir -p /usr/include/postgresql
rm -rf -- "$home" /usr/{share,include}/postgresql/"$version"
mv "$root/usr/share/postgresql/$version" /usr/share/postgresql
mv "$root/usr/include/postgresql/$version" /usr/include/postgresql
mv "$root$home" "$home"
