# Builds and runs the pgbaton command with a JDK of this machine, without root and without the toolbox.
# shellcheck shell=bash

# Succeeds if commands should run in the toolbox: as root, if it is already set up, or if there is no JDK to use instead.
uses_toolbox() {
    ((EUID == 0)) && (require_root) 2>/dev/null || return 1
    [[ ${PGBATON_TOOLBOX-} == host ]] || compgen -G "$cache/toolbox/*/etc/pgbaton-toolbox" >/dev/null || ! can_get_jdk
}

# Lists the files that the command is built from, relative to the checkout. Maven needs the pom.xml of every module.
command_sources() {
    find mvnw .mvn lab/scripts pom.xml ./*/pom.xml {lab,libs}/*/pom.xml share {events,libs/*,cli}/src/main -type f | LC_ALL=C sort
}

# Sets $command to the class path of the command: the checkout's build if that is up to date, or else a build in the cache directory.
ensure_command() {
    local builds=$cache/command/$checkout_name sum
    ensure_jdk
    command="$here/cli/target/*:$here/cli/target/lib/*"
    ! is_built || return 0
    require_directory "$builds"
    sum=$(cd -- "$here" && command_sources | tr '\n' '\0' | xargs -0 cksum | cksum)
    command=$builds/jars-${sum%% *}
    [[ -d $command ]] || build_command "$builds"
    command+='/*'
}

# build_command DIRECTORY: builds in a copy of the sources, because the checkout's build output may belong to root, or be in use by a lab.
build_command() {
    local log=$1/build.log copy
    copy=$(mktemp -d "$1/sources.XXXXXX")
    # shellcheck disable=SC2064 # $copy must expand now
    trap "rm -rf -- $(printf %q "$copy")" EXIT
    say "building the command with $jdk (the first build also downloads the libraries, which takes a few minutes)"
    (cd -- "$here" && command_sources | tar -cf - -T -) | tar -C "$copy" -xf -
    (cd -- "$copy" && JAVA_HOME=$jdk ./mvnw -B -Dquick -Dtests.compile.skip -Dstyle.color=never -pl cli -am package) </dev/null 2>&1 | tee "$log" | progress ||
        build_failed "$log"
    # Another process may have built the same sources in the meantime.
    if [[ ! -d $command ]]; then
        rm -rf -- "$1"/jars-*
        mv -- "$copy"/cli/target/pgbaton-cli-*.jar "$copy/cli/target/lib/"
        mv -- "$copy/cli/target/lib" "$command"
    fi
    rm -rf -- "$copy"
    trap - EXIT
}
