#!/usr/bin/env bash
# The long tests; docs/internals/development.md describes the levels. Without arguments it runs the parts that have not
# passed with their present inputs. Arguments name parts, which run in any case. No test is selected by name, so a new
# one cannot be forgotten.
set -uo pipefail
cd "$(dirname "$0")/.."
export NO_SKIPS=true PARLEY_CI=1
. tools/lib.sh
export CGO_ENABLED=0 # as in a release; it needs no C compiler, and links faster

parts=(program chats packages cluster neighbours race-faults race-program race browser-1 browser-2 browser-3)
commit=$(git rev-parse HEAD) || exit 1
results=${XDG_STATE_HOME:-$HOME/.local/state}/parley/proofs
given_seed=${RAPID_SEED:-}

# These parts have two steps, and the second runs in the idle time of the first. Nodes that are killed and paused leave
# half of the CPU idle, and tests in simulated time can wait for it.
steps_of() {
  case $1 in
    program) echo program-nodes api ;;
    chats) echo chats-nodes searches ;;
    race-program) echo race-commands race-engine ;;
    race-faults) echo race-nodes race-simulated ;;
    *) echo "$1" ;;
  esac
}

# tests_of STEP prints the Go packages of a step, or its files of browser tests.
tests_of() {
  local program='cmd/parley$' chats=cmd/parley/internal/chatfaults neighbours=cmd/parley/internal/neighbours
  local sequential='engine/(explorer|planning|redact|simulation)|internal/lint' # long calculations on one goroutine
  local searches='actors/internal/loadtest|engine|cmd/parley/internal/centrefile|service'
  local simulated='integration/(bot|mail/intake|messaging|webhook|whatsapp)|service'
  case $1 in
    # internal/lint reads every file, so its result cannot be kept. make test runs all of it.
    packages) go_packages . "cluster|$with_processes|$neighbours|$searches|$api_tests|internal/lint" ;;
    cluster) go_packages cluster ;;
    neighbours) go_packages "$neighbours" ;;
    api) go_packages "$api_tests" ;;
    program-nodes | race-commands) go_packages "$program" ;;
    searches) go_packages "$searches" ;;
    chats-nodes) go_packages "$chats" ;;
    race-ci) go_packages "$race_in_ci" "$with_processes" ;; # for make race; .ci/run has it too
    race) go_packages . "$race_in_ci|$with_processes|$neighbours|$sequential|$simulated|engine" ;;
    race-engine) go_packages engine "$sequential" ;;
    race-simulated) go_packages "$simulated" ;;
    race-nodes) go_packages "$with_processes" "$program" ;;
    browser-*) node web/e2e/run.mjs "proofs-${1#browser-}" --list ;;
  esac
}

run_step() {
  local flags=(-count=1 -shuffle="$RAPID_SEED")
  case $1 in
    browser-*) CHROMIUM=$(browser) npm --prefix web run --silent e2e -- "proofs-${1#browser-}" ;;
    race-commands) tests_of "$1" | go_race -timeout 30m -parallel 2 "${flags[@]}" ;;
    race-nodes) tests_of "$1" | PARLEY_PROOFS=1 go_race -timeout 30m "${flags[@]}" ;;
    race*) tests_of "$1" | go_race "${flags[@]}" ;;
    program-nodes) tests_of "$1" | PARLEY_PROOFS=1 go_test -parallel 3 "${flags[@]}" ;;
    chats-nodes | neighbours) tests_of "$1" | PARLEY_PROOFS=1 go_test -timeout 45m "${flags[@]}" ;;
    *) tests_of "$1" | PARLEY_PROOFS=1 go_test "${flags[@]}" ;;
  esac
}

run_part() {
  local first second status=0
  read -r first second < <(steps_of "$1")
  [ -n "$second" ] || { run_step "$first"; return; }
  (renice -n 19 -p $BASHPID >/dev/null && run_step "$second") &
  run_step "$first" || status=1
  wait $! && return $status
}

# key_of PART prints a hash of the part's inputs. These are all files of the commit except those that are known not to
# matter: the tests of other parts, and notes. A list of what matters would miss what a test reads or builds.
key_of() {
  local step tests
  tests=$(for step in $(steps_of "$1"); do tests_of "$step"; done | sed 's|^parley/||' | tr '\n' ' ')
  {
    echo "$1 $given_seed $(go env GOVERSION)"
    git ls-tree -r "$commit" | awk -F '\t' -v tests=" $tests" '
      { folder = $2; sub("/[^/]*$", "", folder) }
      $2 ~ /_test\.go$/ && !index(tests, " " folder " ") { next }
      $2 ~ /\.e2e\.mjs$/ && !index(tests, " " substr($2, length(folder) + 2) " ") { next }
      $2 ~ /(DESIGN|CHANGELOG|CONTRIBUTING|SECURITY)\.md$|\.test\.(tsx?|mjs)$/ { next }
      { print }'
  } | git hash-object --stdin | cut -c 1-16
}

# unchanged succeeds if the files are those of the commit. Only then are results read and recorded.
unchanged() { [ "$(git rev-parse HEAD)" = "$commit" ] && [ -z "$(git status --porcelain)" ]; }

# run_and_record PART RECORD keeps the output of a part as RECORD.passed or RECORD.failed.
run_and_record() {
  local result=passed
  unchanged || { run_part "$1"; return; }
  run_part "$1" 2>&1 | tee "$2.running" || result=failed
  if unchanged; then
    rm -f "$2.passed"
    mv "$2.running" "$2.$result"
  fi
  [ $result = passed ]
}

for name; do
  [[ " ${parts[*]} race-ci " == *" $name "* ]] || { echo "proofs: no part $name; the parts are ${parts[*]}" >&2; exit 2; }
done
trap 'exit 130' INT
mkdir -p "$results" && tools/setup.sh proofs || { echo "0 passed, 1 failed: setup"; exit 1; }
if unchanged; then
  echo "proofs: results are kept in $results"
else
  echo "proofs: files differ from the commit, so no result is kept"
fi

for name in "${@:-${parts[@]}}"; do
  key=$(key_of "$name")
  record=$results/$name-$key
  # The same inputs have the same random cases and order of tests in each run.
  export RAPID_SEED=${given_seed:-$((16#${key:0:7} + 1))}
  if unchanged && [ -e "$record.failed" ]; then left_out+="; $name has failed with these inputs before"; fi
  if [ $# -eq 0 ] && unchanged && [ -e "$record.passed" ]; then
    part "$name (an earlier run)" true
  else
    part "$name, seed $RAPID_SEED" run_and_record "$name" "$record"
  fi
done
summary "parts of the proofs of ${commit:0:8}"
