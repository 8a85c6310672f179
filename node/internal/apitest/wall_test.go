package apitest_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// watchWall returns the first push after a watch.
func watchWall(l *wsClient, q protocol.WallQuery, agents ...string) protocol.AgentsPush {
	l.h.pass(5 * time.Second)
	before := len(pushesOf[protocol.AgentsPush](l, "agents"))
	done[protocol.Empty](l, "watch", protocol.Watch{View: "agents", Wall: &q, Agents: agents})
	l.h.pass(5 * time.Second)
	return pushesOf[protocol.AgentsPush](l, "agents")[before]
}

func TestAWallGetsSumsAndTheAgentsThatItShows(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		config := done[protocol.ConfigOK](h.agent(3), "config", protocol.Empty{})
		queue := config.Queues[0].ID
		ids, everybody := h.hire(70, queue), 70+len(config.Agents)
		wall, _ := h.shortPage(2)
		if p := watchWall(wall, protocol.WallQuery{}); !p.All || len(p.Agents) != 60 || p.Wall.Matches != everybody {
			t.Errorf("the first page has %d agents: %+v", len(p.Agents), p.Wall)
		}
		if p := watchWall(wall, protocol.WallQuery{}, ids[69]); p.All || len(p.Agents) != 1 || p.Wall != nil {
			t.Errorf("a further agent: %+v", p)
		}
		if p := watchWall(wall, protocol.WallQuery{Offset: 60}); len(*p.Wall.Page) != everybody-60 || len(p.Gone) != 60 {
			t.Errorf("the second page: %+v", p)
		}
		if p := watchWall(wall, protocol.WallQuery{Offset: 600, Export: true}); len(*p.Wall.Page) != 0 || len(p.Wall.Export) != everybody || len(p.Agents) != 60 {
			t.Errorf("an export beyond the last page: %+v", p.Wall)
		}
		p := watchWall(wall, protocol.WallQuery{Queues: []string{queue, queue}, Text: "TÉMP 06", Presence: "offline"})
		if !p.All || !slices.Equal(*p.Wall.Page, []string{ids[60], ids[62], ids[64], ids[66], ids[68]}) {
			t.Errorf("a search in a queue: %+v", p)
		}

		watchWall(wall, protocol.WallQuery{Text: "temp"})
		done[protocol.Empty](h.agent(0), "presence", map[string]any{"state": "accepting"})
		h.pass(5 * time.Second)
		pushes := pushesOf[protocol.AgentsPush](wall, "agents")
		if p := pushes[len(pushes)-1]; len(p.Agents) > 0 || p.Wall.Page != nil || p.Wall.Counts["accepting"] != 1 {
			t.Errorf("a change of an agent who is not shown: %+v %+v", p, p.Wall)
		}

		done[protocol.VersionOK](h.agent(3), "put_agent", map[string]any{"id": ids[7], "name": "Left", "login": "left", "role": "agent", "deactivated": true})
		h.pass(5 * time.Second)
		pushes = pushesOf[protocol.AgentsPush](wall, "agents")[len(pushes):]
		if sent, _ := json.Marshal(pushes); len(sent) > 1000 || !slices.Equal(*pushes[len(pushes)-1].Wall.Page, ids[60:61]) {
			t.Errorf("the deactivation of an agent who is shown: %s", sent)
		}
	})
}

func TestAWallIsCheckedAndEndsWithTheRole(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		if e := h.agent(0).call("watch", protocol.Watch{View: "agents", Wall: &protocol.WallQuery{}}).Error; e == nil || e.Code != protocol.Forbidden {
			t.Errorf("an agent: %+v", e)
		}
		wall, hello := h.shortPage(2)
		for field, q := range map[string]protocol.WallQuery{
			"offset": {Offset: -1}, "presence": {Presence: "away"}, "queues": {Queues: []string{""}}, "text": {Text: strings.Repeat("a", 201)},
		} {
			if e := wall.call("watch", protocol.Watch{View: "agents", Wall: &q}).Error; e == nil || e.Details["field"] != field {
				t.Errorf("%s: %+v", field, e)
			}
		}
		watchWall(wall, protocol.WallQuery{})
		done[protocol.VersionOK](h.agent(3), "put_agent",
			protocol.PutAgent{ID: hello.Self.ID, Name: "Ines", Login: "ines", Role: "agent"})
		h.pass(5 * time.Second)
		before := len(pushesOf[protocol.AgentsPush](wall, "agents"))
		h.hire(1, hello.Centre.Queues[0].ID)
		h.pass(5 * time.Second)
		if later := pushesOf[protocol.AgentsPush](wall, "agents")[before:]; len(later) > 0 {
			t.Errorf("a former supervisor gets %+v", later)
		}
	})
}
