# Builds and runs the pgbaton command with a JDK of this machine, without root and without the toolbox.
# shellcheck shell=bash

# Succeeds if commands should run in the toolbox: as root, if it is already set up, or if there is no JDK to use instead.
uses_toolbox() {
    ((EUID == 0)) || return 1
    [[ ${PGBATON_TOOLBOX-} == host ]] || compgen -G "$cache/toolbox/*/etc/pgbaton-toolbox" >/dev/null || ! find_jdk
}

# Sets $jdk to the directory of a JDK 25 or later. Fails if there is none.
find_jdk() {
    local javac version
    javac=$(readlink -f -- "$(command -v javac)") || :
    for jdk in "${JAVA_HOME-}" "${javac%/bin/javac}" /usr/lib/jvm/* "$cache/jdk/lib/jvm"; do
        [[ -x $jdk/bin/javac && -r $jdk/release ]] || continue
        version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$jdk/release")
        ((${version:-0} < 25)) || return 0
    done
    return 1
}

# Sets $jdk. If this machine has no suitable JDK, installs one from conda-forge in the cache directory.
ensure_jdk() {
    local log=$cache/jdk.log
    ! find_jdk || return 0
    command -v micromamba >/dev/null || die "this command needs JDK 25 or later, but there is none in JAVA_HOME, on the PATH or in /usr/lib/jvm." \
        "Unpack one from https://adoptium.net into any directory, and set JAVA_HOME to that directory." \
        "Or run the command as root, which installs a JDK in the cache directory: sudo $here/pgbaton ..."
    say "installing JDK 25 from conda-forge in $cache/jdk (once)"
    rm -rf -- "$cache/jdk"
    micromamba create --yes --root-prefix "$cache/jdk.downloads" --prefix "$cache/jdk" --override-channels --channel conda-forge openjdk=25 \
        </dev/null >"$log" 2>&1 || rm -rf -- "$cache/jdk"
    rm -rf -- "$cache/jdk.downloads"
    find_jdk || failed "$log" "JDK 25 could not be installed. To use your own, set JAVA_HOME."
}

# Lists the files that the command is built from, relative to the checkout. Maven needs the pom.xml of every module.
command_sources() {
    find mvnw .mvn pom.xml ./*/pom.xml {lab,libs}/*/pom.xml share {events,libs/*,cli}/src/main -type f | LC_ALL=C sort
}

# Sets $command to a directory with the command's jars, and builds them if the sources have changed.
ensure_command() {
    local builds=$cache/command/${runs##*/} sum
    mkdir -p "$builds" 2>/dev/null && [[ -w $builds ]] || die "cannot write to the cache directory $cache." \
        "Free some space, or choose another directory: PGBATON_CACHE=/somewhere ./pgbaton ..."
    ensure_jdk
    sum=$(cd -- "$here" && command_sources | tr '\n' '\0' | xargs -0 cksum | cksum)
    command=$builds/jars-${sum%% *}
    [[ -d $command ]] || build_command "$builds"
}

# build_command DIRECTORY: builds in a copy of the sources, because the checkout's build output may belong to root, or be in use by a lab.
build_command() {
    local log=$1/build.log copy
    copy=$(mktemp -d "$1/sources.XXXXXX")
    # shellcheck disable=SC2064 # $copy must expand now
    trap "rm -rf -- $(printf %q "$copy")" EXIT
    say "building the command with $jdk (the first build also downloads the libraries, which takes a few minutes)"
    (cd -- "$here" && command_sources | tar -cf - -T -) | tar -C "$copy" -xf -
    (cd -- "$copy" && JAVA_HOME=$jdk ./mvnw -B -Dquick -Dstyle.color=never -pl cli -am package) </dev/null 2>&1 | tee "$log" | progress ||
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
