#!/usr/bin/env bash
# Compares service discovery with Eureka in a rolling restart and after SIGKILL. All processes run
# in a network namespace that has only the loopback interface. An unknown option prints the usage.
# --start-up needs .ci/baseline.
set -euo pipefail
cd "$(dirname "$0")/.."
# Maven does not remove the jars of earlier dependency versions
rm -rf benchmarks/comparison/{discovery,eureka-client,eureka-server}/target/lib
mvn -B -ntp -q package -f benchmarks/comparison -DskipTests -Dmaven.source.skip -Dspring-javaformat.validate.skip \
	-pl :comparison-discovery,:comparison-eureka-client,:comparison-eureka-server -am
# Otherwise Spring Cloud asks DNS for the name of this machine's address
export SPRING_CLOUD_INETUTILS_IGNOREDINTERFACES='.*'
exec java -cp "$(echo benchmarks/comparison/driver/target/comparison-driver-*.jar)" \
	io.macula.gossip.benchmarks.comparison.DiscoveryComparison "$@"
