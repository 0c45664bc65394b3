#!/bin/sh
# Usage: write.sh FILE OWNER GROUP MODE CHECK KEPT [dry]
# Updates FILE to the text on standard input, and keeps the local changes made since the playbook's last run (a three-way merge). If the
# local changes conflict with the playbook's, FILE is not modified and the exit status is 1. Prints the name of FILE if it was changed or,
# with "dry", would be changed.
#
# CHECK is a command that validates the new content, or is empty. The directory KEPT holds a copy of what the playbook last wrote.
set -eu
umask 077
file=$1 owner=$2 group=$3 mode=$4 check=$5 kept=$6$1 dry=${7-}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/new"
# If FILE is a symbolic link, update its target.
if [ -L "$file" ]; then file=$(readlink -f "$file"); fi

# Write the new content of FILE to $work/next, unless FILE is already up to date.
if [ ! -e "$file" ]; then
    cp "$work/new" "$work/next"
elif cmp -s "$work/new" "$file"; then
    :
elif [ ! -e "$kept" ]; then
    # There is no base for a merge: the file comes from a package, an earlier version of this playbook, or an administrator. Replace it, and
    # keep a backup.
    cp "$work/new" "$work/next"
    cp -p "$file" "$work/old"
elif cmp -s "$kept" "$work/new"; then
    :
elif ! diff3 --merge "$file" "$kept" "$work/new" >"$work/next"; then
    # The merge has a conflict. It counts as resolved if it was reported for the same text and the administrator has deleted FILE.wanted.
    if ! cmp -s "$kept.asked" "$work/new" 2>/dev/null || [ -e "$file.wanted" ]; then
        if [ -z "$dry" ]; then
            install -m 600 "$work/new" "$file.wanted"
            cp "$work/new" "$kept.asked"
        fi
        echo "$file was not updated: it has local changes that conflict with the playbook's. Merge what you need from $file.wanted into it, delete $file.wanted, and run the playbook again" >&2
        exit 1
    fi
    rm "$work/next"
elif cmp -s "$work/next" "$file"; then
    rm "$work/next"
fi

if [ -e "$work/next" ] && [ -n "$check" ]; then $check "$work/next" >&2; fi
if [ -e "$work/next" ]; then
    echo "$file"
    if [ -z "$dry" ]; then
        (umask 022 && mkdir -p "${file%/*}")
        cp "$work/next" "$file.new"
        if [ -e "$file" ] && [ -e "$kept" ]; then
            # Keep the current owner and mode, which an administrator may have changed too.
            chown --reference="$file" "$file.new"
            chmod --reference="$file" "$file.new"
        else
            chown "$owner:$group" "$file.new"
            chmod "$mode" "$file.new"
        fi
        if [ -e "$work/old" ]; then
            cp -p "$work/old" "$file.before"
            echo "the previous content was saved in $file.before"
        fi
        mv "$file.new" "$file"
    fi
fi
if [ -z "$dry" ]; then
    mkdir -p "${kept%/*}"
    mv "$work/new" "$kept"
    rm -f "$kept.asked" "$file.wanted"
fi
