package reports

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"sync"
	"time"
	"unicode/utf8"

	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
	"parley/service/wire"
)

// A link for wall displays is stored as a token of the supervisor who made it. So it ends when the supervisor changes the password or is
// deactivated, or signs out everywhere, and it shows nothing that the supervisor may not see. No session has such a token: the hash of a session's begins otherwise.
const (
	displayMark  = agent.DisplayTokenPrefix
	displayLife  = 365 * 24 * time.Hour
	maxDisplays  = 10 // an agent has 20 tokens, and needs some to sign in
	maxTeamName  = 100
	displayEvery = 4 * time.Second // how often the figures are read, however many displays show them
	lately       = 30 * time.Minute
)

// DisplayToken returns the hash under which a link is stored. It covers the name and the queues, so nobody can change which queues the link shows.
func DisplayToken(secret []byte, shown *protocol.Team) []byte {
	h := sha256.New()
	h.Write(secret)
	_ = json.NewEncoder(h).Encode(shown)
	return append([]byte(displayMark), h.Sum(nil)[len(displayMark):]...)
}

// displayID returns the name of a link for its maker.
func displayID(token []byte) string { return hex.EncodeToString(token[len(displayMark):]) }

func (svc *Service) makeDisplay(ctx context.Context, x *service.Exec, b *protocol.Team) (service.Plan, *protocol.Error) {
	var r service.Reader
	if !utf8.ValidString(b.Name) || utf8.RuneCountInString(b.Name) > maxTeamName {
		r.Fail("name")
	}
	if len(b.Queues) == 0 {
		r.Fail("queues")
	}
	for n, q := range b.Queues {
		if queue := r.ID(id.Queue, "queues", q); !x.Backend.Config().Sees(x.Caller.ID, queue) || slices.Contains(b.Queues[:n], q) {
			r.Fail("queues")
		}
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	present, err := listDisplays(ctx, x, nil)
	if err != nil {
		return service.Plan{}, err
	}
	link, secret := svc.Link(x.Caller.ID, x.Key, false)
	token := DisplayToken(secret, b)
	repeated := slices.ContainsFunc(present.Displays, func(d protocol.DisplayLink) bool { return d.ID == displayID(token) })
	if len(present.Displays) >= maxDisplays && !repeated {
		return service.Plan{}, service.Invalid("link").Say("You have %d links for wall displays. End one of them first.", maxDisplays)
	}
	c := &agt.Command{Body: &agt.Command_OpenToken{OpenToken: &agt.OpenToken{TokenHash: token, ValidMs: displayLife.Milliseconds(), Name: b.Name}}}
	return service.Plan{Target: id.Ref{Kind: id.Agent, ID: x.Caller.ID}, Body: c, OK: func(event.Message) any { return &protocol.LinkOK{Link: link} }}, nil
}

func listDisplays(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.DisplaysOK, *protocol.Error) {
	v, err := service.ViewOf[*agt.View](ctx, x.Backend, id.Ref{Kind: id.Agent, ID: x.Caller.ID})
	ok := &protocol.DisplaysOK{Displays: []protocol.DisplayLink{}}
	keys := x.Backend.Config().SecretKeys
	for _, t := range v.GetTokens() {
		until := min(t.Until, cmp.Or(keys.End(keys.VersionAt(t.Since)), t.Until))
		if bytes.HasPrefix(t.TokenHash, []byte(displayMark)) && until > x.Now().UnixMilli() {
			ok.Displays = append(ok.Displays, protocol.DisplayLink{ID: displayID(t.TokenHash), Name: t.Name, Since: t.Since, Until: until})
		}
	}
	slices.SortFunc(ok.Displays, func(a, b protocol.DisplayLink) int { return int(a.Since - b.Since) })
	return ok, err
}

func endDisplay(_ context.Context, x *service.Exec, b *protocol.EndDisplay) (service.Plan, *protocol.Error) {
	token, err := hex.DecodeString(b.ID)
	if err != nil || len(token) != sha256.Size-len(displayMark) {
		return service.Plan{}, service.Invalid("id")
	}
	c := &agt.Command{Body: &agt.Command_CloseToken{CloseToken: &agt.CloseToken{TokenHash: append([]byte(displayMark), token...)}}}
	return service.Plan{Target: x.Caller.Own(), Body: c}, nil
}

// Displays reads figures for wall displays.
type Displays struct {
	Env *service.Env
	mu  struct {
		sync.Mutex
		shown map[string]*shown // by the ids of the queues, in their order
	}
}

type shown struct {
	sync.Mutex
	at time.Time
	ok *protocol.DisplayOK
}

// maxShown is how many displays have figures in memory.
const maxShown = 1_000

// Show returns the figures of queues that the maker of a link sees, at most displayEvery old. Errors: those of the backend.
func (s *Displays) Show(ctx context.Context, maker id.ID, names []string) (*protocol.DisplayOK, *protocol.Error) {
	c := s.Env.Backend.Config()
	var queues []id.ID
	var key []byte
	for _, name := range names {
		if q, err := id.Parse(id.Queue, name); err == nil && c.Queue(q) != nil && c.Sees(maker, q) {
			queues, key = append(queues, q), append(key, q.Bytes()...)
		}
	}
	s.mu.Lock()
	if s.mu.shown == nil || len(s.mu.shown) >= maxShown {
		s.mu.shown = map[string]*shown{}
	}
	last := s.mu.shown[string(key)]
	if last == nil {
		last = &shown{}
		s.mu.shown[string(key)] = last
	}
	s.mu.Unlock()
	last.Lock()
	defer last.Unlock()
	now := s.Env.Now()
	if last.ok != nil && now.Sub(last.at) < displayEvery {
		return last.ok, nil
	}
	var ok *protocol.DisplayOK
	var err *protocol.Error
	if refused := s.Env.InTurn(ctx, maker, func(ctx context.Context) { ok, err = displayFigures(ctx, s.Env, maker, queues, now) }); refused != nil {
		return nil, refused
	}
	if err == nil {
		last.ok, last.at = ok, now
	}
	return ok, err
}

func displayFigures(ctx context.Context, e *service.Env, maker id.ID, queues []id.ID, now time.Time) (*protocol.DisplayOK, *protocol.Error) {
	c := e.Backend.Config()
	ok := &protocol.DisplayOK{At: now.UnixMilli(), Queues: []protocol.DisplayQueue{}}
	agents := map[id.ID]*agt.View{}
	for a := range c.Agents {
		if !slices.ContainsFunc(queues, func(q id.ID) bool { _, member := c.Serves(a, q); return member }) {
			continue
		}
		v, err := service.ViewOf[*agt.View](ctx, e.Backend, id.Ref{Kind: id.Agent, ID: a})
		if err != nil {
			return nil, err
		}
		if agents[a] = v; v.GetConnected() && v.Presence == agt.Presence_ACCEPTING {
			ok.Accepting++
			ok.Free += int(max(0, v.Limit-v.Workload))
		}
	}
	open, partial := index.List.Ask(ctx, e.Backend, &listing.Query{Viewer: maker.Bytes(), Readable: true, Sla: listing.Sla_OVERDUE, Backlog: true, Now: now.UnixMilli(), Limit: 1})
	ok.Partial = partial // no error, because a node of an earlier release does not know this query
	breached := map[id.ID]int{}
	for _, r := range open.Backlog {
		breached[id.FromBytes(r.Queue)] += int(r.Overdue)
	}
	for _, q := range queues {
		d, err := service.ViewOf[*que.Digest](ctx, e.Backend, id.Ref{Kind: id.Queue, ID: q})
		if err != nil {
			return nil, err
		}
		row := wire.QueueRow(q, d, c, func(a id.ID) *agt.View { return agents[a] })
		ok.Queues = append(ok.Queues, protocol.DisplayQueue{Name: row.Name, Waiting: row.Waiting, OldestSince: row.OldestSince, ReplyMS: row.ReplyMS, Accepting: row.Accepting,
			Closed: !c.Hours(q, zone.OrUTC).OpenAt(now), Tickets: row.Tickets, Breached: breached[q], ServiceLevelGoal: row.ServiceLevelGoal, ServiceLevelMS: row.ServiceLevelMS})
	}
	midnight := report.DayStart(now, zone.OrUTC(c.Settings.GetZone()))
	for _, of := range []struct {
		metric string
		since  time.Time
		share  *protocol.Share
	}{
		{"service_level", midnight, &ok.Today}, {"service_level", now.Add(-lately), &ok.Lately},
		{"satisfaction", midnight, &ok.Satisfaction}, {"satisfaction", now.Add(-time.Hour), &ok.LastHour},
	} {
		a, partial := ask(ctx, e, &report.Query{Metric: of.metric, By: report.By_QUEUE, Viewer: maker.Bytes(), Bounds: []int64{of.since.UnixMilli(), now.UnixMilli() + 1}})
		if partial {
			return nil, protocol.NewError(protocol.Busy)
		}
		for _, r := range a.Rows {
			if q, err := id.Parse(id.Queue, r.Key); err == nil && slices.Contains(queues, q) {
				of.share.Count, of.share.Of = of.share.Count+r.Count, of.share.Of+r.Of
			}
		}
	}
	return ok, nil
}
