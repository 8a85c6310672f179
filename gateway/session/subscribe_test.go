package session_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/live/livetest"
	"parley/gateway/protocol"
	"parley/gateway/session"
)

// A subscriber that does not read loses patches. It never gets one that builds on a lost one, and ends with the present value.
func TestASubscriberThatDoesNotRead(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, conversation := c.start("Hello")
		s, _ := r.agent(gatewaytest.Sofia)
		must[protocol.RowOK](s, "open", protocol.OfConv{Conv: ok.Conv})
		must[protocol.Empty](s, "subscribe", protocol.Subscribe{Sub: 1, Cmd: "agents"})
		for n := range byte(4) {
			r.backend.Put(&centre.Agent{Id: id.ID{1: 9, 2: n}.Bytes(), Name: fmt.Sprint("A", n), Login: fmt.Sprint("a", n), Role: centre.Role_AGENT})
			if time.Sleep(1500 * time.Millisecond); n == 1 {
				for range 40 { // 160 KB, the buffer takes 64
					r.backend.Write(conversation, strings.Repeat("x", 4000))
				}
			}
		}
		s.until(func(g got) bool { return g.Ev == "result" && strings.Contains(string(g.Body), `"A3"`) })
		var page livetest.Page
		var push protocol.ResultPush
		for _, g := range slices.DeleteFunc(s.pushes, func(g got) bool { return g.Ev != "result" }) {
			push = protocol.ResultPush{}
			if err := json.Unmarshal(g.Body, &push); err != nil {
				t.Fatal(err)
			}
			page.Receive(push)
		}
		if want := must[any](s, "agents", protocol.Agents{}); push.Value == nil || !reflect.DeepEqual(page.Result(1), want) {
			t.Errorf("the page has %v after %+v, want %v", page.Result(1), push, want)
		}
	}, func(so *session.Options, _ *hub.Options) { so.Limits.OutBuffer = 64 << 10 })
}
