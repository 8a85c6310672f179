package node

import (
	"context"
	"strings"
	"time"

	"parley/cluster/link"
	"parley/cluster/member"
	"parley/internal/pace"
	"parley/node/datadir"
)

// refusedLook is how often a node without any leader checks whether it is refused permanently.
const refusedLook = time.Second

// led reports whether this node takes part in a cluster: one of its own replicas has a leader, and its lease has not
// lapsed.
func (p *peers) led() bool {
	host := p.host.Load()
	return host != nil && !p.leaseLapsed() && hasLedReplica(host)
}

// abandoned ends the process of a node when the rest of its cluster was recovered, or has replaced its keys, without it.
// While shards have leaders among nodes like this one, it continues, and the operator decides.
func (p *peers) abandoned(err error) {
	if !p.led() {
		p.leave(err)
	}
}

// copiedLooks is how many checks in a row must report another process with this node's id. The first reports may be about
// this node's previous process, whose connections are not yet known to be broken.
const copiedLooks = 10

// leaveIfRefused ends the process of a node that was replaced or decommissioned, or whose data folder was copied to
// another process. It would wait for its shards forever.
func (p *peers) leaveIfRefused(ctx context.Context) {
	dir := p.opts.Config.Data
	marked := datadir.Removed(dir)
	for copied := 1; ; copied++ {
		if marked && p.led() { // the node has joined anew, or was recovered
			marked = datadir.UnmarkRemoved(dir) != nil
		}
		if err := p.refused(member.ErrReplaced); err != nil {
			p.log.Error("this node was removed from the cluster, and the process ends", "err", err)
			if err := datadir.MarkRemoved(dir, err); err != nil {
				p.log.Warn("the removal cannot be recorded in the data folder", "err", err)
			}
			p.opts.ExitRemoved()
		}
		switch err := p.refused(link.ErrCopied); {
		case err == nil:
			copied = 0
		case copied == copiedLooks:
			p.leave(err)
		}
		if !pace.Wait(ctx.Done(), p.opts.Now(), refusedLook) {
			return
		}
	}
}

// refused returns the error with which a peer has refused this node for that reason, nil when none has or shards have
// leaders.
func (p *peers) refused(reason error) error {
	for _, s := range p.links.Peers() {
		// Some reasons are sent as text.
		if s.Err != nil && strings.Contains(s.Err.Error(), reason.Error()) && !p.led() {
			return s.Err
		}
	}
	return nil
}
