package link_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"runtime"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"parley/cluster/link"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// A thousand attempts to connect to a dead peer use no lasting memory.
func TestDeadPeerGrowsNothing(t *testing.T) {
	dials := testlevel.RaceSize(250, 1000)
	dialled := make(chan struct{}, 2*dials)
	o := options(t, idA, issue(t, newAuthority(t, cluster), "a", time.Now(), 0), "")
	o.BackoffMin, o.BackoffMax = 10*time.Microsecond, 20*time.Microsecond
	o.Dial = func(context.Context, string) (net.Conn, error) {
		select {
		case dialled <- struct{}{}:
		default:
		}
		return nil, fmt.Errorf("connection refused")
	}
	a := start(t, o)
	a.AddPeer(idB, "127.0.0.1:1")
	most := 0
	for i := range dials {
		within(t, dialled, "a dial")
		switch n := runtime.NumGoroutine(); {
		case i == 100:
			most = n
		case i > 100 && n > most+15: // one connection may be closing while another one is opened
			t.Fatalf("%d goroutines after %d dials, %d after 100", n, i, most)
		}
		if i%10 == 0 {
			if _, err := a.Open(t.Context(), idB, "file", nil); !errors.Is(err, link.ErrDown) {
				t.Fatalf("a stream to a dead peer: %v", err)
			}
		}
	}
}

// Messages that gather while a frame is being sent are sent as one frame, so the heartbeats of all groups need one write.
func TestMessagesCoalesce(t *testing.T) {
	ca := newAuthority(t, cluster)
	told, reg := newTurns(), prometheus.NewRegistry()
	o := options(t, idA, issue(t, ca, "a", time.Now(), 0), "")
	o.Handler, o.Registerer = told.handler(), reg
	b := options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	heard := newTurns()
	b.Handler = heard.handler()
	a := start(t, o)
	a.AddPeer(idB, start(t, b).Addr())
	within(t, told.up, "up")
	const n = 5000
	for i := range n {
		if !a.Send(idB, link.Raft, strconv.AppendInt(nil, int64(i), 10)) {
			t.Fatalf("message %d was refused", i)
		}
	}
	for i := range n {
		if got := within(t, heard.msgs, "message"); got != strconv.Itoa(i) {
			t.Fatalf("message %d is %s", i, got)
		}
	}
	if frames := sum(t, reg, "parley_link_frames_total"); frames < 1 || frames > n/4 {
		t.Errorf("%v frames for %d messages", frames, n)
	}
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	if problems, err := promlint.NewWithMetricFamilies(families).Lint(); err != nil || len(problems) > 0 {
		t.Errorf("lint: %v %v", problems, err)
	}
	if err := a.Close(); err != nil {
		t.Fatal(err)
	}
	if families, _ := reg.Gather(); len(families) > 0 {
		t.Errorf("%d metrics are left after Close", len(families))
	}
}

func sum(t *testing.T, reg *prometheus.Registry, name string) (total float64) {
	t.Helper()
	all, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range all {
		if family.GetName() == name {
			for _, m := range family.GetMetric() {
				total += m.GetCounter().GetValue()
			}
		}
	}
	return total
}

// rawCodec lets a test send any bytes.
type rawCodec struct{}

func (rawCodec) Name() string { return "parley" }
func (rawCodec) Marshal(v any) (mem.BufferSlice, error) {
	return mem.BufferSlice{mem.SliceBuffer(v.([]byte))}, nil
}
func (rawCodec) Unmarshal(mem.BufferSlice, any) error { return nil }

