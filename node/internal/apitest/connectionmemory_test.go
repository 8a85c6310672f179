package apitest_test

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/que"
	"parley/engine/report"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node/app"
	"parley/service/backend"
)

// The maximum size of an idle connection: heap and stacks of the server together.
const idleMost = 11 << 10

// TestMain can run this binary as the clients of TestTheWeightOfAnIdleConnection, so that their memory is not counted.
func TestMain(m *testing.M) {
	if address := os.Getenv("PARLEY_WEIGHT_CLIENTS"); address != "" {
		if err := weightClients(address); err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
		return
	}
	if os.Getenv("PARLEY_WEIGHT_PROFILE") != "" {
		runtime.MemProfileRate = 512
	}
	os.Exit(m.Run())
}

// This test measures customers with one open conversation, and agents, who are connected over real sockets and idle.
// PARLEY_WEIGHT=4000 sets the number of customers. PARLEY_WEIGHT_PROFILE=FILE writes memory profiles to FILE.customers and
// FILE.agents.
func TestTheWeightOfAnIdleConnection(t *testing.T) {
	testlevel.Slow(t)
	customers := testlevel.RaceSize(40, 1000)
	if n, err := strconv.Atoi(os.Getenv("PARLEY_WEIGHT")); err == nil {
		customers = n
	}
	for role, n := range map[string]int{"customers": customers, "agents": customers / 4} {
		t.Run(role, func(t *testing.T) {
			heap, stacks := weigh(t, role, n)
			t.Logf("%d idle %s: %d bytes of heap and %d of stack each", n, role, heap, stacks)
			if heap+stacks > idleMost && !testlevel.Race { // the detector needs larger stacks
				t.Errorf("an idle connection weighs %d bytes, more than %d", heap+stacks, idleMost)
			}
		})
	}
}

// idleBackend is a backend without events. Each customer has one conversation and each agent one token. The memory of entities
// is measured in the package actors.
type idleBackend struct {
	backend.Backend // nil: idle clients need no other method
	config          *centre.Config
}

func newIdle(role string, n int) *idleBackend {
	b := &idleBackend{config: &centre.Config{
		Version: 1, Settings: &centre.Settings{Name: "Acme"}, Queues: map[id.ID]*centre.Queue{gatewaytest.Queue: {Id: gatewaytest.Queue.Bytes(), Name: "Support"}},
		Inboxes: map[id.ID]*centre.Inbox{gatewaytest.Inbox: {Id: gatewaytest.Inbox.Bytes(), Name: "Shop", Queue: gatewaytest.Queue.Bytes()}},
		Agents:  map[id.ID]*centre.Agent{},
	}}
	for i := range n {
		if a := weightAgent(i); role == "agents" {
			b.config.Agents[a] = &centre.Agent{Id: a.Bytes(), Name: "Agent", Login: a.String(), Role: centre.Role_AGENT, Limit: -1}
		}
	}
	return b
}

func (b *idleBackend) Config() *centre.Config             { return b.config }
func (*idleBackend) OnConfig(func(*centre.Config)) func() { return func() {} }
func (*idleBackend) Beat([]actors.SessionPair)            {}
func (*idleBackend) Ask(a actors.Ask)                     { go a.Done(actors.Answer{}) }
func (*idleBackend) Files() actors.Files                  { return nil }
func (*idleBackend) Derive(_ string, value []byte) id.ID {
	h := sha256.Sum256(value)
	return id.FromBytes(h[:16])
}
func (*idleBackend) Shards() uint16 { return id.DefaultShards }
func (*idleBackend) Query(_ context.Context, q actors.Query) []event.Message {
	shards := make([]uint32, id.DefaultShards-1)
	if _, list := q.NewAnswer().(*listing.Page); list {
		return []event.Message{&listing.Page{Shards: shards}}
	}
	return []event.Message{&report.Answer{Shards: shards}}
}
func (*idleBackend) LocalView(id.Ref) (event.Message, error)                        { return nil, nil }
func (*idleBackend) ListsOpen(id.ID) bool                                           { return false }
func (*idleBackend) TakeFirstEvents(id.ID) []event.Event                            { return nil }
func (*idleBackend) History(context.Context, actors.History) ([]event.Event, error) { return nil, nil }

