name: Build
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  maven:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - run: git config --global core.longpaths true
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: mvn -B -ntp verify
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.os }}
          path: '**/target/*-reports'
  debian:
    strategy:
      fail-fast: false
      matrix:
        # "slow" has the tests of TLS, trust and AOT, and "faults" has key rotation
        steps: [verify, contracts, readme, slow, boot-4.0]
        java: ['17']
        include:
          - steps: verify
            java: '25'
    uses: ./.github/workflows/steps.yml
    with:
      steps: ${{ matrix.steps }}
      java: ${{ matrix.java }}
