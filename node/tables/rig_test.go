package tables

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/internal/objectstore"
	"parley/internal/randtest"
)

// memory is a destination that can become full.
type memory struct {
	files   map[string][]byte
	written []string // paths, in order
	room    int      // how many more files it takes; negative: any number
}

func newMemory() *memory { return &memory{files: map[string][]byte{}, room: -1} }

func (m *memory) String() string { return "s3://bi/parley" }

func (m *memory) Put(_ context.Context, key string, data []byte) error {
	if m.room == 0 {
		return syscall.ENOSPC
	}
	m.room--
	m.files[key], m.written = data, append(m.written, key)
	return nil
}

func (m *memory) Get(_ context.Context, key string) ([]byte, error) {
	if m.files[key] == nil {
		return nil, fs.ErrNotExist
	}
	return m.files[key], nil
}

func (m *memory) Remove(_ context.Context, key string) error {
	delete(m.files, key)
	return nil
}

func (m *memory) Walk(_ context.Context, folder string, visit func(objectstore.Object)) error {
	for key := range m.files {
		if strings.HasPrefix(key, folder+"/") {
			visit(objectstore.Object{Key: key, Size: int64(len(m.files[key]))})
		}
	}
	return nil
}

func (m *memory) contains(text string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(m.files)), func(data []byte) bool { return bytes.Contains(data, []byte(text)) })
}

// rig is the centre of gatewaytest with a destination. In its bubble it is 2000-01-01 00:00 UTC at first.
type rig struct {
	t       *testing.T
	node    *gatewaytest.Node
	gateway *gateway.Gateway
	token   string
	to      *memory
	options Options
}

type object = map[string]any

func withRig(t *testing.T, format string, test func(*rig)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { test(newRig(t, format, gatewaytest.Options{})) })
}

func inBothFormats(t *testing.T, test func(*rig)) {
	t.Parallel()
	for format := range formats {
		t.Run(format, func(t *testing.T) { withRig(t, format, test) })
	}
}

func newRig(t *testing.T, format string, o gatewaytest.Options) *rig {
	o.Lists = true
	r := &rig{t: t, node: gatewaytest.Start(t, o), to: newMemory()}
	r.serve(r.node)
	r.token = r.node.Token(gatewaytest.Adam, 0, 24*time.Hour)
	r.options = Options{
		Centre: Remote(r.send), To: r.to, Path: PathOf(r.to), Format: format,
		Now: time.Now, Rand: randtest.New(5), TempDir: t.TempDir(),
	}
	return r
}

// serve starts the gateway that gets all further requests.
func (r *rig) serve(backend gateway.Backend) {
	g := gateway.New(gateway.Options{
		Backend: backend, Now: time.Now, Rand: randtest.New(3), Registerer: prometheus.NewRegistry(),
		UI: http.NotFoundHandler(),
	})
	r.gateway = g
	r.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		g.Close(ctx)
	})
}

func (r *rig) send(ctx context.Context, command string, body, ok any) error {
	data, _ := json.Marshal(body)
	request := httptest.NewRequestWithContext(ctx, http.MethodPost, "/api/v1/"+command, bytes.NewReader(data))
	request.Header.Set("Authorization", "Bearer "+r.token)
	answer := openapitest.Serve(r.t, r.gateway, request)
	if answer.Code == http.StatusOK {
		return json.Unmarshal(answer.Body.Bytes(), ok)
	}
	refusal := &protocol.Error{}
	r.must(json.Unmarshal(answer.Body.Bytes(), refusal))
	refusal.Message = answer.Body.String()
	return refusal
}

func (r *rig) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// pass lets time pass in the bubble.
func (r *rig) pass(d time.Duration) { time.Sleep(d) }

// ask sends a command that has to succeed, after the indexes have caught up.
func ask[O any](r *rig, command string, body any) (ok O) {
	r.t.Helper()
	time.Sleep(2 * time.Second)
	r.must(r.send(r.t.Context(), command, body, &ok))
	return ok
}

func (r *rig) do(command string, body any) { r.t.Helper(); ask[any](r, command, body) }

// write makes a run that has to succeed. Afterwards r.to.written has its files.
func (r *rig) write() Result {
	r.t.Helper()
	time.Sleep(2 * time.Second)
	r.to.written = nil
	result, err := Write(r.t.Context(), r.options)
	r.must(err)
	return result
}