// View creates the view. A contact and its conversation have the same id.
func (*idleBackend) View(_ context.Context, ref id.Ref) (event.Message, error) {
	switch ref.Kind {
	case id.Agent:
		h := sha256.Sum256(weightSecret(int(ref.ID[14])<<8 | int(ref.ID[15])))
		return &agt.View{Id: ref.ID.Bytes(), Tokens: []*agt.Token{{TokenHash: h[:], Until: time.Now().Add(24 * time.Hour).UnixMilli()}}}, nil
	case id.Contact:
		return &ctc.View{Id: ref.ID.Bytes(), Conversations: []*ctc.Line{{Conversation: ref.ID.Bytes(), Inbox: gatewaytest.Inbox.Bytes()}}}, nil
	default:
		return &conv.View{Id: ref.ID.Bytes(), Contact: ref.ID.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Queue: gatewaytest.Queue.Bytes(), Number: 1,
			Seq: 3, Pub: 2, Status: conv.Status_NEW, Last: &conv.Posted{Text: "Hello"}, LastByCustomer: true, Route: conv.Route_QUEUED, Rank: &conv.Rank{SinceMs: 1}}, nil
	}
}

// Subscribe implements backend.Backend.
func (b *idleBackend) Subscribe(ref id.Ref, sink actors.Sink) func() {
	go func() {
		if ref.Kind == id.Queue {
			sink.Opened(&que.Digest{Queue: ref.ID.Bytes()})
			return
		}
		v, _ := b.View(context.Background(), ref)
		sink.Opened(v)
	}()
	return func() {}
}

// weigh opens this many connections and returns the memory that each one uses.
func weigh(t *testing.T, role string, n int) (heap, stacks int64) {
	t.Helper()
	r := newRig(t, func(o *app.Options) {
		o.Backend = newIdle(role, n)
		o.Limits.Ping, o.Limits.Dead, o.Limits.Connections = time.Hour, 2*time.Hour, n
		o.Limits.Hello = time.Minute
	})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: r.App.Gateway, ReadHeaderTimeout: 5 * time.Second, MaxHeaderBytes: 16 << 10}
	go server.Serve(listener)
	t.Cleanup(func() { _ = server.Close() })

	heap, stacks = inUse()
	clients := exec.Command(os.Args[0], "-test.run=^$")
	clients.Env = append(os.Environ(), "PARLEY_WEIGHT_CLIENTS="+listener.Addr().String(), "PARLEY_WEIGHT_ROLE="+role, "PARLEY_WEIGHT_N="+strconv.Itoa(n))
	hold, err := clients.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	said, err := clients.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := clients.Start(); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(said).ReadString('\n'); line != "ready\n" {
		t.Fatalf("the clients say %q, %v", line, err)
	}
	moreHeap, moreStacks := inUse()
	if file := os.Getenv("PARLEY_WEIGHT_PROFILE"); file != "" {
		profile(t, file+"."+role)
	}
	_ = hold.Close()
	_ = clients.Wait()
	return (moreHeap - heap) / int64(n), (moreStacks - stacks) / int64(n)
}

