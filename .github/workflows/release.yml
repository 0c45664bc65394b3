# Builds a release of pgbaton from a tag, as a draft for a maintainer to publish. See docs/pipelines.md.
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
      - run: sudo --set-home ./pgbaton dist --tag "$GITHUB_REF_NAME"
      # The lab runs the native executables, since they are newer than the jars.
      - run: sudo --set-home ./pgbaton demo --backup
      - uses: actions/upload-artifact@v4
        with: { name: dist, path: target/dist, if-no-files-found: error, compression-level: 1, retention-days: 7 }

  # A separate job, so that no code downloaded by the build runs with a token that has write access.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with: { name: dist }
      - run: sha256sum --check --strict SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "pgbaton $GITHUB_REF_NAME" --notes "See CHANGELOG.md." ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
