package conversations_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
	"parley/service/backend"
)

// many is a backend with a list of 10,000 conversations, each of another customer, the newest first.
type many struct{ backend.Backend }

func (many) Shards() uint16 { return id.DefaultShards }

func (many) Query(_ context.Context, list actors.Query) []event.Message {
	q := list.For(nil).(*listing.Query)
	from := 0
	if q.After != nil {
		from = int(q.After.Rank) + 1
	}
	p := &listing.Page{Total: 10_000, Version: listing.FieldsVersion, Shards: make([]uint32, id.DefaultShards-1)}
	for n := from; n < min(from+int(q.Limit), 10_000); n++ {
		c := id.ID{14: byte(n >> 8), 15: byte(n), 0: 1}.Bytes()
		p.Rows = append(p.Rows, &listing.Row{View: &conv.View{Id: c, Contact: c, Name: fmt.Sprintf("Customer %05d", n)}, Rank: int64(n)})
	}
	p.More = from+len(p.Rows) < 10_000
	return []event.Message{p}
}

func TestTheOldestOf10000CustomersIsFound(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent).At(r.NewApp(many{r.Node}))
		find := func(query string) (names []string, requests int) {
			q := protocol.FindContacts{Query: query}
			for requests = 1; ; requests++ {
				page := Do[protocol.ContactsOK](agent, "contacts", q)
				for _, c := range page.Contacts {
					names = append(names, c.Name)
				}
				if q.After = page.Next; q.After == "" {
					return names, requests
				}
			}
		}
		if names, requests := find("customer 09999"); !slices.Equal(names, []string{"Customer 09999"}) || requests > 6 {
			t.Errorf("%d requests find %v", requests, names)
		}
		if names, _ := find("customer 0123"); len(names) != 10 {
			t.Errorf("found %v", names)
		}
	})
}

func TestACardHasEveryConversationWithTheSameAddress(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		start := func(customer *Client) protocol.OfConv {
			ok := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello", Name: "Anna", Email: "anna@example.org"})
			synctest.Wait()
			return protocol.OfConv{Conv: ok.Conv}
		}
		for range 2 {
			Do[protocol.Empty](r.Visitor(1), "end", start(r.Visitor(1)))
			synctest.Wait()
		}
		contact := Do[protocol.RowOK](supervisor, "view", start(r.Visitor(2))).Row.Contact
		card := Do[protocol.CardOK](supervisor, "card", protocol.OfContact{Contact: contact})
		if len(card.MaybeSame) != 2 {
			t.Errorf("%d conversations with the same address, want 2", len(card.MaybeSame))
		}
	})
}
