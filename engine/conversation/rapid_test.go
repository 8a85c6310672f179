package conversation_test

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// world applies the same steps to one conversation and its model.
type world struct {
	*talk
	m       *model
	known   []id.ID       // all reservations that were used
	reserve []entity.Send // requested reservations without an answer
	asked   []colleague   // reservations that colleagues were asked for
	asks    []entity.Send // those without an answer
	abandon []entity.Send // questions to queues without an answer
	said    int
}

// does applies a command and compares the answer with the model's.
func (w *world) does(by event.Author, cmd *conv.Command, want string) {
	w.t.Helper()
	_, err := w.try(by, cmd)
	if got := refusedAs(err); got != want {
		w.t.Fatalf("%v by %q: %q, want %q (model %+v)", cmd, by.ID, got, want, w.m)
	}
	w.settle()
}

func refusedAs(err error) string {
	var refusal *entity.Refusal
	if errors.As(err, &refusal) {
		return string(refusal.Code)
	}
	return ""
}

// settle stores what the last step has requested: a reservation, whose id the conversation chose, or the word of a queue.
func (w *world) settle() {
	for _, e := range w.last {
		if c, ok := e.Body.(*que.Command); ok && c.GetAbandon() != nil {
			w.abandon = append(w.abandon, e)
		}
	}
	if w.m.seek == pending {
		r, e := w.talk.reserve()
		w.m.seek, w.reserve, w.known = r, append(w.reserve, e), append(w.known, r)
	}
}

func (w *world) agree() {
	w.t.Helper()
	v := w.s.View()
	if !w.m.agrees(v) || conversation.Sought(w.s) != w.m.seek {
		w.t.Fatalf("model %+v\nstate %v, seeks %q", w.m, v, conversation.Sought(w.s))
	}
	if out, err := w.s.Decide(entity.Input{By: fromHost, Wake: true}, w.env()); err != nil || len(out.Events)+len(out.Effects) > 0 {
		w.t.Fatalf("a timer takes effect early or twice: %v, %v", out, err)
	}
	if !slices.Equal(v.Deleted, w.m.deleted) {
		w.t.Fatalf("deleted %v, want %v", v.Deleted, w.m.deleted)
	}
	for _, e := range w.log {
		if text := e.Body.(*conv.Event).GetPosted().GetText(); slices.Contains(v.Deleted, e.Seq) && strings.Contains(v.String(), text) {
			w.t.Fatalf("%q was deleted and is in %v", text, v)
		}
	}
}

// text returns a text that is written once.
func (w *world) text() string {
	w.said++
	return fmt.Sprintf("message %d.", w.said)
}

// asks a colleague to take part or to take the conversation over.
func (w *world) invites(by, to id.ID, transfer bool) {
	cmd := &conv.Command{Body: &conv.Command_Invite{Invite: &conv.Invite{Agent: to.Bytes(), Note: w.text()}}}
	if transfer {
		cmd = transferTo(to, w.text())
	}
	want := w.m.ask(by, to, transfer)
	w.does(event.Agent(by), cmd, want)
	if want == yes {
		r, e := w.talk.reserve()
		w.asked, w.asks = append(w.asked, colleague{r: r, agent: to, by: by, queue: w.m.inQueue, transfer: transfer, asked: true}), append(w.asks, e)
	}
}

