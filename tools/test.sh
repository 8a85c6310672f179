#!/usr/bin/env bash
# The everyday test run; docs/internals/development.md says what belongs to it. Every part runs, also after a failure, and the last
# line counts them. Go runs only the packages whose code or files have changed since they passed; GOFLAGS=-count=1 runs all.
set -uo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
export CGO_ENABLED=0 # as in a release; it needs no C compiler, and links faster

# Some tests wait for processes, so one more runs at a time than there are cores.
at_once=$(($(getconf _NPROCESSORS_ONLN) + 1))

# Benchmarks, the demo and the rigs of higher levels are tested from .ci/run on, and by make quick when they change.
from_ci='bench|demo|cmd/parley/internal/(articlebench|assistantbench|chatfaults|neighbours|pagetest)'
[ -z "${PARLEY_CI:-}" ] || from_ci=

# Go downloads and compiles while the steps that use one core run. Its tests report any error again.
go list -p "$at_once" -export -deps -test ./cmd/parley "./$api_tests" &>/dev/null &
tools/setup.sh || { echo "0 passed, 1 failed: setup"; exit 1; }
part "web, types" npm --prefix web run --silent typecheck
part "web, unit tests" npm --prefix web run --silent test
wait

part "go" go_test -p "$at_once" -parallel "$at_once" < <(go_packages . "$from_ci")
browser_part "browser" everyday
summary "parts of the test run"
