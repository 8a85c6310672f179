#!/usr/bin/env bash
# tools/released.sh 0.6.0 records the fixtures of a release anew, in cmd/parley/testdata/released: data folder, backups, export, settings and
# traffic. The files are committed. Run this for a new release, or when a test needs something that they lack.
# tools/released.sh 0.6.0 /path/parley only builds the program of the release.
set -euo pipefail
cd "$(dirname "$0")/.."
release=${1:-}
case $release in # a new release is also added to releases in cmd/parley/released_test.go
0.1.0) commit=39b5cbc ;;
0.2.0) commit=e70f1c12 ;;
0.3.0) commit=0ff40f58 ;;
0.4.0) commit=b8159da6 ;;
0.5.0) commit=f8e4c910 ;;
0.6.0) commit=0dff5fbf ;;
*) echo "usage: tools/released.sh 0.1.0|0.2.0|0.3.0|0.4.0|0.5.0|0.6.0 [PROGRAM]" >&2; exit 2 ;;
esac
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

git archive --prefix tree/ "$commit" | tar -x -C "$scratch"
(cd "$scratch/tree" && go build -trimpath -o "${2:-$scratch/parley}" ./cmd/parley)
[ $# -lt 2 ] || exit 0
ln -s "$PWD/web/node_modules" "$scratch/tree/web/node_modules"
LIB=$scratch/tree/web/e2e/lib go test ./cmd/parley -run "^TestRecordReleased\$/^$release\$" -count=1 -v -record "$scratch/parley"
ls -l "cmd/parley/testdata/released/$release"