// A peer with valid keys that sends invalid data is refused. Other peers are not affected.
func TestNonsense(t *testing.T) {
	ca := newAuthority(t, cluster)
	o := options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	heard := newTurns()
	o.Handler = heard.handler()
	b := start(t, o)
	raw, err := grpc.NewClient("passthrough:///"+b.Addr(),
		grpc.WithTransportCredentials(credentials.NewTLS(issue(t, ca, "x", time.Now(), 0).Client(time.Now))))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = raw.Close() }()
	hello := map[string]string{"parley-format": "1", "parley-oldest": "1", "parley-node": idC.String(), "parley-run": "1",
		"parley-to": idB.String(), "parley-lane": "1"}
	with := func(key, value string) map[string]string {
		m := map[string]string{key: value}
		for k, v := range hello {
			if k != key {
				m[k] = v
			}
		}
		return m
	}
	for _, c := range []struct {
		name   string
		method string
		hello  map[string]string
		send   []byte
		want   codes.Code
	}{
		{"no hello", "Lane", nil, nil, codes.InvalidArgument},
		{"a format that is no number", "Lane", with("parley-format", "x"), nil, codes.InvalidArgument},
		{"an id that is none", "Lane", with("parley-node", "ff"), nil, codes.InvalidArgument},
		{"a lane of tomorrow", "Lane", with("parley-lane", "9"), nil, codes.Unimplemented},
		{"a lane that is no number", "Lane", with("parley-lane", "-1"), nil, codes.Unimplemented},
		{"a method of tomorrow", "Query", hello, nil, codes.Unimplemented},
		{"a frame cut short", "Lane", hello, []byte{9, 'x'}, codes.Internal},
		{"a length beyond all bounds", "Lane", hello, []byte{0xff, 0xff, 0xff, 0xff, 0xff, 0x01}, codes.Internal},
		{"a frame too long", "Lane", hello, make([]byte, link.MaxMessage+100), codes.ResourceExhausted},
		{"a kind of tomorrow", "Stream", with("parley-kind", "movie"), nil, codes.Unimplemented},
	} {
		t.Run(c.name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(metadata.NewOutgoingContext(t.Context(), metadata.New(c.hello)), 20*time.Second)
			defer cancel()
			s, err := raw.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}, "/parley.link.v1.Link/"+c.method, grpc.ForceCodecV2(rawCodec{}))
			if err == nil && c.send != nil {
				_ = s.SendMsg(c.send)
			}
			if err == nil {
				_, _ = s.Header()
				err = s.RecvMsg(nil)
			}
			if status.Code(err) != c.want {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
	told := newTurns()
	oa := options(t, idA, issue(t, ca, "a", time.Now(), 0), "")
	oa.Handler = told.handler()
	a := start(t, oa)
	a.AddPeer(idB, b.Addr())
	within(t, told.up, "up after all that")
	a.Send(idB, link.Raft, []byte("still here"))
	if got := within(t, heard.msgs, "message"); got != "still here" {
		t.Errorf("heard %.20q", got)
	}
}

// A node that keeps all of its streams open does not use those of other nodes.
func TestFloodOfStreams(t *testing.T) {
	ca := newAuthority(t, cluster)
	o := options(t, idB, issue(t, ca, "b", time.Now(), 0), "")
	o.Streams, o.Handler.Stream = 4, func(_ id.ID, _ string, _ []byte, r io.Reader) error {
		_, err := io.Copy(io.Discard, r)
		return err
	}
	b := start(t, o)
	a, c := start(t, options(t, idA, issue(t, ca, "a", time.Now(), 0), "")), start(t, options(t, idC, issue(t, ca, "c", time.Now(), 0), ""))
	a.AddPeer(idB, b.Addr())
	c.AddPeer(idB, b.Addr())
	for n := range 20 {
		if _, err := a.Open(t.Context(), idB, "file", nil); (n < 3) != (err == nil) || n >= 3 && !errors.Is(err, link.ErrBusy) {
			t.Errorf("stream %d: %v", n, err)
		}
	}
	w, err := c.Open(t.Context(), idB, "file", nil)
	if err != nil {
		t.Fatal("a stream of another: ", err)
	}
	if err := w.Close(); err != nil {
		t.Error(err)
	}
}

// When a connection breaks, the peer is reported down at once, not after a timer. A peer whose connection is unstable comes
// back.
func TestDownComesAtOnce(t *testing.T) {
	ca := newAuthority(t, cluster)
	told := newTurns()
	var broken atomic.Pointer[net.Conn]
	o := options(t, idA, issue(t, ca, "a", time.Now(), 0), "")
	o.Handler = told.handler()
	o.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		var d net.Dialer
		c, err := d.DialContext(ctx, "tcp", addr)
		broken.Store(&c)
		return c, err
	}
	a := start(t, o)
	a.AddPeer(idB, start(t, options(t, idB, issue(t, ca, "b", time.Now(), 0), "")).Addr())
	quickest := time.Hour
	for range 5 {
		within(t, told.up, "up")
		began := time.Now()
		if err := (*broken.Load()).Close(); err != nil {
			t.Fatal(err)
		}
		within(t, told.down, "down")
		quickest = min(quickest, time.Since(began))
	}
	if quickest > 100*time.Millisecond {
		t.Errorf("down came after %s at best", quickest)
	}
	if n := len(a.Peers()); n != 1 {
		t.Errorf("%d peers", n)
	}
}
