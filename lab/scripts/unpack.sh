# Unpacks packages of Debian 13 into a directory, without privileges. Their programs are patched to load the unpacked libraries, including
# the C library, so they also run on Debian 12, and in the same versions as in the toolbox.
# shellcheck shell=bash

debian_keyring=/usr/share/keyrings/debian-archive-keyring.gpg
unpack_home=$cache/programs

can_unpack() { command -v apt-get >/dev/null && command -v dpkg-deb >/dev/null && [[ -r $debian_keyring ]]; }

# ensure_unpacked NAME PACKAGE...: sets $unpacked to a directory that has these packages and their libraries. The function finish_NAME, if
# there is one, completes a new directory.
ensure_unpacked() {
    local name=$1
    shift
    unpacked=$unpack_home/$name-$(printf '%s\n' "$suite" "$@" | cksum | cut -d' ' -f1)
    [[ ! -e $unpacked/versions ]] || return 0
    can_unpack || die "without privileges, this command needs apt-get and Debian's signing keys, to download $*." \
        "On Ubuntu, install the package debian-archive-keyring. On other systems, use a container:" "$(container_line)"
    require_directory "$unpack_home"
    require_space "$unpack_home" 800 "downloading and unpacking $name"
    (
        umask 022
        exec 9>"$unpack_home/$name.lock"
        flock 9
        [[ -e $unpacked/versions ]] || unpack_anew "$name" "$@"
    ) || exit
}

unpack_anew() {
    local name=$1 log=$unpack_home/$1.log
    shift
    say "unpacking $* from Debian 13 into $unpacked (once)"
    rm -rf -- "$unpacked"
    # shellcheck disable=SC2064 # $unpacked must expand now
    trap "rm -rf -- $(printf %q "$unpacked")" EXIT
    trap 'exit 130' INT TERM HUP
    # A subshell would ignore errexit if a caller is part of a condition, so the steps run in a new shell.
    bash -euo pipefail -c "$(declare -p here suite debian_keyring unpacked && declare -f); unpack_steps \"\$@\"" - "$name" "$@" </dev/null >"$log" 2>&1 ||
        failed "$log" "the packages $* could not be unpacked."
    (cd -- "$unpacked/.apt" && printf '%s\n' *.deb) >"$unpacked/versions.new"
    rm -rf -- "$unpacked/.apt"
    mv -- "$unpacked/versions.new" "$unpacked/versions"
    trap - EXIT
}

unpack_steps() {
    download_packages "$unpacked/.apt" patchelf "${@:2}"
    relocate_packages
    if declare -F "finish_$1" >/dev/null; then "finish_$1"; fi
}

# download_packages DIRECTORY PACKAGE...: downloads the packages and the libraries that they depend on. Uses this machine's apt-get and its
# proxy settings, but none of its sources, state or hooks. Omits Perl and LLVM, which only PostgreSQL's PL/Perl and JIT compiler need.
download_packages() {
    local work=$1 needed
    shift
    mkdir -p "$work"/{lists/partial,empty}
    cd -- "$work" || exit
    : >status
    echo "deb [signed-by=$debian_keyring] http://deb.debian.org/debian $suite main" >sources.list
    printf '#clear %s;\n' APT::Update::{Pre-Invoke,Post-Invoke,Post-Invoke-Success} APT::Default-Release APT::Architectures >apt.conf
    local apt=(apt-get --config-file apt.conf -o "Dir::State=$work" -o "Dir::State::status=$work/status" -o "Dir::Cache=$work"
        -o "Dir::Etc::SourceList=$work/sources.list" -o "Dir::Etc::SourceParts=$work/empty" -o "Dir::Etc::PreferencesParts=$work/empty"
        -o Acquire::Languages=none -o "APT::Sandbox::User=root" -o Debug::NoLocking=true)
    "${apt[@]}" update --error-on=any
    needed=$("${apt[@]}" install --simulate --no-install-recommends "$@" | awk '$1 == "Inst" && $2 ~ /^(lib|zlib)/ && $2 !~ /^lib(llvm|z3|perl|c-|pam-)|-(perl|java|bin)$/ { print $2 }')
    # shellcheck disable=SC2086 # one word for each package
    "${apt[@]}" download "$@" $needed
}

# Unpacks the downloaded packages, and makes their links and programs refer to $unpacked instead of the root directory.
relocate_packages() {
    local file libraries loader patchelf
    printf '%s\0' "$unpacked"/.apt/*.deb | xargs -0 -P 2 -I{} dpkg-deb --extract {} "$unpacked"
    rm -rf -- "$unpacked"/usr/share/{doc,man,locale}
    while IFS= read -r -d '' file; do
        ln -sfn -- "$unpacked$(readlink -- "$file")" "$file"
    done < <(find "$unpacked" -type l -lname '/*' -print0)
    loader=$(compgen -G "$unpacked/usr/lib/*-linux-gnu*/ld-linux*.so.?")
    libraries=${loader%/*}
    mv -- "$unpacked/usr/bin/patchelf" "$unpacked/.apt/"
    patchelf=("$loader" --library-path "$libraries" "$unpacked/.apt/patchelf")
    while IFS= read -r -d '' file; do
        "${patchelf[@]}" --print-interpreter "$file" &>/dev/null || continue
        # DT_RPATH, unlike DT_RUNPATH, also applies to the libraries' own dependencies.
        "${patchelf[@]}" --force-rpath --add-rpath "$libraries" "$file"
        "${patchelf[@]}" --set-interpreter "$loader" "$file"
    done < <(find "$unpacked/usr" -type f -executable ! -name '*.so*' -print0)
}
