#!/usr/bin/env bash
# Rebuilds what is generated: Go from the .proto files beside their packages, what follows from the lists of settings, the
# tables of the protocol's page and the types of the API from the command table, and the table of metrics from a node.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
[ -x tools/node_modules/.bin/buf ] || (cd tools && npm ci --ignore-scripts --no-audit --no-fund)
tools/node_modules/.bin/buf lint
tools/node_modules/.bin/buf generate
# genfields imports this package, which may not compile with tables that are out of date.
go run -overlay <(echo '{"Replace": {"gateway/protocol/events_gen.go": ""}}') ./service/wire/genfields
go run ./gateway/protocol/settings
go test ./service/commands -run TestTablesOfThePage -update
go test ./service -run TestPermissionsOfThePage -update
go test ./node -run TestMetricsPage -update
tools/gen-api.sh
