#!/usr/bin/env bash
# test.sh CHECKOUT [SUITE] [OPTION...]: checks the arguments of "./pgbaton test", builds the project with the static checks, and starts the
# program that runs the suite (io.pgbaton.lab.suite).
set -euo pipefail
here=$1
shift
# shellcheck source=all.sh
. "$here/lab/scripts/all.sh"

refuse() { die "test: $1" "${2-For the usage, run: ./pgbaton test --help}"; }

# Sets $selection, $operands, $results and $options.
parse_arguments() {
    local limit=${PGBATON_TEST_MINUTES:+${PGBATON_TEST_MINUTES}m} option value
    selection=core operands=() options=() results=$cache/test-results
    if [[ ${1--} != -* ]]; then selection=$1 && shift; fi
    [[ $selection =~ ^(core|standard|all|subject|kubernetes|native|only)$ ]] || refuse "there is no suite '$selection'."
    while (($#)); do
        option=$1 value=''
        shift
        case $option in
        --*=*) value=${option#*=} option=${option%%=*} ;;
        --shard | --time-limit | --results) (($#)) && value=$1 && shift || refuse "$option needs a value." ;;
        esac
        case $option${value:+=} in
        --resume | --list | --report | --save-durations) options+=("$option") ;;
        --shard=)
            [[ $value =~ ^([1-9][0-9]?)/([1-9][0-9]?)$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2])) ||
                refuse "--shard $value is not a shard." "Write I/N, with I from 1 to N, such as 2/12."
            options+=("--shard=${value%/*}" "--shards=${value#*/}")
            ;;
        --time-limit=) limit=$value ;;
        --results=) results=$(realpath -m -- "$value") ;;
        -*) refuse "unknown option or missing value: $option${value:+=$value}" ;;
        *) operands+=("$option") ;;
        esac
    done
    [[ -z $limit ]] || set_deadline "$limit"
}

set_deadline() {
    [[ $1 =~ ^([1-9][0-9]{0,4})([mh])$ ]] || refuse "the time limit '$1' is not a duration." "Write minutes or hours, such as 50m or 2h."
    local seconds=$((BASH_REMATCH[1] * 60))
    [[ ${BASH_REMATCH[2]} == m ]] || seconds=$((seconds * 60))
    options+=("--deadline=$((EPOCHSECONDS + seconds))")
}

# Replaces the user's operands with those of the program.
resolve_operands() {
    case $selection:${#operands[@]} in
    subject:0) [[ " ${options[*]} " == *' --list '* ]] || refuse "'test subject' needs the names of subjects." "List them: ./pgbaton test subject --list" ;;
    subject:*) check_subjects ;;
    kubernetes:0) ;;
    only:0) refuse "'test only' needs the names of tests." "List them: ./pgbaton test all --list" ;;
    only:* | kubernetes:*) selection=only && IFS=', ' read -ra operands <<<"${operands[*]}" ;;
    *:0) ;;
    *) refuse "unexpected argument '${operands[-1]}'." ;;
    esac
}

check_subjects() {
    local name subjects
    subjects=$(awk '!/^#/ { print $1 }' "$here/lab/test-subjects.txt")
    for name in "${operands[@]}"; do
        grep -qxF -- "$name" <<<"$subjects" || refuse "there is no subject '$name'." "The subjects are: ${subjects//$'\n'/ }"
    done
}

# Sets $executables to the native executables of the services, and keeps their results apart from those of the JVMs.
find_executables() {
    local service file
    # shellcheck source=../../release/built.sh
    . "$here/release/built.sh"
    for service in "${services[@]}"; do
        file=$here/$service/target/pgbaton-$service-$(project_version)-runner
        [[ -x $file ]] || refuse "$service has no native executable: $file is missing." "Build it: ./pgbaton dist"
        [[ -z $(newer_sources "$file") ]] || refuse "the sources have changed since $file was built." "Build it again: ./pgbaton dist"
        executables+=("$file")
    done
    results=$results/native-$(cat -- "${executables[@]}" | sha256sum | cut -c1-12)
}

# Installs what the core suite needs. test-install.sh adds the rest, if the selected tests need it.
install_core() {
    if [[ $mode == toolbox ]]; then
        ensure_lab_toolbox
        add_packages "the linters and kustomize" "shellcheck pyflakes3 ansible-lint kustomize" shellcheck pyflakes3 ansible-lint kustomize ||
            die "PGBATON_TOOLBOX=host, but this machine lacks tools for the tests." "Install them: apt-get install shellcheck pyflakes3 ansible-lint kustomize"
        ensure_helm || say "the tests of the Helm chart will be skipped"
    elif [[ $mode == unprivileged ]]; then
        ensure_unpacked_servers
        ensure_unpacked shellcheck shellcheck
    fi
}

# Prints a hash of the versions of the JDK, the servers and the other Debian packages that every lab has.
server_versions() {
    {
        cat "$jdk/release"
        if [[ $mode == toolbox ]]; then
            ensure_toolbox
            awk -v RS= -v wanted=" ${packages[*]} " 'index(wanted, " " $2 " ")' "$toolbox/var/lib/dpkg/status" | grep '^Version:'
        elif [[ $mode == unprivileged ]]; then
            ensure_unpacked_servers
            cat "$unpacked/versions"
        fi
    } | sha256sum | cut -c1-12
}

parse_arguments "$@"
resolve_operands
executables=()
[[ $selection != native ]] || find_executables
if [[ " ${options[*]} " =~ \ --(list|report)\  ]]; then
    mode=none
elif [[ $selection != core ]] || can_isolate; then
    require_lab
    mode=toolbox
else
    say "without privileges, this runs the static checks, the unit tests and the demo"
    mode=unprivileged options+=(--unprivileged)
    choose_unprivileged_home
    check_unprivileged_home
fi
export PGBATON_TEST_SUITE=$selection PGBATON_TEST_MODE=$mode PGBATON_TEST_BEGUN=$EPOCHSECONDS PGBATON_TEST_RESULTS=$results
ensure_jdk
export JAVA_HOME=$jdk
in_parallel install_core ensure_checked
# The build may have rewritten the jars, and the lab runs only executables that are newer.
((${#executables[@]} == 0)) || touch -- "${executables[@]}"
servers=$(server_versions)
[[ ! -d $cache/test-results ]] || find "$cache/test-results" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf -- {} +
cd -- "$here"
exec "$jdk/bin/java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(test_class_path)" io.pgbaton.lab.suite.SuiteCommand \
    "--results=$results" "--servers=$servers" "${options[@]}" -- "$selection" "${operands[@]}"
