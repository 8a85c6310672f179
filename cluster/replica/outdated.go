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
			g.h.fatal(g.h.markOutdated(g.shard))
		}
	default:
		panic(cause)
	}
}

// markOutdated keeps the data folder from being used again, and returns the error with the remedy. The folder is not
// condemned, because this node cannot know whether the other replicas are running, or are older copies too.
func (h *Host) markOutdated(shard uint16) error {
	const remedy = "Put the newest folder back if it exists. Otherwise see parley cluster status on another node. " +
		"If all shards have leaders, empty the folder, and start this node with --join. If not, start the missing " +
		"nodes first, or run parley cluster recover on the node with the newest data"
	err := fmt.Errorf("shard %d: %w. %s", shard, ErrOutdated, remedy)
	if failed := h.Store.MarkOutdated(err.Error()); failed != nil {
		h.opts.Logger.Error("the folder is not marked", "err", failed)
	}
	return err
}
