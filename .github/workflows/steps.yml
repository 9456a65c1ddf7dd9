name: Steps of .ci/run
on:
  workflow_call:
    inputs:
      steps:
        type: string
        required: true
      java:
        type: string
        default: '17'
permissions:
  contents: read
jobs:
  run:
    # The steps slow and matrix take hours on two cores
    timeout-minutes: 240
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages, and creates network namespaces and containers
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/docker
    defaults:
      run:
        shell: bash
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git maven zstd
      - uses: actions/checkout@v5
        with:
          # The compatibility tests build earlier commits
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default. The baseline is built with 17.
          java-version: |
            25
            17
            ${{ inputs.java }}
      - if: inputs.steps == 'windows'
        uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - id: paths
        run: |
          source .ci/paths
          printf 'maven=%s\ncache=%s\n' "$(maven_repository)" "${cache:?}" >>"$GITHUB_OUTPUT"
      - uses: actions/cache@v5
        with:
          path: |
            ${{ steps.paths.outputs.maven }}
            ${{ steps.paths.outputs.cache }}/release-*
          key: ci-${{ inputs.steps }}-${{ hashFiles('pom.xml', 'macula-*/pom.xml', 'sample-app/pom.xml', 'tests/*/pom.xml', '.ci/releases') }}
          restore-keys: ci-${{ inputs.steps }}-
      - if: contains(inputs.steps, 'verify') || contains(inputs.steps, 'slow')
        run: JAVA_HOME="$JAVA_HOME_17_X64" .ci/baseline
      # The runner mounts its own daemon's socket at the default path. In "env", DOCKER_HOST would
      # also redirect the runner's own "docker exec".
      - run: DOCKER_HOST=unix:///run/gossip-docker.sock JAVA_25_HOME="$JAVA_HOME_25_X64" .ci/run ${{ inputs.steps }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ inputs.steps }}-${{ inputs.java }}
          path: |
            */target/*-reports
            tests/*/target/*-reports
          if-no-files-found: ignore
