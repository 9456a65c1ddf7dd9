#!/usr/bin/env bash
# Compares cluster events with Redis pub/sub and Hazelcast's topic, and measures calls, caches, leader
# failover, the forming of a Hazelcast cluster, 300 simulated peers and a real mesh of 100. Needs
# redis-server and openssl, and .ci/baseline for calls, caches and the leader. All processes run in a
# network namespace that has only the loopback interface. An unknown option prints the usage.
set -euo pipefail
cd "$(dirname "$0")/.."
# Maven does not remove the jars of earlier dependency versions
rm -rf benchmarks/comparison/{integrations,jgroups}/target/lib
mvn -B -ntp -q package -f benchmarks/comparison -DskipTests -Dmaven.source.skip -Dspring-javaformat.validate.skip \
	-pl :comparison-integrations,:comparison-jgroups -am
exec java -cp "$(echo benchmarks/comparison/driver/target/comparison-driver-*.jar)" \
	io.macula.gossip.benchmarks.comparison.IntegrationsComparison "$@"
