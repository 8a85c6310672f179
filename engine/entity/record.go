package entity

import (
	"fmt"
	"time"

	"parley/engine/event"
)

// Position is the end of an entity's log.
type Position struct {
	Seq uint64 // of the last event
	Pub uint64 // number of the last public event
}

// Next sets e to the event that n becomes in the log, and moves p past it. in is the input that was
// decided at the time now. Every host of a Machine makes its events with Next.
func (p *Position) Next(e *event.Event, n *New, in *Input, now time.Time) {
	p.Seq++
	*e = event.Event{Seq: p.Seq, At: now, By: in.By, Key: in.Key, Cause: in.Cause, Body: n.Body}
	n.Past.Stamp(e)
	if n.By != (event.Author{}) {
		e.By = n.By
	}
	// What a rule does is no part of the command that has triggered it.
	if !n.Key.IsZero() || n.By.IsRule() {
		e.Key = n.Key
	}
	if n.Pub {
		p.Pub++
		e.Pub = p.Pub
	}
}

// Encode encodes a new event for the log, and sets its Kind and Version. It returns an error for a
// kind of event that some node of a cluster at that version could not read.
func (t *Type) Encode(e *event.Event, clusterVersion uint32) ([]byte, error) {
	e.Version = 1 // of a type without Since
	data, err := event.EncodeSince(e, t.Since)
	if err != nil {
		return nil, err
	}
	if e.Version == 0 || e.Version > max(1, clusterVersion) {
		return nil, fmt.Errorf("event kind %d is of cluster version %d, and the cluster is at %d",
			e.Kind, e.Version, clusterVersion)
	}
	return data, nil
}
