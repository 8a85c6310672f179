package bench

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"parley/client"
)

// PerAgent is how many conversations one agent holds: the most that live-chat products allow.
const PerAgent = 20

// Fixture is what a run creates in the centre: its own pool, queue, inbox and agents.
type Fixture struct {
	Pool, Queue, Inbox string   // with several queues, the first one and its inbox
	Tokens             []string // one per agent

	queues, inboxes []string
	skills          skillPlan
	limit           int          // of each agent
	restore         func() error // sets the centre's limit back; nil if it was not raised
}

func newID(prefix string) string {
	var b [16]byte
	rand.Read(b[:])
	b[6], b[8] = b[6]&0x0f|0x70, b[8]&0x3f|0x80
	return prefix + "_" + hex.EncodeToString(b[:])
}

// Prepare creates a fixture through the public API, as an administrator would. limit is the number of conversations that an
// agent may hold; the limit of the centre is raised to it.
func Prepare(ctx context.Context, base, admin string, agents, limit int, progress func(done, of int)) (Fixture, error) {
	s, err := newFixture(ctx, base, admin, limit, 1, false)
	for i := 0; i < agents && err == nil; i++ {
		var token string
		token, err = s.enrol(ctx, base, admin, "agent", i+1)
		s.Tokens = append(s.Tokens, token)
		progress(i+1, agents)
	}
	return s, err
}

// ErrNotRestored means that a run has left a centre's limit raised.
var ErrNotRestored = errors.New("the centre's limit of conversations for each agent was not set back")

// allow raises the centre's limit of conversations for each agent, if it is lower. undo sets it back, also after ctx has ended. It is nil if
// no change was sent, and may come with an error, because a change whose answer was lost may have been made.
func allow(ctx context.Context, base, admin string, limit int) (undo func() error, err error) {
	err = changeLimit(ctx, base, admin, func(was int) int {
		if max(was, 1) >= limit {
			return was
		}
		undo = func() error {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
			defer cancel()
			if err := changeLimit(ctx, base, admin, func(int) int { return was }); err != nil {
				return fmt.Errorf("%w. It was %d, where 0 is the default: %w", ErrNotRestored, was, err)
			}
			return nil
		}
		return max(limit, PerAgent) // not below the default
	})
	return undo, err
}

// changeLimit changes the centre's limit and none of its other settings. 0 stands for the default.
func changeLimit(ctx context.Context, base, admin string, change func(was int) int) error {
	config := struct{ Settings map[string]any }{map[string]any{}}
	if err := client.REST(ctx, base, admin, "config", map[string]any{}, &config); err != nil {
		return err
	}
	stored, _ := config.Settings["limit"].(float64)
	was := int(stored)
	limit := change(was)
	if limit == was {
		return nil
	}
	config.Settings["limit"] = limit
	return client.REST(ctx, base, admin, "put_settings", config.Settings, nil)
}

// newFixture creates a fixture without agents, with so many queues in one pool and an inbox for each. With rating, customers are asked for one at
// the end.
func newFixture(ctx context.Context, base, admin string, limit, queues int, rating bool) (s Fixture, err error) {
	put := func(cmd string, body map[string]any) {
		if err == nil {
			err = client.REST(ctx, base, admin, cmd, body, nil)
		}
	}
	if s.restore, err = allow(ctx, base, admin, limit); err != nil {
		return s, err
	}
	s.Pool, s.limit = newID("pol"), limit
	name := "Bench " + s.Pool[len(s.Pool)-6:] // a centre refuses two queues with one name
	put("put_pool", map[string]any{"id": s.Pool, "name": name})
	for i := range queues {
		queue, inbox, name := newID("que"), newID("inb"), fmt.Sprint(name, " ", i+1)
		put("put_queue", map[string]any{"id": queue, "name": name, "pool": s.Pool})
		fields := inboxFields(inbox, name, queue, rating)
		put("put_inbox", fields)
		if refusal, ok := errors.AsType[*client.Error](err); ok && refusal.Code == "cluster_version" {
			err = nil
			delete(fields, "visitor_starts")
			put("put_inbox", fields)
		}
		s.queues, s.inboxes = append(s.queues, queue), append(s.inboxes, inbox)
	}
	s.Queue, s.Inbox = s.queues[0], s.inboxes[0]
	return s, err
}

func inboxFields(inbox, name, queue string, rating bool) map[string]any {
	// A simulated customer starts one conversation after the other, far more than the default allows a browser on another machine.
	return map[string]any{"id": inbox, "name": name, "queue": queue, "style": "live", "anonymous": true, "rating": rating, "visitor_starts": 10_000}
}

// enrol creates a member of one of the fixture's queues, of each in turn, and returns a session token.
func (f Fixture) enrol(ctx context.Context, base, admin, role string, number int) (string, error) {
	agent := newID("agt")
	body := map[string]any{"id": agent, "name": fmt.Sprintf("Seat %d", number), "login": agent, "role": role, "limit": f.limit,
		"queues": []map[string]any{{"queue": f.queues[(number-1)%len(f.queues)]}}}
	var skills []map[string]any
	for _, name := range f.skills.ofAgent(number - 1) {
		skills = append(skills, map[string]any{"name": name, "level": 3})
		body["skills"] = skills
	}
	if err := client.REST(ctx, base, admin, "put_agent", body, nil); err != nil {
		return "", err
	}
	return signIn(ctx, base, admin, agent)
}

func signIn(ctx context.Context, base, admin, agent string) (string, error) {
	var link struct {
		Link string `json:"link"`
	}
	if err := client.REST(ctx, base, admin, "issue_link", map[string]any{"agent": agent}, &link); err != nil {
		return "", err
	}
	return Redeem(ctx, base, link.Link)
}

// Redeem exchanges the secret of a one-time link for a session token.
func Redeem(ctx context.Context, base, link string) (string, error) {
	var session struct {
		Token string `json:"token"`
	}
	err := client.REST(ctx, base, "", "redeem", map[string]any{"link": link}, &session)
	return session.Token, err
}
