package calls_test

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/calls"
	"parley/actors/internal/networks"
	"parley/cluster/link"
	"parley/cluster/link/linktest"
	"parley/engine/event"
	"parley/engine/id"
)

func TestConformance(t *testing.T) {
	for name, test := range map[string]func(*testing.T, linktest.Net){
		"asked and answered":         askedAndAnswered,
		"in order":                   inOrder,
		"a hint who leads":           hint,
		"waits for a leader":         waitsForALeader,
		"nobody leads":               nobodyLeads,
		"a peer that dies":           peerDies,
		"an answer to an older run":  func(t *testing.T, net linktest.Net) { olderRun(t, net, false) },
		"bounds":                     bounds,
		"a peer that floods":         flood,
		"what nobody can read":       unreadable,
		"too large":                  tooLarge,
		"news, which has no answer":  news,
		"closed":                     closed,
		"an older configuration":     behind,
		"asked twice at most safely": onceOnly,
	} {
		t.Run(name, func(t *testing.T) { networks.Each(t, test) })
	}
}

// pair are two nodes; the second leads shard 1.
func pair(t *testing.T, net linktest.Net, change func(*calls.Options)) (a, b *testNode) {
	t.Helper()
	leader := map[uint16]id.ID{1: nodeID(2), 2: {}}
	a, b = join(t, net, 1, "", leader, change), join(t, net, 2, "", leader, change)
	connect(a, b)
	return a, b
}

func askedAndAnswered(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	want := request("hello", id.ID{7})
	want.Cause, want.Inner = event.Source{Ref: id.Ref{Kind: id.Agent, ID: id.ID{3}}, Seq: 12}, true
	got := a.ask(want)
	r := b.serves("hello")
	done := r.Done
	if r.Within > want.Within || r.Within < want.Within/2 {
		t.Errorf("within %v", r.Within)
	}
	r.Within, r.Done = want.Within, nil
	want.From = a.id
	if !reflect.DeepEqual(r, want) {
		t.Errorf("arrived as\n%+v\nwant\n%+v", r, want)
	}
	answer := actors.Response{Code: "no", Detail: "why", Body: []byte("reply"), Seq: 5}
	done(answer)
	if r := get(t, "answer", got); !reflect.DeepEqual(r, answer) {
		t.Errorf("answer %+v", r)
	}
	for _, err := range []error{actors.ErrBusy, actors.ErrUnknown, actors.ErrInternal, actors.ErrQuarantined, actors.ErrDiskFull, actors.ErrKeyReused} {
		got := a.ask(request("again", id.ID{}))
		b.serves("again").Done(actors.Response{Err: err, RetryAfter: 300 * time.Millisecond})
		if r := get(t, "answer", got); r.Err != err || r.RetryAfter != 300*time.Millisecond {
			t.Errorf("%v came as %v after %v", err, r.Err, r.RetryAfter)
		}
	}
}

// 1,000 messages of 5 KB are in flight at once: 5 MB, more than one message may have.
func inOrder(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	const n = 1000
	word := func(i int) string { return fmt.Sprintf("%5000d", i) }
	var answers []chan actors.Response
	for i := range n {
		answers = append(answers, a.ask(request(word(i), id.ID{})))
	}
	for i := range n {
		b.serves(word(i)).Done(actors.Response{Seq: uint64(i)})
	}
	for i, got := range answers {
		if r := get(t, "answer", got); r.Err != nil || r.Seq != uint64(i) {
			t.Fatalf("answer %d: %+v", i, r)
		}
	}
}

func hint(t *testing.T, net linktest.Net) {
	c := nodeID(3)
	x := join(t, net, 1, "", map[uint16]id.ID{}, nil) // holds no replica, so it asks the available nodes
	y := join(t, net, 2, "", map[uint16]id.ID{1: c}, nil)
	z := join(t, net, 3, "", map[uint16]id.ID{1: c}, nil)
	connect(x, y)
	got := x.ask(request("hello", id.ID{}))
	connect(x, z)
	y.serves("hello").Done(actors.Response{Err: actors.ErrNotHere})
	z.serves("hello").Done(actors.Response{Seq: 3})
	if r := get(t, "answer", got); r.Err != nil || r.Seq != 3 {
		t.Errorf("answer %+v", r)
	}
	if node, _ := x.Leader(1); node != c {
		t.Errorf("leader %s", node)
	}
}

func waitsForALeader(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	var answers []chan actors.Response
	for i := range 3 {
		r := request(fmt.Sprint(i), id.ID{})
		r.Shard = 2
		answers = append(answers, a.ask(r))
	}
	if !a.Waits(2) || a.Waits(1) {
		t.Error("not waiting")
	}
	a.Claim(2, 4, b.id)
	a.Claim(2, 3, nodeID(9)) // older
	for i := range 3 {
		b.serves(fmt.Sprint(i)).Done(actors.Response{})
	}
	for _, got := range answers {
		if r := get(t, "answer", got); r.Err != nil {
			t.Errorf("answer %+v", r)
		}
	}
}

