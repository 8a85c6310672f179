# The rules by which tools/lint-api.sh checks the OpenAPI document. A warning counts as an error.
telemetry: off
extends:
  - recommended-strict
rules:
  # Every error has the same body, which the response "default" describes.
  operation-4xx-response: off
  # The document also has the frames of the WebSocket, which no operation uses.
  no-unused-components: off
