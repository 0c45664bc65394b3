# Builds the project if any source file is newer than the last build.
# shellcheck shell=bash

# Matches the errors of Maven and its wrapper for a failed download or a full disk.
# A failed download of metadata is only a warning: Maven asks each repository for an optional index.
not_the_sources='No space left|Failed to fetch|Could not transfer artifact|Unknown ?[Hh]ost|Network is unreachable|Connection (refused|timed out)'

is_built() { [[ -e $here/target/.built && -d $here/lab/target/lib && -d $here/cli/target/lib && -z $(newer_sources "$here/target/.built") ]]; }

# Builds the programs, without the tests and the static checks.
ensure_built() {
    ! is_built || return 0
    lock_build
    is_built || build "building" -Dquick -Dtests.compile.skip package
    exec 8>&-
}

# Builds the programs and the tests with Error Prone and NullAway, for "./pgbaton test".
ensure_checked() {
    local module stamp=$here/target/.checked
    lock_build
    # The loop repeats if a file was saved during the build.
    until is_checked; do
        # Maven would not compile again what a build without the checks has compiled.
        for module in "$here"/{,libs/}*/target; do
            [[ -e $module/.checked && -z $(find "$module"/{,test-}classes -name '*.class' -newer "$module/.checked" -print -quit 2>/dev/null) ]] ||
                rm -rf -- "$module"/{,test-}classes
        done
        build "building with Error Prone and NullAway" -Dunits.skip -Dspotless.check.skip -Derrorprone.options=-XepDisableAllWarnings package
        for module in "$here"/{,libs/}*/target; do touch "$module/.checked"; done
        touch --reference="$here/target/.built" "$stamp"
    done
    exec 8>&-
}

is_checked() {
    local stamp=$here/target/.checked
    is_built && [[ -e $stamp && ! $here/target/.built -nt $stamp && -e $here/lab/target/test-class-path.txt ]] &&
        [[ -z $(find "$here"/{,libs/}*/src/test "$here/docs" "$here/.mvn" -newer "$stamp" ! -newermt now -print -quit) ]] &&
        [[ -z $(find "$here"/{,libs/}*/target/{,test-}classes -name '*.class' -newer "$here/lab/target/.checked" -print -quit 2>/dev/null) ]]
}

test_class_path() { printf '%s\n' "$here/lab/target/test-classes:$here/lab/target/classes:$(<"$here/lab/target/test-class-path.txt")"; }

lock_build() {
    mkdir -p "$here/target" 2>/dev/null && [[ -w $here/target ]] || die "cannot write the build output to $here/target." \
        "If root has built in this checkout, run: sudo chown -R \"\$USER\" $here"
    exec 8>"$here/target/.lock"
    flock 8
}

# build WHAT MAVEN-ARGUMENT...: builds in the toolbox if this command has set that up, and otherwise with a JDK of this machine.
build() {
    local built=$here/target/.built log=$here/target/build.log maven=(./mvnw --batch-mode --threads 1C -Dstyle.color=never "${@:2}")
    if [[ -n ${toolbox-} ]]; then maven=(enter "${maven[@]}"); else ensure_jdk && maven=(env "JAVA_HOME=$jdk" "${maven[@]}"); fi
    say "$1 (the first build also downloads the libraries, and takes a few minutes)"
    rm -f -- "$built"
    touch "$built.starting"
    # Maven never removes jars, so an unused library or another version of the command would stay on the class path.
    rm -rf "$here/lab/target/lib" "$here/cli/target/lib" "$here"/cli/target/pgbaton-cli-*.jar
    forget_removed_sources
    (network=host && cd -- "$here" && "${maven[@]}" </dev/null 8>&-) 2>&1 | tee "$log" | progress || build_failed "$log"
    mv "$built.starting" "$built"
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
        \( -name pom.xml -o -path '*/src/main*' \) -newer "$1" ! -newermt now -print -quit
    find "$here"/{,libs/}*/src/main "$here/share" -newer "$1" ! -newermt now -print -quit 2>/dev/null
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