func nobodyLeads(t *testing.T, net linktest.Net) {
	a := join(t, net, 1, "", map[uint16]id.ID{}, nil)
	r := request("hello", id.ID{7})
	r.Within = 300 * time.Millisecond
	if r := get(t, "answer", a.ask(r)); r.Err != actors.ErrNotHere {
		t.Errorf("answer %+v", r)
	}
}

// A command with a key is sent again to the next leader. The outcome of one without a key is unknown.
func peerDies(t *testing.T, net linktest.Net) {
	leader := map[uint16]id.ID{}
	a, b, c := join(t, net, 1, "", leader, nil), join(t, net, 2, "", leader, nil), join(t, net, 3, "", leader, nil)
	connect(a, b)
	connect(a, c)
	a.Claim(1, 1, b.id)
	keyed, bare := a.ask(request("keyed", id.ID{7})), a.ask(request("bare", id.ID{}))
	b.serves("keyed")
	b.serves("bare")
	died := time.Now()
	b.close()
	a.hears("down", a.down, b.id)
	a.Claim(1, 2, c.id)
	c.serves("keyed").Done(actors.Response{Seq: 1})
	if r := get(t, "answer", keyed); r.Err != nil || r.Seq != 1 {
		t.Errorf("keyed: %+v", r)
	}
	r := get(t, "answer", bare)
	if took := time.Since(died); r.Err != actors.ErrUnknown || took < 1900*time.Millisecond || took > 5*time.Second {
		t.Errorf("bare: %+v after %v", r, took)
	}
}

// A node dies and comes back at the same address. Late answers to its earlier run are ignored, although the numbers of
// requests start again.
func olderRun(t *testing.T, net linktest.Net, fault bool) {
	leader := map[uint16]id.ID{1: nodeID(2)}
	change := func(o *calls.Options) { o.Faults.AnyRun = fault }
	a, b := join(t, net, 1, "", leader, change), join(t, net, 2, "", leader, change)
	connect(a, b)
	addr := a.links.Addr()
	a.ask(request("one", id.ID{1}))
	late := b.serves("one")
	a.close()
	b.hears("down", b.down, a.id)
	again := join(t, net, 1, addr, leader, change)
	again.links.AddPeer(b.id, b.links.Addr())
	again.hears("up", again.up, b.id)
	b.hears("up", b.up, a.id)
	got := again.ask(request("two", id.ID{2}))
	two := b.serves("two")
	late.Done(actors.Response{Body: []byte("answer to one")})
	two.Done(actors.Response{Body: []byte("answer to two")})
	r := get(t, "answer", got)
	if wrong := string(r.Body) != "answer to two"; wrong != fault {
		t.Errorf("two was answered %q", r.Body)
	}
	if !fault && again.metric("parley_calls_late_answers_total") != 1 {
		t.Error("the late answer was not counted")
	}
}

func bounds(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, func(o *calls.Options) { o.InFlight = 8; o.InFlightBytes = 100 << 10 })
	inner := request("inner", id.ID{})
	inner.Inner = true
	var held []chan actors.Response
	for range 6 {
		held = append(held, a.ask(request("client", id.ID{})))
	}
	if r := get(t, "the seventh", a.ask(request("client", id.ID{}))); r.Err != actors.ErrBusy || r.RetryAfter == 0 {
		t.Errorf("the seventh: %+v", r)
	}
	held = append(held, a.ask(inner), a.ask(inner))
	if r := get(t, "the ninth", a.ask(inner)); r.Err != actors.ErrBusy {
		t.Errorf("the ninth: %+v", r)
	}
	for range held {
		get(t, "request", b.asked).Done(actors.Response{})
	}
	for _, got := range held {
		if r := get(t, "answer", got); r.Err != nil {
			t.Errorf("answer: %+v", r)
		}
	}
	large := string(bytes.Repeat([]byte{'x'}, 90<<10))
	if r := get(t, "large", a.ask(request(large, id.ID{}))); r.Err != actors.ErrBusy {
		t.Errorf("a large one: %+v", r.Err)
	}
	inner.Body = []byte(large)
	got := a.ask(inner)
	b.serves(large).Done(actors.Response{})
	get(t, "large inner", got)
}

// A peer that sends more than allowed gets busy. Other peers are not affected.
func flood(t *testing.T, net linktest.Net) {
	leader := map[uint16]id.ID{1: nodeID(2)}
	a, c := join(t, net, 1, "", leader, nil), join(t, net, 3, "", leader, nil)
	b := join(t, net, 2, "", leader, func(o *calls.Options) { o.InFlight = 8 })
	connect(a, b)
	connect(c, b)
	const n, taken = 300, 12
	answers := make(chan actors.Response, n)
	for range n {
		r := request("flood", id.ID{})
		r.Done = func(r actors.Response) { answers <- r }
		a.Call(r)
	}
	for range n - taken {
		if r := get(t, "busy", answers); r.Err != actors.ErrBusy || r.RetryAfter == 0 {
			t.Fatalf("answer %+v", r)
		}
	}
	var held []actors.Request
	for range taken {
		held = append(held, b.serves("flood"))
	}
	got := c.ask(request("another's", id.ID{}))
	b.serves("another's").Done(actors.Response{})
	if r := get(t, "answer", got); r.Err != nil {
		t.Errorf("another peer: %+v", r)
	}
	for _, r := range held {
		r.Done(actors.Response{})
		if r := get(t, "answer", answers); r.Err != nil {
			t.Errorf("one that was taken: %+v", r)
		}
	}
}

