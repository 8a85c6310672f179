package routing_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/routing"
	"parley/engine/stage"
)

// model is the distributor's index as plain lists, with Match as the rule.
type model struct {
	waiting    []routing.Waiting
	candidates []routing.Candidate
	out        map[id.ID]openOffer // conversations that were handed out
	holds      map[[2]id.ID]*grantedHold
	wary       map[id.ID]uint64
	pullOnly   map[id.ID]bool // by queue
}

type openOffer struct {
	agent id.ID
	until time.Time
}

type grantedHold struct {
	of      routing.Waiting
	granted bool
	version uint64
}

func (s *model) expire(now time.Time) {
	for c, h := range s.out {
		if now.Before(h.until) {
			continue
		}
		delete(s.out, c)
		if x := s.holds[[2]id.ID{h.agent, c}]; x != nil && !x.granted {
			delete(s.holds, [2]id.ID{h.agent, c})
			if _, wary := s.wary[h.agent]; !wary {
				s.wary[h.agent] = 0
			}
		}
	}
}

func (s *model) next(now time.Time) (c, agent id.ID, ok bool) {
	s.expire(now)
	var ws []routing.Waiting
	for _, w := range s.waiting {
		if _, out := s.out[w.Conversation]; !out && !s.pullOnly[w.Queue] {
			ws = append(ws, w)
		}
	}
	var cs []routing.Candidate
	for _, c := range s.candidates {
		if _, wary := s.wary[c.Agent]; wary {
			continue
		}
		for k, h := range s.holds {
			if k[0] == c.Agent {
				c = withOffer(c, h.of)
			}
		}
		cs = append(cs, c)
	}
	c, agent, ok = routing.Match(ws, cs, now)
	if ok {
		s.out[c] = openOffer{agent: agent, until: now.Add(routing.AnswerWithin)}
		s.holds[[2]id.ID{agent, c}] = &grantedHold{of: ws[slices.IndexFunc(ws, func(w routing.Waiting) bool { return w.Conversation == c })]}
	}
	return c, agent, ok
}

// withOffer returns the state that an agent will have with an offer of a conversation. There is only one offer at a time.
func withOffer(c routing.Candidate, w routing.Waiting) routing.Candidate {
	if c.Room > 0 {
		c.RoomAfterOffer, c.Queues = c.Room, slices.Clone(c.Queues)
		if !w.Rank.Ticket {
			c.RoomAfterOffer--
		}
		for i := range c.Queues {
			if c.Queues[i].Queue == w.Queue && !w.Rank.Ticket {
				c.Queues[i].Room--
			}
		}
	}
	c.Room, c.TicketRoom = 0, 0
	return c
}

func (s *model) putWaiting(w routing.Waiting) {
	i := slices.IndexFunc(s.waiting, func(o routing.Waiting) bool { return o.Conversation == w.Conversation })
	if i >= 0 {
		if s.waiting[i].N > w.N {
			return
		}
		if s.waiting[i].N < w.N || w.Offered() {
			delete(s.out, w.Conversation)
		}
		s.waiting = slices.Delete(s.waiting, i, i+1)
	}
	s.waiting = append(s.waiting, w)
}

func (s *model) putCandidate(c routing.Candidate) {
	i := slices.IndexFunc(s.candidates, func(o routing.Candidate) bool { return o.Agent == c.Agent })
	if i >= 0 {
		if s.candidates[i].Version > c.Version {
			return
		}
		s.candidates = slices.Delete(s.candidates, i, i+1)
	}
	s.candidates = append(s.candidates, c)
	if since, wary := s.wary[c.Agent]; wary && c.Version >= since {
		delete(s.wary, c.Agent)
	}
	for k, h := range s.holds {
		if k[0] == c.Agent && h.granted && c.Version >= h.version {
			delete(s.holds, k)
		}
	}
}

// version returns the known version of an agent, 0 = unknown.
func (s *model) version(agent id.ID) (uint64, bool) {
	i := slices.IndexFunc(s.candidates, func(o routing.Candidate) bool { return o.Agent == agent })
	if i < 0 {
		return 0, false
	}
	return s.candidates[i].Version, true
}

