# Finds a JDK 25 or later on this machine, or installs one in the cache directory.
# shellcheck shell=bash

# The rule requireJavaVersion in pom.xml has the same text.
jdk_needed='pgbaton needs JDK 25 or later: install one, for example from https://adoptium.net, and set JAVA_HOME to its directory.'

# Sets $jdk to the directory of a JDK 25 or later. Fails if there is none.
find_jdk() {
    local javac version
    javac=$(readlink -f -- "$(command -v javac)" 2>/dev/null) || :
    for jdk in "${JAVA_HOME-}" "${javac%/bin/javac}" /usr/lib/jvm/* /Library/Java/JavaVirtualMachines/*/Contents/Home "$cache/jdk/lib/jvm" \
        {"$unpack_home","$root_demo_home/programs"}/jdk-*/jdk; do
        [[ -x $jdk/bin/javac && -r $jdk/release ]] || continue
        version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$jdk/release")
        ((${version:-0} < 25)) || return 0
    done
    return 1
}

can_get_jdk() { find_jdk || can_unpack || command -v micromamba >/dev/null; }

# Sets $jdk. If this machine has no suitable JDK, installs Debian's, or on other systems that of conda-forge.
ensure_jdk() {
    if ! can_get_jdk; then
        echo "$jdk_needed" >&2
        exit 1
    fi
    ! find_jdk || return 0
    if can_unpack; then unpack_jdk; else install_conda_jdk; fi
}

unpack_jdk() {
    ensure_unpacked jdk openjdk-25-jdk-headless openjdk-25-jre-headless ca-certificates
    jdk=$unpacked/jdk
}

# Creates the JDK's list of trusted CAs, as the package's installation would: from this machine's list, or else from Debian's.
finish_jdk() {
    local home trusted=(/etc/ssl/certs/ca-certificates.crt)
    home=$(compgen -G "$unpacked/usr/lib/jvm/java-25-openjdk-*")
    [[ -s ${trusted[0]} ]] || mapfile -t trusted < <(find "$unpacked/usr/share/ca-certificates" /usr/local/share/ca-certificates -name '*.crt')
    rm -rf -- "$home/lib/security/cacerts" "$home/jmods"
    # Java cannot open a file with a non-ASCII name in every locale, and some of these have one.
    awk 1 "${trusted[@]}" | "$home/bin/java" "$here/lab/scripts/TrustStore.java" "$home/lib/security/cacerts"
    ln -s -- "$home" "$unpacked/jdk"
}

install_conda_jdk() {
    local log=$cache/jdk.log
    require_directory "$cache"
    say "installing JDK 25 from conda-forge in $cache/jdk (once)"
    rm -rf -- "$cache/jdk"
    micromamba create --yes --root-prefix "$cache/jdk.downloads" --prefix "$cache/jdk" --override-channels --channel conda-forge openjdk=25 \
        </dev/null >"$log" 2>&1 || rm -rf -- "$cache/jdk"
    rm -rf -- "$cache/jdk.downloads"
    find_jdk || failed "$log" "JDK 25 could not be installed. To use your own, set JAVA_HOME."
}
