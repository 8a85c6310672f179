package main

import (
	"testing"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// The inbox for signed-in customers, its queue, and a label of customers.
const (
	membersInbox = "inb_00000000000000000000000000000a02"
	membersQueue = "que_00000000000000000000000000000a02"
	membersLabel = "lbl_00000000000000000000000000000a02"
)

// populateVersion5 adds what came with cluster version 5: a public name, an alias, a goal for the
// service level, new conditions, unpublished articles, a stored user, an imported ban, a deactivation,
// additions and a bulk reply. It needs what populateVersion4 has added.
func (c *releasedCentre) populateVersion5(t *testing.T, base string) {
	call, admin := restCaller(t, base), c.token(t, base, "lindiwe")
	pool := at(call(admin, "config", nil)["pools"].([]any)[0], "id")
	call(admin, "put_queue", map[string]any{
		"id": membersQueue, "name": "Members", "pool": pool, "pull_only": true,
		"service_level_goal": 90, "service_level_ms": 45_000,
	})
	call(admin, "put_inbox", map[string]any{
		"id": membersInbox, "name": "Members", "style": "messaging", "queue": membersQueue, "anonymous": true,
		"public_name": "Nordlicht Club",
	})
	call(admin, "put_label", map[string]any{"id": membersLabel, "name": "Member", "color": "teal"})
	call(admin, "put_rule", map[string]any{
		"name": "Members first", "on": "started",
		"all": []protocol.Condition{
			{Field: "customer_label", Op: "is", Value: membersLabel},
			{Field: "text", Op: "has_word", Value: "address"},
		},
		"actions": []protocol.Action{{Do: "set_priority", Value: "high"}},
	})
	uma := map[string]any{
		"name": "Uma Roth", "alias": "Robyn", "login": "uma", "role": "agent",
		"queues": []any{map[string]any{"queue": releasedQueue, "rank": 1}},
	}
	uma["id"] = call(admin, "put_agent", uma)["id"]
	for _, deactivated := range []bool{true, false} {
		uma["deactivated"] = deactivated
		call(admin, "put_agent", uma)
	}
	call(admin, "set_password", map[string]any{"agent": uma["id"], "password": c.Password})
	c.addSecondFactor(t, base, admin)

	sven := map[string]any{"inbox": membersInbox, "site_id": "sven"}
	call(admin, "put_contact", map[string]any{
		"inbox": membersInbox, "site_id": "sven", "name": "Sven Aas", "email": "sven@nordlicht.example",
	})
	importCustomer(t, base, admin, map[string]any{
		"id": "ulf", "name": "Ulf Moe", "email": "ulf@nordlicht.example",
		"ban": map[string]any{"reason": "Fraud"},
	})
	c.enterTickets(t, base, admin)
	c.putUnpublishedArticles(t, base, admin)
	c.writeMessagesOfVersion5(t, base, admin)
	c.Reads = append(c.Reads,
		&releasedRead{Cmd: "find_contact", Body: sven},
		&releasedRead{Cmd: "audit", Body: map[string]any{"history": uma["id"]}},
	)
}

// putUnpublishedArticles creates a draft and an internal article, and reads them as an administrator
// and with a key that cannot edit articles. They have the word for which populateVersion3 searches.
func (c *releasedCentre) putUnpublishedArticles(t *testing.T, base, admin string) {
	for state, text := range map[string]string{
		"draft":    "Carbon poles will be covered for ten years.",
		"internal": "Replace broken poles without asking for a receipt.",
	} {
		article := map[string]any{"title": "Poles, " + state, "text": text, "state": state}
		restCaller(t, base)(admin, "put_article", article)
		body := map[string]any{"states": []string{state}}
		c.Reads = append(c.Reads,
			&releasedRead{Cmd: "articles", Body: body},
			&releasedRead{Cmd: "articles", Body: body, Auth: c.Credentials["scoped"].Token},
		)
	}
}

// writeMessagesOfVersion5 has noor forward a text and quote it in the messaging channel. Wim waits,
// and gets a bulk reply.
func (c *releasedCentre) writeMessagesOfVersion5(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	var noor any
	for _, message := range []map[string]any{
		{"id": "first", "text": "Your parcel is at the depot", "forwarded": true},
		{"id": "second", "text": "Which depot?", "reply_to": "first"},
	} {
		message["inbox"], message["from"] = releasedInbox, map[string]any{"id": "noor", "name": "Noor"}
		noor = call(c.Credentials["channel"].Token, "receive", message)["conv"]
	}
	call(c.Credentials["bot"].Token, "handover", map[string]any{"conv": noor, "summary": "A parcel"})
	call(admin, "resolve", map[string]any{"conv": noor})
	c.readHistory(t, base, admin, noor.(string))

	visitor := client.Visitor(membersInbox, client.NewSecret())
	wim := call(visitor, "start", map[string]any{"text": "Is anybody there?"})["conv"].(string)
	announced := call(admin, "announce", map[string]any{"convs": []string{wim}, "text": "We are behind today"})
	holds(t, "the bulk reply", 1.0, announced["sent"])
	call(visitor, "send", map[string]any{"conv": wim, "text": "I will wait"})
	c.readHistory(t, base, admin, wim)
}

// recordCallsOfVersion5 uses the commands that came with cluster version 5.
func recordCallsOfVersion5(t *testing.T, base, admin string) {
	call, inbox := restCaller(t, base), id.Format(id.Inbox, demo.ShopInbox)
	call(admin, "put_contact", map[string]any{"inbox": inbox, "site_id": "sven", "name": "Sven Aas"})
	call(admin, "find_contact", map[string]any{"inbox": inbox, "site_id": "sven"})
	call(admin, "accounts", map[string]any{"agents": []string{id.Format(id.Agent, demo.People[0].ID)}})
	call(admin, "put_article", map[string]any{"title": "Returns", "text": "Be generous.", "state": "internal"})
	call(admin, "articles", map[string]any{"states": []string{"internal"}})
	call(admin, "lock_import", map[string]any{"run": "fixtures"})
	call(admin, "export_views", nil)
	wim := new(releasedCentre).begin(t, base, demo.ShopInbox, "wim", "Hello")
	call(admin, "announce", map[string]any{"convs": []string{wim.Conv}, "text": "We are behind today"})
}
