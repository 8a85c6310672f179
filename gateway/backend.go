// Package gateway serves browsers and programs: WebSocket, REST, files and pages.
package gateway

import "parley/service/backend"

// Backend is the interface that the gateway needs from the package that runs the entities.
type Backend = backend.Backend
