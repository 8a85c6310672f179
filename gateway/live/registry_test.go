package live

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/live/livetest"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/backend"
	"parley/service/commands"
)

type rig struct {
	*Registry
	t        *testing.T
	node     *gatewaytest.Node
	gatherer prometheus.Gatherer
}

// queryHook calls before ahead of each query. If it returns false, no node answers.
type queryHook struct {
	backend.Backend
	before func(actors.RequestKind) bool
}

func (h queryHook) Query(ctx context.Context, q actors.Query) []event.Message {
	if h.before != nil && !h.before(q.Kind) {
		return nil
	}
	return h.Backend.Query(ctx, q)
}

func inRig(t *testing.T, beforeQuery func(actors.RequestKind) bool, test func(*testing.T, *rig)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := gatewaytest.Start(t, gatewaytest.Options{Lists: true})
		env := &service.Env{Backend: backend.Recording{Backend: queryHook{n, beforeQuery}}, Now: time.Now}
		metrics := prometheus.NewRegistry()
		r := &rig{New(commands.New(env, commands.Options{}).Env, metrics), t, n, metrics}
		defer r.Close()
		time.Sleep(5 * time.Second) // the feed begins
		test(t, r)
	})
}

// open returns a page with the subscription number 1.
func (r *rig) open(agent id.ID, b protocol.Subscribe) *livetest.Page {
	r.t.Helper()
	page := &livetest.Page{}
	b.Sub = 1
	if err := r.NewClient(agent, page).Subscribe(&b); err != nil {
		r.t.Fatal(err)
	}
	return page
}

func (r *rig) reads() (n int) {
	families, _ := r.gatherer.Gather()
	for _, f := range families {
		for _, m := range f.Metric {
			n += int(m.GetCounter().GetValue())
		}
	}
	return n
}

func (r *rig) shows(page *livetest.Page, want string) {
	r.t.Helper()
	if got := fmt.Sprint(page.Result(1)); got != want {
		r.t.Fatalf("the page has %s, want %s", got, want)
	}
}

func total(body string, args ...any) protocol.Subscribe {
	return protocol.Subscribe{Cmd: "list", Body: fmt.Appendf(nil, body, args...), Fields: []string{"total"}}
}

func TestEqualSubscriptionsShareOneRead(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		other := &centre.Agent{Id: id.ID{1: 9}.Bytes(), Name: "Sam", Login: "sam", Role: centre.Role_SUPERVISOR}
		r.node.Put(other)
		var pages []*livetest.Page
		for range 2500 {
			pages = append(pages, r.open(gatewaytest.Sofia, total(`{}`)), r.open(id.FromBytes(other.Id), total(` { } `)))
		}
		time.Sleep(20 * time.Second)
		before := r.reads()
		r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		time.Sleep(time.Second)
		if n := r.reads() - before; n != 1 {
			t.Errorf("%d reads for one change", n)
		}
		for _, p := range pages {
			r.shows(p, "map[total:1]")
		}
	})
}

func TestOnlyConcernedSubscriptionsAreRead(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		r.open(gatewaytest.Ana, total(`{"owner":%q,"parked":true}`, id.Format(id.Agent, gatewaytest.Ana)))
		r.open(gatewaytest.Bo, total(`{"owner":%q}`, id.Format(id.Agent, gatewaytest.Bo)))
		r.open(gatewaytest.Sofia, total(`{"kind":"ticket"}`))
		r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "list", OnlyRemovals: true})
		r.open(gatewaytest.Ana, protocol.Subscribe{Cmd: "views"})
		time.Sleep(5 * time.Second)
		before := r.reads()
		time.Sleep(70 * time.Second)
		c := r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(c, gatewaytest.Ana)
		r.node.Write(c, "Anybody there?")
		r.node.Put(&centre.Agent{Id: id.ID{1: 9}.Bytes(), Name: "Sam", Login: "sam", Role: centre.Role_AGENT})
		time.Sleep(5 * time.Second)
		if n := r.reads() - before; n != 0 {
			t.Errorf("%d reads", n)
		}
	})
}

func TestARenamedAgentCausesNoReadOfAWallsStatus(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		for _, cmd := range []string{"mailboxes", "outgoing_delays", "set_aside_mails"} {
			r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: cmd})
		}
		time.Sleep(3 * time.Second)
		before := r.reads()
		r.node.Put(&centre.Agent{Id: gatewaytest.Bo.Bytes(), Name: "Bob", Login: "bo", Role: centre.Role_AGENT})
		time.Sleep(3 * time.Second)
		if n := r.reads() - before; n != 0 {
			t.Errorf("%d reads", n)
		}
	})
}

