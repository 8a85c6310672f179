package bench

import (
	"context"
	"encoding/json"
	"sync"

	"parley/client"
)

// perWatcher is how many conversations one watcher follows. A session may open 50.
const perWatcher = 25

// watcher is an agent who follows conversations of others, as a supervisor does.
type watcher struct {
	conn  *client.Session
	tally *counters

	mu struct {
		sync.Mutex
		followed map[string]*followed
	}
}

type followed struct {
	track sequence
	lines chan<- delivery
}

func (d *registry) startWatcher(ctx context.Context, token string) (w *watcher, err error) {
	w = &watcher{tally: d.tally}
	w.mu.followed = map[string]*followed{}
	w.conn, err = client.Open(ctx, d.options(d.agentsAt, map[string]any{"role": "agent", "token": token}, w.event), nil)
	return w, err
}

// open follows a conversation, and sends its messages to lines, which must have room for them.
func (w *watcher) open(ctx context.Context, conv string, lines chan<- delivery) error {
	w.mu.Lock()
	w.mu.followed[conv] = &followed{track: sequence{who: "watcher", conv: conv, all: w.tally}, lines: lines}
	w.mu.Unlock()
	return w.conn.Do(ctx, "open", map[string]any{"conv": conv}, nil)
}

func (w *watcher) close(ctx context.Context, conv string) error {
	w.mu.Lock()
	delete(w.mu.followed, conv)
	w.mu.Unlock()
	defer w.conn.Forget(conv)
	return w.conn.Do(ctx, "close", map[string]any{"conv": conv}, nil)
}

func (w *watcher) event(f client.Frame) {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.mu.followed[f.Conv]
	if c == nil || f.Seq == 0 || !c.track.record(f.Seq) || f.Ev != "message" {
		return
	}
	var body struct {
		Key string `json:"key"`
	}
	if json.Unmarshal(f.Body, &body) == nil {
		c.lines <- delivery{key: body.Key, seq: f.Seq}
	}
}