// BenchmarkASignOfLife measures a ping of client and server on a real socket. A page that only
// listens sends one every 15 s. Run it with -bench SignOfLife -cpu 1.
func BenchmarkASignOfLife(b *testing.B) {
	r := newRig(b, func(o *app.Options) {
	})
	server := httptest.NewServer(r.App.Gateway)
	defer server.Close()
	c, err := weightDial(server.Listener.Addr().String(), `{"id":1,"cmd":"hello","body":{"role":"customer","inbox":"`+inbox+`","secret":"`+gatewaytest.Secret(1)+`"}}`)
	if err != nil {
		b.Fatal(err)
	}
	ask := `{"id":2,"cmd":"ping"}`
	frame := append([]byte{0x81, 0x80 | byte(len(ask)), 0, 0, 0, 0}, ask...)
	answer := make([]byte, 2+len(`{"re":2,"ok":{}}`))
	for b.Loop() {
		if _, err := c.Write(frame); err != nil {
			b.Fatal(err)
		}
		if _, err := io.ReadFull(c, answer); err != nil {
			b.Fatal(err)
		}
	}
}

// inUse returns the size of heap and stacks once it no longer changes.
func inUse() (heap, stacks int64) {
	var m runtime.MemStats
	for range 20 {
		before := m.HeapAlloc + m.StackInuse
		runtime.GC()
		runtime.GC()
		runtime.ReadMemStats(&m)
		if now := m.HeapAlloc + m.StackInuse; max(now, before)-min(now, before) < 64<<10 {
			break
		}
		<-time.After(200 * time.Millisecond)
	}
	return int64(m.HeapAlloc), int64(m.StackInuse)
}

func profile(t *testing.T, name string) {
	t.Helper()
	f, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := pprof.WriteHeapProfile(f); err != nil {
		t.Fatal(err)
	}
}

func weightSecret(i int) []byte {
	return binary.BigEndian.AppendUint64(make([]byte, 24), uint64(i)+1000)
}

func weightAgent(i int) id.ID { return id.ID{1: 7, 14: byte(i >> 8), 15: byte(i)} }

// weightClients opens the connections one after the other, and keeps them open until its input ends.
func weightClients(address string) error {
	n, err := strconv.Atoi(os.Getenv("PARLEY_WEIGHT_N"))
	if err != nil {
		return err
	}
	var open []net.Conn
	for i := range n {
		secret := base64.RawURLEncoding.EncodeToString(weightSecret(i))
		hello := `{"id":1,"cmd":"hello","body":{"role":"customer","inbox":"` + inbox + `","secret":"` + secret + `"}}`
		if os.Getenv("PARLEY_WEIGHT_ROLE") == "agents" {
			a := weightAgent(i)
			hello = `{"id":1,"cmd":"hello","body":{"role":"agent","token":"pst_` + hex.EncodeToString(a[:]) + secret + `"}}`
		}
		c, err := weightDial(address, hello)
		if err != nil {
			return fmt.Errorf("connection %d: %w", i, err)
		}
		open = append(open, c)
	}
	fmt.Println("ready")
	_, err = io.Copy(io.Discard, os.Stdin)
	for _, c := range open {
		_ = c.Close()
	}
	return err
}

// weightDial is a minimal WebSocket client that sends hello and reads the answer.
func weightDial(address, hello string) (net.Conn, error) {
	c, err := net.Dial("tcp", address)
	if err != nil {
		return nil, err
	}
	head := "GET /ws HTTP/1.1\r\nHost: parley.test\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" +
		"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: " + protocol.Subprotocol + "\r\n\r\n"
	frame := append([]byte{0x81, 0x80 | 126, byte(len(hello) >> 8), byte(len(hello)), 0, 0, 0, 0}, hello...) // masked with zeros
	r := bufio.NewReader(c)
	for _, step := range []struct{ say, want string }{{head, "\r\n\r\n"}, {string(frame), `"re":1,"ok"`}} {
		if _, err := io.WriteString(c, step.say); err != nil {
			return nil, err
		}
		for got := ""; !strings.Contains(got, step.want); {
			b := make([]byte, 4096)
			n, err := r.Read(b)
			if err != nil {
				return nil, fmt.Errorf("%w after %q", err, got)
			}
			got += string(b[:n])
		}
	}
	return c, nil
}
