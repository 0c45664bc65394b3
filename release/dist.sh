# Builds a release in target/dist: native executables, packages, images, the Helm chart, and their checksums.
# shellcheck shell=bash

# dist [--jars] [--tag TAG]
dist() {
    local jars='' pgdg='' version
    # shellcheck source=built.sh
    . "$here/release/built.sh"
    # The packages lack the operator, which runs only on Kubernetes.
    local natives=("${services[@]}" operator)
    while (($#)); do
        case $1 in
        --jars) jars=1 ;;
        --tag)
            version=$(project_version)
            [[ $version != *-SNAPSHOT ]] || die "dist --tag ${2-}: pom.xml has the version $version, which is not a release version." \
                "Run release/set-version.sh ${version%-SNAPSHOT}, commit, and tag that commit."
            [[ ${2-} == "v$version" ]] || die "dist --tag ${2-}: pom.xml has the version $version." "The tag must be v$version."
            pgdg=--pgdg
            shift
            ;;
        *) die "dist $1: unknown option." "usage: ./pgbaton dist [--jars] [--tag vVERSION]" ;;
        esac
        shift
    done
    require_root
    version=$(project_version)
    [[ -n $jars ]] || docker info >/dev/null 2>&1 || die "native executables are built in a container, but Docker is not reachable." \
        "Start Docker, or package the services as jars: ./pgbaton dist --jars"
    cd -- "$here" || exit
    rm -rf target/dist
    check_versions "$version"
    # Packages and images otherwise use any native executable that is newer than the jars.
    [[ -z $jars ]] || export PGBATON_JARS=1
    native_sources
    [[ -n $jars ]] || native_executables
    ./pgbaton packages
    ./pgbaton images ${pgdg:+"$pgdg"}
    gather "$jars"
}

# Checks that the manifests, the Ansible collection, the changelog and the command have the given version.
check_versions() {
    local said
    release/set-version.sh --check
    # Running the command in the toolbox also builds the project.
    ensure_toolbox
    said=$(./pgbaton --version)
    [[ $said == "pgbaton $1" ]] || die "pom.xml has the version $1, but the command reports '$said'." "Delete cli/target, and run the command again."
}

# Runs the native build up to the GraalVM step. This reveals problems that prevent a native build, even with --jars.
native_sources() {
    local service file option
    say "dist: generating the inputs of the native build"
    ./pgbaton mvn -B -q -Dstyle.color=never -Dquick -Dbuilt -Dnative -Dquarkus.native.sources-only=true -Dquarkus.native.container-build=true \
        -pl "$(IFS=, && echo "${natives[*]}")" -am package
    for service in "${natives[@]}"; do
        for file in "$service"/target/native-sources/{native-image.args,native-builder.image}; do
            [[ -s $file ]] || die "Quarkus did not write $file." "If Quarkus was upgraded, update native_sources in release/dist.sh."
        done
        for option in -march=compatibility -R:MaxHeapSize=256m -J-Djdk.tls.namedGroups=x25519,secp256r1,secp384r1,secp521r1; do
            grep -qF -- "$option" "$service/target/native-sources/native-image.args" ||
                die "$service would be built without $option." "Check the profile 'native' in pom.xml."
        done
    done
}

# Builds the native executables in the GraalVM image that Quarkus specifies, which is based on RHEL 9. In the toolbox they could be linked
# to newer glibc symbols, and packages.sh rejects files that need a newer glibc than RHEL 9 has.
native_executables() {
    local service sources executable
    for service in "${natives[@]}"; do
        say "dist: building the native executable of $service"
        sources=$here/$service/target/native-sources
        # shellcheck disable=SC2016 # expands in the container
        docker run --rm --network none --user 0:0 --volume "$sources:/project:z" --workdir /project --entrypoint /bin/sh \
            "$(<"$sources/native-builder.image")" -fc 'native-image $(cat native-image.args)'
        executable=$sources/pgbaton-$service-$(project_version)-runner
        [[ -x $executable ]] || die "native-image did not create $executable."
        mv -- "$executable" "$service/target/"
    done
}

# gather JARS: collects the release files in target/dist. Uses hard links, because the packages are also used in their original place.
gather() {
    local out=target/dist.new name service files
    name=$(package_version)-$("$here/pgbaton" toolbox dpkg --print-architecture)
    rm -rf "$out"
    mkdir "$out"
    if [[ -z $1 ]]; then
        files=$(tar --list --gzip --file "target/packages/pgbaton-$name.tar.gz")
        for service in "${services[@]}"; do
            grep -qxF "./usr/lib/pgbaton/services/$service/$service" <<<"$files" ||
                die "the packages contain the jars of $service instead of its native executable." "A source file may have changed during the build. Run the command again."
            ln "$service"/target/pgbaton-*-runner "$out/pgbaton-$service-$name"
        done
    fi
    ln -t "$out" target/packages/*.{deb,rpm,tar.gz}
    ln target/images/pgbaton-images.tar "$out/pgbaton-images-$name.tar"
    # A chart is a tar archive of its directory, so the release needs no Helm.
    tar --create --gzip --file "$out/pgbaton-$(sed -n 's/^version: //p' k8s/chart/Chart.yaml).tgz" --sort=name --owner=0 --group=0 \
        --directory k8s --transform 's,^chart,pgbaton,' chart
    (cd "$out" && sha256sum -- pgbaton* >SHA256SUMS)
    mv "$out" target/dist
    say "dist: the release is in target/dist, with the services as $([[ -n $1 ]] && echo jars || echo native executables)"
    (cd target/dist && du -h -- * | sed 's/^/         /' >&2)
}
