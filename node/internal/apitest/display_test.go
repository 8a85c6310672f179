package apitest_test

import (
	"net"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// A wall display needs only its link. It gets the figures of the queues for which the link was made, but no names of people and no
// conversations. The link signs nobody in, and its maker can end it.
func TestWallDisplay(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor := r.as(service.Supervisor)
		must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Where is it?", Name: "Anna Secret", Email: "anna@shop.example"}))
		time.Sleep(time.Minute)
		team := protocol.Team{Name: "Team <1>", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}}
		link := must[protocol.LinkOK](t, r.call(supervisor, "make_display", team)).Link
		shown := r.call("", "display", protocol.Display{Link: link, Name: team.Name, Queues: team.Queues})
		ok := must[protocol.DisplayOK](t, shown)
		if len(ok.Queues) != 1 || ok.Queues[0].Waiting != 1 || ok.Queues[0].OldestSince == 0 {
			t.Errorf("%+v", ok)
		}
		for _, private := range []string{"Anna", "cnv_", "agt_", "shop.example"} {
			if strings.Contains(string(shown.body), private) {
				t.Errorf("%s in %s", private, shown.body)
			}
		}
		refused := func(why string, d protocol.Display) {
			t.Helper()
			if a := r.call("", "display", d); a.code() != protocol.LinkInvalid {
				t.Errorf("%s: %s", why, a.body)
			}
		}
		refused("other queues", protocol.Display{Link: link, Name: team.Name, Queues: append(team.Queues, team.Queues...)})
		refused("no link", protocol.Display{Name: team.Name, Queues: team.Queues})
		refused("a wrong link", protocol.Display{Link: link[:len(link)-4] + "AAAA", Name: team.Name, Queues: team.Queues})
		if a := r.call("", "redeem", protocol.Redeem{Link: link}); a.code() != protocol.LinkInvalid {
			t.Errorf("it signs in: %s", a.body)
		}

		all := must[protocol.DisplaysOK](t, r.call(supervisor, "displays", protocol.Empty{})).Displays
		if len(all) != 1 || strings.Contains(link, all[0].ID) {
			t.Fatalf("%+v", all)
		}
		must[protocol.Empty](t, r.call(supervisor, "end_display", protocol.EndDisplay{ID: all[0].ID}))
		refused("an ended link", protocol.Display{Link: link, Name: team.Name, Queues: team.Queues})
		for range 10 {
			must[protocol.LinkOK](t, r.call(supervisor, "make_display", team))
		}
		if a := r.call(supervisor, "make_display", team); a.code() != protocol.Invalid {
			t.Errorf("an eleventh link: %s", a.body)
		}
	})
}

// A connected display gets changes, and otherwise only a sign of life, for as long as its link is valid.
func TestWallDisplayGetsChanges(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, queues := h.agent(3), []string{h.queueNamed("Sales").ID}
		link := done[protocol.LinkOK](admin, "make_display", protocol.Team{Queues: queues}).Link
		dialer := websocket.Dialer{NetDial: func(string, string) (net.Conn, error) { return h.listener.Dial(gatewaytest.Remote) }}
		connect := func(request any) *websocket.Conn {
			ws, _, err := dialer.Dial("ws://parley.test/api/v1/display", nil)
			h.ok(err)
			if request != nil {
				h.ok(ws.WriteJSON(request))
			}
			return ws
		}
		expectEnd := func(why string, ws *websocket.Conn) {
			t.Helper()
			defer ws.Close()
			began := time.Now()
			if _, data, err := ws.ReadMessage(); err == nil || time.Since(began) > 5*time.Second {
				t.Errorf("%s: got %q after %v, want the end", why, data, time.Since(began))
			}
		}
		expectEnd("no request", connect(nil))
		expectEnd("no object", connect(7))
		expectEnd("no link", connect(protocol.Display{Queues: queues}))

		ws := connect(protocol.Display{Link: link, Queues: queues})
		began := time.Now()
		expect := func(waiting int, at time.Duration) {
			t.Helper()
			var ok protocol.DisplayOK
			h.ok(ws.ReadJSON(&ok))
			if ok.Queues[0].Waiting != waiting || time.Since(began).Round(time.Second) != at {
				t.Errorf("%+v after %v, want %d waiting after %v", ok, time.Since(began), waiting, at)
			}
		}
		expect(0, 0)
		expect(0, 20*time.Second)
		h.talk()
		expect(1, 25*time.Second)
		h.cutOff.Store(true)
		expectEnd("a node that is cut off", ws)
		h.cutOff.Store(false)

		ws = connect(protocol.Display{Link: link, Queues: queues})
		began = time.Now()
		expect(1, 0)
		made := done[protocol.DisplaysOK](admin, "displays", protocol.Empty{}).Displays[0]
		done[protocol.Empty](admin, "end_display", protocol.EndDisplay{ID: made.ID})
		expectEnd("an ended link", ws)
	})
}

