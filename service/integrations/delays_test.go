package integrations_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestWhoSeesOutgoingDelays(t *testing.T) {
	nodetest.RunDemo(t, func(t *testing.T, c *nodetest.Centre) {
		supervisor, admin, inbox := c.Agent(2), c.Agent(3), id.Format(id.Inbox, demo.OpenInbox)
		create := func(kind id.Kind, command string, body any) id.Ref {
			made, err := id.Parse(kind, nodetest.Do[protocol.Credentials](admin, command, body).ID)
			c.NoError(err)
			return id.Ref{Kind: kind, ID: made}
		}
		webhook := func(name string) id.Ref {
			return create(id.Webhook, "put_webhook", protocol.PutWebhook{Name: name, URL: "https://crm.test/", Events: []string{"message.created"}})
		}
		channel := create(id.Channel, "put_channel", protocol.PutChannel{Inbox: inbox, Kind: "api", URL: "https://connector.test/"})
		now := c.App.Integrations.Now()
		waits := func(kind string, target id.Ref, minutes int) actors.Unsent {
			return actors.Unsent{Kind: kind, Target: target, Count: minutes, Since: now.Add(-time.Duration(minutes) * time.Minute)}
		}
		unsent := []actors.Unsent{
			waits("webhook", id.Ref{Kind: id.Webhook, ID: id.ID{1}}, 60), // these two do not exist any more
			waits("channel", id.Ref{Kind: id.Channel, ID: id.ID{2}}, 50),
			waits("webhook", webhook("CRM"), 40),
			waits("webhook", webhook("Billing"), 30),
			waits("mail", id.Ref{Kind: id.Mail, ID: demo.OpenInbox}, 20),
			waits("channel", channel, 10),
			waits("mail", id.Ref{Kind: id.Mail, ID: demo.ShopInbox}, 4),
		}
		c.App.Integrations.Unsent = func(context.Context) []actors.Unsent { return unsent }
		check := func(who string, as *nodetest.Client, want string) {
			t.Helper()
			got := ""
			for _, d := range nodetest.Do[protocol.OutgoingDelaysOK](as, "outgoing_delays", protocol.Empty{}).Delays {
				name := d.Kind
				if d.Webhook != nil {
					name = d.Webhook.Name
				}
				if d.Inbox != nil && d.Inbox.ID != inbox {
					t.Errorf("%s: the inbox %v", who, d.Inbox)
				}
				got += fmt.Sprintf("%s %d %.0fm; ", name, d.Waiting, now.Sub(time.UnixMilli(d.Since)).Minutes())
			}
			if got != want {
				t.Errorf("%s gets %q, want %q", who, got, want)
			}
		}
		check("an administrator", admin, "CRM 40 40m; Billing 30 30m; mail 20 20m; channel 10 10m; ")
		check("a supervisor", supervisor, "webhook 0 40m; mail 20 20m; channel 10 10m; ")

		elsewhere := proto.CloneOf(c.Node.Config().Agent(demo.People[2].ID))
		elsewhere.Access, elsewhere.Queues = "own_queues", nil
		put := &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: elsewhere}}
		c.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, put)
		check("a supervisor of other queues", supervisor, "webhook 0 40m; ")
	})
}
