package tables

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"parley/client"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/objectstore"
	"parley/internal/randtest"
	"parley/node/nodetest"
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
	node    *nodetest.Rig
	token   string
	to      *memory
	options Options
}

type object = map[string]any

func withRig(t *testing.T, format string, test func(*rig)) {
	nodetest.Bubble(t, func(t *testing.T) { test(newRig(t, format, gatewaytest.Options{})) })
}

func inBothFormats(t *testing.T, test func(*rig)) {
	t.Parallel()
	for format := range formats {
		t.Run(format, func(t *testing.T) { withRig(t, format, test) })
	}
}

func newRig(t *testing.T, format string, o gatewaytest.Options) *rig {
	o.Lists = true
	r := &rig{t: t, node: nodetest.Start(t, nodetest.Options{Node: o}), to: newMemory()}
	r.token = r.node.Token(gatewaytest.Adam, 0, 24*time.Hour)
	r.options = Options{
		Centre: Remote(r.send), To: r.to, Path: PathOf(r.to), Format: format,
		Now: time.Now, Rand: randtest.New(5), TempDir: t.TempDir(),
	}
	return r
}

func (r *rig) send(ctx context.Context, command string, body, ok any) error {
	err := r.node.REST(ctx, r.token, command, body, ok)
	refusal, refused := errors.AsType[*client.Error](err)
	if refused {
		return &protocol.Error{Code: refusal.Code, Message: refusal.Message}
	}
	return err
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
