# Arranges the build output for the packages and images.
# shellcheck shell=bash

services=(health-monitor failover-coordinator pool-configurator gateway backup-scheduler)

# is_packaged EXECUTABLE: succeeds if that native executable replaces the jars of its service.
is_packaged() { [[ -z ${PGBATON_JARS-} && -e $1 && ! ${1%/*}/quarkus-app/quarkus-run.jar -nt $1 ]]; }

# lay_out_services DIRECTORY SERVICE...: copies each service into its own subdirectory, as a native executable, or as jars if those are newer.
lay_out_services() {
    local to=$1 service executable
    for service in "${@:2}"; do
        for executable in "$service"/target/pgbaton-*-runner; do
            if is_packaged "$executable"; then
                install -D -m 755 "$executable" "$to/$service/$service"
                continue 2
            fi
        done
        cp -r "$service/target/quarkus-app" "$to/$service"
    done
}

# Replaces identical jars of different services with hard links to one file.
link_doubles() {
    local sum file last='' first=''
    find "$1" -type f -name '*.jar' -exec sha256sum {} + | sort | while read -r sum file; do
        if [[ $sum == "$last" ]]; then ln -f "$first" "$file"; else last=$sum first=$file; fi
    done
}

# record_aot ARGUMENTS: runs record-aot.sh in the namespaces that it needs.
record_aot() { unshare --net --mount --propagation unchanged bash release/record-aot.sh "$@"; }
