name: Weekly
on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    timeout-minutes: 120
    env:
      # The runner mounts its own daemon's socket at the default path
      DOCKER_HOST: unix:///run/gossip-docker.sock
      GOSSIP_KUBE_CONTEXT: kind-gossip
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages, and creates network namespaces and containers
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/docker
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git maven curl docker.io
      - uses: actions/checkout@v5
        with:
          # The compatibility tests build earlier commits
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default
          java-version: |
            25
            17
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: |
          setsid dockerd --host "$DOCKER_HOST" >/tmp/docker.log 2>&1 &
          timeout 60 sh -c 'until docker info; do sleep 1; done'
      - uses: helm/kind-action@v1
        with:
          cluster_name: gossip
      - run: JAVA_25_HOME="$JAVA_HOME_25_X64" .ci/run all