// Messages that cannot be decoded, such as those of a newer version, are refused and counted.
func unreadable(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	bad := [][]byte{{}, {1}, {2, 1, 0}, {1, 99, 1, 2, 3}, {1, 1, 0xff}, {1, 2, 0xff, 0xff}, bytes.Repeat([]byte{0xff}, 100)}
	for _, msg := range bad {
		if !a.links.Send(b.id, link.Command, msg) {
			t.Fatal("not sent")
		}
	}
	got := a.ask(request("after it", id.ID{}))
	b.serves("after it").Done(actors.Response{})
	get(t, "answer", got)
	if n := b.metric("parley_calls_broken_total"); n != float64(len(bad)) {
		t.Errorf("%v messages counted, want %d", n, len(bad))
	}
}

func tooLarge(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	if r := get(t, "large", a.ask(request(string(make([]byte, 2<<20)), id.ID{}))); r.Code != "too_large" {
		t.Errorf("a large request: %+v", r)
	}
	got := a.ask(request("hello", id.ID{}))
	b.serves("hello").Done(actors.Response{Body: make([]byte, link.MaxMessage)})
	if r := get(t, "large answer", got); r.Err != actors.ErrInternal {
		t.Errorf("a large answer: %v", r.Err)
	}
}

func news(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	r := request("news", id.ID{})
	r.Kind = actors.News
	a.Call(r)
	if r := b.serves("news"); r.Done != nil {
		t.Error("an answer is wanted")
	}
}

func closed(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	sent := a.ask(request("sent", id.ID{}))
	b.serves("sent")
	waits := request("waits", id.ID{})
	waits.Shard = 2
	waiting := a.ask(waits)
	a.Close()
	for _, c := range []struct {
		name string
		got  chan actors.Response
		want error
	}{{"sent", sent, actors.ErrUnknown}, {"waiting", waiting, actors.ErrStopped}, {"new", a.ask(request("new", id.ID{})), actors.ErrStopped}} {
		if r := get(t, c.name, c.got); r.Err != c.want {
			t.Errorf("%s: %v", c.name, r.Err)
		}
	}
}

func behind(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	got := a.ask(request("hello", id.ID{}))
	b.serves("hello").Done(actors.Response{Err: actors.ErrBehind})
	b.serves("hello").Done(actors.Response{Seq: 1})
	if r := get(t, "answer", got); r.Err != nil || r.Seq != 1 {
		t.Errorf("answer: %+v", r)
	}
}

// A command without a key is sent again if the first node reports that it does not lead the shard, because then it was
// certainly not executed.
func onceOnly(t *testing.T, net linktest.Net) {
	a, b := pair(t, net, nil)
	got := a.ask(request("bare", id.ID{}))
	for range 5 {
		b.serves("bare").Done(actors.Response{Err: actors.ErrNotHere})
	}
	b.serves("bare").Done(actors.Response{Seq: 1})
	if r := get(t, "answer", got); r.Err != nil {
		t.Errorf("answer: %+v", r)
	}
	select {
	case r := <-b.asked:
		t.Errorf("asked once more: %q", r.Body)
	default:
	}
}

// Deadlines are sent as durations, so a receiver whose clock is an hour ahead has the remaining time. With the planted fault
// the deadline has passed before the request starts.
func TestFaultAbsoluteDeadline(t *testing.T) {
	for _, fault := range []bool{false, true} {
		networks.InMemory(t, func(t *testing.T, net linktest.Net) {
			leader := map[uint16]id.ID{1: nodeID(2)}
			change := func(o *calls.Options) { o.Faults.AbsoluteDeadline = fault }
			a := join(t, net, 1, "", leader, change)
			b := join(t, net, 2, "", leader, func(o *calls.Options) {
				change(o)
				o.Now = func() time.Time { return time.Now().Add(time.Hour) }
			})
			connect(a, b)
			a.ask(request("hello", id.ID{}))
			if r := b.serves("hello"); (r.Within < 9*time.Second) != fault {
				t.Errorf("fault %v: %v left", fault, r.Within)
			}
		})
	}
}

// With a planted fault that ignores the run number, a late answer is taken for the new one.
func TestFaultAnyRun(t *testing.T) {
	networks.InMemory(t, func(t *testing.T, net linktest.Net) { olderRun(t, net, true) })
}
