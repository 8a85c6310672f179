package replica

import (
	"errors"
	"fmt"
)

// ErrOutdated is the error of a host whose log lacks entries that it has acknowledged to a leader.
var ErrOutdated = errors.New("the data folder lacks changes that this node had stored: " +
	"it is an older copy, or its disk has lost them")

// lostEntries is the panic of raft when a leader commits entries that this replica has acknowledged and does not have.
type lostEntries struct{}

// stopIfOutdated is deferred while raft handles a message. It stops this node if its log has lost entries. The leader
// would never send them again, and the replica may have forgotten its votes too, so it must not continue under its id.
func (g *group) stopIfOutdated() {
	switch cause := recover().(type) {
	case nil:
	case lostEntries:
		if !g.h.failed() {
			g.h.fatal(g.h.condemnOutdated(g.shard))
		}
	default:
		panic(cause)
	}
}

// condemnOutdated marks the data folder if other nodes can replace it, and returns the error with the remedy.
func (h *Host) condemnOutdated(shard uint16) error {
	err := fmt.Errorf("shard %d: %w", shard, ErrOutdated)
	if _, ok := h.replaceable(); !ok {
		return fmt.Errorf("%w. The other nodes have no majority without this one. Put the newest folder back, "+
			"or run parley cluster recover on another node, and then start this one with an empty folder and --join", err)
	}
	if failed := h.Store.Condemn(err.Error()); failed != nil {
		return fmt.Errorf("%w. Empty the folder, and start the node with --join (%v)", err, failed)
	}
	return fmt.Errorf("%w. At its next start the node empties the folder, and copies the data from the others", err)
}
