package agent_test

import (
	"cmp"
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"parley/engine/agent"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/stage"
)

// model is a simple, slow implementation of an agent without a log.
type model struct {
	now       time.Time
	presence  agt.Presence
	sessions  map[uint64]bool
	graceEnds time.Time
	held      []slot
	released  map[uint64]time.Time // before they came, and until when that is known
	misses    int
	lost      bool         // went offline when the grace ended
	reason    bool         // the presence has an automatic reason
	before    agt.Presence // the call
	because   bool         // before had an automatic reason
	calls     []string     // named ones
	ended     []string
	callEnds  time.Time // or the wrap-up
	expected  []waits   // conversations that are informed when the agent is connected and has capacity, longest wait first
}

type waits struct {
	conversation uint64
	queue        id.ID
	ticket       bool
	since        time.Time
}

type slot struct {
	r         uint64
	queue     id.ID
	ticket    bool
	byName    bool
	confirmed bool
	since     time.Time
	asks      time.Time
}

func (m *model) find(r uint64) *slot {
	for i := range m.held {
		if m.held[i].r == r {
			return &m.held[i]
		}
	}
	return nil
}

func (m *model) drop(r uint64) {
	for i := range m.held {
		if m.held[i].r == r {
			m.held = append(m.held[:i:i], m.held[i+1:]...)
			return
		}
	}
}

// offered reports whether the agent has an open offer that does not give way.
func (m *model) offered(ticket bool) bool {
	return slices.ContainsFunc(m.held, func(s slot) bool { return !s.confirmed && (ticket || !s.ticket) })
}

// starting reports whether the agent accepted an offer that was at most 30 s old.
func (m *model) starting(since time.Time) bool {
	return slices.ContainsFunc(m.held, func(s slot) bool {
		return s.confirmed && !since.Before(s.since) && since.Sub(s.since) <= 30*time.Second
	})
}

// yields reports whether a new offer of the distributor ends for a customer who returns to the queue.
func (m *model) yields(queue id.ID, ticket bool) bool {
	for i, s := range m.held {
		without := &model{held: slices.Delete(slices.Clone(m.held), i, i+1)}
		if !s.byName && !s.confirmed && m.now.Sub(s.since) < 5*time.Second && !without.full(queue, ticket, nil) {
			return true
		}
	}
	return false
}

// may returns the answer to a reservation, nil = granted.
func (m *model) may(r uint64, queue id.ID, ticket, byName, returning, forced bool) error {
	if m.find(r) != nil {
		return nil
	}
	if until, ok := m.released[r]; ok && m.now.Before(until) {
		return agent.ErrReleased
	}
	if m.presence == agt.Presence_OFFLINE || len(m.sessions) == 0 {
		return agent.ErrOffline
	}
	if m.presence == agt.Presence_CALL {
		return agent.ErrOnCall
	}
	chosen := byName && !returning
	if m.presence == agt.Presence_BREAK && !chosen {
		return agent.ErrOnBreak
	}
	if m.presence == agt.Presence_NOT_ACCEPTING && !byName && !returning {
		return agent.ErrNotAccepting
	}
	if !forced && !returning && m.full(queue, ticket, nil) || !byName && m.offered(ticket) {
		return agent.ErrFull
	}
	return nil
}

// onCall reports whether the agent is on a call, and not in the wrap-up after it.
func (m *model) onCall() bool { return m.presence == agt.Presence_CALL && !m.reason }

func (m *model) setPresence(p agt.Presence, automatic bool) {
	m.presence, m.misses, m.reason = p, 0, automatic
	if p != agt.Presence_CALL {
		m.ended, m.calls = append(m.ended, m.calls...), nil
	}
}

func (m *model) startCall(name string) {
	if m.onCall() && (name == "" || slices.Contains(m.calls, name)) || slices.Contains(m.ended, name) {
		return
	}
	if m.presence != agt.Presence_CALL {
		m.before, m.because = m.presence, m.reason
	}
	if name != "" {
		m.calls = append(m.calls, name)
	}
	m.setPresence(agt.Presence_CALL, false)
	m.callEnds = m.now.Add(4 * time.Hour)
}

