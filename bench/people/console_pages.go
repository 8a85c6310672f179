package people

import (
	"encoding/json"
	"time"

	"parley/gateway/protocol"
)

// object is the body of a command.
type object = map[string]any

// This file has what the pages of web/console subscribe to. web/e2e/console-simulated.e2e.mjs fails if they differ.

const day = 24 * time.Hour

func subscription(cmd string, body any, fields ...string) protocol.Subscribe {
	data, _ := json.Marshal(body) // the bodies have only texts and numbers
	return protocol.Subscribe{Cmd: cmd, Body: data, Fields: fields}
}

func midnight() int64 { return time.Now().Truncate(day).UnixMilli() }

// shellSubscriptions returns those of every page.
func shellSubscriptions(self string) []protocol.Subscribe {
	return []protocol.Subscribe{
		subscription("short_config", protocol.ShortConfig{Part: "shared"}),
		subscription("short_config", protocol.ShortConfig{Part: "own"}),
		subscription("views", protocol.Empty{}),
		subscription("list", protocol.List{Owner: self, Parked: true, Limit: new(200)}, "rows"),
		subscription("list", protocol.List{Status: "new", ReturnsTo: self, Sort: "unanswered", Limit: new(200)}, "rows"),
	}
}

// homeSubscriptions returns those of an agent's page that shows no conversation.
func homeSubscriptions() []protocol.Subscribe {
	return []protocol.Subscribe{
		subscription("list", protocol.List{Kind: "ticket", Status: "new", Sort: "unanswered", Limit: new(200)}, "rows", "more"),
	}
}

// cardSubscription returns that of the customer's card beside a conversation.
func cardSubscription(contact string) protocol.Subscribe {
	return subscription("card", object{"contact": contact})
}

// endedSubscription returns that of an agent who has ended a conversation today.
func endedSubscription(self string) protocol.Subscribe {
	query := protocol.List{
		Owner: self, Ended: new(true), Merged: new(false), EndedSince: midnight(),
		Since: midnight() - 14*day.Milliseconds(), Limit: new(1),
	}
	s := subscription("list", query, "total")
	s.OnlyRemovals = true
	return s
}

// wallSubscriptions returns those of the wall of a team, or without one of the whole centre.
func wallSubscriptions(team string) []protocol.Subscribe {
	report := func(metric, team string, window time.Duration) protocol.Subscribe {
		body := object{"metric": metric, "by": "queue"}
		if window == 0 {
			body["since"], body["until"] = midnight(), midnight()+day.Milliseconds()
		}
		if team != "" {
			body["team"] = team
		}
		s := subscription("report", body)
		s.WindowMS = window.Milliseconds()
		return s
	}
	rows := func(query protocol.List) protocol.Subscribe {
		query.CountLimit = 1
		return subscription("list", query, "rows")
	}
	slowRows := func(pause time.Duration, query protocol.List) protocol.Subscribe {
		s := rows(query)
		s.PauseMS = pause.Milliseconds()
		return s
	}
	nextDue := protocol.List{Sort: "due", Ended: new(false), Backlog: true, Limit: new(5), CountLimit: 1}
	all := []protocol.Subscribe{
		report("service_level", "", 0),
		report("service_level", "", 30*time.Minute),
		report("abandoned", "", 0),
		report("satisfaction", team, 0),
		report("satisfaction", team, time.Hour),
		rows(protocol.List{Score: "bad", RatedSince: midnight(), Team: team, Limit: new(50)}),
		rows(protocol.List{Sort: "unanswered", Kind: "live", Status: "new"}),
		slowRows(10*time.Second, protocol.List{Sort: "unanswered", Kind: "live", Status: "open"}),
		slowRows(15*time.Second, protocol.List{Sort: "unanswered", Kind: "ticket", Ended: new(false)}),
		subscription("list", nextDue, "rows", "backlog"),
		subscription("list", protocol.List{Unsent: true, Column: "started", Limit: new(200)}, "rows", "more"),
		subscription("mailboxes", protocol.Empty{}),
		subscription("outgoing_delays", protocol.Empty{}),
		subscription("set_aside_mails", protocol.Empty{}), // the count beside Settings, which only supervisors have
	}
	if team != "" {
		all = append(all, slowRows(15*time.Second, protocol.List{Sort: "unanswered", Team: team, Ended: new(false)}))
		withAgents := protocol.List{Status: "open", Kind: "live", Team: team, Limit: new(1)}
		all = append(all, subscription("list", withAgents, "total"))
	}
	return all
}
