package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
	"uuid"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/internal/backoff"
)

// customerLoad is customers who keep sending numbered messages while a script runs other commands.
type customerLoad struct {
	stop context.CancelFunc
	done sync.WaitGroup
	all  []*writer
}

// writer is one customer. Messages 0 to acked-1 were acknowledged.
type writer struct {
	auth, conv string
	web        *http.Client   // nil: the default
	file       map[string]any // of message 0
	picture    []byte

	mu struct {
		sync.Mutex
		acked  int
		marked int // number of acknowledged messages when the script called mark
		err    error
	}
}

// cmdChatter is `chatter start NODE [INTERVAL]`, `chatter mark`, `chatter stop` and `chatter finds NODE`. It starts customers at a node,
// records what was acknowledged to them, and checks that a node has all of it: each message once and in order, and the
// picture.
func cmdChatter(ts *testscript.TestScript, _ bool, args []string) {
	c := theCast(ts)
	switch args[0] {
	case "start":
		var interval time.Duration
		if len(args) > 2 {
			var err error
			interval, err = time.ParseDuration(args[2])
			ts.Check(err)
		}
		c.chatter = startChatter(ts, c.ctx, ts.Getenv("URL_"+args[1]), interval)
	case "mark":
		for _, w := range c.chatter.all {
			ts.Check(w.mark(c.ctx))
		}
	case "stop":
		c.chatter.stop()
		c.chatter.done.Wait()
	case "finds":
		for n, w := range c.chatter.all {
			if err := w.find(c.ctx, ts.Getenv("URL_"+args[1])); err != nil {
				ts.Fatalf("customer %d: %v", n, err)
			}
		}
	default:
		ts.Fatalf("chatter: unknown %q", args[0])
	}
}

const chatters = 8

// mostSaid keeps a conversation within one page of history.
const mostSaid = 150

func startChatter(ts *testscript.TestScript, ctx context.Context, base string, interval time.Duration) *customerLoad {
	ctx, stop := context.WithCancel(ctx)
	c := &customerLoad{stop: stop}
	ts.Defer(func() { stop(); c.done.Wait() })
	for range chatters {
		var picture [32]byte
		_, _ = rand.Read(picture[:])
		w := &writer{auth: "Visitor " + id.Format(id.Inbox, demo.ShopInbox) + ":" + client.NewSecret(), picture: picture[:]}
		ts.Check(w.begin(ctx, base))
		c.all = append(c.all, w)
		c.done.Go(func() {
			for range mostSaid {
				if !backoff.Sleep(ctx, interval) || w.say(ctx, base) != nil {
					return
				}
			}
		})
	}
	return c
}

// begin starts the conversation and sends a picture with message 0.
func (w *writer) begin(ctx context.Context, base string) error {
	var ok struct {
		Conv string `json:"conv"`
	}
	if err := w.post(ctx, base, "start", map[string]any{"name": "Chatter", "email": "chatter@nordlicht.example", "text": "Hello"}, &ok); err != nil {
		return err
	}
	w.conv = ok.Conv
	file, err := w.upload(ctx, base, w.conv, "box.bin", w.picture)
	if err != nil {
		return err
	}
	w.file = file
	return w.say(ctx, base)
}

// upload uploads a file for a message.
func (w *writer) upload(ctx context.Context, base, conv, name string, content []byte) (map[string]any, error) {
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	_ = form.WriteField("conv", conv)
	part, err := form.CreateFormFile("file", name)
	if err != nil {
		return nil, err
	}
	_, _ = part.Write(content)
	_ = form.Close()
	var up struct {
		File map[string]any `json:"file"`
	}
	err = w.do(ctx, http.MethodPost, base+"/api/v1/files", form.FormDataContentType(), &b, &up)
	return up.File, err
}

