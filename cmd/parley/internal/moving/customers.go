package moving

import (
	"context"
	"hash/maphash"

	"parley/gateway/protocol"
)

// customer adds a customer to the next batch, unless a conversation has named them. So a customer whose conversations have all
// expired stays out.
func (w *writer) customer(ctx context.Context, c *protocol.ArchivedCustomer) error {
	if _, named := w.withConversation[maphash.String(w.seed, c.ID)]; named {
		w.summary.count("customers", "with conversations", 1)
		return nil
	}
	if w.pendingCustomers = append(w.pendingCustomers, *c); len(w.pendingCustomers) < batchRecords {
		return nil
	}
	return w.flushCustomers(ctx)
}

// flushCustomers writes the pending conversations, and then the pending customers.
func (w *writer) flushCustomers(ctx context.Context) error {
	all, o := w.pendingCustomers, &objects{writer: w, ctx: ctx, err: w.flush(ctx)}
	w.pendingCustomers = nil
	for _, c := range all {
		for _, name := range c.Labels {
			o.label(name)
		}
	}
	if o.err != nil {
		return o.err
	}
	ok, err := inHalves(all, func(some []protocol.ArchivedCustomer, ok *protocol.ImportOK) error {
		return w.centre.call(ctx, "import_customers", protocol.ImportCustomers{Customers: some, Check: w.DryRun, Version: w.version}, ok)
	})
	for i, r := range ok.Results {
		w.summary.count("customers", r.Outcome, 1)
		for _, p := range r.Problems {
			w.summary.problem("customer %s: %s", all[i].ID, p)
		}
	}
	return err
}
