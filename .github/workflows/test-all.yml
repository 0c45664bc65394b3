# Runs every test in shards, each night and on request. See docs/design/tests.md.
name: test all

on:
  schedule:
    # After 02:00 UTC, when the clusters that the tests install with the default settings take their daily backup.
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    env:
      SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
    steps:
      # The tests of the rolling upgrade build the previous release.
      - uses: actions/checkout@v5
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25" }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo --set-home env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" ./pgbaton test all --shard "$SHARD" --time-limit 3h --results target/results
      # A job that is run again adds its results to those of its first attempt, so a pass after a failure is reported as flaky.
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: results-${{ matrix.shard }}-${{ github.run_attempt }}
          path: target/results
          retention-days: 14

  # Discovers the tests again, and fails unless each of them has passed in a shard.
  complete:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: "25", cache: maven }
      - uses: actions/download-artifact@v4
        with: { pattern: results-*, merge-multiple: true, path: target/results }
      - run: ./pgbaton test all --report --results target/results
