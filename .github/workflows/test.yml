# Tests each pull request, and each push to the main branch. See CONTRIBUTING.md.
name: test

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  # The build as an ordinary user, with all of Error Prone's checks. The other job runs the unit tests.
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25", cache: maven }
      - run: ./mvnw --batch-mode --no-transfer-progress --fail-at-end -Dunits.skip -Dspotless.check.skip verify
      - run: ./pgbaton check --help

  # The standard suite: the linters, the unit tests, and the short tests on real servers.
  lab:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25" }
      # Helm, other versions of PostgreSQL and an S3 server come from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo --set-home env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
