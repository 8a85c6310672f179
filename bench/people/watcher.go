package people

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

// PerWatcher is how many conversations one watcher follows. A session may open 50.
const PerWatcher = 25

// Watcher follows conversations of others: a supervisor who opens them, or an agent who is invited to them.
type Watcher struct {
	id      string
	invited bool
	conn    *client.Session
	group   *Group

	mu struct {
		sync.Mutex
		followed map[string]*followed
	}
}

type followed struct {
	track  sequence
	lines  chan<- delivery
	offers chan string // of an invitation
}

// StartWatcher signs a watcher in. A supervisor also subscribes to the figures of queues and agents.
func (g *Group) StartWatcher(ctx context.Context, token string, invited bool) (w *Watcher, err error) {
	w = &Watcher{group: g, invited: invited}
	w.mu.followed = map[string]*followed{}
	var hello struct {
		Self actor `json:"self"`
	}
	if w.conn, err = client.Open(ctx, g.options(g.agentsAt(), map[string]any{"role": "agent", "token": token}, w.event), &hello); err != nil {
		return nil, err
	}
	w.id = hello.Self.ID
	if invited {
		err = g.Command(ctx, w.conn, "presence", map[string]any{"state": "not_accepting"})
	} else if err = g.Command(ctx, w.conn, "watch", map[string]any{"view": "queues"}); err == nil {
		err = g.Command(ctx, w.conn, "watch", map[string]any{"view": "agents"})
	}
	if err != nil {
		w.conn.Close()
		return nil, err
	}
	return w, nil
}

// open follows a conversation of the owner, and sends its messages to lines, which must have room for them.
func (w *Watcher) open(ctx context.Context, conv string, owner *agent, lines chan<- delivery) error {
	f := &followed{track: sequence{who: "watcher", conv: conv, all: w.group.Counters}, lines: lines, offers: make(chan string, 1)}
	w.mu.Lock()
	w.mu.followed[conv] = f
	w.mu.Unlock()
	if !w.invited {
		return w.group.Command(ctx, w.conn, "open", map[string]any{"conv": conv})
	}
	if err := w.group.Command(ctx, owner.conn, "invite", map[string]any{"conv": conv, "agent": w.id}); err != nil {
		return err
	}
	offer, err := measure.Await(ctx, f.offers, w.group.Patience)
	if err != nil {
		return fmt.Errorf("invitation: %w", err)
	}
	return w.group.Command(ctx, w.conn, "accept", map[string]any{"conv": conv, "offer": offer})
}

// close stops following. An invited agent leaves when the conversation is resolved.
func (w *Watcher) close(ctx context.Context, conv string) error {
	w.mu.Lock()
	delete(w.mu.followed, conv)
	w.mu.Unlock()
	defer w.conn.Forget(conv)
	if w.invited {
		return nil
	}
	return w.group.Command(ctx, w.conn, "close", map[string]any{"conv": conv})
}

func (w *Watcher) event(f client.Frame) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if f.Ev == "row" && w.invited {
		w.row(f)
	}
	c := w.mu.followed[f.Conv]
	if c == nil || f.Seq == 0 || !c.track.record(f.Seq) || f.Ev != "message" {
		return
	}
	c.lines <- delivery{key: StringField(f.Body, "key"), seq: f.Seq}
}

// row passes on the invitation in a row.
func (w *Watcher) row(f client.Frame) {
	var body struct {
		Row struct {
			Conv    string                `json:"conv"`
			Invited []protocol.Invitation `json:"invited"`
		} `json:"row"`
	}
	if json.Unmarshal(f.Body, &body) != nil {
		return
	}
	for _, i := range body.Row.Invited {
		if c := w.mu.followed[body.Row.Conv]; c != nil && i.Agent.ID == w.id {
			select {
			case c.offers <- i.Offer:
			default:
			}
		}
	}
}

// Close ends the session.
func (w *Watcher) Close() { w.conn.Close() }
