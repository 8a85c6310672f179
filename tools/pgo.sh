#!/usr/bin/env bash
# Records the CPU profile with which make build and make release optimise the program. It needs Linux and 11,000 open files.
# The file is not named default.pgo: Go would use that for every build, and the tests would compile all packages twice.
set -euo pipefail
cd "$(dirname "$0")/.."
profiles=$(mktemp -d)
trap 'rm -rf "$profiles"' EXIT

bin/parley bench centre --agents 5000 --queues 200 --duration 40s --no-small --profile "$profiles/centre"
bin/parley bench mixed --duration 40s --no-indexes --profile "$profiles/mixed"
bin/parley bench routing --duration 10s --no-floor --no-indexes --profile "$profiles/routing"
bin/parley bench chats --conversations 500 --lines 400 --duration 8s --no-floor --no-indexes --profile "$profiles/chats"

# The program's name replaces its path on this machine in the result.
find "$profiles" -name cpu.pprof -print0 | xargs -0 go tool pprof -proto -output cmd/parley/release.pgo bin/parley