func TestPermissionsApplyAtOnce(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		time.Sleep(time.Second)
		list := r.open(gatewaytest.Sofia, total(`{}`))
		report := r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "report", Body: []byte(`{"metric":"volume"}`), WindowMS: 60_000, Fields: []string{"partial"}})
		supervisor := r.node.Config().Agent(gatewaytest.Sofia)
		time.Sleep(100 * time.Millisecond)
		r.node.Put(&centre.Agent{Id: supervisor.Id, Name: supervisor.Name, Login: supervisor.Login, Role: centre.Role_AGENT})
		time.Sleep(100 * time.Millisecond)
		r.shows(list, "map[total:0]")
		r.shows(report, protocol.Forbidden)
		r.node.Put(supervisor)
		time.Sleep(100 * time.Millisecond)
		r.shows(list, "map[total:1]")
		r.shows(report, "map[]")
	})
}

func TestResultsLoseErasedText(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		c := r.node.Begin(id.ID{1: 7}, "Cora", "My diagnosis")
		time.Sleep(15 * time.Second)
		page := r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "search", Body: []byte(`{"query":"diagnosis"}`), OnlyRemovals: true, Fields: []string{"hits"}})
		slow := r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "list", PauseMS: 60_000, Fields: []string{"rows"}})
		if time.Sleep(5 * time.Second); !strings.Contains(fmt.Sprint(page.Result(1)), "My diagnosis") {
			t.Fatalf("not found: %v", page.Result(1))
		}
		r.erase(t, c)
		time.Sleep(2 * time.Second)
		r.shows(page, "map[hits:[]]")
		r.shows(slow, "map[rows:[]]")
	})
}

func (r *rig) erase(t *testing.T, c id.ID) {
	t.Helper()
	config := r.node.Config()
	x := &service.Exec{Env: r.env, Caller: new(service.PersonOf(config.Agent(gatewaytest.Adam), config)), Key: id.V7(time.Now(), [10]byte{})}
	if _, err := r.env.Table.Find("erase").Await(t.Context(), x, &protocol.Erase{Conv: id.Format(id.Conversation, c)}); err != nil {
		t.Fatal(err)
	}
}

func TestARemovalDuringAReadShortensThePause(t *testing.T) {
	slow := func(kind actors.RequestKind) bool {
		if kind == index.List.Handler(nil).Kind {
			time.Sleep(time.Second)
		}
		return true
	}
	inRig(t, slow, func(t *testing.T, r *rig) {
		c := r.node.Begin(id.ID{1: 7}, "Cora", "My diagnosis")
		r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "list", PauseMS: 60_000})
		time.Sleep(100 * time.Millisecond)
		r.erase(t, c)
		time.Sleep(10 * time.Second)
		if n := r.reads(); n != 2 {
			t.Errorf("%d reads, want 2", n)
		}
	})
}

func TestALeaderWithoutAChangeLog(t *testing.T) {
	older := func(kind actors.RequestKind) bool { return kind != index.Changes.Handler(nil).Kind }
	inRig(t, older, func(t *testing.T, r *rig) {
		page := r.open(gatewaytest.Sofia, total(`{}`))
		time.Sleep(time.Second)
		r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		time.Sleep(fallbackInterval)
		r.shows(page, "map[total:1]")
	})
}

func TestASlowListIsReadLessOften(t *testing.T) {
	slow, _ := slowLists(5 * time.Second)
	inRig(t, slow, func(t *testing.T, r *rig) {
		c := r.node.Begin(id.ID{1: 7}, "Cora", "Hello")
		r.open(gatewaytest.Sofia, protocol.Subscribe{Cmd: "list"})
		for range 50 {
			r.node.Write(c, "Anybody there?")
			time.Sleep(time.Second)
		}
		if n := r.reads(); n != 2 {
			t.Errorf("%d reads in 50 s, want 2", n)
		}
	})
}

// slowLists returns a hook with which each list takes a time, and the highest number of lists that were read at once.
func slowLists(takes time.Duration) (func(actors.RequestKind) bool, func() int) {
	var mu sync.Mutex
	var running, most int
	count := func(more int) int {
		mu.Lock()
		defer mu.Unlock()
		running += more
		most = max(most, running)
		return most
	}
	return func(kind actors.RequestKind) bool {
		if kind == index.List.Handler(nil).Kind {
			count(1)
			time.Sleep(takes)
			count(-1)
		}
		return true
	}, func() int { return count(0) }
}

