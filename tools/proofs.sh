#!/usr/bin/env bash
# Every test, with many more rounds than every day and in random order; docs/internals/development.md describes the levels. It selects
# no test by name, so a new one cannot be forgotten. Only the tests that install a release are left to .ci/run.
# Arguments select parts: go, race, browser.
set -uo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh

tools/setup.sh || { echo "0 passed, 1 failed: setup"; exit 1; }

# One package at a time, because many of these tests start clusters of processes or measure time. The output is long and
# goes to a file. Skipped tests are shown, since a machine may lack what they need.
full_size() {
  local status skipped
  mkdir -p bin
  PARLEY_PROOFS=1 go test -vet=off -p 1 -count=1 -shuffle=on -timeout 6h -v ./... 2>&1 | tee bin/proofs.log |
    grep --line-buffered -E '^(ok|FAIL|panic:)|^ *--- (FAIL|SKIP)'
  status=${PIPESTATUS[0]}
  echo "the whole output is in bin/proofs.log"
  skipped=$(grep -c '^--- SKIP' bin/proofs.log) && left_out+="; $skipped Go tests skipped, see bin/proofs.log"
  return "$status"
}

[ $# -gt 0 ] || set -- go race browser
for name; do
  case $name in
    go) part "go, full size" full_size ;;
    race) part "go, race detector" go_test -race -count=1 -shuffle=on -timeout 1h < <(go_packages -race | awk '$1 != "serial" { print $2 }') ;;
    browser)
      browser_part "browser, every test" all
      DELAY_MS=300 browser_part "browser, the console with delayed frames" everyday console-
      ;;
    *) failed+=("$name: the parts are go, race and browser") ;;
  esac
done
summary "parts of the proofs"
