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
  # The static checks and the unit tests, as an ordinary user.
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25", cache: maven }
      - run: ./mvnw --batch-mode --no-transfer-progress --fail-at-end verify
      - run: ./pgbaton check --help

  # The standard suite: the tests on real servers, the linters, and the tests of the packages.
  lab:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25" }
      # Helm, other versions of PostgreSQL, an S3 server and the pipeline linters come from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo --set-home env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