// parked returns one of many different subscriptions to Ana's parked conversations.
func parked(n int) protocol.Subscribe {
	return total(`{"owner":%q,"parked":true,"since":%d}`, id.Format(id.Agent, gatewaytest.Ana), n)
}

func (r *rig) hasBegun(reads int) {
	r.t.Helper()
	if n := r.reads(); n != reads {
		r.t.Fatalf("%d reads have begun, want %d", n, reads)
	}
}

func TestSlowReadsDoNotHoldUpOtherCommands(t *testing.T) {
	slow, _ := slowLists(4 * time.Second)
	inRig(t, slow, func(t *testing.T, r *rig) {
		for n := range 2 * readsAtOnce {
			r.open(gatewaytest.Ana, parked(n))
		}
		time.Sleep(time.Second)
		page := r.open(gatewaytest.Ana, protocol.Subscribe{Cmd: "agents", Fields: []string{"more"}})
		time.Sleep(time.Second)
		r.shows(page, "map[]")
		r.hasBegun(readsAtOnce + 1)
	})
}

func TestSlowListsDoNotStopOthers(t *testing.T) {
	slow, _ := slowLists(4 * time.Second)
	inRig(t, slow, func(t *testing.T, r *rig) {
		for n := range 3 * readsAtOnce {
			r.open(gatewaytest.Sofia, total(`{"since":%d}`, n))
		}
		time.Sleep(time.Millisecond)
		r.open(gatewaytest.Ana, parked(0))
		time.Sleep(slowAfter / 2)
		r.hasBegun(readsAtOnce + 1)
		time.Sleep(slowAfter)
		r.hasBegun(2*readsAtOnce + 1)
	})
}

func TestThousandsSubscribeAtOnce(t *testing.T) {
	slow, mostAtOnce := slowLists(100 * time.Millisecond)
	inRig(t, slow, func(t *testing.T, r *rig) {
		var pages []*livetest.Page
		for n := range 5000 {
			pages = append(pages, r.open(gatewaytest.Ana, parked(n)))
		}
		time.Sleep(10 * time.Second)
		for _, p := range pages {
			r.shows(p, "map[total:0]")
		}
		if n := mostAtOnce(); n != readsAtOnce {
			t.Errorf("%d lists were read at once, want %d", n, readsAtOnce)
		}
	})
}

func TestInvalidSubscriptions(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		client := r.NewClient(gatewaytest.Ana, &livetest.Page{})
		for body, field := range map[string]string{
			`{"cmd":"list"}`:                               "sub",
			`{"sub":1,"cmd":"send"}`:                       "cmd",
			`{"sub":1,"cmd":"list","body":{"colour":1}}`:   "colour",
			`{"sub":1,"cmd":"list","fields":["sum"]}`:      "fields",
			`{"sub":1,"cmd":"views","window_ms":1}`:        "window_ms",
			`{"sub":1,"cmd":"views","pause_ms":-1}`:        "pause_ms",
			`{"sub":1,"cmd":"views","only_removals":true}`: "only_removals",
		} {
			var b protocol.Subscribe
			if err := json.Unmarshal([]byte(body), &b); err != nil {
				t.Fatal(err)
			}
			if err := client.Subscribe(&b); err == nil || err.Details["field"] != field {
				t.Errorf("%s: %v", body, err)
			}
		}
		for n := range uint32(1000) {
			b := total(`{"since":%d}`, n)
			b.Sub = n + 1
			if err := client.Subscribe(&b); (err == nil) != (n < MaxSubscriptions) {
				t.Fatalf("subscription %d: %v", b.Sub, err)
			}
		}
		time.Sleep(time.Second)
		client.Close()
		time.Sleep(time.Second)
		r.mu.Lock()
		defer r.mu.Unlock()
		if left := len(r.mu.queries) + len(r.mu.dependents) + len(r.mu.clients); left > 0 || r.mu.following {
			t.Errorf("%d entries are left; still following: %t", left, r.mu.following)
		}
		for name := range policies {
			if c := r.env.Table.Find(name); c == nil || c.Kind != service.Read {
				t.Errorf("%s is no read", name)
			}
		}
	})
}