// say sends the next message and records that it was acknowledged.
func (w *writer) say(ctx context.Context, base string) error {
	w.mu.Lock()
	n := w.mu.acked
	w.mu.Unlock()
	body := map[string]any{"conv": w.conv, "text": fmt.Sprint("message ", n)}
	if n == 0 {
		body["files"] = []any{w.file}
	}
	err := w.post(ctx, base, "send", body, nil)
	w.mu.Lock()
	defer w.mu.Unlock()
	if err == nil {
		w.mu.acked++
	}
	w.mu.err = err
	return err
}

// mark waits for some messages and records how many of them must never be lost.
func (w *writer) mark(ctx context.Context) error {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for {
		w.mu.Lock()
		w.mu.marked = w.mu.acked
		marked, err := w.mu.marked, w.mu.err
		w.mu.Unlock()
		if marked >= 5 || err != nil {
			return err
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// find reads the conversation from another node and continues it there.
func (w *writer) find(ctx context.Context, base string) error {
	var said []string
	for after := 0; ; {
		var page struct {
			Events []struct {
				Seq  int    `json:"seq"`
				Ev   string `json:"ev"`
				Body struct {
					Text string `json:"text"`
				} `json:"body"`
			} `json:"events"`
		}
		if err := w.post(ctx, base, "history", map[string]any{"conv": w.conv, "after": after, "limit": 200}, &page); err != nil {
			return err
		}
		if len(page.Events) == 0 {
			break
		}
		for _, e := range page.Events {
			if e.Seq != after+1 {
				return fmt.Errorf("seq %d behind %d", e.Seq, after)
			}
			after = e.Seq
			if strings.HasPrefix(e.Body.Text, "message ") {
				said = append(said, e.Body.Text)
			}
		}
	}
	for n, text := range said {
		if text != fmt.Sprint("message ", n) {
			return fmt.Errorf("%q in the place of message %d", text, n)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(said) < w.mu.marked || w.mu.marked == 0 {
		return fmt.Errorf("%d messages are there, %d of %d were acknowledged in time; %w", len(said), w.mu.marked, w.mu.acked, w.mu.err)
	}
	var picture bytes.Buffer
	if err := w.do(ctx, http.MethodGet, fmt.Sprintf("%s/api/v1/files/%s/%s", base, w.conv, w.file["hash"]), "", nil, &picture); err != nil {
		return err
	}
	if !bytes.Equal(picture.Bytes(), w.picture) {
		return fmt.Errorf("the picture has %d bytes of something else", picture.Len())
	}
	return w.post(ctx, base, "send", map[string]any{"conv": w.conv, "text": "once more"}, nil)
}

func (w *writer) post(ctx context.Context, base, cmd string, body, ok any) error {
	raw, err := json.Marshal(body)
	if err != nil {
		return err
	}
	return w.do(ctx, http.MethodPost, base+"/api/v1/"+cmd, "application/json", bytes.NewReader(raw), ok)
}

func (w *writer) do(ctx context.Context, method, url, kind string, body io.Reader, ok any) error {
	req, err := http.NewRequestWithContext(ctx, method, url, body)
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", kind)
	req.Header.Set("Authorization", w.auth)
	req.Header.Set("Idempotency-Key", uuid.NewV7().String())
	resp, err := cmp.Or(w.web, http.DefaultClient).Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s: %s: %w", url, resp.Status, answer, err)
	}
	if b, raw := ok.(*bytes.Buffer); raw {
		_, err = b.Write(answer)
		return err
	}
	if ok == nil {
		return nil
	}
	return json.Unmarshal(answer, ok)
}

// cmdBit changes one bit in the middle of a file.
func cmdBit(ts *testscript.TestScript, _ bool, args []string) {
	if len(args) != 1 {
		ts.Fatalf("usage: bit FILE")
	}
	name := ts.MkAbs(args[0])
	b, err := os.ReadFile(name)
	ts.Check(err)
	b[len(b)/2] ^= 1
	ts.Check(os.WriteFile(name, b, 0o600))
}
