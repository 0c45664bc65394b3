# Builds the project if any source file is newer than the last build.
# shellcheck shell=bash

# Matches the errors of Maven and its wrapper for a failed download or a full disk.
not_the_sources='No space left|Failed to fetch|Could not transfer|Unknown ?[Hh]ost|Network is unreachable|Connection (refused|timed out)'

ensure_built() {
    local built=$here/target/.built log=$here/target/build.log
    if [[ -e $built && -d $here/lab/target/lib && -d $here/cli/target/lib ]] && [[ -z $(newer_sources "$built") ]]; then
        return
    fi
    mkdir -p "$here/target"
    exec 8>"$here/target/.lock"
    flock 8
    [[ ! -e $built || -n $(newer_sources "$built") || ! -d $here/lab/target/lib ]] || { exec 8>&-; return; }
    say "building (the first build also downloads the libraries, which takes a few minutes)"
    touch "$built.starting"
    # Maven never removes jars, so an unused library or another version of the command would stay on the class path.
    rm -rf "$here/lab/target/lib" "$here/cli/target/lib" "$here"/cli/target/pgbaton-cli-*.jar
    forget_removed_sources
    (network=host && cd -- "$here" && enter ./mvnw -B -Dquick -Dstyle.color=never package 8>&-) 2>&1 | tee "$log" | progress ||
        build_failed "$log"
    mv "$built.starting" "$built"
    exec 8>&-
}

# Deletes all compiled classes if any class has lost its source file. Maven keeps the classes of moved or deleted sources, and does not
# recompile the classes that depend on them.
forget_removed_sources() {
    local kind folder class name
    for kind in classes:main test-classes:test; do
        for folder in "$here"/{,libs/}*/target/"${kind%:*}"/io; do
            [[ -d $folder ]] || continue
            while read -r class; do
                name=${class#"${folder%/io}"/}
                [[ ! -e ${folder%/target/*}/src/${kind#*:}/java/${name%.class}.java ]] || continue
                rm -rf -- "$here"/{,libs/}*/target/{classes,test-classes}
                return
            done < <(find "$folder" -name '*.class' ! -name '*$*' ! -name package-info.class)
        done
    done
}

build_failed() {
    local said todo=()
    said=$(grep -m 5 -E '^\[ERROR\]|cannot run|^Error|^Exception|Failed to' "$1" || tail -n 5 "$1")
    # Shorten Java's "Exception in thread "main" java.net.UnknownHostException: HOST" to "UnknownHost: HOST".
    said=$(sed -E 's/^Exception in thread "[^"]*" ([a-z]+\.)*([A-Za-z]+)Exception/\2/' <<<"$said")
    # Give advice about the machine only for network and disk errors, not for errors in the sources.
    if grep -qE "$not_the_sources" "$1"; then todo=("$(advice "$1") Fix the problem and run the command again."); fi
    die "the build failed." "$said" "${todo[@]+"${todo[@]}"}" "Full log: $1"
}

newer_sources() {
    find "$here" -maxdepth 5 -name target -prune -o \
        \( -name pom.xml -o -path '*/src/main*' \) -newer "$1" -print -quit
    find "$here"/{,libs/}*/src/main "$here/share" -newer "$1" -print -quit 2>/dev/null
}

# Reduces Maven's log to one progress line per module, and one per 200 downloads.
progress() {
    local line count=0
    while IFS= read -r line; do
        case $line in
        *'Downloaded from'*)
            count=$((count + 1))
            if ((count % 200 == 0)); then say "build: $count files downloaded"; fi
            ;;
        '[INFO] Building pgbaton'*) say "build: ${line#\[INFO\] Building }" ;;
        esac
    done
}
