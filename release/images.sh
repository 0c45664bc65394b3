#!/usr/bin/env bash
# images.sh CHECKOUT TAG ETCD: builds container images from the toolbox's packages, the build output and the directory ETCD, as one archive for `docker load`, `ctr
# images import` or `skopeo copy`. Runs in the toolbox; needs no network, registry or container engine.
set -euo pipefail
cd -- "$1"
# shellcheck source=release/built.sh
. release/built.sh

version=$2
out=target/images
work=$out/work
# Make layers reproducible: the same content always gives the same bytes.
tar=(tar --sort=name --mtime=@0 --numeric-owner)

say() { printf 'pgbaton: images: %s\n' "$*" >&2; }

# Lists the files of the given packages, without documentation and translations.
files_of() {
    dpkg --listfiles "$@" | sort -u | while IFS= read -r file; do
        case $file in
        /usr/share/doc/* | /usr/share/man/* | /usr/share/locale/* | /usr/share/info/* | /usr/share/lintian/*) ;;
        *) if [[ -L $file || -f $file ]]; then printf '%s\n' "$file"; fi ;;
        esac
    done
}

# Lists the shared libraries that the files on standard input load: both the requested path and the file that it resolves to.
libraries_of() {
    { grep -E '/s?bin/|\.so(\.|$)' | xargs --no-run-if-empty ldd 2>/dev/null || :; } |
        sed -nE 's,.*(=>|^)\s+(/[^ ]+) \(0x.*,\2,p' | sort -u | while IFS= read -r library; do
        printf '%s\n%s\n' "$(realpath -s "$library")" "$(readlink -f "$library")"
    done
}

# layer NAME: moves a finished layer into the archive under its checksum, and records the checksum.
layer() {
    local sum
    sum=$(sha256sum <"$work/$1.tar")
    sum=${sum%% *}
    mkdir -p "$work/archive/$sum"
    mv "$work/$1.tar" "$work/archive/$sum/layer.tar"
    printf '%s\n' "$sum" >"$work/$1.sum"
}

# packages NAME [--below NAME]... PACKAGE...: creates a layer from packages, omitting the files that the lower layers already have. The
# directory $work/NAME is added on top.
packages() {
    local name=$1 list=$work/$1.list
    shift
    : >"$work/below"
    while [[ $1 == --below ]]; do
        cat "$work/$2.list" >>"$work/below"
        shift 2
    done
    files_of "$@" >"$list"
    libraries_of <"$list" >>"$list.libraries"
    # Debian's /bin, /lib and /sbin are links into /usr.
    cat "$list.libraries" >>"$list"
    sed -E -i 's,^/(bin|sbin|lib|lib64)/,/usr/\1/,' "$list"
    sort -u "$list" | grep -vxFf "$work/below" >"$list.new" || :
    mv "$list.new" "$list"
    "${tar[@]}" --create --file="$work/$name.tar" --directory=/ --no-recursion --files-from=<(sed 's,^/,,' "$list")
    tree "$name" --append
}

# tree NAME --create|--append: packs the directory $work/NAME as a new layer, or appends it to one, and finishes the layer.
tree() {
    mkdir -p "$work/$1"
    "${tar[@]}" "$2" --file="$work/$1.tar" --directory="$work/$1" .
    layer "$1"
}

# aot_layer command|services LAUNCHER: creates the layer with the AOT caches for the layer of that name. Two recordings never give the same
# bytes, and a changed image restarts its pods, so the caches are kept and recorded again only when a layer below them has changed.
aot_layer() {
    local kept
    kept=$out/aot/$1-$(cat release/record-aot.sh "$work"/{base,scripts,"$1"}.sum | sha256sum | cut -c1-12)
    if [[ ! -d $kept ]]; then
        rm -rf "$out/aot/$1"-*
        mkdir -p "$kept.new"
        # Give the jars the modification time that they have in the layers.
        find "$work"/{command,services} -exec touch --no-dereference --date=@0 {} +
        record_aot "$1" /opt/pgbaton "$work/services:$work/command" "k8s/images/$2" "$kept.new"
        mv "$kept.new" "$kept"
    fi
    cp -al "$kept" "$work/$1-aot"
    tree "$1-aot" --create
}

# image NAME ENTRYPOINT LAYER...
image() {
    local name=$1 entrypoint=$2 ids='' paths='' layer sum config tag
    shift 2
    for layer in "$@"; do
        sum=$(<"$work/$layer.sum")
        ids+=",\"sha256:$sum\""
        paths+=",\"$sum/layer.tar\""
    done
    config=$(
        printf '{"architecture":"%s","os":"linux","created":"1970-01-01T00:00:00Z","config":{"User":"999:999",' "$architecture"
        printf '"Env":["PATH=/usr/local/bin:/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin","LANG=C.UTF-8"],'
        # SIGINT requests PostgreSQL's fast shutdown; the other programs also stop on it.
        printf '"Entrypoint":["/usr/bin/tini","--","%s"],"StopSignal":"SIGINT"},' "$entrypoint"
        printf '"rootfs":{"type":"layers","diff_ids":[%s]}}' "${ids#,}"
    )
    sum=$(printf %s "$config" | sha256sum)
    printf %s "$config" >"$work/archive/${sum%% *}.json"
    # The first tag is unique to the content, so that a changed image is rolled out. The plain version is for manual use. The manifests of
    # versions 0.1.0 to 0.4.0 all name the tag 0.1.0, and must keep working with this archive.
    tag=$version-${sum:0:12}
    manifest+=",{\"Config\":\"${sum%% *}.json\",\"RepoTags\":[\"docker.io/pgbaton/$name:$tag\",\"docker.io/pgbaton/$name:$version\""
    manifest+=",\"docker.io/pgbaton/$name:0.1.0\"]"
    manifest+=",\"Layers\":[${paths#,}]}"
    printf '  - { name: pgbaton/%s, newTag: %s }\n' "$name" "$tag" >>"$work/tags"
    say "pgbaton/$name:$tag"
}

rm -rf "$work"
mkdir -p "$work/archive" "$work/base"/{etc/ssl,tmp,var/lib,run,usr/bin,usr/lib/ssl} \
    "$work"/{scripts/usr/local/bin,command/opt/pgbaton/cli,services/opt/pgbaton/services}
architecture=$(dpkg --print-architecture)
manifest=''

say "building the images in target/images"
chmod 1777 "$work/base/tmp"
install -d -o 999 -g 999 "$work/base/var/lib/postgresql" "$work/base/run/pgbaton" "$work/base/run/postgresql"
for link in bin sbin lib lib64; do cp -P "/$link" "$work/base/"; done
printf '%s\n' root:x:0:0::/root:/bin/sh postgres:x:999:999::/var/lib/postgresql:/bin/bash >"$work/base/etc/passwd"
printf '%s\n' root:x:0: postgres:x:999: >"$work/base/etc/group"
cp -a /etc/ssl/certs "$work/base/etc/ssl/"
ln -s /etc/ssl/certs "$work/base/usr/lib/ssl/certs"
ln -s /usr/lib/jvm/java-25-openjdk-*/bin/java "$work/base/usr/bin/java"
packages base base-files libc6 libc-bin bash dash coreutils sed grep findutils util-linux tini tzdata netbase \
    ca-certificates ca-certificates-java openjdk-25-jre-headless
packages postgres --below base postgresql-17 postgresql-client-17 pgbackrest
packages pgbouncer --below base pgbouncer
install -D -m 755 -t "$work/etcd/usr/bin" "$3"/{etcd,etcdctl}
tree etcd --create
install -D -m 644 -t "$work/patroni/opt/pgbaton" share/grants-patroni.sql
# Precompile Python's bytecode. The pod cannot write it, and without it each start of PostgreSQL by Patroni takes seconds.
PYTHONPYCACHEPREFIX=$PWD/$work/patroni/var/cache/python python3 -m compileall -q --invalidation-mode unchecked-hash \
    -x '/(idlelib|test|lib2to3|ensurepip|pydoc_data)/' /usr/lib/python3.13 \
    /usr/lib/python3/dist-packages/{click,dateutil,dns,etcd,patroni,prettytable,psutil,psycopg2,urllib3,wcwidth,yaml}
packages patroni --below base --below postgres patroni {python3.13,libpython3.13}-minimal libpython3.13-stdlib \
    python3-{minimal,click,dateutil,dnspython,etcd,prettytable,psutil,psycopg2,urllib3,wcwidth,yaml,ydiff}
packages pgpool --below base pgpool2

# Use separate layers, so that a change to a service does not change the etcd and PgBouncer images and restart their pods.
install -m 755 k8s/images/* "$work/scripts/usr/local/bin/"
tree scripts --create
cp -r cli/target/pgbaton-cli-*.jar cli/target/lib "$work/command/opt/pgbaton/cli/"
cp share/{grants,grants-backup}.sql "$work/command/opt/pgbaton/"
install -D -m 755 -t "$work/command/usr/local/bin" share/pgbaton-archive
tree command --create
lay_out_services "$work/services/opt/pgbaton/services" "${image_services[@]}"
link_doubles "$work/services/opt"
tree services --create
aot_layer command pgbaton
aot_layer services pgbaton-service
mkdir -p "$work/kafka/opt"
cp -r lab/broker/target/lib "$work/kafka/opt/kafka"
tree kafka --create

image pgbaton pgbaton-service base postgres scripts command command-aot services services-aot
image postgres pgbaton-postgres base postgres scripts command command-aot
image patroni patroni base postgres patroni scripts command command-aot
image pgpool pgbaton-pgpool base pgpool scripts
image pgbouncer pgbaton-pgbouncer base pgbouncer scripts
image etcd pgbaton-etcd base etcd scripts
image kafka pgbaton-kafka base kafka scripts
printf '[%s]' "${manifest#,}" >"$work/archive/manifest.json"
find "$work/archive" -mindepth 1 -maxdepth 1 -printf '%f\n' | sort |
    "${tar[@]}" --create --file="$out/pgbaton-images.tar" --directory="$work/archive" --files-from=-
lab=k8s/overlays/lab
mkdir -p $lab/images
{
    printf '# Written by ./pgbaton images.\napiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nimages:\n'
    cat "$work/tags"
} >$lab/images/kustomization.yaml
rm -rf "$work"
say "$out/pgbaton-images.tar, $(du -h "$out/pgbaton-images.tar" | cut -f1)"
k8s/make-secrets $lab/secrets orders-rw.pgbaton-lab orders-rw.pgbaton-lab.svc
