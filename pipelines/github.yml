# Deploys a cluster from Git with GitHub Actions. Copy this file to .github/workflows/cluster.yml, and see pgbaton's docs/install/pipelines.md for
# the setup.
name: cluster

on:
  pull_request:
  push:
    branches: [main]
  # "Run workflow" on main deploys to staging and then to production: starting it is the approval.
  workflow_dispatch:

env:
  # The URL of pgbaton-command-VERSION-ARCH.tar.gz for the version that your clusters run, and its checksum from SHA256SUMS.
  COMMAND_URL: ""
  COMMAND_SHA256: ""

permissions:
  contents: read

# Only one run of main is active at a time, from the check to production. A run in progress is never canceled.
concurrency:
  group: cluster-${{ github.ref }}
  cancel-in-progress: false

defaults:
  run:
    shell: bash

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - run: pipelines/get-command
      - run: pipelines/check staging
      - run: pipelines/check production

  staging:
    if: github.event_name != 'pull_request' && github.ref == 'refs/heads/main'
    needs: check
    environment: staging
    # The runner must be able to reach this cluster.
    runs-on: [self-hosted, linux]
    timeout-minutes: 120
    env:
      KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG_TEXT }}
      PGBATON_ETCD_TLS_AUTHORITY_TEXT: ${{ secrets.PGBATON_ETCD_TLS_AUTHORITY_TEXT }}
      PGBATON_ETCD_TLS_CERTIFICATE_TEXT: ${{ secrets.PGBATON_ETCD_TLS_CERTIFICATE_TEXT }}
      PGBATON_ETCD_TLS_KEY_TEXT: ${{ secrets.PGBATON_ETCD_TLS_KEY_TEXT }}
      PGBATON_ETCD_PASSWORD_FILE_TEXT: ${{ secrets.PGBATON_ETCD_PASSWORD_FILE_TEXT }}
      PGBATON_HTTP_TLS_AUTHORITY_TEXT: ${{ secrets.PGBATON_HTTP_TLS_AUTHORITY_TEXT }}
      PGBATON_HTTP_TOKEN_FILE_TEXT: ${{ secrets.PGBATON_HTTP_TOKEN_FILE_TEXT }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - run: pipelines/get-command
      - run: pipelines/apply staging
      - run: pipelines/wait staging
      - run: pipelines/measure staging
        env:
          PGPASSWORD: ${{ secrets.PGPASSWORD }}
      - run: pipelines/wait staging

  production:
    needs: staging
    # A push reaches production only after a required reviewer of the environment has approved it. Private repositories have
    # reviewers only with GitHub Enterprise: there, set the variable PRODUCTION_HAS_REVIEWERS to true, or else use "Run workflow".
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.private || vars.PRODUCTION_HAS_REVIEWERS == 'true'
    environment: production
    runs-on: [self-hosted, linux]
    timeout-minutes: 240
    permissions:
      contents: read
      actions: read
    env:
      KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG_TEXT }}
      PGBATON_ETCD_TLS_AUTHORITY_TEXT: ${{ secrets.PGBATON_ETCD_TLS_AUTHORITY_TEXT }}
      PGBATON_ETCD_TLS_CERTIFICATE_TEXT: ${{ secrets.PGBATON_ETCD_TLS_CERTIFICATE_TEXT }}
      PGBATON_ETCD_TLS_KEY_TEXT: ${{ secrets.PGBATON_ETCD_TLS_KEY_TEXT }}
      PGBATON_ETCD_PASSWORD_FILE_TEXT: ${{ secrets.PGBATON_ETCD_PASSWORD_FILE_TEXT }}
      PGBATON_HTTP_TLS_AUTHORITY_TEXT: ${{ secrets.PGBATON_HTTP_TLS_AUTHORITY_TEXT }}
      PGBATON_HTTP_TOKEN_FILE_TEXT: ${{ secrets.PGBATON_HTTP_TOKEN_FILE_TEXT }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - name: Verify that a reviewer has approved this push
        if: github.event_name != 'workflow_dispatch'
        env:
          TOKEN: ${{ github.token }}
        run: |
          curl --fail --silent --show-error --header @- <<<"Authorization: Bearer $TOKEN" \
            "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID/approvals" | pipelines/approved production
      - run: pipelines/get-command
      - run: pipelines/apply production
      - run: pipelines/wait production
