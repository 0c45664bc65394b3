# Determines which glibc version programs and libraries require.
# shellcheck shell=bash

# glibc_of DIRECTORY: prints "VERSION FILE" for each program and library in the directory that is built for this machine's CPU architecture.
# Includes those inside jar and zip archives, from which Java extracts them.
glibc_of() {
    local machine
    machine=$(readelf --file-header "$(command -v bash)" | grep Machine:)
    glibc_below "$1" "$machine" ''
}

glibc_below() {
    local folder=$1 machine=$2 inside=$3 file version unpacked
    while IFS= read -r -d '' file; do
        readelf --file-header "$file" 2>/dev/null | grep -qxF "$machine" || continue
        version=$(readelf --version-info --wide "$file" | grep -oE 'Name: GLIBC_2\.[0-9]+' | sort --unique --version-sort | tail -n 1)
        [[ -z $version ]] || printf '%s %s\n' "${version#*_}" "$inside${file#"$folder"/}"
    done < <(beginning_with '\x7fELF' "$folder")
    while IFS= read -r -d '' file; do
        unpacked=$(mktemp -d)
        # Some entries may be damaged or encrypted; check the others.
        unzip -qq -o "$file" -x '*.class' -d "$unpacked" 2>/dev/null || :
        glibc_below "$unpacked" "$machine" "$inside${file#"$folder"/}!/"
        rm -rf -- "$unpacked"
    done < <(beginning_with 'PK\x03\x04' "$folder")
}

# beginning_with PATTERN DIRECTORY: lists the files that start with the pattern, and possibly others. Lists hard-linked files once.
beginning_with() {
    find "$2" -type f -printf '%i %p\0' | sort --zero-terminated --unique --key=1,1n | cut --zero-terminated --delimiter=' ' --fields=2- |
        LC_ALL=C xargs --null --no-run-if-empty grep --files-with-matches --null --text --perl-regexp --max-count=1 "^$1"
}
