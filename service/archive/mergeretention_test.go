package archive_test

import (
	"context"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/listing"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/index"
	. "parley/node/nodetest"
	"parley/privacy"
	"parley/service"
)

func TestTheRetentionOfASourceBeginsWithTheEndOfItsTarget(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		lead, a, b := r.As(service.Supervisor), contactRef(1), contactRef(2)
		first := convRef(begins(r, a, 0, "Zofia"))
		source := first.String()
		target := convRef(begins(r, b, 0, "Zofia")).String()
		ticket := Do[protocol.StartOK](lead, "ticket", protocol.Ticket{
			Conv: target, Subject: "Boots", Text: "Ask the supplier",
		}).Conv
		Do[any](lead, "merge_contacts", protocol.MergeContacts{Contact: a.String(), With: b.String()})
		Do[any](lead, "merge_conversations", protocol.MergeConversations{Conv: source, Into: target})
		Do[any](lead, "merge_conversations", protocol.MergeConversations{Conv: target, Into: ticket})
		inbox := proto.CloneOf(r.Node.Config().Inbox(gatewaytest.Inbox))
		inbox.RetentionDays = 1
		r.Configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		list := func(ctx context.Context, q *listing.Query) (*listing.Page, error) {
			page, _ := index.List.Ask(ctx, r.Node, q)
			return page, nil
		}
		eraser := privacy.New(privacy.Options{Now: r.App.Env.Now, List: list})
		eraser.Use(r.Node.Node)
		expectAfter := func(wait time.Duration, kept bool) {
			t.Helper()
			r.Skip(wait)
			_, err := eraser.EraseExpired(t.Context())
			r.NoError(err)
			if r.Node.Keeps(first, "Zofia") != kept {
				t.Errorf("want kept: %v", kept)
			}
		}
		expectAfter(50*time.Hour, true)
		Do[any](r.As(service.Supervisor), "resolve", protocol.Resolve{Conv: ticket})
		Do[any](r.As(service.Supervisor), "delete", protocol.OfConv{Conv: ticket})
		expectAfter(time.Second, true)
		expectAfter(50*time.Hour, false)
	})
}
