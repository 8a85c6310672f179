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

# With -trimpath everywhere, tests, browser tests and builds share their compiled packages, also between clones.
GOFLAGS=$(go env GOFLAGS)
[[ $GOFLAGS == *-trimpath* ]] || GOFLAGS="${GOFLAGS:+$GOFLAGS }-trimpath"
export GOFLAGS

passed=0
failed=()
took=()
left_out=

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
  [ ${#failed[@]} -eq 0 ] || printf 'failed: %s\n' "${failed[@]}"
  echo "$1: $passed passed, ${#failed[@]} failed, $SECONDS s$left_out"
  [ ${#failed[@]} -eq 0 ]
}

# browser_part NAME ARGUMENTS... runs browser tests as a part. Without a browser they are left out, which fails if CI is set.
browser_part() {
  if CHROMIUM=$(browser); then
    export CHROMIUM
    part "$1" npm --prefix web run --silent e2e -- "${@:2}"
  else
    left_out+="; browser tests left out: no Chromium found (set CHROMIUM to its path)"
    [ -z "${CI:-}" ] || failed+=("$1: no browser found, and CI is set")
  fi
}

# go_packages FLAGS... prints a line for each Go package with tests: its kind and its import path.
#
#   serial      Neither the package nor its tests start a goroutine or share memory, so there is no race to find.
#   slow        A test file has a line that begins with "// Too slow for the race detector:" and gives the reason.
#   concurrent  All others.
go_packages() {
  local path folder
  go list "$@" -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}} {{.Dir}}{{end}}' ./... | while read -r path folder; do
    if grep -q '^// Too slow for the race detector:' "$folder"/*_test.go; then
      echo "slow $path"
    elif grep -qE --exclude='*.pb.go' '^\s*go [a-zA-Z(]|^\s*"(sync|sync/atomic|testing/synctest)"$' "$folder"/*.go; then
      echo "concurrent $path"
    else
      echo "serial $path"
    fi
  done
}

# go_test FLAGS... tests the packages that its input names, one to a line, and names the slowest ones.
#
# The race detector sometimes crashes when two timers of a synctest bubble fire at once, which says nothing about
# the code. The packages that failed in such a run are tested once more.
go_test() {
  local packages log status
  packages=$(cat)
  [ -n "$packages" ] || { echo "no package to test" >&2 && return 1; }
  log=$(mktemp)
  # shellcheck disable=SC2086 # one word per package
  go test -vet=off "$@" $packages 2>&1 | tee "$log"
  status=${PIPESTATUS[0]}
  echo "slowest packages: $(awk '$1 ~ /^(ok|FAIL)$/ && $3 ~ /^[0-9.]+s$/ { print $3 + 0, $2 }' "$log" | sort -rn |
    awk 'NR <= 12 { sub(/^parley\//, "", $2); printf "%s%s %d s", (NR > 1 ? ", " : ""), $2, $1 }')"
  if [ "$status" -ne 0 ] && grep -qE '^ThreadSanitizer: CHECK failed|^goroutine 0 .*\[idle, synctest bubble' "$log"; then
    packages=$(awk '$1 == "FAIL" && $2 ~ /^parley/ { print $2 }' "$log")
    echo "the race detector has failed; once more: ${packages//$'\n'/ }"
    # shellcheck disable=SC2086 # one word per package
    go test -vet=off "$@" $packages
    status=$?
  fi
  rm -f "$log"
  return "$status"
}
