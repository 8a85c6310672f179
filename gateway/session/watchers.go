package session

import (
	"encoding/json"

	"parley/gateway/frame"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/service"
)

// limitedWatcher removes from the list of agents what only supervisors may see: the reason for a break and its start. Other
// agents need the list when they transfer a conversation, to see who has capacity. They watch it only while a menu is open, so
// encoding a separate frame for each session is acceptable.
type limitedWatcher struct{ *Session }

// Push implements hub.Subscriber.
func (c limitedWatcher) Push(f *hub.Follow, data []byte) {
	var p struct {
		Ev   string              `json:"ev"`
		Body protocol.AgentsPush `json:"body"`
	}
	if json.Unmarshal(frame.Payload(data), &p) != nil || p.Ev != "agents" {
		return
	}
	for i := range p.Body.Agents {
		p.Body.Agents[i].Reason, p.Body.Agents[i].Since, p.Body.Agents[i].Unreported = "", 0, false
	}
	if less, err := frame.JSON(protocol.Push{Ev: p.Ev, Body: p.Body}); err == nil {
		c.Session.Push(f, less)
	}
}

// watcher returns the subscriber with which a session of the given role watches agents.
func (s *Session) watcher(role service.Role) hub.Subscriber {
	if role < service.Supervisor {
		return limitedWatcher{s}
	}
	return s
}

// unwatch ends the watching of queues and of agents. The role may have changed since it was started.
func (s *Session) unwatch() {
	board := s.server.Hub.Board()
	board.UnwatchQueues(s)
	board.UnwatchAgents(s)
	board.UnwatchAgents(limitedWatcher{s})
}
