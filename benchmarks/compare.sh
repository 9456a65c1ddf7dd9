#!/usr/bin/env bash
# Compares this library with other systems. Each system has its own class path, and all nodes run
# in a network namespace that has only the loopback interface. An unknown option prints the usage.
set -euo pipefail
cd "$(dirname "$0")/.."
# Maven does not remove the jars of earlier dependency versions
rm -rf benchmarks/comparison/*/target/lib
mvn -B -ntp -q package -f benchmarks/comparison -Dmaven.source.skip \
	-Dtest='io/macula/gossip/benchmarks/**' -Dsurefire.failIfNoSpecifiedTests=false
exec java -cp "$(echo benchmarks/comparison/driver/target/comparison-driver-*.jar)" \
	io.macula.gossip.benchmarks.comparison.Comparison "$@"
