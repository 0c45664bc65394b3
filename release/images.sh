#!/usr/bin/env bash
# images.sh CHECKOUT TAG ETCD [--pgdg | --with-test-images]: builds and tests the Dockerfile's images with buildah, and writes one archive for `docker
# load`, `ctr images import` or `skopeo copy`. ETCD is the directory with etcd's programs. Runs in the toolbox, and needs no registry.
set -euo pipefail
shopt -s inherit_errexit
here=$1 version=$2 etcd=$3 option=${4-}
cd -- "$here"
# shellcheck source=built.sh
. release/built.sh
umask 022

out=$here/target/images
work=$out/work
log=$out/build.log
# All checkouts share this cache.
store=/var/cache/pgbaton/images
# The exported layers and configurations, as an OCI image layout.
layout=$store/layout
export BUILDAH_ISOLATION=chroot CONTAINERS_STORAGE_CONF=$work/storage.conf TMPDIR=$store/tmp
declare -A ids
all_versions='--build-arg=POSTGRES_VERSIONS=15 16 17 18 19'

say() { printf 'pgbaton: images: %s\n' "$*" >&2; }

# logged COMMAND...: runs the command with its output in the log, and exits if it fails.
logged() {
    "$@" </dev/null >>"$log" 2>&1 9>&- && return
    tail -n 20 "$log" | sed 's/^/         | /' >&2
    say "the build failed. Full log: $log"
    exit 1
}

# Runs a command in a new network namespace. Chroot isolation shares the machine's network, and the services that the build and the smoke
# tests start must not use its ports or its etcd.
offline() { unshare --net sh -c 'ip link set lo up && exec "$@"' - "$@"; }

open_store() {
    local driver=vfs
    mkdir -p $store/used
    exec 9>$store/lock
    flock -n 9 || { say "waiting for another build of the images to finish" && flock 9; }
    rm -rf "$work" $TMPDIR
    mkdir -p "$work" $TMPDIR/{lower,upper,work,merged}
    : >"$log"
    if mount -t overlay overlay -o lowerdir=$TMPDIR/lower,upperdir=$TMPDIR/upper,workdir=$TMPDIR/work $TMPDIR/merged 2>/dev/null; then
        umount $TMPDIR/merged
        driver=overlay
    else
        say "the cache directory does not support overlay mounts, so the build is slow and needs much more space; see PGBATON_CACHE"
    fi
    printf '[storage]\ndriver = "%s"\ngraphroot = "%s"\nrunroot = "%s"\n' $driver $store/$driver $TMPDIR/run >"$CONTAINERS_STORAGE_CONF"
    # Remove the containers of an interrupted build.
    logged buildah rm --all
}

# Prints the ID of the image that was just built. With --iidfile, buildah would not log the IDs that prune_store needs.
built_image() { grep -xE '[0-9a-f]{64}' "$log" | tail -n 1; }

has_image() { buildah inspect --type=image "$1" >/dev/null 2>&1; }

# import_image NAME SOURCE: creates an image from a directory or a tar file.
import_image() {
    logged buildah from --name=import scratch
    logged buildah add import "$2" /
    logged buildah commit --rm --timestamp=0 --identity-label=false import "$1"
}

