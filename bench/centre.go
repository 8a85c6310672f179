package bench

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"

	"parley/client"
)

// perAgent is how many conversations one agent holds: the most that live-chat products allow.
const perAgent = 20

// Fixture is what a run creates in the centre: its own pool, queue, inbox and agents.
type Fixture struct {
	Pool, Inbox string
	Tokens      []string // one per agent
}

// NewFixture returns names for a server that knows any agent.
func NewFixture(conversations int) *Fixture {
	f := &Fixture{}
	for range (conversations + perAgent - 1) / perAgent {
		f.Tokens = append(f.Tokens, newID("agt"))
	}
	return f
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
	queue := newID("que")
	s := Fixture{Pool: newID("pol"), Inbox: newID("inb")}
	name := "Bench " + queue[len(queue)-6:] // a centre refuses two queues with one name
	steps := []struct {
		cmd  string
		body map[string]any
	}{
		{"put_settings", map[string]any{"name": "Bench", "limit": limit}},
		{"put_pool", map[string]any{"id": s.Pool, "name": name}},
		{"put_queue", map[string]any{"id": queue, "name": name, "pool": s.Pool}},
		{"put_inbox", map[string]any{"id": s.Inbox, "name": name, "queue": queue, "style": "live", "anonymous": true}},
	}
	for _, step := range steps {
		if err := client.REST(ctx, base, admin, step.cmd, step.body, nil); err != nil {
			return s, err
		}
	}
	for i := range agents {
		agent := newID("agt")
		body := map[string]any{"id": agent, "name": fmt.Sprintf("Seat %d", i+1), "login": agent, "role": "agent", "limit": -1,
			"queues": []map[string]any{{"queue": queue}}}
		if err := client.REST(ctx, base, admin, "put_agent", body, nil); err != nil {
			return s, err
		}
		token, err := signIn(ctx, base, admin, agent)
		if err != nil {
			return s, err
		}
		s.Tokens = append(s.Tokens, token)
		progress(i+1, agents)
	}
	return s, nil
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
