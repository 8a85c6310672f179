#!/usr/bin/env bash
# Lints the OpenAPI document, and checks the JavaScript examples against the types that are generated from it.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/lib.sh
npm_packages tools
document=$(mktemp --suffix .json)
trap 'rm -f "$document"' EXIT
go run ./gateway/rest/openapi >"$document"
REDOCLY_TELEMETRY=off REDOCLY_SUPPRESS_UPDATE_NOTICE=true tools/node_modules/.bin/redocly lint --config tools/redocly.yaml "$document"
tools/node_modules/.bin/tsc -p examples
