# Functions that several scripts share; to be sourced from the top of the repository.

# browser prints the path of a Chromium, or ends with 1.
browser() {
  local name
  for name in "${CHROMIUM:-}" chromium chromium-browser google-chrome google-chrome-stable; do
    if [ -n "$name" ] && command -v "$name"; then return 0; fi
  done
  return 1
}

# npm_packages FOLDER installs what the folder's lock says, unless that very lock is installed already.
npm_packages() {
  local want
  want=$(sha256sum <"$1/package-lock.json")
  [ "$(cat "$1/node_modules/.lock-sum" 2>/dev/null)" = "$want" ] && return 0
  echo "setup: npm packages of $1/"
  (cd "$1" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error)
  echo "$want" >"$1/node_modules/.lock-sum"
}

# With -trimpath, clones share their compiled packages.
GOFLAGS=$(go env GOFLAGS)
[[ $GOFLAGS == *-trimpath* ]] || GOFLAGS="${GOFLAGS:+$GOFLAGS }-trimpath"
# Compiling takes longer than the tests. It takes half the CPU without inlining, debug information, and the compiler's
# own garbage collection and threads. Packages keep inlining where a test of allocations depends on it. $optimised, as a
# later flag, brings back the code of a release.
optimised=-gcflags=all=
if [[ $GOFLAGS != *-toolexec* ]]; then
  GOFLAGS+=" '-toolexec=env GOGC=off GOMEMLIMIT=768MiB' '-gcflags=all=-l -dwarf=false -c=1'"
  for inlined in std golang.org/x/net/html/... parley/actors/stages parley/service/tracing; do
    GOFLAGS+=" '-gcflags=$inlined=-dwarf=false -c=1'"
  done
fi
# The tests of these levels count the allocations of a whole node.
[ -z "${CI:-}${PARLEY_CI:-}" ] || GOFLAGS+=" $optimised"
export GOFLAGS
export PATH=$PWD/bin/programs:$PATH # from tools/setup.sh

passed=0
failed=()
took=()
left_out=
browser_failures=

# part NAME COMMAND... runs one part of a check and records its result and its time. A failure does not end the script.
part() {
  local name=$1 start=$SECONDS result=passed
  shift
  echo "== $name"
  if "$@"; then passed=$((passed + 1)); else
    result=FAILED
    failed+=("$name")
  fi
  echo "== $name: $result after $((SECONDS - start)) s"
  took+=("$(printf '%5d s  %s' $((SECONDS - start)) "$name")")
}

# summary NAME prints the time of each part and counts the results in its last line. It returns 1 if a part has failed.
summary() {
  [ ${#took[@]} -eq 0 ] || printf '%s\n' "${took[@]}"
  [ -z "$browser_failures" ] || printf '%s' "$browser_failures" # again, because often only the end of a log is kept
  [ ${#failed[@]} -eq 0 ] || printf 'failed: %s\n' "${failed[@]}"
  echo "$1: $passed passed, ${#failed[@]} failed, $SECONDS s$left_out"
  [ ${#failed[@]} -eq 0 ]
}

# browser_part NAME ARGUMENTS... runs browser tests as a part. Without a browser they are left out, which fails if CI is set.
browser_part() {
  if CHROMIUM=$(browser); then
    export CHROMIUM
    local file
    file=$(mktemp)
    part "$1" env FAILURES_FILE="$file" npm --prefix web run --silent e2e -- "${@:2}"
    [ ! -s "$file" ] || browser_failures+=$(<"$file")$'\n'
    rm "$file"
  else
    left_out+="; browser tests left out: no Chromium found (set CHROMIUM to its path)"
    [ -z "${CI:-}" ] || failed+=("$1: no browser found, and CI is set")
  fi
}

api_tests=node/internal/apitest

# go_packages PATTERN [EXCEPT] prints the packages with tests whose folder begins with the first regular expression, and not
# with the second. The slow ones come first, so that no core is idle at the end.
go_packages() {
  go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./cmd/parley ./$api_tests ./cluster/... ./... |
    grep -E "^parley/($1)" | grep -vE "^parley/(${2:-\$})"
}

# go_test FLAGS... tests the packages that its input names. With NO_SKIPS=true a skipped test is a failure.
go_test() {
  local packages
  packages=$(cat)
  [ -n "$packages" ] || { echo "no package to test" >&2 && return 1; }
  go build -C tools -o ../bin/testreport ./testreport || return
  # Tests have small heaps, which Go would collect all the time.
  # shellcheck disable=SC2086 # one word per package
  GOGC=400 RAPID_SEED=${RAPID_SEED:-1} go test -vet=off -json -timeout 15m "$@" $packages |
    bin/testreport -no-skips="${NO_SKIPS:-false}"
}

# The packages whose tests start nodes as processes, and those that .ci/run tests under the race detector.
with_processes='cmd/parley$|cmd/parley/internal/chatfaults|cluster/internal/faults'
race_in_ci="actors|cluster|gateway|node\$|$api_tests"

# go_race FLAGS... is go_test under the race detector. A race ends the process, so that a test notices it in a node too.
#
# Pebble uses unsafe pointers at each step, so they are not checked. Packages run side by side, each on one thread. The
# detector compares the order of accesses, so it finds races with one thread too.
go_race() {
  local unchecked='-gcflags=parley/...=-d=checkptr=0 -gcflags=github.com/cockroachdb/...=-d=checkptr=0' # parley inlines Pebble
  CGO_ENABLED=1 GORACE='halt_on_error=1 atexit_sleep_ms=0' RAPID_CHECKS=10 \
    GOFLAGS="$GOFLAGS $optimised $unchecked" \
    go_test -race -cpu 1 "$@"
}