func (m *model) endCall(name string) {
	if !m.onCall() || name != "" && !slices.Contains(m.calls, name) {
		return
	}
	rest := slices.DeleteFunc(slices.Clone(m.calls), func(c string) bool { return name == "" || c == name })
	for _, c := range m.calls {
		if !slices.Contains(rest, c) {
			m.ended = append(m.ended, c)
		}
	}
	if m.calls = rest; len(rest) == 0 {
		m.setPresence(agt.Presence_CALL, true)
		m.callEnds = m.now.Add(20 * time.Second)
	}
	m.misses = 0
}

// there reports whether customers can return to the agent.
func (m *model) there() bool {
	return len(m.sessions) > 0 && (m.presence == agt.Presence_ACCEPTING || m.presence == agt.Presence_NOT_ACCEPTING)
}

// full reports whether a limit is reached with these more conversations: that of tickets, or for live ones that of the agent or of the
// queue.
func (m *model) full(queue id.ID, ticket bool, more []slot) bool {
	tickets, chats, own := 0, 0, 0
	for _, s := range append(slices.Clone(m.held), more...) {
		switch {
		case s.ticket:
			tickets++
		case s.queue == queue:
			own++
			chats++
		default:
			chats++
		}
	}
	if ticket {
		return tickets >= 2
	}
	return chats >= 3 || queue == sales && own >= 2
}

// call returns the conversations that are informed that the agent is back and has capacity, at most this many.
func (m *model) call(most int) (told []id.ID) {
	var given []slot
	m.expected = slices.DeleteFunc(m.expected, func(w waits) bool {
		if !m.there() || len(told) >= most || m.full(w.queue, w.ticket, given) {
			return false
		}
		given = append(given, slot{queue: w.queue, ticket: w.ticket})
		told = append(told, stage.ID(w.conversation))
		return true
	})
	return told
}

func (m *model) expect(w waits) {
	if slices.ContainsFunc(m.expected, func(o waits) bool { return o.conversation == w.conversation }) {
		return
	}
	m.expected = append(m.expected, w)
	slices.SortFunc(m.expected, func(a, b waits) int {
		return cmp.Or(a.since.Compare(b.since), cmp.Compare(a.conversation, b.conversation))
	})
}

func (m *model) prune() {
	for r, until := range m.released {
		if !m.now.Before(until) {
			delete(m.released, r)
		}
	}
}

