package send

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/internal/testlevel"
)

// Exchange Online takes 30 e-mails a minute, so 1,000 need 33 minutes.
func TestAnAgentsReplyOvertakesABulkReply(t *testing.T) {
	testlevel.Slow(t)
	const bulk = 1000
	// If an e-mail took no time, one connection could use up a minute's quota before the scheduler runs another.
	refusing := &provider{
		script: perMinute("MAIL", "450 4.7.1 Error: too much mail"),
		accept: func() time.Duration { return 20 * time.Millisecond },
	}
	for _, tt := range []struct {
		name       string
		p          *provider
		reply, all time.Duration // at most, from the request
	}{
		{"the server delays", &provider{accept: oneEvery(2 * time.Second)}, 12 * time.Second, 33*time.Minute + 30*time.Second},
		{"the server refuses", refusing, time.Minute + maxBriefPause, 37 * time.Minute},
	} {
		t.Run(tt.name, func(t *testing.T) {
			inRig(t, tt.p, func(t *testing.T, r *rig) {
				tickets := r.bulkReply(bulk)
				began := time.Now()
				sent := func(c id.ID) (n int) {
					for _, state := range r.states(c) {
						if state == conv.MailState_MAIL_SENT {
							n++
						}
					}
					return n
				}
				answer := func(c id.ID) {
					r.node.Connect(gatewaytest.Ana)
					r.node.Assign(c, gatewaytest.Ana)
					r.node.Answer(gatewaytest.Ana, c, "It is on its way.")
				}

				synctest.Sleep(5 * time.Minute)
				fresh := r.ticket(gatewaytest.Inbox)
				answer(fresh)
				synctest.Sleep(ticketMail + tt.reply)
				if sent(fresh) != 1 {
					t.Errorf("the reply is not sent after %v", tt.reply)
				}

				// The bulk reply of this ticket is far behind, and the agent's reply cannot leave before it.
				waiting := tickets[bulk-1]
				for i := bulk - 2; sent(waiting) > 0; i-- {
					waiting = tickets[i]
				}
				answer(waiting)
				synctest.Sleep(ticketMail + 2*tt.reply)
				if sent(waiting) != 2 {
					t.Errorf("the ticket that has both replies: %v", r.states(waiting))
				}

				synctest.Sleep(time.Until(began.Add(tt.all)))
				last := r.accepted[len(r.accepted)-1].at
				t.Logf("the last e-mail has left after %v; %d sign-ins, %d refusals", last.Sub(began), r.count().signIns, r.count().refusals)
				if len(r.accepted) != bulk+2 || r.count().signIns > 30 {
					t.Errorf("%d e-mails, %d sign-ins", len(r.accepted), r.count().signIns)
				}
				for _, c := range tickets {
					if got := r.states(c); c != waiting && !slices.Equal(got, sentAtOnce) {
						t.Fatal(got)
					}
				}
			})
		})
	}
}