# make_base NAME: creates the equivalent of debian:13-slim, without this machine's host name and DNS settings.
make_base() {
    say "installing Debian 13 as the base image (once)"
    # shellcheck disable=SC2016 # mmdebstrap sets $1
    logged mmdebstrap --mode=root --variant=minbase --aptopt='Acquire::Languages "none"' --dpkgopt=force-unsafe-io \
        --dpkgopt=path-exclude=/usr/share/{doc,info,lintian,locale,man/*}/* --dpkgopt='path-include=/usr/share/doc/*/copyright' \
        --customize-hook='rm -rf "$1"/etc/hostname "$1"/etc/resolv.conf' trixie $TMPDIR/base
    printf '#!/bin/sh\nexit 101\n' >$TMPDIR/base/usr/sbin/policy-rc.d
    chmod 755 $TMPDIR/base/usr/sbin/policy-rc.d
    tar --create --numeric-owner --file=$TMPDIR/base.tar --directory=$TMPDIR/base --exclude='./dev/*' .
    import_image "$1" $TMPDIR/base.tar
}

# Prints .dockerignore, and the native executables that are not to be packaged. The build cannot compare them, because it resets all times.
ignored_files() {
    local executable
    cat .dockerignore
    for executable in */target/pgbaton-*-runner; do
        [[ ! -e $executable ]] || is_packaged "$executable" || echo "$executable"
    done
}

# finish_image NAME TAG...: tests the image that was just built, exports it, and adds it to the next archive with these tags.
finish_image() {
    local name=$1 id=${ids[$1]}
    shift
    logged buildah from "${limits[@]}" --pull=never --name=smoke-test "$id"
    logged offline buildah run smoke-test bash -c "$(<release/images/smoke-test)" - "$name"
    logged buildah rm smoke-test
    # Unlike buildah, skopeo can write uncompressed layers to a layout, and then skips those that are already there.
    logged skopeo copy --dest-oci-accept-uncompressed-layers --digestfile="$work/digest" "containers-storage:$id" "oci:$layout:latest"
    jq --arg name "docker.io/pgbaton/${name%:*}" 'def file: "blobs/" + (.digest | sub(":"; "/"));
        {Config: (.config | file), RepoTags: [$name + ":" + $ARGS.positional[]], Layers: [.layers[] | file]}' \
        --args "$@" <"$layout/blobs/$(tr : / <"$work/digest")" >>"$work/entries"
    say "pgbaton/${name%:*}:$1"
}

# write_archive FILE: writes the finished images in the format of `docker save`. Buildah writes only one image to an archive, which would
# repeat the shared layers.
write_archive() {
    jq --slurp --compact-output . "$work/entries" >"$work/manifest.json"
    jq --raw-output '.Config, .Layers[]' "$work/entries" | sort -u >"$work/blobs"
    tar --create --file="$work/$1" --mtime=@0 --numeric-owner --directory="$work" manifest.json --directory=$layout --files-from="$work/blobs"
    mv "$work/$1" "$out/"
    rm "$work/entries"
    # Record the cache entries of this archive for prune_store. Buildah reports the image of each step only in its log.
    { cat "$work/blobs" && sed -nE 's/^--> (Using cache )?([0-9a-f]{12}).*/\2/p' "$log"; } >"$store/used/$(cksum <<<"$out/$1" | cut -d' ' -f1)"
    say "target/images/$1, $(du -h "$out/$1" | cut -f1)"
}

# Removes what the latest build of no checkout has used. Each change of the jars would otherwise add up to 1 GB to the cache.
prune_store() {
    find $store/used -type f -mtime +30 -delete
    sort -u $store/used/* >"$work/used"
    (cd $layout && find blobs -type f | sort | comm -23 - "$work/used" | xargs rm -f index.json)
    # Buildah refuses to remove a parent image, and removes it with its last child instead.
    buildah images --all --json | jq --raw-output '.[] | select(.names | length == 0) | .id[:12]' | sort | comm -23 - "$work/used" |
        xargs --no-run-if-empty buildah rmi >>"$log" 2>&1 || :
}

build_images() {
    local base stage name tag test_tags=()
    # The tests upgrade the chart to the same images under another tag.
    [[ $option != --with-test-images ]] || test_tags=(retagged)
    base=localhost/debian:$(declare -f make_base | sha256sum | cut -c1-12)
    has_image "$base" || make_base "$base"
    has_image "localhost/${etcd##*/}" || import_image "localhost/${etcd##*/}" "$etcd"
    ignored_files >"$work/ignored"
    options=(--ignorefile="$work/ignored" --build-arg="BASE=$base" --build-arg="ETCD=localhost/${etcd##*/}")
    [[ $option != --pgdg ]] || options+=(--build-arg=POSTGRES_SOURCE=pgdg "$all_versions")
    say "installing the packages (a few minutes, unless they are cached)"
    for stage in $(sed -nE 's/^FROM .* AS (.*-packages)$/\1/p' Dockerfile); do
        logged "${build[@]}" "${options[@]}" --target="$stage" .
    done
    say "building the images (log: target/images/build.log)"
    for name in pgbaton postgres patroni pgpool pgbouncer etcd kafka; do
        logged offline "${build[@]}" "${options[@]}" --target=$name .
        ids[$name]=$(built_image)
        # The first tag is unique to the content, so that a changed image is rolled out. The plain version is for manual use.
        tag=$version-$(buildah inspect --type=image "${ids[$name]}" | jq '.OCIv1 | .config, .rootfs' | sha256sum | cut -c1-12)
        finish_image $name "$tag" "$version" "${test_tags[@]}"
        printf '  - { name: pgbaton/%s, newTag: %s }\n' $name "$tag" >>"$work/tags"
    done
    write_archive pgbaton-images.tar
}

# derive_image NAME:TAG DIRECTORY: builds the directory's Dockerfile on top of the image NAME.
derive_image() {
    logged "${build[@]}" --build-arg="IMAGE=${ids[${1%:*}]}" "$2"
    ids[$1]=$(built_image)
    finish_image "$1" "${1#*:}"
}

# package_lab_versions DIRECTORY: writes an apt repository with the toolbox's other versions of PostgreSQL, which stands in for PGDG's.
package_lab_versions() {
    local major root
    mkdir -p "$1/sources"
    for major in 15 16 18 19; do
        root=$TMPDIR/postgresql-$major
        mkdir -p "$root"/{DEBIAN,usr/lib/postgresql}
        tar --create --directory=/usr/lib/postgresql --exclude={conda-meta,share/{doc,man,terminfo},'*.a','*guard*'} $major |
            tar --extract --directory="$root/usr/lib/postgresql"
        [[ ! -d /usr/share/postgresql/$major ]] || cp --archive --parents /usr/{share,include}/postgresql/$major "$root"
        printf 'Package: postgresql-%s\nVersion: 0\nArchitecture: all\nMaintainer: pgbaton\nDescription: for tests\n' $major >"$root/DEBIAN/control"
        logged dpkg-deb -Znone --root-owner-group --build "$root" "$1/$major.deb"
        printf '%s\nFilename: ./%s.deb\nSize: %s\nSHA256: %s\n\n' "$(<"$root/DEBIAN/control")" $major \
            "$(stat --format=%s "$1/$major.deb")" "$(sha256sum <"$1/$major.deb" | cut -d' ' -f1)" >>"$1/Packages"
    done
    echo 'deb [trusted=yes] file:/mnt ./' >"$1/sources/lab.list"
}

# Builds the image postgres with all versions. These builds lack JIT and do not match Debian's extensions, so they are never published.
build_versions_image() {
    local packages=$TMPDIR/packages
    package_lab_versions $packages
    logged "${build[@]}" "${options[@]}" "$all_versions" --volume=$packages:/mnt --volume=$packages/sources:/etc/apt/sources.list.d --target=guard-packages .
    logged offline "${build[@]}" "${options[@]}" "$all_versions" --target=postgres .
    ids[postgres]=$(built_image)
    # Their psql would look for the socket in /tmp. The option --env would change every stage, and so miss the cache.
    mkdir "$work/versions"
    printf '%s\n' 'ARG IMAGE' "FROM \${IMAGE}" 'ENV PGHOST=/run/postgresql' >"$work/versions/Dockerfile"
    derive_image postgres:versions "$work/versions"
}

build_drivers_image() {
    local go=(env CGO_ENABLED=0 GOTOOLCHAIN=auto 'GOFLAGS=-buildvcs=false -trimpath -modcacherw' GOPATH=/var/cache/pgbaton/go
        GOCACHE=/var/cache/pgbaton/go/cache go -C "$work/drivers")
    cp -r lab/kubernetes/drivers "$work/"
    logged diff "$work/drivers/client.go" <(gofmt "$work/drivers/client.go")
    logged "${go[@]}" vet
    logged "${go[@]}" build -o client
    derive_image kafka:drivers "$work/drivers"
}

build_test_images() {
    cp -r k8s/examples/extended-image "$work/"
    [[ ! -e $out/wal-g ]] || mv "$out/wal-g" "$work/extended-image/"
    derive_image postgres:extended "$work/extended-image"
    build_drivers_image
    build_versions_image
    write_archive test-images.tar
}

write_lab_overlay() {
    local lab=k8s/overlays/lab
    mkdir -p $lab/images
    {
        printf '# Written by ./pgbaton images.\napiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nimages:\n'
        cat "$work/tags"
    } >$lab/images/kustomization.yaml
    k8s/make-secrets $lab/secrets orders-rw.pgbaton-lab orders-rw.pgbaton-lab.svc
}

# Keep this process's resource limits. By default buildah raises them, which fails without CAP_SYS_RESOURCE.
files=$(ulimit -Hn) processes=$(ulimit -Hu | sed s/unlimited/-1/)
limits=(--ulimit="nofile=$files:$files" --ulimit="nproc=$processes:$processes")
# With a fixed timestamp, the same files always give the same layer.
build=(buildah build "${limits[@]}" --layers --timestamp=0 --identity-label=false --pull=never)
open_store
build_images
write_lab_overlay
[[ $option != --with-test-images ]] || build_test_images
prune_store
rm -rf --one-file-system "$work" $TMPDIR
