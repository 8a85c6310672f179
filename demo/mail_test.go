package demo_test

import (
	"testing"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
)

func TestConnectMailAgainKeepsTheAdministratorsChanges(t *testing.T) {
	ctx, n := startNode(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(demo.Seed(ctx, n))
	check(demo.ConnectMail(ctx, n, n.Config(), demo.MailAccount{Port: 1001, Secret: "the first start's secret"}))
	shop := event.Clone(n.Config().Inbox(demo.ShopInbox))
	if !shop.RatingByEmail {
		t.Error("the shop does not ask for ratings by e-mail")
	}

	shop.RatingByEmail = false
	turnOff := &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: shop}, Given: []string{"rating_by_email"}}
	check(demo.Configure(ctx, n, turnOff))
	own := event.Clone(n.Config().Mailboxes[demo.OpenInbox])
	own.Smtp.Server = &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}
	check(demo.Configure(ctx, n, &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: own}}))

	second := demo.MailAccount{Port: 1002, Secret: "the second start's secret"}
	check(demo.ConnectMail(ctx, n, n.Config(), second))
	c := n.Config()
	box := c.Mailboxes[demo.ShopInbox]
	if box.Smtp.Server.Port != 1002 || box.Push.Secret != second.Secret {
		t.Errorf("the shop's account is %v", box)
	}
	if c.Inbox(demo.ShopInbox).RatingByEmail || c.Mailboxes[demo.OpenInbox].Smtp.Server.Host != "mail.example" {
		t.Error("a change of the administrator is lost")
	}
}
