#!/usr/bin/env bash
# The everyday test run; docs/internals/development.md says what belongs to it. Every part runs, also after a failure, and the last
# line counts them. Go runs only the packages whose code or files have changed since they passed; GOFLAGS=-count=1 runs all.
set -uo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh

tools/setup.sh || { echo "0 passed, 1 failed: setup"; exit 1; }
packages=$(go_packages) || { echo "0 passed, 1 failed: go list"; exit 1; }

# The slow packages begin, so that the short ones fill the time in which they wait for their processes.
part "go" go_test -timeout 15m < <(sed -n 's/^slow //p' <<<"$packages" && sed -n 's/^serial //p' <<<"$packages")
part "go, race detector" go_test -race -timeout 15m < <(sed -n 's/^concurrent //p' <<<"$packages")
part "go, tools" go test -C tools ./...
part "web, lint" npm --prefix web run --silent lint
part "web, types" npm --prefix web run --silent typecheck
part "web, unit tests" npm --prefix web run --silent test
browser_part "browser"
summary "parts of the test run"
