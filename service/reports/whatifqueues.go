package reports

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/rules"
)

// This file decides which queues what_if replays.

// sees decides by the saved configuration, so that a change cannot give access to a queue.
func (r *replay) sees(queue id.ID) bool {
	return r.present.Queue(queue) == nil || r.present.Sees(r.Caller.ID, queue)
}

// include adds a queue to the replay, and the queues to which its settings pass chats.
func (r *replay) include(queue id.ID) {
	if queue.IsZero() || r.only[queue] {
		return
	}
	r.only[queue] = true
	for _, to := range r.passesTo(queue) {
		r.include(to)
	}
}

// includeDestinations adds the queues that may get chats of any queue: by a rule after the start, or because an inbox is changed.
func (r *replay) includeDestinations() {
	for _, c := range []*centre.Config{r.present, r.changed} {
		for _, rule := range c.Rules {
			for _, a := range rule.Actions {
				if a.Do == act.Do_TRANSFER && !rule.Off && (rule.On != rules.Trigger_STARTED || rule.AfterMs > 0) {
					r.include(id.FromBytes(a.Id))
				}
			}
		}
	}
	for inbox := range r.changed.Inboxes {
		if entries := r.changed.Entries(inbox); !slices.Equal(entries, r.present.Entries(inbox)) {
			for _, queue := range entries {
				r.include(queue)
			}
		}
	}
}

// passesTo returns the queues that may get the waiting chats of a queue, with or without the changes.
func (r *replay) passesTo(queue id.ID) (to []id.ID) {
	for _, c := range []*centre.Config{r.present, r.changed} {
		to = append(to, c.Serving(queue))
		for _, step := range c.Queue(queue).GetOverflow() {
			to = append(to, id.FromBytes(step.Queue))
		}
	}
	return to
}

// replays reports whether the chats of a queue are replayed.
func (r *replay) replays(queue id.ID) bool {
	return r.sees(queue) && (len(r.only) == 0 || r.only[queue])
}
