package replica

import (
	"encoding/binary"
	"math"
	"time"

	"parley/engine/id"
)

// pulseShard is the shard number of a pulse, which has the kind kindHere and its entries as the context. Releases without quiet
// groups ignore messages to shards that do not exist, whereas they would log a warning for a new kind.
const pulseShard = math.MaxUint16

// pulse is a received list of the groups that are quiet on another node.
type pulse struct {
	arrived time.Time
	entries []pulseEntry
}

type pulseEntry struct {
	shard uint16
	at    position
}

func appendPulseEntry(b []byte, e pulseEntry) []byte {
	return binary.AppendUvarint(binary.AppendUvarint(binary.AppendUvarint(b, uint64(e.shard)), e.at.term), e.at.commit)
}

func appendPulse(b, entries []byte) []byte {
	return appendReport(b, pulseShard, kindHere, 0, 0, 0, entries)
}

// readPulse decodes the entries of a pulse.
func readPulse(b []byte) ([]pulseEntry, error) {
	entries := make([]pulseEntry, 0, min(len(b)/3, id.MaxShards))
	for r := (reader{b: b}); len(r.b) > 0; {
		shard, at := r.uint(), position{r.uint(), r.uint()}
		if r.fail || shard >= id.MaxShards || len(entries) == id.MaxShards {
			return nil, errWire
		}
		entries = append(entries, pulseEntry{uint16(shard), at})
	}
	return entries, nil
}

// pulseList contains the encoded entries for one node.
type pulseList struct {
	node    id.ID
	entries []byte
}

type pulseLists []pulseList

// of returns the list for a node. It is valid until the next call.
func (l *pulseLists) of(node id.ID) *pulseList {
	for i := range *l {
		if (*l)[i].node == node {
			return &(*l)[i]
		}
	}
	*l = append(*l, pulseList{node, make([]byte, 0, 256)})
	return &(*l)[len(*l)-1]
}

// pulse sends one message to each node with which this one shares quiet groups, and asks the workers for the next entries. Entries
// are sent only once, so the groups of a worker that hangs elect other leaders.
func (h *Host) pulse() {
	var all pulseLists
	for _, w := range h.workers {
		if lists := w.lists.Swap(nil); lists != nil {
			for _, l := range *lists {
				to := all.of(l.node)
				to.entries = append(to.entries, l.entries...)
			}
		}
		w.mailbox.pulse()
	}
	for _, l := range all {
		if !h.opts.Transport.Send(l.node, frame(nil, func(b []byte) []byte { return appendPulse(b, l.entries) })) {
			h.metrics.unsent.Inc()
		}
	}
}

// receivePulse passes a pulse to all workers. They are not woken for it: each reads it before its next tick or pulse.
func (h *Host) receivePulse(from id.ID, b []byte) error {
	entries, err := readPulse(b)
	if err != nil {
		return err
	}
	e := event{kind: pulsed, from: from, bytes: len(b), pulse: &pulse{h.opts.Now(), entries}}
	for _, w := range h.workers {
		if !w.mailbox.receive(e) {
			h.metrics.unheard.Inc()
		}
	}
	return nil
}