// goes advances the time to just after the next deadline, or by a little, and applies the deadline to the model.
func (w *world) goes(rt *rapid.T) {
	deadline := w.s.Wake()
	if deadline.IsZero() || rapid.IntRange(0, 2).Draw(rt, "wait") == 0 {
		d := time.Duration(rapid.IntRange(1, 4000).Draw(rt, "ms")) * time.Millisecond
		if deadline.IsZero() || w.now.Add(d).Before(deadline) {
			w.advance(d)
			return
		}
	}
	before := w.s.View()
	w.advance(deadline.Sub(w.now))
	wrote := append(w.wrote(), "")
	for i, name := range wrote {
		ends := slices.Contains([]string{"Resolved", "Closed"}, wrote[min(i+1, len(wrote)-1)])
		switch name {
		case "OfferEnded":
			if !ends && wrote[i+1] != "SeekEnded" {
				w.m.backToQueue()
			}
		case "SeekEnded":
			if !ends {
				w.m.seekFailed(false)
			}
		case "Queued":
			if i == 0 || wrote[i-1] != "OfferEnded" && wrote[i-1] != "SeekEnded" {
				w.m.queue() // the longest wait begins anew until the queue has answered
			}
		case "Resolved":
			w.m.finish(false)
			before.Status = conv.Status_RESOLVED
		case "InvitationEnded":
			r := id.FromBytes(w.shown[i].Body.(*conv.Event).GetInvitationEnded().R)
			w.m.dismiss(func(c colleague) bool { return c.r == r })
		case "Reopened": // the snooze is over
			w.m.reopened()
			w.m.drop()
			w.m.at, w.m.waited = "away", false
		case "Seeking":
			w.m.look()
		case "Closed":
			abandons := before.Status == conv.Status_NEW && before.Style != centre.Style_MESSAGING
			if before.Status != conv.Status_RESOLVED && !abandons {
				w.t.Fatalf("closed from %v", before)
			}
			w.m.finish(true)
		}
	}
	w.settle()
}

