#!/usr/bin/env bash
# Formats, lints, type-checks and tests what differs from the last commit, or from the commit that is given. It leaves out
# the race detector, simulations, processes and browsers. Packages that import a changed one are compiled, but not tested.
set -uo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
export CGO_ENABLED=0 # as in a release; it needs no C compiler, and links faster

since=${1:-HEAD}
changed=$(git diff --name-only --no-renames "$since" -- && git ls-files --others --exclude-standard) || exit 1
if [ -z "$changed" ]; then
  echo "quick: nothing differs from $since"
  exit 0
fi

go_files=() web_files=() folders=() web=
while read -r file; do
  case $file in
    web/dist/*) continue ;;
    *.go) [ ! -f "$file" ] || go_files+=("$file") ;;
    web/*.ts | web/*.tsx | web/*.js | web/*.mjs | web/*.css | web/*.json)
      web=1
      [[ ! -f $file || $file == *.json ]] || web_files+=("${file#web/}")
      continue
      ;;
  esac
  # Test data and embedded files belong to the nearest package above them. tools/ is another module.
  folder=$(dirname "${file%%/testdata/*}/.")
  until [ "$folder" = . ] || compgen -G "$folder/*.go" >/dev/null; do folder=$(dirname "$folder"); done
  [[ $folder == . || $folder == tools/* ]] || folders+=("./$folder")
  case $folder in gateway | node/app | node/nodetest | service/channels) folders+=("./$api_tests") ;; esac # their tests are there
done <<<"$changed"

# The tests of internal/lint check every file of the repository.
packages=$(printf '%s\n' ./internal/lint "${folders[@]}" | sort -u)

# shellcheck disable=SC2086 # one word per package
go_lint() {
  go build ./... && go vet $packages && go build -C tools -o ../bin/staticcheck honnef.co/go/tools/cmd/staticcheck &&
    bin/staticcheck $packages
}
in_web() { (cd web && PATH=$PWD/node_modules/.bin:$PATH "$@"); }

[ ${#go_files[@]} -eq 0 ] || part "go, format" gofmt -l -w "${go_files[@]}"
[ ${#folders[@]} -eq 0 ] || part "go, build and lint" go_lint
part "go, short tests" go_test -short <<<"$packages"
if [ -n "$web" ]; then
  npm_packages web
  [ ${#web_files[@]} -eq 0 ] || part "web, format" in_web prettier --write --log-level warn "${web_files[@]}"
  part "web, lint" in_web oxlint
  part "web, types" npm --prefix web run --silent typecheck
  [ ${#web_files[@]} -eq 0 ] || part "web, unit tests" in_web vitest related --run --passWithNoTests "${web_files[@]}"
fi
summary "quick"
