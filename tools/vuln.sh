#!/usr/bin/env bash
# govulncheck (pinned in tools/go.mod) with the copy of the Go vulnerability database beside the checkout, or else with the
# public database (or the one at $GOVULNDB). If neither is there, the last line says that the check was skipped.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
copy=../shared/vulndb
database=${GOVULNDB:-https://vuln.go.dev}
[ ! -d "$copy" ] || database=file://$(realpath "$copy")

go build -C tools -o ../bin/govulncheck golang.org/x/vuln/cmd/govulncheck
# A query for one module is the cheapest request that needs the database.
if [ ! -d "$copy" ] && ! timeout 30 bin/govulncheck -db "$database" -mode query -json golang.org/x/text@v0.3.0 >/dev/null; then
  echo "govulncheck: SKIPPED, there is no copy of the vulnerability database, and $database cannot be reached"
  exit 0
fi
bin/govulncheck -db "$database" ./...