func TestRandomWalkAgainstThePlainModel(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		style := rapid.SampledFrom([]centre.Style{centre.Style_LIVE, centre.Style_LIVE_RETURN, centre.Style_MESSAGING}).Draw(rt, "style")
		w := &world{talk: newTalk(rt), m: &model{style: style, disowned: map[id.ID]bool{}, inQueue: support}, known: []id.ID{name("rx")}}
		w.cfg.Queues[sales] = &centre.Queue{Id: sales.Bytes(), Priority: 3, FirstReplyMs: centre.Off, NextReplyMs: centre.Off}
		w.cfg.Queues[support].FirstReplyMs, w.cfg.Queues[support].NextReplyMs = centre.Off, centre.Off // see TestT20InARandomWalk
		for _, a := range []id.ID{ana, bo, sue} {
			w.cfg.Agents[a].Queues = []*centre.Member{{Queue: support.Bytes()}, {Queue: sales.Bytes()}}
		}
		if rapid.Bool().Draw(rt, "longest wait") {
			w.cfg.Queues[support].MaxWaitMs = 90_000
		}
		begin := start(style)
		begin.GetStart().Email = "" // with an address, a customer who leaves gets a ticket (T11), which the model does not have
		w.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
		w.m.queue()
		w.m.awaitsReply = true

		if rapid.Bool().Draw(rt, "assigned") {
			w.known = append(w.known, r1)
			w.does(fromAgent, offer(r1, ana, 1), w.m.offer(r1, ana, 1))
			w.does(event.Agent(ana), accept(r1), w.m.accept(ana, r1))
		}

		agent := rapid.SampledFrom([]id.ID{ana, bo, sue})
		one := func(rt *rapid.T) id.ID { return agent.Draw(rt, "agent") }
		r := func(rt *rapid.T) id.ID { return rapid.SampledFrom(w.known).Draw(rt, "r") }
		// reserved returns the reservation of an offer, an assignment or an invitation, and who was asked for it.
		reserved := func(rt *rapid.T) (id.ID, id.ID) {
			if len(w.asked) > 0 && rapid.Bool().Draw(rt, "invitation") {
				c := w.asked[rapid.IntRange(max(0, len(w.asked)-3), len(w.asked)-1).Draw(rt, "colleague")]
				return c.agent, c.r
			}
			return w.mostly(rt, one(rt), r(rt))
		}
		rt.Repeat(map[string]func(*rapid.T){
			"": func(*rapid.T) { w.agree() },
			"customer says": func(*rapid.T) {
				w.reappears(func() { w.does(customer, say(w.text()), w.m.customerSays()) })
			},
			"ticket": func(rt *rapid.T) {
				rarely(rt)
				w.does(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), ticket("Boots", w.text()), w.m.becomesTicket())
			},
			"agent says": func(rt *rapid.T) {
				a := one(rt)
				w.does(event.Agent(a), say(w.text()), w.m.agentSays(a))
			},
			"note": func(rt *rapid.T) { w.does(event.Agent(one(rt)), note(w.text()), yes) },
			"fresh offer": func(rt *rapid.T) {
				r, a := id.ID{'o', byte(len(w.known)), byte(len(w.known) >> 8)}, one(rt)
				w.known = append(w.known, r)
				n := w.m.attempt + uint64(rapid.IntRange(-1, 1).Draw(rt, "off")&^1)
				w.does(fromAgent, offer(r, a, n), w.m.offer(r, a, n))
			},
			"offer of a known one": func(rt *rapid.T) {
				r, a := r(rt), one(rt)
				if r == w.m.seek {
					a = w.m.seeker
				}
				w.does(fromAgent, offer(r, a, w.m.attempt), w.m.offer(r, a, w.m.attempt))
			},
			"accept": func(rt *rapid.T) {
				a, r := reserved(rt)
				w.does(event.Agent(a), accept(r), w.m.accept(a, r))
			},
			"decline": func(rt *rapid.T) {
				a, r := reserved(rt)
				w.does(event.Agent(a), decline(r), w.m.decline(a, r))
			},
			"holds": func(rt *rapid.T) {
				_, r := reserved(rt)
				c := w.m.byR(r)
				held := r == w.m.r || c != nil && !c.asked
				if reply := w.do(fromAgent, holds(r)); reply.Held != held {
					rt.Fatalf("held %v", reply.Held)
				}
				if !held {
					w.m.dismiss(func(c colleague) bool { return c.r == r })
					w.m.disown(r)
				}
			},
			"withdraw": func(rt *rapid.T) {
				_, r := w.mostly(rt, ana, r(rt))
				w.m.withdraw(r)
				w.does(fromAgent, withdraw(r), yes)
			},
			"agent gone": func(rt *rapid.T) {
				_, r := reserved(rt)
				v := w.s.View()
				w.m.gone(r, v.Activity == conv.Activity_CUSTOMER_GONE && v.Style != centre.Style_MESSAGING)
				w.does(fromAgent, agentGone(r), yes)
			},
			"owner back": func(rt *rapid.T) {
				a := one(rt)
				w.does(fromAgent, ownerBack(a), w.m.back(a))
			},
			"resolve": func(rt *rapid.T) {
				a := one(rt)
				rarely(rt)
				w.does(event.Agent(a), resolve, w.m.resolve(a, false))
			},
			"resolve, undoable": func(rt *rapid.T) {
				a := one(rt)
				w.does(event.Agent(a), undoable, w.m.resolve(a, true))
			},
			"park": func(rt *rapid.T) {
				a := one(rt)
				s := rapid.SampledFrom(parkedStatuses).Draw(rt, "status")
				until := ""
				if s == conv.Status_SNOOZED {
					until = rapid.SampledFrom([]string{"reply", "tomorrow", strconv.FormatInt(w.now.Add(time.Minute).UnixMilli(), 10)}).Draw(rt, "until")
				}
				w.does(event.Agent(a), setStatus(s, until), w.m.park(a))
			},
			"priority": func(rt *rapid.T) {
				p := rapid.Int32Range(0, 2).Draw(rt, "priority")
				want := yes
				if p != w.s.View().Rank.Priority || w.m.at == "closed" {
					want = w.m.prioritise()
				}
				w.does(event.Agent(one(rt)), setPriority(p), want)
			},
			"transfer to a queue": func(rt *rapid.T) {
				a, q := one(rt), rapid.SampledFrom([]id.ID{support, sales}).Draw(rt, "queue")
				w.does(event.Agent(a), transfer(q, ""), w.m.transferToQueue(a, q))
			},
			"transfer to an agent": func(rt *rapid.T) { w.invites(one(rt), one(rt), true) },
			"invite":               func(rt *rapid.T) { w.invites(one(rt), one(rt), false) },
			"colleague answers": func(rt *rapid.T) {
				if len(w.asks) == 0 {
					rt.Skip()
				}
				e, c := w.asks[0], w.asked[len(w.asked)-len(w.asks)]
				w.asks = w.asks[1:]
				code, want := rapid.SampledFrom([]entity.Code{"", "", "offline"}).Draw(rt, "code"), yes
				if code == "" {
					want = w.m.granted(c)
				}
				if _, err := w.answered(e, code, &agt.Reply{Granted: code == ""}); refusedAs(err) != want {
					rt.Fatalf("verdict: %v, want %q", err, want)
				}
			},
			"leave": func(rt *rapid.T) {
				a, who := one(rt), one(rt)
				w.does(event.Agent(a), leave(who), w.m.leave(a, who))
			},
			"mute": func(rt *rapid.T) {
				a := one(rt)
				rarely(rt)
				w.does(event.Agent(a), mute, w.m.mute(a, false))
			},
			"unmute": func(rt *rapid.T) {
				a := one(rt)
				w.does(event.Agent(a), unmute, w.m.mute(a, true))
			},
			"ban": func(rt *rapid.T) {
				rarely(rt)
				w.m.ban()
				w.does(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), banned(sue, false), yes)
			},
			"delete a message": func(rt *rapid.T) {
				e := rapid.SampledFrom(w.log).Draw(rt, "message")
				if e.Body.(*conv.Event).GetPosted() == nil || w.twiceAt(e) {
					rt.Skip()
				}
				by, want := rapid.SampledFrom([]event.Author{e.By, event.Agent(sue)}).Draw(rt, "by"), yes
				switch {
				case slices.Contains(w.m.deleted, e.Seq):
				case by != event.Agent(sue) && w.now.Sub(e.At) > conversation.DeleteWithin:
					want = "delete_over"
				default:
					w.m.deleted = append(w.m.deleted, e.Seq)
					w.m.awaitsReply = w.m.awaitsReply && w.unanswered()
				}
				w.s.Mark(customer, 0, w.s.View().Pub) // replyfailed_test.go has replies that have not arrived
				w.does(by, deletion(w.talk, e.Seq), want)
			},
			"queue answers": func(rt *rapid.T) {
				if len(w.abandon) == 0 {
					rt.Skip()
				}
				e, keep := w.abandon[0], rapid.Bool().Draw(rt, "keep")
				w.abandon = w.abandon[1:]
				asked, v := e.Body.(*que.Command).GetAbandon(), w.s.View()
				gone := !asked.MaxWait && w.m.waits() && v.Activity == conv.Activity_CUSTOMER_GONE
				if !keep && (gone || asked.MaxWait && w.m.at == "queued" && w.m.attempt == asked.N) {
					w.m.finish(true)
				}
				w.reappears(func() {
					if _, err := w.answered(e, "", &que.Reply{Keep: keep}); err != nil {
						rt.Fatalf("verdict: %v", err)
					}
				})
			},
			"unassign": func(rt *rapid.T) {
				a := one(rt)
				w.does(event.Agent(a), unassign, w.m.unassign(a))
			},
			"assign": func(rt *rapid.T) {
				a, to := one(rt), one(rt)
				w.does(event.Agent(a), assign(to), w.m.hand(a, to, false))
			},
			"reopen": func(rt *rapid.T) {
				a := one(rt)
				w.does(event.Agent(a), reopen, w.m.hand(a, a, true))
			},
			"seek answered": func(rt *rapid.T) {
				if len(w.reserve) == 0 {
					rt.Skip()
				}
				e := w.reserve[0]
				w.reserve = w.reserve[1:]
				asked := id.FromBytes(e.Body.(*agt.Command).GetReserve().R)
				p := rapid.SampledFrom([]agt.Presence{agt.Presence_OFFLINE, agt.Presence_BREAK, agt.Presence_CALL}).Draw(rt, "presence")
				code := rapid.SampledFrom([]entity.Code{"", "full", entity.CodeParked}).Draw(rt, "code")
				want := w.m.roomAt(asked, code, p == agt.Presence_BREAK)
				if _, err := w.answered(e, code, &agt.Reply{Presence: p}); refusedAs(err) != want {
					rt.Fatalf("verdict: %v, want %q", err, want)
				}
			},
			"confirm answered": func(rt *rapid.T) {
				_, r := w.mostly(rt, ana, r(rt))
				rarely(rt)
				e := entity.Send{Target: id.Ref{Kind: id.Agent, ID: ana}, Subject: self.ID,
					Body: &agt.Command{Body: &agt.Command_Confirm{Confirm: &agt.Confirm{R: r.Bytes()}}}}
				if w.m.at == "open" && w.m.r == r {
					w.m.toTheHead()
				}
				if _, err := w.answered(e, "unknown_reservation", &agt.Reply{}); err != nil {
					rt.Fatalf("verdict: %v", err)
				}
			},
			"end": func(rt *rapid.T) {
				rarely(rt)
				w.does(customer, end, w.m.end())
			},
			"time":      w.goes,
			"more time": w.goes,
			"rate": func(rt *rapid.T) {
				if v := w.s.View(); v.Survey && w.now.Sub(time.UnixMilli(v.EndedAt)) < time.Hour {
					w.does(customer, rate(2), yes)
				}
			},
			"session": func(rt *rapid.T) {
				s := rapid.SampledFrom([]id.ID{session, name("s2"), name("s3")}).Draw(rt, "session")
				if rapid.Bool().Draw(rt, "comes") {
					w.reappears(func() { w.do(customer, connected(s)) })
					if slices.Contains(w.wrote(), "CustomerConnected") {
						w.m.customerComes()
					}
					w.settle()
				} else {
					w.does(fromHost, disconnected(s), yes)
				}
			},
			"mark": func(rt *rapid.T) {
				who := rapid.SampledFrom([]event.Author{customer, event.Agent(ana)}).Draw(rt, "who")
				if w.s.Mark(who, rapid.Uint64Range(0, 60).Draw(rt, "delivered"), rapid.Uint64Range(0, 60).Draw(rt, "seen")) {
					for _, row := range w.s.Dirty() {
						w.rows[string(row.Rest)] = row
					}
				}
			},
			"head row": func(*rapid.T) { w.saveHead() },
		})
	})
}

