package send

import (
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
)

func TestRatingMailThatWaits(t *testing.T) {
	for _, tt := range []struct {
		name      string
		meanwhile func(r *rig, ticket id.ID)
		want      int // e-mails, the reply included
	}{
		{"nothing", func(*rig, id.ID) {}, 2},
		{"reopened", func(r *rig, ticket id.ID) { r.node.Write(ticket, "It has not come.") }, 1},
		{"erased", func(r *rig, ticket id.ID) {
			contact := id.Ref{Kind: id.Contact, ID: id.FromBytes(r.node.Conversation(ticket).Contact)}
			erase := &ctc.Erase{At: time.Now().UnixMilli()}
			r.node.Do(event.System, contact, &ctc.Command{Body: &ctc.Command_Erase{Erase: erase}})
		}, 1},
	} {
		t.Run(tt.name, func(t *testing.T) {
			var attempts atomic.Int32
			greylist := func(_ *client, verb string) string {
				if verb != "RCPT" {
					return ""
				}
				attempts.Add(1)
				if time.Now().UTC().Hour() == 1 && time.Now().UTC().Minute() < 5 { // bubbles begin at midnight
					return "450 4.2.0 greylisted"
				}
				return ""
			}
			inRig(t, &provider{script: greylist}, func(t *testing.T, r *rig) {
				r.sender.ChatURL = "https://chat.example"
				ticket := r.ticket(gatewaytest.Inbox)
				r.node.PlanRating(ticket)
				synctest.Sleep(time.Hour)
				if attempts.Load() < 2 || r.countAccepted() != 1 {
					t.Fatalf("%d attempts, %d e-mails", attempts.Load(), r.countAccepted())
				}
				tt.meanwhile(r, ticket)
				synctest.Sleep(30 * time.Minute)
				if r.countAccepted() != tt.want || r.sender.RatingStatus() != "" {
					t.Errorf("%d e-mails, status %q", r.countAccepted(), r.sender.RatingStatus())
				}
			})
		})
	}
}

func TestLanguageOfARatingMail(t *testing.T) {
	for _, tt := range []struct{ name, fallback, message, want string }{
		{"unknown", "", "4471", "en"},
		{"fallback", "de", "4471", "de"},
		{"recognised", "fr", "Die Rechnung ist leider noch nicht bei mir angekommen.", "de"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			inRig(t, &provider{}, func(t *testing.T, r *rig) {
				r.sender.ChatURL = "https://chat.example"
				ticket := r.ticketWith(gatewaytest.Inbox, "Invoice")
				r.node.Write(ticket, tt.message)
				r.node.PlanRating(ticket)
				synctest.Sleep(time.Hour)
				config := *r.node.Config()
				inbox := &centre.Inbox{Language: tt.fallback, RatingByEmail: true}
				config.Inboxes = map[id.ID]*centre.Inbox{gatewaytest.Inbox: inbox}
				view := r.node.Conversation(ticket)
				request := &conv.Mail{To: view.Email, At: time.Now().UnixMilli()}
				mail, err := r.sender.composeRating(t.Context(), &config, gatewaytest.Inbox, view, request)
				if err != nil || mail == nil {
					t.Fatalf("%+v, %v", mail, err)
				}
				if _, _, page := mail.Content(); !strings.Contains(page, `lang="`+tt.want) {
					t.Error(page)
				}
			})
		})
	}
}

func TestRatingMailNeedsAPublicURL(t *testing.T) {
	inRig(t, &provider{}, func(t *testing.T, r *rig) {
		ticket := r.ticket(gatewaytest.Inbox)
		before := r.sender.RatingStatus()
		r.node.PlanRating(ticket)
		if before != "" || !strings.Contains(r.sender.RatingStatus(), "public_url") {
			t.Errorf("the status is %q, and then %q", before, r.sender.RatingStatus())
		}
		synctest.Sleep(time.Hour)
		events, err := r.node.History(t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: ticket}, Limit: page})
		var why string
		for _, e := range events {
			why += e.Body.(*conv.Event).GetMail().GetWhy()
		}
		if why != conversation.MailNoURL || r.countAccepted() != 1 {
			t.Errorf("%d e-mails, failures %q, %v", r.countAccepted(), why, err)
		}
	})
}
