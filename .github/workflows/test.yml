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

  # The tests on real servers, the linters, and the tests of the packages.
  lab:
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      # PostgreSQL 14 and 18, an S3 server and the pipeline linters come from conda-forge. Without micromamba, their tests are skipped.
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      # The time limit allows for the long tests, which run if the pull request changes their sources.
      - run: sudo --set-home env "PATH=$PATH" PGBATON_TEST_MINUTES=180 ./pgbaton test