// The pool returns what Match would, whatever changes it gets in whatever order.
func TestPoolIsMatch(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := routing.NewPool()
		s := &model{out: map[id.ID]openOffer{}, holds: map[[2]id.ID]*grantedHold{}, wary: map[id.ID]uint64{}, pullOnly: map[id.ID]bool{}}
		at := now
		cs, as := rapid.Uint64Range(101, 106), rapid.Uint64Range(1, 4)
		queues := []id.ID{sales, care}
		t.Repeat(map[string]func(*rapid.T){
			"waiting": func(t *rapid.T) {
				c := cs.Draw(t, "c")
				w := routing.NewWaiting(queues[c%2], &que.Entry{Conversation: stage.ID(c).Bytes(), N: rapid.Uint64Range(1, 3).Draw(t, "n"),
					Rank: &conv.Rank{Ticket: rapid.IntRange(0, 2).Draw(t, "ticket") == 0, Head: rapid.Bool().Draw(t, "head"), QueuePriority: int32(1 + c%2),
						Priority: rapid.Int32Range(0, 2).Draw(t, "priority"), SinceMs: rapid.Int64Range(1, 3).Draw(t, "since")}})
				if rapid.IntRange(0, 4).Draw(t, "unattended") == 0 && !w.Rank.Ticket {
					w.Rank.Owner = stage.ID(as.Draw(t, "owner")).Bytes()
					w = routing.NewWaiting(w.Queue, w.Entry)
				}
				if rapid.IntRange(0, 4).Draw(t, "offered") == 0 {
					w = w.WithOffer(&que.OfferOut{R: stage.ID(7).Bytes()})
				}
				if rapid.Bool().Draw(t, "excludes") {
					w.Exclude = []*que.Exclusion{{Agent: stage.ID(as.Draw(t, "excluded")).Bytes(),
						Until: at.Add(time.Duration(rapid.IntRange(0, 3).Draw(t, "s")) * time.Second).UnixMilli()}}
				}
				for range rapid.IntRange(0, 2).Draw(t, "skills") {
					r := &centre.Requirement{Name: rapid.SampledFrom([]string{"a", "A", "b"}).Draw(t, "skill"), Level: rapid.Int32Range(0, 2).Draw(t, "level")}
					if s := rapid.IntRange(-1, 3).Draw(t, "for"); s >= 0 {
						r.Until = at.Add(time.Duration(s) * time.Second).UnixMilli()
					}
					w.Rank.Skills = append(w.Rank.Skills, r)
				}
				if rapid.Bool().Draw(t, "prefers") {
					w.Prefer = stage.ID(as.Draw(t, "preferred")).Bytes()
				}
				if rapid.Bool().Draw(t, "timed") {
					within := func(name string) int64 { return at.UnixMilli() + 1000*rapid.Int64Range(0, 3).Draw(t, name) }
					w.Rank.Wait = &conv.Wait{Raised: rapid.Bool().Draw(t, "raised"), Overflowing: rapid.IntRange(0, 5).Draw(t, "overflowing") == 5,
						LastAgent: stage.ID(as.Draw(t, "last")).Bytes(), LastAgentUntil: within("last for"), RankUntil: within("rank for")}
					w = routing.NewWaiting(w.Queue, w.Entry)
				}
				p.PutWaiting(w)
				s.putWaiting(w)
			},
			"gone": func(t *rapid.T) {
				c, n := stage.ID(cs.Draw(t, "c")), rapid.Uint64Range(1, 3).Draw(t, "n")
				p.RemoveWaiting(c, n)
				s.waiting = slices.DeleteFunc(s.waiting, func(w routing.Waiting) bool {
					if w.Conversation != c || w.N > n {
						return false
					}
					delete(s.out, c)
					return true
				})
			},
			"candidate": func(t *rapid.T) {
				c := free(as.Draw(t, "agent"))
				c.Connected = rapid.IntRange(0, 3).Draw(t, "connected") > 0
				c.Room, c.TicketRoom = rapid.IntRange(-1, 3).Draw(t, "room"), rapid.IntRange(-1, 2).Draw(t, "ticket room")
				if c.Room == 0 {
					c.RoomAfterOffer = rapid.IntRange(0, 1).Draw(t, "room after the offer")
				}
				c.IdleSince, c.Version = rapid.Int64Range(1, 3).Draw(t, "idle"), rapid.Uint64Range(1, 9).Draw(t, "version")
				c.Skills = rapid.MapOf(rapid.SampledFrom([]string{"a", "b"}), rapid.Int32Range(1, 2)).Draw(t, "skills")
				for _, q := range queues {
					if rapid.Bool().Draw(t, "member") {
						c.Queues = append(c.Queues, routing.Membership{Queue: q, Rank: rapid.IntRange(1, 2).Draw(t, "tier"), Room: rapid.IntRange(0, 2).Draw(t, "own"),
							Load: rapid.IntRange(0, 1).Draw(t, "load"), TicketLoad: rapid.IntRange(0, 1).Draw(t, "ticket load")})
					}
				}
				p.PutCandidate(c)
				s.putCandidate(c)
			},
			"leaves the pool": func(t *rapid.T) {
				a := stage.ID(as.Draw(t, "agent"))
				p.RemoveCandidate(a)
				s.candidates = slices.DeleteFunc(s.candidates, func(c routing.Candidate) bool { return c.Agent == a })
				maps.DeleteFunc(s.holds, func(k [2]id.ID, _ *grantedHold) bool { return k[0] == a })
				delete(s.wary, a)
			},
			"granted": func(t *rapid.T) {
				c, a, v := stage.ID(cs.Draw(t, "c")), stage.ID(as.Draw(t, "agent")), rapid.Uint64Range(1, 9).Draw(t, "version")
				p.Granted(c, a, v, at)
				if h, ok := s.out[c]; ok && h.agent == a {
					s.out[c] = openOffer{agent: a, until: at.Add(routing.OfferWithin)}
				}
				if h := s.holds[[2]id.ID{a, c}]; h != nil {
					h.granted, h.version = true, v
					if known, _ := s.version(a); known >= v {
						delete(s.holds, [2]id.ID{a, c})
					}
				}
			},
			"refused": func(t *rapid.T) {
				c, a, v := stage.ID(cs.Draw(t, "c")), stage.ID(as.Draw(t, "agent")), rapid.Uint64Range(1, 9).Draw(t, "version")
				p.Refused(c, a, v)
				if h, ok := s.out[c]; ok && h.agent == a {
					delete(s.out, c)
				}
				delete(s.holds, [2]id.ID{a, c})
				if known, ok := s.version(a); ok && v >= known {
					s.wary[a] = max(s.wary[a], v)
				}
			},
			"unanswered": func(t *rapid.T) {
				c, a := stage.ID(cs.Draw(t, "c")), stage.ID(as.Draw(t, "agent"))
				p.Unanswered(c, a)
				if h, ok := s.out[c]; ok && h.agent == a {
					delete(s.out, c)
				}
				delete(s.holds, [2]id.ID{a, c})
				if _, known := s.version(a); known {
					s.wary[a] = max(s.wary[a], 0)
				}
			},
			"pull only": func(t *rapid.T) {
				q, only := rapid.SampledFrom(queues).Draw(t, "queue"), rapid.Bool().Draw(t, "only")
				p.SetPullOnly(q, only)
				s.pullOnly[q] = only
			},
			"time": func(t *rapid.T) {
				at = at.Add(time.Duration(rapid.IntRange(0, 1500).Draw(t, "ms")) * time.Millisecond)
			},
			"": func(t *rapid.T) {
				for {
					c, agent, ok := s.next(at)
					pair, found := p.Next(at)
					if ok != found || ok && (pair.Waiting.Conversation != c || pair.Agent != agent) {
						t.Fatalf("pool %s to %s (%v), match %s to %s (%v)", pair.Waiting.Conversation, pair.Agent, found, c, agent, ok)
					}
					if !ok {
						break
					}
				}
				if change := p.NextChange(); !change.IsZero() && !change.After(at) {
					t.Fatalf("a change at %s is past at %s", change, at)
				}
			},
		})
	})
}

// Finding a pair takes the same time with 100 and with 100,000 waiting conversations.
func BenchmarkNext(b *testing.B) {
	for _, n := range []int{100, 10_000, 100_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			p := routing.NewPool()
			for i := range n {
				p.PutWaiting(waits(uint64(1000+i), []id.ID{sales, care}[i%2], int64(i)))
			}
			for a := range 1000 {
				c := free(uint64(1+a), sales, care)
				c.Room, c.IdleSince = 0, int64(a)
				p.PutCandidate(c)
			}
			b.ResetTimer()
			for i := range b.N {
				c := free(uint64(1+i%1000), sales, care)
				c.Version = uint64(i + 2)
				p.PutCandidate(c)
				pair, ok := p.Next(now)
				if !ok {
					b.Fatal("no pair")
				}
				p.Granted(pair.Waiting.Conversation, pair.Agent, c.Version+1, now)
				p.RemoveWaiting(pair.Waiting.Conversation, 1)
				c.Version++
				c.Room = 0
				p.PutCandidate(c)
				p.PutWaiting(pair.Waiting)
			}
		})
	}
}
