package report

import (
	"slices"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/engine/report"
	"parley/index/store"
)

// startKinds are the events of contacts that matter to repeat contacts.
var startKinds = feed.EventKinds(&ctc.Event{}, "starting", "start_refused", "conversation_ended", "resumed")

// history returns what is known of a contact, which is nothing for a new one.
func (w *writer) history(contact id.ID) (*report.ContactHistory, error) {
	if w.contacts[contact] != nil {
		return w.contacts[contact], nil
	}
	stored := &report.ContactHistory{}
	data, err := w.x.store.Get(store.Key(keyContact, w.shard, contact[:]...))
	if err == nil {
		err = stored.UnmarshalVT(data)
	}
	return stored, err
}

// applyContact follows events of a contact.
func (w *writer) applyContact(contact id.ID, events []journal.Event) error {
	for _, raw := range events {
		if !slices.Contains(startKinds, feed.HeaderOf(raw).Kind) {
			continue
		}
		e, err := event.Decode(raw.Data, func() event.Message { return &ctc.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event cannot be decoded, and the reports ignore it",
				"contact", contact.String(), "seq", raw.Seq, "err", err)
			continue
		}
		body, _ := e.Body.(*ctc.Event)
		ended := body.GetConversationEnded()
		if ended != nil && !ended.Merged {
			continue // saves a read and a write for each conversation
		}
		history, err := w.history(contact)
		if err != nil {
			return err
		}
		w.contacts[contact] = history
		for _, start := range history.Apply(&e) {
			if start.Ordinal == 0 {
				start.Ordinal, err = w.number(id.FromBytes(start.Conversation))
			}
			if err != nil {
				return err
			}
			w.add(start.Ordinal, start.Measurement())
		}
	}
	return nil
}

func (w *writer) putContacts(b *store.Batch) {
	for contact, history := range w.contacts {
		value, _ := history.MarshalVT() // has no error
		b.Set(store.Key(keyContact, w.shard, contact[:]...), value)
	}
}
