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

// visitKinds are the events of contacts that matter to repeat contacts.
var visitKinds = feed.EventKinds(&ctc.Event{}, "starting", "start_refused")

// customer returns what is known of a contact, which is nothing for a new one.
func (w *writer) customer(contact id.ID) (*report.Customer, error) {
	if w.customers[contact] != nil {
		return w.customers[contact], nil
	}
	stored := &report.Customer{}
	data, err := w.x.store.Get(store.Key(keyCustomer, w.shard, contact[:]...))
	if err == nil {
		err = stored.UnmarshalVT(data)
	}
	return stored, err
}

// applyContact follows events of a contact.
func (w *writer) applyContact(contact id.ID, events []journal.Event) error {
	for _, raw := range events {
		if !slices.Contains(visitKinds, feed.HeaderOf(raw).Kind) {
			continue
		}
		customer, err := w.customer(contact)
		if err != nil {
			return err
		}
		e, err := event.Decode(raw.Data, func() event.Message { return &ctc.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event cannot be decoded, and the reports ignore it", "contact", contact.String(), "seq", raw.Seq, "err", err)
			continue
		}
		w.customers[contact] = customer
		for _, visit := range customer.Apply(&e) {
			if visit.Ordinal == 0 {
				visit.Ordinal, err = w.number(id.FromBytes(visit.Conversation))
			}
			if err != nil {
				return err
			}
			w.add(visit.Ordinal, visit.Measurement())
		}
	}
	return nil
}

func (w *writer) putCustomers(b *store.Batch) {
	for contact, customer := range w.customers {
		value, _ := customer.MarshalVT() // has no error
		b.Set(store.Key(keyCustomer, w.shard, contact[:]...), value)
	}
}
