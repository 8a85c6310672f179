#!/usr/bin/env bash
# Runs each fuzz target for the time that is given, one after the other. A second argument selects
# targets by a regular expression. It goes on after a failure, and then ends with 1.
set -uo pipefail
cd "$(dirname "$0")/.."
duration=${1:-5m} only=${2:-.} status=0
while IFS=: read -r file declaration; do
  target=${declaration#func }
  [[ $target =~ $only ]] || continue
  echo "fuzz: $target in $(dirname "$file")"
  # Inputs are large, and by default Go spends up to a minute on shortening each new one.
  go test "./$(dirname "$file")" -run '^$' -fuzz "^$target\$" -fuzztime "$duration" \
    -fuzzminimizetime 10x || status=1
done < <(git grep --untracked --no-line-number -oE '^func Fuzz[A-Za-z0-9_]*' -- '*_test.go')
exit $status
