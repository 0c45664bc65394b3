# Makes a directory of deb packages usable as an apt repository.
# shellcheck shell=bash

index_packages() {
    local folder=$1 deb
    for deb in "$folder"/*.deb; do
        dpkg-deb --field "$deb"
        printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "${deb##*/}" "$(stat -c %s "$deb")" "$(sha256sum <"$deb" | cut -d' ' -f1)"
    done >"$folder/Packages.new"
    mv "$folder/Packages.new" "$folder/Packages"
}
