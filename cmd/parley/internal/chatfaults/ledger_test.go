//go:build linux

package chatfaults_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"mime/multipart"
	"net/http"
	"sync"
	"testing"
	"time"
	"uuid"

	"parley/client"
	"parley/gateway/protocol"
)

// ledger is customers who write over REST, and what was acknowledged to them at which time.
type ledger struct {
	t     *testing.T
	inbox string
	urls  []string
	stop  func() // returns when the customers have stopped

	mu struct {
		sync.Mutex
		all []*record
	}
}

// record is one conversation of a ledger.
type record struct {
	visitor, conv string
	lines         []recordedLine // the last one may be unanswered
	ending        bool           // the customer may have ended it
}

type recordedLine struct {
	text        string
	file        []byte // nil: it has no attachment
	sent, acked time.Time
}

// fileText begins the content of each attachment.
const fileText = "the attachment of "

// newLedger starts customers. Each writes some messages, of which every fifth has an attachment, ends the conversation, and is followed by a
// new one.
func newLedger(c *nodes, inbox string, customers int) *ledger {
	ctx, cancel := context.WithCancel(c.t.Context())
	var running sync.WaitGroup
	l := &ledger{t: c.t, inbox: inbox, urls: c.gateways(), stop: func() { cancel(); running.Wait() }}
	c.t.Cleanup(l.stop)
	for i := range customers {
		dice := rand.New(rand.NewPCG(*seedFlag, uint64(i)))
		running.Go(func() {
			for ctx.Err() == nil {
				if err := l.talk(ctx, dice); err != nil && ctx.Err() == nil {
					c.t.Errorf("customer %d: %v", i, err)
					return
				}
			}
		})
	}
	return l
}

func (l *ledger) talk(ctx context.Context, dice *rand.Rand) error {
	r := &record{visitor: client.Visitor(l.inbox, client.NewSecret())}
	for n := range 5 + dice.IntN(20) {
		if err := l.write(ctx, r, fmt.Sprint("line ", n), n%5 == 1); err != nil {
			return err
		}
		wait(time.Duration(dice.IntN(800)) * time.Millisecond)
	}
	l.locked(func() { r.ending = true })
	return l.command(ctx, r, "end", map[string]any{"conv": r.conv}, nil)
}

// write sends a message. The first one starts the conversation.
func (l *ledger) write(ctx context.Context, r *record, text string, withFile bool) error {
	line, cmd, body := recordedLine{text: text}, "send", map[string]any{"conv": r.conv, "text": text}
	if r.conv == "" {
		cmd, body = "start", map[string]any{"name": "Cora", "text": text}
	}
	if withFile {
		line.file = fmt.Append(nil, fileText, r.conv, ", ", text)
		file, err := l.upload(ctx, r, line.file)
		if err != nil {
			return err
		}
		body["files"] = []any{file}
	}
	line.sent = time.Now()
	l.locked(func() { r.lines = append(r.lines, line) })
	var ok struct{ Conv string }
	if err := l.command(ctx, r, cmd, body, &ok); err != nil {
		return err
	}
	l.locked(func() {
		if r.lines[len(r.lines)-1].acked = time.Now(); r.conv == "" {
			r.conv, l.mu.all = ok.Conv, append(l.mu.all, r)
		}
	})
	return nil
}

func (l *ledger) locked(do func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	do()
}

// ackedSince returns the number of messages that were sent after a time and acknowledged.
func (l *ledger) ackedSince(since time.Time) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range l.mu.all {
		for _, line := range r.lines {
			if line.sent.After(since) && !line.acked.IsZero() {
				n++
			}
		}
	}
	return n
}

func (l *ledger) upload(ctx context.Context, r *record, content []byte) (json.RawMessage, error) {
	var b bytes.Buffer
	form := multipart.NewWriter(&b) // which cannot fail on a buffer
	_ = form.WriteField("conv", r.conv)
	part, _ := form.CreateFormFile("file", "note.txt")
	_, _ = part.Write(content)
	_ = form.Close()
	var ok struct{ File json.RawMessage }
	err := l.post(ctx, r, "files", form.FormDataContentType(), b.Bytes(), &ok)
	return ok.File, err
}

func (l *ledger) command(ctx context.Context, r *record, cmd string, body, ok any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}
	return l.post(ctx, r, cmd, "application/json", data, ok)
}

// post repeats a request under one key, at random nodes, until it is decided.
func (l *ledger) post(ctx context.Context, r *record, path, contentType string, body []byte, ok any) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	header := http.Header{"Authorization": {r.visitor}, "Content-Type": {contentType},
		"Idempotency-Key": {uuid.NewV7().String()}}
	for ; ; wait(50 * time.Millisecond) {
		answer, err := request(ctx, http.MethodPost, l.urls[rand.IntN(len(l.urls))]+"/api/v1/"+path, header, body)
		if err == nil && ok != nil {
			return json.Unmarshal(answer, ok)
		}
		if refusal, refused := errors.AsType[*client.Error](err); err == nil || refused && !refusal.Retry() || ctx.Err() != nil {
			return err
		}
	}
}

// request returns the body of an answer. A refusal is a *client.Error.
func request(ctx context.Context, method, url string, header http.Header, body []byte) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header = header
	resp, err := operator.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode >= 300 {
		refusal := &client.Error{}
		_ = json.Unmarshal(answer, refusal) // without a code it is not repeated
		return nil, fmt.Errorf("%s: %s: %w", url, resp.Status, refusal)
	}
	return answer, err
}

// found returns how many messages of a conversation a node has. They must be the first ones, each once and with its attachment.
func (r *record) found(ctx context.Context, url string) (n int, err error) {
	var page struct {
		Events []struct {
			Ev   string
			Seq  int
			Body struct {
				Text  string
				Files []protocol.File
				From  protocol.Who
			}
		}
	}
	err = insist(func() error {
		return client.REST(ctx, url, r.visitor, "history", map[string]any{"conv": r.conv, "after": 0, "limit": 200}, &page)
	})
	if isUnknown(err) {
		return 0, nil
	}
	for i, e := range page.Events {
		if e.Seq != i+1 {
			return n, fmt.Errorf("event %d has number %d", i+1, e.Seq)
		}
		if e.Ev != "message" || e.Body.From.Kind != "customer" {
			continue
		}
		if n == len(r.lines) || e.Body.Text != r.lines[n].text {
			return n, fmt.Errorf("%q in the place of message %d of %d", e.Body.Text, n, len(r.lines))
		}
		var file []byte
		for _, f := range e.Body.Files {
			file, err = request(ctx, http.MethodGet, url+"/api/v1/files/"+r.conv+"/"+f.Hash, http.Header{"Authorization": {r.visitor}}, nil)
		}
		if err != nil || !bytes.Equal(file, r.lines[n].file) {
			return n, fmt.Errorf("message %d has the attachment %q, want %q: %w", n, file, r.lines[n].file, err)
		}
		n++
	}
	return n, err
}

func isUnknown(err error) bool {
	refusal, refused := errors.AsType[*client.Error](err)
	return refused && refusal.Code == "not_found"
}
