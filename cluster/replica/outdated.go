package replica

import (
	"errors"
	"fmt"

	"parley/cluster/journal"
)

// ErrOutdated is the error of a host whose log lacks entries that it has acknowledged.
var ErrOutdated = errors.New("the data folder lacks changes that this node had stored: " +
	"it is an older copy, or its disk has lost them")

// lostEntries is the panic of raft when a leader commits entries that this replica has acknowledged and does not have.
type lostEntries struct{}

// stopIfOutdated is deferred while raft handles a message. It stops this node if its log has lost entries. The leader
// would never send them again, and the replica may have forgotten its votes too, so it must not continue under its id.
//
// The folder is not condemned, because this node cannot know whether the other replicas are running, or are older
// copies too.
func (g *group) stopIfOutdated() {
	const remedy = "Put the newest folder back if it exists. Otherwise see parley cluster status on another node. " +
		"If all shards have leaders, empty the folder, and start this node with --join. If not, start the missing " +
		"nodes first, or run parley cluster recover on the node with the newest data"
	switch cause := recover().(type) {
	case nil:
	case lostEntries:
		g.h.blockFolder(journal.Outdated, fmt.Errorf("shard %d: %w. %s", g.shard, ErrOutdated, remedy))
	default:
		panic(cause)
	}
}

// StopRolledBack stops the host and blocks its data folder, because the cluster lacks changes that its continuous backup
// has. cause includes the remedy.
func (h *Host) StopRolledBack(cause error) { h.blockFolder(journal.RolledBack, cause) }

// blockFolder blocks the data folder and stops the host. cause includes the remedy.
func (h *Host) blockFolder(reason journal.BlockReason, cause error) {
	if h.failed() {
		return
	}
	h.block.Do(func() {
		if err := h.Store.Block(reason, cause.Error()); err != nil {
			h.opts.Logger.Error("the folder is not marked", "err", err)
		}
	})
	h.fatal(fmt.Errorf("%w: %w", journal.ErrBlocked, cause))
}
