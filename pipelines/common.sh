# Functions shared by the pipeline's scripts: reading an environment's settings and cluster file, and connecting to its cluster. Run the
# scripts from the root of the repository.
# shellcheck shell=bash
set -euo pipefail

scripts=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
# The directory into which get-command unpacks the pgbaton command. A command that is already installed also works.
command_folder=$PWD/.pgbaton/pgbaton-command
PATH=$command_folder:$PATH
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT

say() { printf 'pipeline: %s\n' "$*" >&2; }

die() {
    say "$*"
    exit 1
}

need() {
    command -v "$1" >/dev/null || die "$1 is not on this runner's PATH; ${2:-install it}"
}

# read_settings ENVIRONMENT: reads the NAME=VALUE lines of the environment's file, without evaluating them as shell code.
read_settings() {
    local line name
    [[ $# == 1 && $1 =~ ^[a-z0-9-]+$ ]] || die "specify exactly one environment, for example: $0 staging"
    environment=$1 settings=$scripts/$1.env
    [[ -r $settings ]] || die "there is no environment $1: $settings is missing"
    CLUSTER_FILE='' OVERLAY='' PATIENCE=10m MAX_GAP='' MAX_FAILED=''
    while IFS= read -r line || [[ -n $line ]]; do
        name=${line%%=*}
        if [[ $line =~ ^(CLUSTER_FILE|OVERLAY|PATIENCE|MAX_GAP|MAX_FAILED|PGBATON_[A-Z_]+)= ]]; then
            export "$name=${line#*=}"
        elif [[ -n $line && $line != '#'* ]]; then
            die "$settings: '$name' is not a known setting; write NAME=VALUE, with a name listed in pgbaton's docs/install/pipelines.md"
        fi
    done <"$settings"
    [[ ${CLUSTER_FILE:+1}${OVERLAY:+1} == 1 ]] || die "$settings: set either CLUSTER_FILE, for servers, or OVERLAY, for Kubernetes"
    # Accept only durations that both pgbaton and kubectl can parse. Zero is rejected, because kubectl would wait forever.
    [[ $PATIENCE =~ ^[1-9][0-9]*[smh]$ ]] || die "$settings: PATIENCE=$PATIENCE is not a valid duration; use a value above zero, such as 90s or 10m"
    # Without PGBATON_ETCD, the pgbaton command would use its default etcd address.
    [[ -n $OVERLAY || -n ${PGBATON_ETCD-} ]] || die "$settings: set PGBATON_ETCD to the cluster's etcd endpoints"
}

# Validates the cluster file offline, writes the report to $work/checked, and sets $cluster to the cluster's name.
read_cluster_file() {
    need pgbaton "run $scripts/get-command first"
    [[ -z $OVERLAY ]] || build_overlay
    pgbaton apply --file "$CLUSTER_FILE" --offline >"$work/checked"
    cluster=$(sed -n 's/^cluster \([^ ]*\) reads;.*/\1/p' "$work/checked")
    [[ $cluster =~ ^[^[:space:]]+$ ]] || die "$CLUSTER_FILE must declare exactly one cluster"
}

# Builds the overlay into $work/objects.yaml, and generates the cluster file as the coordinators' init container will. kustomize prints each
# object with sorted keys and fixed indentation, so its output can be parsed line by line.
build_overlay() {
    local objects=$work/objects.yaml variables
    if command -v kustomize >/dev/null; then
        kustomize build "$OVERLAY" >"$objects"
    else
        need kubectl "install it, or kustomize"
        kubectl kustomize "$OVERLAY" >"$objects"
    fi
    namespace=$(sed -n 's/^  namespace: //p' "$objects" | sort -u)
    [[ $namespace =~ ^[a-z0-9-]+$ ]] || die "$OVERLAY must put all its objects in a single namespace"
    awk '/^ ? ? ?[^ ]/ { inside = /^  cluster\.yaml: \|-?$/; next } inside { print substr($0, 5) }' "$objects" >"$work/template"
    [[ -s $work/template ]] || die "$OVERLAY has no ConfigMap whose cluster.yaml kustomize prints as a literal block; remove tabs and trailing spaces from that file"
    mapfile -t variables < <(awk '
        /^        - pgbaton-declare$/ { inside = 1 }
        /^        name: declare$/ { inside = 0 }
        inside && $2 == "name:" { name = $3 }
        inside && $1 == "value:" && name ~ /^(POSTGRES|PGBOUNCER|DATABASE)$/ { gsub(/"/, "", $2); print name "=" $2 }' "$objects")
    ((${#variables[@]} > 0)) || die "$OVERLAY has no init container 'declare', so its cluster file would never be applied"
    CLUSTER_FILE=$work/cluster.yaml
    env "${variables[@]}" bash k8s/images/pgbaton-cluster-file "$work/template" >"$CLUSTER_FILE"
}

# GitHub and GitLab provide secrets as text, but the commands need files. Writes each variable NAME_TEXT to a file that is deleted when the
# script exits, and sets NAME to its path.
write_secrets() {
    local name text
    for name in KUBECONFIG PGBATON_ETCD_TLS_{AUTHORITY,CERTIFICATE,KEY} PGBATON_ETCD_PASSWORD_FILE PGBATON_HTTP_{TLS_AUTHORITY,TOKEN_FILE}; do
        text=${name}_TEXT
        [[ -n ${!text-} ]] || continue
        (umask 077 && printf '%s\n' "${!text}" >"$work/$name")
        export "$name=$work/$name"
    done
}

# Prepares to contact the cluster. Call it after read_settings.
reach() {
    read_cluster_file
    write_secrets
    [[ -z $OVERLAY ]] || need kubectl
}

# on_cluster pgbaton ARGUMENT...: runs the command locally or, on Kubernetes, in a pod, because only pods can reach etcd. The password is
# passed to the pod as the first line of standard input, because arguments are logged.
on_cluster() {
    if [[ -z $OVERLAY ]]; then
        "$@"
    else
        # shellcheck disable=SC2016 # expands in the pod
        { printf '%s\n' "${PGPASSWORD-}" && cat; } | kubectl --namespace "$namespace" exec --stdin deployment/backup-scheduler -- \
            sh -c 'IFS= read -r PGPASSWORD && export PGPASSWORD && exec "$@"' - "$@"
    fi
}
