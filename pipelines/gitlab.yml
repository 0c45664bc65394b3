# Deploys a cluster from Git with GitLab CI/CD. Copy this file to .gitlab-ci.yml, and see pgbaton's docs/install/pipelines.md for the setup.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

variables:
  # The URL of pgbaton-command-VERSION-ARCH.tar.gz for the version that your clusters run, and its checksum from SHA256SUMS.
  COMMAND_URL: ""
  COMMAND_SHA256: ""

stages: [check, staging, production]

check:
  stage: check
  image: debian:13
  timeout: 10m
  rules:
    - when: on_success
  script:
    - apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl kustomize
    - pipelines/get-command
    - pipelines/check staging
    - pipelines/check production

# One job, so that no other run applies anything between these steps.
staging:
  stage: staging
  needs: [check]
  environment: staging
  resource_group: staging
  # The runner must be able to reach this cluster.
  tags: [pgbaton-staging]
  timeout: 2h
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - pipelines/get-command
    - pipelines/apply staging
    - pipelines/wait staging
    - pipelines/measure staging
    - pipelines/wait staging

production:
  stage: production
  needs: [staging]
  # Protect this environment to control who may start this job.
  environment: production
  resource_group: production
  tags: [pgbaton-production]
  timeout: 4h
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_COMMIT_REF_PROTECTED == "true"
      when: manual
      allow_failure: false
  script:
    - pipelines/get-command
    - pipelines/apply production
    - pipelines/wait production
