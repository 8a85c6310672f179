#!/usr/bin/env bash
# The long tests; docs/internals/development.md describes the levels. Without arguments it runs the parts that have not passed
# on this commit. Arguments name parts, which run in any case. No test is selected by name, so a new one cannot be forgotten.
set -uo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
export CGO_ENABLED=0 # as in a release; it needs no C compiler, and links faster

parts=(program chats packages cluster neighbours race-faults race-program race browser-1 browser-2 browser-3)
commit=$(git rev-parse HEAD) || exit 1
results=${XDG_STATE_HOME:-$HOME/.local/state}/parley/proofs/$commit
# Each commit has its own random cases and order of tests, and has the same ones in each run.
seed=${RAPID_SEED:-$((16#${commit:0:7} + 1))}
export RAPID_SEED=$seed NO_SKIPS=true PARLEY_CI=1

# with_idle_time PART FILLER runs both at once, the second at the lowest priority. Nodes that are killed and paused leave half of the
# CPU idle, and tests in simulated time can wait for it.
with_idle_time() {
  local status=0
  (renice -n 19 -p $BASHPID >/dev/null && run_part "$2") &
  run_part "$1" || status=1
  wait $! && return $status
}

run_part() {
  local flags=(-count=1 -shuffle="$seed") program='cmd/parley$' chats=cmd/parley/internal/chatfaults
  local neighbours=cmd/parley/internal/neighbours
  local sequential='engine/(explorer|planning|redact|simulation)|internal/lint' # long calculations on one goroutine
  local searches='actors/internal/loadtest|engine|cmd/parley/internal/centrefile|service'
  local simulated='integration/(bot|mail/intake|messaging|webhook|whatsapp)|service'
  case $1 in
    packages) go_packages . "cluster|$with_processes|$neighbours|$searches|$api_tests" | PARLEY_PROOFS=1 go_test "${flags[@]}" ;;
    cluster) go_packages cluster | PARLEY_PROOFS=1 go_test "${flags[@]}" ;;
    neighbours) go_packages "$neighbours" | PARLEY_PROOFS=1 go_test -timeout 30m "${flags[@]}" ;;
    program) with_idle_time program-nodes api ;;
    api) go_packages "$api_tests" | PARLEY_PROOFS=1 go_test "${flags[@]}" ;;
    program-nodes) go_packages "$program" | PARLEY_PROOFS=1 go_test -parallel 3 "${flags[@]}" ;;
    chats) with_idle_time chats-nodes searches ;;
    searches) go_packages "$searches" | PARLEY_PROOFS=1 go_test "${flags[@]}" ;;
    chats-nodes) go_packages "$chats" | PARLEY_PROOFS=1 go_test -timeout 45m "${flags[@]}" ;;
    race-ci) go_packages "$race_in_ci" "$with_processes" | go_race "${flags[@]}" ;; # for make race; .ci/run has it too
    race) go_packages . "$race_in_ci|$with_processes|$neighbours|$sequential|$simulated|engine" | go_race "${flags[@]}" ;;
    race-program) with_idle_time race-commands race-engine ;;
    race-engine) go_packages engine "$sequential" | go_race "${flags[@]}" ;;
    race-commands) go_packages "$program" | PARLEY_CI='' go_race -parallel 2 "${flags[@]}" ;;
    race-faults) with_idle_time race-nodes race-simulated ;;
    race-simulated) go_packages "$simulated" | go_race "${flags[@]}" ;;
    race-nodes) go_packages "$with_processes" "$program" | PARLEY_PROOFS=1 go_race -timeout 30m "${flags[@]}" ;;
    browser-*) CHROMIUM=$(browser) npm --prefix web run --silent e2e -- "proofs-${1#browser-}" ;;
  esac
}

# unchanged succeeds if the files are those of the commit. Only then are results read and recorded.
unchanged() { [ "$(git rev-parse HEAD)" = "$commit" ] && [ -z "$(git status --porcelain)" ]; }

# run_and_record PART keeps the output of a part as PART.passed or PART.failed.
run_and_record() {
  local log=$results/$1.running result=passed
  unchanged || { run_part "$1"; return; }
  run_part "$1" 2>&1 | tee "$log" || result=failed
  if unchanged; then
    rm -f "$results/$1.passed"
    mv "$log" "$results/$1.$result"
  fi
  [ $result = passed ]
}

for name; do
  [[ " ${parts[*]} race-ci " == *" $name "* ]] || { echo "proofs: no part $name; the parts are ${parts[*]}" >&2; exit 2; }
done
trap 'exit 130' INT
mkdir -p "$results" && tools/setup.sh proofs || { echo "0 passed, 1 failed: setup"; exit 1; }
if unchanged; then echo "proofs: results are kept in $results"; else echo "proofs: files differ from the commit, so no result is kept"; fi

for name in "${@:-${parts[@]}}"; do
  if unchanged && [ -e "$results/$name.failed" ]; then left_out+="; $name has failed on this commit before"; fi
  if [ $# -eq 0 ] && unchanged && [ -e "$results/$name.passed" ]; then
    part "$name (an earlier run)" true
  else
    part "$name" run_and_record "$name"
  fi
done
summary "parts of the proofs of ${commit:0:8}, seed $seed"
