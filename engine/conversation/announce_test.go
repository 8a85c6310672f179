package conversation_test

import (
	"errors"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

func announcement(by id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Announce{Announce: &conv.Announce{Text: "We know about the outage.", By: by.Bytes()}}}
}

func TestF93ABulkReplyOnlyAddsAMessage(t *testing.T) {
	offered := begun(t, centre.Style_LIVE)
	offered.do(fromAgent, offer(r1, ana, 1))
	for state, k := range map[string]*talk{
		"waiting":  begun(t, centre.Style_LIVE),
		"offered":  offered,
		"open":     opened(t, centre.Style_LIVE).rules(on(rules.Trigger_AGENT_MESSAGE, nil, addLabel(vip))),
		"with bot": atBot(t, centre.Style_MESSAGING),
		"with SLA": promised(t, policy(nil, time.Minute, time.Minute, time.Hour)),
	} {
		k.advance(time.Second)
		want := k.s.View()
		want.Seq, want.Pub, want.Messages = want.Seq+1, want.Pub+1, want.Messages+1
		k.do(fromHost, announcement(sue))
		if got := k.s.View(); !proto.Equal(got, want) {
			t.Errorf("%s:\n got %v\nwant %v", state, got, want)
		}
	}
}

func TestF93ATicketGetsABulkReplyByEmail(t *testing.T) {
	k := begun(t, centre.Style_LIVE)
	k.cfg.Mailboxes = unread(t).cfg.Mailboxes
	k.do(fromContact, ticket("Boots", "Please write to me."))
	k.do(fromHost, announcement(sue))
	k.expect(t, []string{"Posted", "MailPlanned"}, nil)
}

func TestF93ABulkReplyIsRefused(t *testing.T) {
	late := begun(t, centre.Style_MESSAGING)
	late.notice()
	late.cfg.Integrations[name("pigeon")].GetConnector().Capabilities = &centre.Capabilities{WindowMs: 1000}
	for _, c := range []struct {
		name string
		k    *talk
		from event.Author
		by   id.ID
		want error
	}{
		{"for an agent", opened(t, centre.Style_LIVE), fromHost, ana, entity.ErrForbidden},
		{"for a deactivated agent", begun(t, centre.Style_LIVE), fromHost, gone, entity.ErrForbidden},
		{"from another entity", begun(t, centre.Style_LIVE), fromAgent, sue, entity.ErrForbidden},
		{"after the end", resolved(t, centre.Style_MESSAGING), fromHost, sue, conversation.ErrEnded},
		{"outside the reply window", late, fromHost, sue, conversation.ErrWindowClosed},
	} {
		if _, err := c.k.try(c.from, announcement(c.by)); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
}