// The machine behaves like the model at every step, and has the same state when it is loaded from rows and when it is replayed
// from events.
func TestAgentIsItsModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := begin()
		m := &model{now: s.Now, sessions: map[uint64]bool{}, released: map[uint64]time.Time{}}
		rs := rapid.Uint64Range(1, 12)
		var heard []id.ID
		follower := view(s)
		run := func(by event.Author, c *agt.Command) error {
			before := len(s.Log)
			out, err := s.Command(by, c)
			heard = notifiedConversations(out)
			if len(s.Log) > before {
				m.prune()
			}
			return err
		}
		// hears checks which conversations were informed in the last step that the agent is back.
		hears := func(t *rapid.T, want []id.ID) {
			if !slices.Equal(heard, want) {
				t.Fatalf("told %v, model %v", heard, want)
			}
		}
		t.Repeat(map[string]func(*rapid.T){
			"reserve": func(t *rapid.T) {
				r, queue := rs.Draw(t, "r"), rapid.SampledFrom([]id.ID{sales, care}).Draw(t, "queue")
				who := rapid.SampledFrom([]string{"distributor", "by name", "returning", "after a wait", "forced"}).Draw(t, "who")
				c, by := reserve(r, 100+r, queue), event.System
				c.Ticket = rapid.Bool().Draw(t, "ticket")
				if who != "distributor" {
					by = talk
				}
				c.Returning, c.WithinLimits, c.Forced = who == "returning" || who == "after a wait", who == "after a wait", who == "forced"
				want := m.may(r, queue, c.Ticket, who != "distributor", c.Returning, c.Forced)
				if want == nil && m.find(r) == nil && c.WithinLimits && m.full(queue, c.Ticket, nil) && !m.yields(queue, c.Ticket) {
					want = agent.ErrFull
				}
				if err := run(by, res(c)); !errors.Is(err, want) {
					t.Fatalf("%s reserves %d: %v, model %v", who, r, err, want)
				}
				if want == nil && m.find(r) == nil {
					m.held = append(m.held, slot{r: r, queue: queue, ticket: c.Ticket, byName: who != "distributor", since: m.now, asks: m.now.Add(35 * time.Second)})
				}
			},
			"confirm": func(t *rapid.T) {
				r := rs.Draw(t, "r")
				err := run(talk, confirm(r))
				if (err == nil) != (m.find(r) != nil) {
					t.Fatalf("confirm %d: %v", r, err)
				}
				if h := m.find(r); h != nil && !h.confirmed {
					h.confirmed, m.misses = true, 0
				}
			},
			"release": func(t *rapid.T) {
				r := rs.Draw(t, "r")
				why := rapid.SampledFrom([]agt.ReleaseWhy{agt.ReleaseWhy_DECLINED, agt.ReleaseWhy_LAPSED, agt.ReleaseWhy_ENDED}).Draw(t, "why")
				known, since := m.find(r) != nil, m.now
				if known {
					since = m.find(r).since
				}
				if err := run(talk, release(r, why)); err != nil {
					t.Fatal(err)
				}
				if !known {
					hears(t, nil)
					if until, ok := m.released[r]; !ok || !m.now.Before(until) {
						m.released[r] = m.now.Add(10 * time.Minute)
					}
					return
				}
				m.drop(r)
				if why == agt.ReleaseWhy_LAPSED && len(m.sessions) > 0 && !m.starting(since) { // a lost connection is not a missed offer
					m.misses++
					if m.presence == agt.Presence_ACCEPTING && m.misses >= 2 {
						m.presence, m.misses, m.reason = agt.Presence_BREAK, 0, true
					}
				}
				hears(t, m.call(1))
			},
			"presence": func(t *rapid.T) {
				p := agt.Presence(rapid.Int32Range(1, 3).Draw(t, "presence"))
				err := run(event.Agent(ana), presence(p, ""))
				if (err == nil) != (m.presence != agt.Presence_OFFLINE) {
					t.Fatalf("%v while %v: %v", p, m.presence, err)
				}
				if err == nil && (p != m.presence || m.reason) { // the reason of the automatic presence is removed with it
					m.setPresence(p, false)
					hears(t, m.call(100))
				} else {
					hears(t, nil)
				}
			},
			"call begins": func(t *rapid.T) {
				name := rapid.SampledFrom([]string{"", "a", "b", "c"}).Draw(t, "call")
				err := run(event.Agent(ana), startCall(name))
				if (err == nil) != (m.presence != agt.Presence_OFFLINE) {
					t.Fatalf("call while %v: %v", m.presence, err)
				}
				if err == nil {
					m.startCall(name)
				}
				hears(t, nil)
			},
			"call ends": func(t *rapid.T) {
				name := rapid.SampledFrom([]string{"", "a", "b", "c"}).Draw(t, "call")
				if err := run(event.Agent(ana), endCall(name)); err != nil {
					t.Fatal(err)
				}
				m.endCall(name)
				hears(t, nil)
			},
			"expect": func(t *rapid.T) {
				w := waits{conversation: rapid.Uint64Range(100, 104).Draw(t, "conversation"), since: m.now, ticket: rapid.Bool().Draw(t, "ticket"),
					queue: rapid.SampledFrom([]id.ID{sales, care}).Draw(t, "queue")}
				c := expect(w.conversation, 24*time.Hour)
				c.GetExpect().Queue, c.GetExpect().Ticket = w.queue.Bytes(), w.ticket
				if err := run(talk, c); err != nil {
					t.Fatal(err)
				}
				if m.there() && !m.full(w.queue, w.ticket, nil) {
					hears(t, []id.ID{stage.ID(w.conversation)})
					return
				}
				m.expect(w)
				hears(t, nil)
			},
			"connect": func(t *rapid.T) {
				n := rapid.Uint64Range(1, 3).Draw(t, "session")
				if err := run(event.Agent(ana), connect(n)); err != nil {
					t.Fatal(err)
				}
				if m.sessions[n] {
					hears(t, nil)
					return
				}
				m.sessions[n], m.graceEnds = true, time.Time{}
				if m.presence == agt.Presence_OFFLINE {
					m.presence, m.misses, m.reason = agt.Presence_NOT_ACCEPTING, 0, m.lost
				}
				hears(t, m.call(100))
			},
			"disconnect": func(t *rapid.T) {
				n := rapid.Uint64Range(1, 3).Draw(t, "session")
				if err := run(event.Agent(ana), disconnect(n, 0)); err != nil {
					t.Fatal(err)
				}
				if m.sessions[n] && len(m.sessions) == 1 && m.presence != agt.Presence_OFFLINE {
					m.graceEnds = m.now.Add(30 * time.Second)
				}
				delete(m.sessions, n)
			},
			"time": func(t *rapid.T) {
				d := time.Duration(rapid.Int64Range(0, 40_000).Draw(t, "ms")) * time.Millisecond
				s.Advance(d)
				m.now = s.Now
				before := len(s.Log)
				out := s.Wake()
				if len(s.Log) > before {
					m.prune()
				}
				if !m.graceEnds.IsZero() && !m.now.Before(m.graceEnds) {
					if len(out.Effects) != len(m.held) {
						t.Fatalf("offline tells %d of %d conversations", len(out.Effects), len(m.held))
					}
					m.presence, m.graceEnds, m.misses, m.lost, m.calls = agt.Presence_OFFLINE, time.Time{}, 0, true, nil
					return
				}
				if m.presence == agt.Presence_CALL && !m.now.Before(m.callEnds) {
					m.setPresence(m.before, m.because)
				}
				asked := 0
				for i := range m.held {
					if h := &m.held[i]; !h.confirmed && !m.now.Before(h.asks) {
						h.asks = m.now.Add(75 * time.Second)
						asked++
					}
				}
				heard = notifiedConversations(out)
				hears(t, m.call(100))
				if len(out.Effects)-len(heard) != asked {
					t.Fatalf("asked about %d, model %d", len(out.Effects), asked)
				}
			},
			"offer refused": func(t *rapid.T) {
				r := rs.Draw(t, "r")
				e := entity.Send{Body: &conv.Command{Body: &conv.Command_Offer{Offer: &conv.Offer{R: stage.ID(r).Bytes()}}}}
				before := len(s.Log)
				out, err := s.Do(entity.Input{By: event.System, Answered: &entity.Answered{Effect: e, Code: "offer_void"}})
				if err != nil {
					t.Fatal(err)
				}
				heard = notifiedConversations(out)
				if len(s.Log) > before {
					m.prune()
				}
				if m.find(r) == nil {
					hears(t, nil)
					return
				}
				m.drop(r)
				hears(t, m.call(1))
			},
			"a return that came to nothing": func(t *rapid.T) {
				e := entity.Send{Body: &conv.Command{Body: &conv.Command_OwnerBack{OwnerBack: &conv.OwnerBack{Agent: ana.Bytes()}}}}
				before := len(s.Log)
				out, err := s.Do(entity.Input{By: event.System, Answered: &entity.Answered{Effect: e, Code: "offer_void"}})
				if err != nil {
					t.Fatal(err)
				}
				if len(s.Log) > before {
					m.prune()
				}
				heard = notifiedConversations(out)
				hears(t, m.call(1))
			},
			"": func(t *rapid.T) {
				v := view(s)
				if v.Presence != m.presence || int(v.Workload+v.Tickets) != len(m.held) || int(v.Misses) != m.misses || v.Connected != (len(m.sessions) > 0) {
					t.Fatalf("view %v\nmodel %+v", v, m)
				}
				for _, r := range v.Reservations {
					if h := m.find(lowest(r.R)); h == nil || h.confirmed != r.Confirmed {
						t.Fatalf("reservation %v, model %+v", r, m.held)
					}
				}
				if err := s.Check(); err != nil {
					t.Fatal(err)
				}
				follower = followed(s, follower)
				if !proto.Equal(follower, v) {
					t.Fatalf("a subscriber has %v\nview %v", follower, v)
				}
			},
		})
	})
}

// followed returns what a subscriber makes of an earlier view, with all that the agent has published since.
func followed(s *stage.Stage, v *agt.View) *agt.View {
	for _, e := range s.Log[v.Version:] {
		if s.Type.Publication(e.Body, entity.Version) != entity.AsEvent {
			return view(s)
		}
		v = agent.ApplyTo(v, &e)
	}
	return v
}

// lowest reads the small number an identifier of a test was made from.
func lowest(b []byte) uint64 {
	var n uint64
	for _, x := range b[8:] {
		n = n<<8 | uint64(x)
	}
	return n
}
