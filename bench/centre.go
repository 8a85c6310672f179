package bench

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"

	"parley/client"
)

// PerAgent is how many conversations one agent holds: the most that live-chat products allow.
const PerAgent = 20

// Fixture is what a run creates in the centre: its own pool, queue, inbox and agents.
type Fixture struct {
	Pool, Queue, Inbox string
	Tokens             []string // one per agent
}

func newID(prefix string) string {
	var b [16]byte
	rand.Read(b[:])
	b[6], b[8] = b[6]&0x0f|0x70, b[8]&0x3f|0x80
	return prefix + "_" + hex.EncodeToString(b[:])
}

// Prepare creates a fixture through the public API, as an administrator would. limit is the number of conversations that an
// agent may hold.
func Prepare(ctx context.Context, base, admin string, agents, limit int, progress func(done, of int)) (Fixture, error) {
	s, err := newFixture(ctx, base, admin, limit, false)
	for i := 0; i < agents && err == nil; i++ {
		var token string
		token, err = s.enrol(ctx, base, admin, "agent", i+1)
		s.Tokens = append(s.Tokens, token)
		progress(i+1, agents)
	}
	return s, err
}

// newFixture creates a fixture without agents. With rating, customers are asked for one at the end.
func newFixture(ctx context.Context, base, admin string, limit int, rating bool) (Fixture, error) {
	queue := newID("que")
	s := Fixture{Pool: newID("pol"), Queue: queue, Inbox: newID("inb")}
	name := "Bench " + queue[len(queue)-6:] // a centre refuses two queues with one name
	steps := []struct {
		cmd  string
		body map[string]any
	}{
		{"put_settings", map[string]any{"name": "Bench", "limit": limit}},
		{"put_pool", map[string]any{"id": s.Pool, "name": name}},
		{"put_queue", map[string]any{"id": queue, "name": name, "pool": s.Pool}},
		{"put_inbox", map[string]any{"id": s.Inbox, "name": name, "queue": queue, "style": "live", "anonymous": true, "rating": rating}},
	}
	for _, step := range steps {
		if err := client.REST(ctx, base, admin, step.cmd, step.body, nil); err != nil {
			return s, err
		}
	}
	return s, nil
}

// enrol creates a member of the fixture's queue, and returns a session token.
func (f Fixture) enrol(ctx context.Context, base, admin, role string, number int) (string, error) {
	agent := newID("agt")
	body := map[string]any{"id": agent, "name": fmt.Sprintf("Seat %d", number), "login": agent, "role": role, "limit": -1,
		"queues": []map[string]any{{"queue": f.Queue}}}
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
