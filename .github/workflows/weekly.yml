name: Weekly
on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  debian:
    strategy:
      fail-fast: false
      matrix:
        # "release" runs offline, with what "verify" has downloaded
        steps: [verify release, contracts, matrix, slow, windows, compare, aot, otp, boot-4.0, jdk-25]
    uses: ./.github/workflows/steps.yml
    with:
      steps: ${{ matrix.steps }}
  kubernetes:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - uses: helm/kind-action@v1
        with:
          cluster_name: gossip
      - run: mvn -B -ntp package -pl sample-app -am -DskipTests
      - run: GOSSIP_TEST_STRICT=true GOSSIP_KUBE_CONTEXT=kind-gossip .ci/kubernetes
  native:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: graalvm/setup-graalvm@v1
        with:
          distribution: graalvm-community
          java-version: '25'
          cache: maven
      - run: mvn -B -ntp install -DskipTests
      - run: mvn -B -ntp -Pnative native:compile -pl sample-app -DskipTests
      - run: .ci/two-samples sample-app/target/sample-app
