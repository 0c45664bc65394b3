# Builds a release of pgbaton from a tag, and publishes its packages, images, Helm chart and archives. See docs/install/pipelines.md.
name: release

on:
  push:
    tags: ["v*"]

permissions: {}

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      # The packages' Java runtime is built from this JDK, which needs only glibc 2.17.
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25" }
      - run: sudo --set-home env "PGBATON_JDK=$JAVA_HOME" ./pgbaton dist --tag "$GITHUB_REF_NAME"
      - run: sudo --set-home env "JAVA_HOME=$JAVA_HOME" ./pgbaton test native
      # The core tests take no backups. The demo also runs the native executables, since they are newer than the jars.
      - run: sudo --set-home ./pgbaton demo --backup
      - name: Start all six services from the images that will be published
        run: |
          docker load --input target/dist/pgbaton-images-*.tar
          for name in pgbaton postgres; do
            docker run --rm --network none --entrypoint bash "pgbaton/$name:${GITHUB_REF_NAME#v}" -c "$(<release/images/smoke-test)" - "$name"
          done
      - uses: actions/upload-artifact@v4
        with: { name: dist, path: target/dist, if-no-files-found: error, compression-level: 1, retention-days: 7 }

  # A separate job without a checkout, so that nothing that the build downloaded or produced runs with a token that has write access.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v4
        with: { name: dist }
      - run: sha256sum --check --strict SHA256SUMS
      - name: Push the images to the repository's container registry
        run: |
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          version=${GITHUB_REF_NAME#v}
          archive=$(echo pgbaton-images-*.tar)
          for name in pgbaton postgres patroni pgpool pgbouncer etcd kafka; do
            skopeo copy "docker-archive:$archive:docker.io/pgbaton/$name:$version" "docker://ghcr.io/${GITHUB_REPOSITORY,,}/$name:$version"
          done
      - name: Push the Helm chart, with the published images as its default
        run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          chart=$RUNNER_TEMP/chart
          mkdir "$chart"
          tar --extract --file "pgbaton-${GITHUB_REF_NAME#v}.tgz" --directory "$chart"
          sed -i "s|^  prefix: pgbaton\$|  prefix: ghcr.io/${GITHUB_REPOSITORY,,}|" "$chart/pgbaton/values.yaml"
          grep --quiet '^  prefix: ghcr.io/' "$chart/pgbaton/values.yaml"
          helm package "$chart/pgbaton" --destination "$chart"
          helm push "$chart"/pgbaton-*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY,,}/charts"
      # Last, so that a release exists only if its images do.
      - name: Publish the packages and archives
        run: |
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "pgbaton ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)." ./*
