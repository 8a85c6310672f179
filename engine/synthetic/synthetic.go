// Package synthetic has the identifiers of the availability probe. They have the mark of a load test, so
// ID.OfLoadTest holds for them, and their traffic counts in no report, table or export.
package synthetic

import "parley/engine/id"

// probeRun is the number of a run that no load test takes, and that the cleanup of load tests leaves alone.
const probeRun = 0

// ProbeQueue is the queue in which the conversation of the probe waits. It has no members, and consoles do not show it.
var ProbeQueue = id.ForLoadTest(false, probeRun, uint64(id.Queue)<<32|1)

// ProbeInbox returns an identifier for the inbox of the probe. The secret must be random, because no limit for an
// address applies to the customers of this inbox.
func ProbeInbox(secret uint64) id.ID { return id.ForLoadTest(false, probeRun, secret) }

// IsProbe reports whether an identifier can be that of the probe's queue or inbox.
func IsProbe(i id.ID) bool {
	run, _ := i.LoadTestParts()
	return i.HiddenFromPrograms() && run == probeRun
}