// rarely skips nine in ten steps that would end a walk early.
func rarely(rt *rapid.T) {
	if rapid.IntRange(0, 9).Draw(rt, "rarely") > 0 {
		rt.Skip()
	}
}

// reappears runs a step of the customer. A waiting conversation whose customer had left gets its place back, as another attempt.
func (w *world) reappears(step func()) {
	queued := w.m.at == "queued"
	step()
	if queued && w.m.at == "queued" && slices.Contains(w.wrote(), "Queued") {
		w.m.queue()
	}
}

// mostly returns the agent and the reservation of the open offer or assignment, and sometimes others.
func (w *world) mostly(rt *rapid.T, agent, r id.ID) (id.ID, id.ID) {
	if w.m.r.IsZero() || rapid.IntRange(0, 3).Draw(rt, "stray") == 0 {
		return agent, r
	}
	if !w.m.asked.IsZero() {
		return w.m.asked, w.m.r
	}
	return w.m.owner, w.m.r
}

// twiceAt reports whether the author of a message has written another one in the same millisecond.
func (w *world) twiceAt(e *event.Event) bool {
	return slices.ContainsFunc(w.log, func(o *event.Event) bool {
		return o.Seq != e.Seq && o.By == e.By && o.At.Equal(e.At) && o.Body.(*conv.Event).GetPosted() != nil
	})
}

// unanswered reports whether a message of the customer is left after the last reply. Those before or while the customer is muted do not count.
func (w *world) unanswered() bool {
	for _, e := range slices.Backward(w.log) {
		body := e.Body.(*conv.Event)
		switch p := body.GetPosted(); {
		case body.GetMuted() != nil, p != nil && !p.Note && !e.By.IsCustomer():
			return false
		case p != nil && !p.Note && !slices.Contains(w.m.deleted, e.Seq):
			return true
		}
	}
	return false
}