// wantWritten compares the files of the last run, without their extensions.
func (r *rig) wantWritten(want ...string) {
	r.t.Helper()
	got := strings.NewReplacer("."+r.options.Format, "", ".json", "").Replace(strings.Join(r.to.written, " "))
	if got != strings.Join(want, " ") {
		r.t.Errorf("written: %s\nwant:    %s", got, strings.Join(want, " "))
	}
}

// wantAsNew checks that the files are those that a first run would write now.
func (r *rig) wantAsNew() {
	r.t.Helper()
	fresh, o := newMemory(), r.options
	o.To, o.Path = fresh, "s3://bi/new"
	_, err := Write(r.t.Context(), o)
	r.must(err)
	r.must(o.Centre.Record(r.t.Context(), protocol.RecordTables{Path: o.Path, Removed: true}))
	if got, want := slices.Sorted(maps.Keys(r.to.files)), slices.Sorted(maps.Keys(fresh.files)); !slices.Equal(got, want) {
		r.t.Fatalf("the files are %v, and after a first run %v", got, want)
	}
	for name, data := range fresh.files {
		if ownFile.MatchString(name) && !bytes.Equal(data, r.to.files[name]) {
			r.t.Errorf("%s differs from that of a first run:\n%q\n%q", name, r.to.files[name], data)
		}
	}
}

// values returns some columns of a table's rows, sorted.
func (r *rig) values(table string, columns ...column) string {
	r.t.Helper()
	var all []string
	for name, data := range r.to.files {
		if !strings.HasPrefix(name, table+"/") {
			continue
		}
		for one, err := range formats[r.options.Format].decode(columns, data) {
			r.must(err)
			all = append(all, fmt.Sprint([]any(one)))
		}
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

func (r *rig) wantValues(table, want string, columns ...column) {
	r.t.Helper()
	if got := r.values(table, columns...); got != want {
		r.t.Errorf("%s has %s, want %s", table, got, want)
	}
}

func columnOf(name string, t dataType) column { return column{name: name, dataType: t} }

// chat returns a chat that began at a time in UTC. It waits for 10 s, Ana replies after 20 s more, and it lasts 5
// minutes.
func chat(name, began string) protocol.ArchivedConversation {
	start, _ := time.Parse("2006-01-02 15:04", began)
	at := start.UnixMilli()
	return protocol.ArchivedConversation{
		ID: name, Revision: "1", Inbox: "Shop", Queue: "Support", Kind: "live", StartedAt: at, EndedAt: at + 300_000,
		Customer: protocol.ArchivedCustomer{ID: name, Name: "Ida " + name, Email: name + "@example.org"},
		Events: []protocol.ArchivedEvent{
			{Type: "message", At: at, By: "customer", Text: "Where is my parcel?"},
			{Type: "queued", At: at, N: 1, By: "system", Queue: "Support"},
			{Type: "assigned", At: at + 10_000, By: "system", Agent: "ana"},
			{Type: "message", At: at + 30_000, By: "agent", Author: "ana", Text: "On its way."},
		},
	}
}

// bring imports conversations, and returns their ids.
func (r *rig) bring(all ...protocol.ArchivedConversation) (ids []string) {
	r.t.Helper()
	for some := range slices.Chunk(all, 100) {
		for _, result := range ask[protocol.ImportOK](r, "import_conversations", protocol.ImportConversations{Conversations: some}).Results {
			if result.Outcome != protocol.ImportCreated || len(result.Problems) > 0 {
				r.t.Fatalf("import: %+v", result)
			}
			ids = append(ids, result.Conv)
		}
	}
	return ids
}

func (r *rig) setZone(name string) {
	settings := ask[struct{ Settings object }](r, "config", protocol.Empty{}).Settings
	settings["zone"] = name
	r.do("put_settings", settings)
}

var (
	ana, bo = id.Format(id.Agent, gatewaytest.Ana), id.Format(id.Agent, gatewaytest.Bo)
	reason  = protocol.Attribute{
		ID: id.Format(id.Attribute, id.ID{1: 9, 15: 1}), Key: "reason", Name: "Reason", Type: "choice", Subject: "conversation",
		Choices: []string{"Late", "=1+1"},
	}
	remark = protocol.Attribute{
		ID: id.Format(id.Attribute, id.ID{1: 9, 15: 2}), Key: "remark", Name: "Remark", Type: "text", Subject: "conversation",
	}
	vip = protocol.Label{ID: id.Format(id.Label, id.ID{1: 8, 15: 1}), Name: "VIP"}
)
