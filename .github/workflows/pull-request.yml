name: Pull request
on:
  pull_request:
permissions:
  contents: read
jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        java: ['17', '25']
    timeout-minutes: 45
    env:
      # The runner mounts its own daemon's socket at the default path
      DOCKER_HOST: unix:///run/gossip-docker.sock
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages, and creates network namespaces and containers
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/docker
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git maven
      - uses: actions/checkout@v5
        with:
          # The compatibility tests build earlier commits
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      - run: .ci/run
