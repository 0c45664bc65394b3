# Provides the Java runtime that is bundled in the packages, so that hosts need no Java installation.
# shellcheck shell=bash

# The modules that pgbaton and its libraries require. From java.desktop (part of java.se), they need only JavaBeans.
runtime_modules=java.se,jdk.unsupported,jdk.management,jdk.net,jdk.jfr,jdk.zipfs,jdk.httpserver,jdk.security.auth

# Sets $runtime to a directory with the Java runtime. The directory is in the checkout, so that the toolbox can see it.
ensure_runtime() {
    runtime=$here/target/runtime
    rm -rf -- "$runtime"
    mkdir -p "$here/target"
    if [[ -n ${PGBATON_JDK-} ]]; then
        check_jdk "$PGBATON_JDK"
        link_runtime "$PGBATON_JDK/lib/security/cacerts" "$PGBATON_JDK/bin/jlink"
    elif find_jdk && can_link "$jdk"; then
        link_runtime "$jdk/lib/security/cacerts" "$jdk/bin/jlink"
    else
        link_runtime "$toolbox/etc/ssl/certs/java/cacerts" enter jlink
    fi
}

# jlink needs either the JDK's modules, or a JDK that can be linked without them (JEP 493).
can_link() { [[ -d $1/jmods || $("$1/bin/jlink" --help 2>&1) == *'run-time image enabled'* ]]; }

check_jdk() {
    local jdk=$1 version
    [[ -d $jdk ]] || die "PGBATON_JDK=$jdk: no such directory." "Set it to the directory of a JDK 25 or later, or unset PGBATON_JDK."
    [[ -x $jdk/bin/jlink ]] || die "PGBATON_JDK=$jdk: this is not a JDK: it has no bin/jlink." \
        "Set it to the directory of a JDK 25 or later that contains bin/jlink, or unset PGBATON_JDK."
    version=$("$jdk/bin/jlink" --version 2>&1) || die "PGBATON_JDK=$jdk: this JDK does not run on this machine." "$version"
    ((${version%%[!0-9]*} >= 25)) 2>/dev/null || die "PGBATON_JDK=$jdk: this is Java $version." "pgbaton needs a JDK 25 or later."
}

# link_runtime CACERTS JLINK...: builds the runtime. A JDK of this machine runs outside the toolbox, which does not have its libraries.
link_runtime() {
    local cacerts=$1 output
    shift
    output=$("$@" --add-modules "$runtime_modules" --output "$runtime" --no-header-files --no-man-pages --compress zip-6 --strip-java-debug-attributes 2>&1) ||
        die "$* could not create the packages' Java runtime. To use another JDK, set PGBATON_JDK." "$output"
    # Debian's modules include all debug symbols, 0.7 GB of them.
    find "$runtime" -name '*.debuginfo' -delete
    # Some JDKs use the system's trusted CA certificates instead of their own.
    [[ -s $runtime/lib/security/cacerts ]] || install -m 644 "$(readlink -f "$cacerts")" "$runtime/lib/security/cacerts" ||
        die "the JDK has no CA certificates ($cacerts)." "On Debian, install ca-certificates-java."
}
