package moving_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"parley/client"
	"parley/cmd/parley/internal/moving"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/randtest"
	"parley/node/nodetest"
)

// inMemory answers requests to any host without a socket.
type inMemory struct{ http.Handler }

func (m inMemory) RoundTrip(r *http.Request) (*http.Response, error) {
	w, served := httptest.NewRecorder(), httptest.NewRequestWithContext(r.Context(), r.Method, r.URL.String(), r.Body)
	served.Header = r.Header
	m.ServeHTTP(w, served)
	return w.Result(), nil
}

func clientOf(h http.Handler) *http.Client { return &http.Client{Transport: inMemory{h}} }

// rig is the centre of gatewaytest with an API key. Its requests have a rate limit.
type rig struct {
	moving.Centre
	t    *testing.T
	node *nodetest.Rig
}

func newRig(t *testing.T) *rig {
	t.Helper()
	return newRigWith(t, gatewaytest.Options{})
}

// newOtherRig returns a centre with another cluster key than that of newRig, so that it derives other ids.
func newOtherRig(t *testing.T) *rig {
	t.Helper()
	return newRigWith(t, gatewaytest.Options{Rand: randtest.New(2)})
}

func newRigWith(t *testing.T, o gatewaytest.Options) *rig {
	t.Helper()
	o.Lists = true
	r := &rig{t: t, node: nodetest.Start(t, nodetest.Options{Node: o})}
	checked := http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		*w.(*httptest.ResponseRecorder) = *r.node.Serve(req)
	})
	token := r.node.AdminKey("Moving")
	r.Centre = moving.Centre{API: r.send, HTTP: clientOf(checked), URL: "http://parley.test", Token: token}
	return r
}

type object = map[string]any

func (r *rig) send(ctx context.Context, command string, body, ok any) error {
	data, _ := json.Marshal(body)
	req, _ := http.NewRequestWithContext(ctx, http.MethodPost, r.URL+"/api/v1/"+command, bytes.NewReader(data))
	req.Header.Set("Authorization", "Bearer "+r.Token)
	resp, err := r.HTTP.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusOK {
		return json.NewDecoder(resp.Body).Decode(ok)
	}
	var problem struct {
		client.Error
		Title string
	}
	_ = json.NewDecoder(resp.Body).Decode(&problem)
	problem.Message = problem.Title
	return &problem.Error
}

// ask sends a command that has to succeed, after the indexes have caught up.
func ask[O any](r *rig, command string, body any) (ok O) {
	r.t.Helper()
	nodetest.Pass(2 * time.Second)
	must(r.t, r.send(r.t.Context(), command, body, &ok))
	return ok
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// tryImport returns all that an import prints, without its progress.
func (r *rig) tryImport(from moving.Source, o moving.Options) (string, error) {
	var plan, out strings.Builder
	o.Plan, o.Getenv = &plan, func(string) string { return "" }
	o.PublicURL = r.URL
	s := moving.NewSummary(&out)
	err := moving.Import(r.t.Context(), from, &r.Centre, o, s)
	return plan.String() + regexp.MustCompile("so far: .*\n").ReplaceAllString(out.String(), "") + s.String() + "\n", err
}

// imports runs an import that has to succeed and to print some texts.
func (r *rig) imports(from moving.Source, printed ...string) {
	r.t.Helper()
	out, err := r.tryImport(from, moving.Options{})
	must(r.t, err)
	has(r.t, out, printed...)
}

// export also returns the records, without the numbers of conversations.
func (r *rig) export() (moving.Folder, string) {
	r.t.Helper()
	dir := r.t.TempDir()
	must(r.t, moving.Export(r.t.Context(), &r.Centre, moving.Folder(dir), moving.NewSummary(r.t.Output())))
	data, err := os.ReadFile(filepath.Join(dir, "centre.ndjson"))
	must(r.t, err)
	return moving.Folder(dir), regexp.MustCompile(`"number":\d+,`).ReplaceAllString(string(data), "")
}

func (r *rig) exported() string {
	r.t.Helper()
	_, records := r.export()
	return records
}

func has(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, p := range parts {
		if !strings.Contains(text, p) {
			t.Errorf("%q is not in:\n%.6000s", p, text)
		}
	}
}

func lacks(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, p := range parts {
		if strings.Contains(text, p) {
			t.Errorf("%q is in:\n%.6000s", p, text)
		}
	}
}

func equal(t *testing.T, got, want any) {
	t.Helper()
	if g, w := fmt.Sprint(got), fmt.Sprint(want); g != w {
		t.Errorf("got  %.6000s\nwant %.6000s", g, w)
	}
}

// history is a source of conversations. The content of a file is its hash.
type history []protocol.ArchivedConversation

func (h history) File(_ context.Context, hash string) ([]byte, error) { return []byte(hash), nil }

func (h history) Read(_ context.Context, emit func(moving.Record) error) error {
	for _, c := range h {
		c.Revision = fmt.Sprint(len(c.Events), c.EndedAt)
		if err := emit(moving.Record{Conversation: &moving.Conversation{ArchivedConversation: c}}); err != nil {
			return err
		}
	}
	return nil
}

// recordList is a source without files.
type recordList []moving.Record

func (recordList) File(context.Context, string) ([]byte, error) { return nil, moving.ErrGone }

func (l recordList) Read(_ context.Context, emit func(moving.Record) error) error {
	for _, r := range l {
		if err := emit(r); err != nil {
			return err
		}
	}
	return nil
}

func customers(all []protocol.ArchivedCustomer) (l recordList) {
	for _, c := range all {
		l = append(l, moving.Record{Customer: &c})
	}
	return l
}

const day = 24 * time.Hour

// pastChat waited 20 s for Ana, who had it for 100 s.
func pastChat(customer string, ago time.Duration) protocol.ArchivedConversation {
	at := time.Now().Add(-ago).UnixMilli()
	return protocol.ArchivedConversation{
		ID: fmt.Sprint(customer, ago), Customer: protocol.ArchivedCustomer{ID: customer, Name: customer, Email: customer + "@example.org"},
		Inbox: "Shop", Queue: "Support", Kind: "live", StartedAt: at, EndedAt: at + 120_000, Events: []protocol.ArchivedEvent{
			{Type: "message", At: at, By: "customer", Text: "Where is the tent of " + customer + "?", Files: []protocol.File{{Hash: "order of " + customer, Name: "order.txt"}}},
			{Type: "queued", At: at, By: "system", Queue: "Support"},
			{Type: "assigned", At: at + 20_000, By: "system", Agent: "ana"},
			{Type: "message", At: at + 30_000, By: "agent", Author: "ana", Text: "On its way."},
		},
	}
}

// rows returns the conversations, the newest first.
func (r *rig) rows() []protocol.ListRow {
	r.t.Helper()
	return ask[protocol.ListOK](r, "list", protocol.List{Sort: "started"}).Rows
}