// A display has the satisfaction of the day and that of the last hour (F71).
func TestWallDisplayHasTheRatingsOfTheLastHour(t *testing.T) {
	withLists(t, func(r *rig) {
		for n, score := range []string{"bad", "good"} {
			time.Sleep(61 * time.Minute)
			r.Node.Connect(gatewaytest.Ana)
			customer := visitor(byte(n + 1))
			c := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "Hello"})).Conv
			must[protocol.Empty](t, r.call(r.as(service.Agent), "pick", protocol.OfConv{Conv: c}))
			must[protocol.SendOK](t, r.call(r.as(service.Agent), "send", protocol.Send{Conv: c, Text: "Hello."}))
			must[protocol.Empty](t, r.call(customer, "end", protocol.OfConv{Conv: c}))
			must[protocol.Empty](t, r.call(customer, "rate", protocol.Rate{Conv: c, Score: score}))
		}
		team := protocol.Team{Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}}
		link := must[protocol.LinkOK](t, r.call(r.as(service.Supervisor), "make_display", team)).Link
		ok := must[protocol.DisplayOK](t, r.call("", "display", protocol.Display{Link: link, Queues: team.Queues}))
		if ok.Satisfaction != (protocol.Share{Count: 1, Of: 2}) || ok.LastHour != (protocol.Share{Count: 1, Of: 1}) {
			t.Errorf("today %+v, in the last hour %+v", ok.Satisfaction, ok.LastHour)
		}
	})
}

// A display counts a breach as soon as the target is overdue, in each status, and has the goal and the threshold in effect.
func TestWallDisplayCountsBreaches(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, agent := h.agent(3), h.agent(0)
		done[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "VIP", FirstReplyMS: 20_000, CalendarHours: true})
		h.pass(time.Second)
		var convs [4]string
		for n := range convs {
			_, convs[n] = h.talk()
		}
		h.pass(time.Second)
		for _, conv := range convs[2:] {
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		}
		queues := []string{admin.row(convs[0]).Queue.ID}
		link := done[protocol.LinkOK](admin, "make_display", protocol.Team{Queues: queues}).Link
		expect := func(when string, breached int) {
			t.Helper()
			ok := must[protocol.DisplayOK](t, h.rest("display", protocol.Display{Link: link, Queues: queues}, "", ""))
			if q := ok.Queues[0]; ok.Partial || q.Breached != breached || q.ServiceLevelGoal != 80 || q.ServiceLevelMS != q.ReplyMS {
				t.Errorf("%s: %+v, want %d breached", when, ok, breached)
			}
		}
		expect("before the target", 0)
		h.pass(20 * time.Second)
		expect("after the target", 4)
		done[protocol.Empty](agent, "set_status", map[string]any{"conv": convs[2], "status": "pending"})
		done[protocol.SendOK](agent, "send", protocol.Send{Conv: convs[3], Text: "Hello"})
		h.pass(5 * time.Second)
		expect("one is pending, and one has a reply", 3)
	})
}
