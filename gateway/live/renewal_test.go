package live

import (
	"encoding/json"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/live/livetest"
	"parley/gateway/protocol"
)

// visit subscribes with the version that a page has, stays for a second, and returns the last push.
func (r *rig) visit(agent id.ID, page *livetest.Page, b protocol.Subscribe) protocol.ResultPush {
	r.t.Helper()
	client := r.NewClient(agent, page)
	defer client.Close()
	b.Sub, b.Version = 1, page.Last().Version
	if err := client.Subscribe(&b); err != nil {
		r.t.Fatal(err)
	}
	time.Sleep(time.Second)
	return page.Last()
}

func TestAPageThatReturnsGetsWhatAFreshOneHas(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		for n := range byte(40) {
			r.node.Begin(id.ID{1: 7, 2: n}, "Cora", "Hello")
		}
		time.Sleep(time.Second)
		page, list := &livetest.Page{}, protocol.Subscribe{Cmd: "list"}
		whole := len(r.visit(gatewaytest.Sofia, page, list).Value)
		returns := func(after string) {
			t.Helper()
			patch := r.visit(gatewaytest.Sofia, page, list).Patch
			if patch == nil || len(patch) > whole/10 {
				t.Errorf("after %s, the patch has %d of %d bytes", after, len(patch), whole)
			}
			fresh := &livetest.Page{}
			r.visit(gatewaytest.Sofia, fresh, list)
			got, _ := json.Marshal(page.Result(1))
			want, _ := json.Marshal(fresh.Result(1))
			if string(got) != string(want) {
				t.Errorf("after %s, the page has %s, want %s", after, got, want)
			}
		}
		returns("no change")
		r.node.Begin(id.ID{1: 8}, "Dan", "Hello")
		time.Sleep(time.Second)
		returns("a new conversation")
		sofia := r.node.Config().Agent(gatewaytest.Sofia)
		r.node.Put(&centre.Agent{Id: sofia.Id, Name: sofia.Name, Login: sofia.Login, Role: centre.Role_AGENT})
		time.Sleep(time.Second)
		returns("the loss of access")
	})
}

func TestRenewalsWaitWhileClientsReturn(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		holdDuring := func(d time.Duration) {
			for range d / (holdFor / 2) {
				r.HoldRenewals()
				time.Sleep(holdFor / 2)
			}
		}
		renewal := total(`{}`)
		renewal.Version = "unknown"
		r.HoldRenewals()
		renewed, fresh := r.open(gatewaytest.Ana, renewal), r.open(gatewaytest.Bo, total(`{}`))
		holdDuring(2 * time.Second)
		r.shows(fresh, "map[total:0]")
		r.shows(renewed, "<nil>")
		time.Sleep(2 * holdFor)
		r.shows(renewed, "map[total:0]")

		shown := &livetest.Page{}
		hidden := r.NewClient(gatewaytest.Sofia, shown)
		renewal.Body = []byte(`{"mine":true}`)
		r.HoldRenewals()
		renewed = r.open(gatewaytest.Ana, renewal)
		holdDuring(maxHold + time.Second)
		r.shows(renewed, "map[total:0]")

		renewal.Sub = 1
		if err := hidden.Subscribe(&renewal); err != nil {
			t.Fatal(err)
		}
		holdDuring(time.Second)
		r.shows(shown, "map[total:0]")
	})
}

func TestTabsThatAreShownTogetherAreReadInTurn(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		const tabs = 200
		var clients []*Client
		for range tabs {
			clients = append(clients, r.NewClient(gatewaytest.Ana, &livetest.Page{}))
		}
		time.Sleep(time.Minute)
		for n, c := range clients {
			b := total(`{"limit":%d}`, n+1)
			b.Sub, b.Version = 1, "earlier"
			if err := c.Subscribe(&b); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(tabs / 4 * staggerBy)
		if n := r.reads(); n == 0 || n > tabs/2 {
			t.Errorf("%d of %d reads in a quarter of their time", n, tabs)
		}
		time.Sleep(tabs * staggerBy)
		if n := r.reads(); n != tabs {
			t.Errorf("%d reads, want %d", n, tabs)
		}
	})
}

func TestShownTabsDoNotDelayAVisiblePage(t *testing.T) {
	inRig(t, nil, func(t *testing.T, r *rig) {
		visible := r.open(gatewaytest.Sofia, total(`{}`))
		hidden := r.NewClient(gatewaytest.Sofia, &livetest.Page{})
		time.Sleep(time.Minute)
		r.mu.Lock()
		r.mu.shownTabs.last = time.Now().Add(time.Minute) // as after many other tabs
		r.mu.Unlock()

		renewal := total(`{}`)
		renewal.Sub, renewal.Version = 1, "earlier"
		if err := hidden.Subscribe(&renewal); err != nil {
			t.Fatal(err)
		}
		r.node.Begin(id.ID{1: 8}, "Dan", "Hello")
		time.Sleep(5 * time.Second)
		r.shows(visible, "map[total:1]")
	})
}
