# Builds a release of pgbaton from a tag, and uploads its files to the project's package registry. See docs/install/pipelines.md.
workflow:
  rules:
    - if: $CI_COMMIT_TAG =~ /^v[0-9.]+$/

release:
  # Requires a runner with the shell executor, Docker, and passwordless sudo.
  tags: [pgbaton-release]
  resource_group: release
  timeout: 5h
  script:
    # The packages' Java runtime is built from this JDK, which needs only glibc 2.17.
    - mkdir -p target
    - docker run --rm eclipse-temurin:25-jdk tar --create --directory /opt/java openjdk | tar --extract --directory target
    - sudo --set-home env "PGBATON_JDK=$PWD/target/openjdk" ./pgbaton dist --tag "$CI_COMMIT_TAG"
    - sudo --set-home env "JAVA_HOME=$PWD/target/openjdk" ./pgbaton test native
    # The core tests take no backups. The demo also runs the native executables, since they are newer than the jars.
    - sudo --set-home ./pgbaton demo --backup
    - cd target/dist
    - sha256sum --check --strict SHA256SUMS
    # Upload the checksums last, so that their presence shows that the upload is complete.
    - |
      for file in pgbaton* SHA256SUMS; do
        curl --fail --silent --show-error --header @- --upload-file "$file" <<<"JOB-TOKEN: $CI_JOB_TOKEN" \
          "$CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/generic/pgbaton/${CI_COMMIT_TAG#v}/$file" || exit
      done
  # The runner cannot delete files that are owned by root.
  after_script:
    - sudo chown --recursive --no-dereference "$(id -u):$(id -g)" "$CI_PROJECT_DIR"
