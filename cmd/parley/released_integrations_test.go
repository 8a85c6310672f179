package main

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"parley/client"
	"parley/gateway/protocol"
)

// The inbox of the messaging channel, and its queue.
const (
	releasedInbox = "inb_00000000000000000000000000000a01"
	releasedQueue = "que_00000000000000000000000000000a01"
)

// allowLoopback lets the nodes that the test starts have integrations on this machine.
func allowLoopback(t *testing.T) { t.Setenv("PARLEY_OUTGOING_ALLOW", "127.0.0.1") }

// The rule and the role of a released program still apply, and its integrations keep their tokens and secrets.
func TestReleasedIntegrationsGoOn(t *testing.T) {
	eachCentreSince(t, 4, func(t *testing.T, r releasedProgram) {
		allowLoopback(t)
		c, dir := readReleased(t, r), filepath.Join(t.TempDir(), "centre")
		unpack(t, r.file(releasedFolder), dir)
		n := startProgram(t, "parley", dir)
		c.useVersion4(t, n.at.URL, c.putIntegrations(t, n.at.URL), "nora")
		n.stop(t)
	})
}

// populateVersion4 adds what came with cluster version 4: an API key, a rule, a policy, a custom role with the agent tom, and a messaging
// channel with a bot and a webhook. Mia has written there, and a part of her message is masked.
func (c *releasedCentre) populateVersion4(t *testing.T, base string) {
	call, admin := restCaller(t, base), c.token(t, base, "lindiwe")
	key := call(admin, "create_api_key", map[string]any{"name": "Scripts", "role": "administrator"})
	c.Credentials = map[string]protocol.Credentials{"key": {Token: key["token"].(string)}}

	pool := at(call(admin, "config", nil)["pools"].([]any)[0], "id")
	call(admin, "put_queue", map[string]any{"id": releasedQueue, "name": "Messengers", "pool": pool, "pull_only": true})
	role := call(admin, "put_role", map[string]any{
		"name": "Trainee", "base": "agent", "scope": "queues", "permissions": []string{"conversation.reply"}, "mask_contacts": true,
	})
	tom := call(admin, "put_agent", map[string]any{
		"name": "Tom Weber", "login": "tom", "role": "agent", "custom_role": role["id"],
		"queues": []any{map[string]any{"queue": releasedQueue, "rank": 1}}, "skills": []protocol.Skill{{Name: "Billing", Level: 2}},
	})
	call(admin, "set_password", map[string]any{"agent": tom["id"], "password": c.Password})
	call(admin, "put_rule", map[string]any{
		"name": "Refunds first", "on": "started", "all": []protocol.Condition{{Field: "text", Op: "contains", Value: "refund"}},
		"actions": []protocol.Action{{Do: "set_priority", Value: "high"}},
	})
	call(admin, "put_policy", map[string]any{
		"name": "Messengers", "all": []protocol.Condition{{Field: "channel", Op: "is", Value: "api"}}, "first_reply_ms": 3_600_000,
	})
	inbox := map[string]any{"id": releasedInbox, "name": "Telegram", "style": "messaging", "queue": releasedQueue, "anonymous": true, "redact": []string{"card"}}
	call(admin, "put_inbox", inbox)
	receivers := c.putIntegrations(t, base)
	inbox["bot"] = c.Credentials["bot"].ID
	call(admin, "put_inbox", inbox)

	conv := c.useVersion4(t, base, receivers, "mia")
	call(admin, "redact_message", map[string]any{"conv": conv, "seq": 2, "ranges": []protocol.TextRange{{Start: 0, End: 3}}})
	call(admin, "resolve", map[string]any{"conv": conv})
	for _, list := range []string{"api_keys", "rules", "policies", "webhooks", "bots", "channels"} {
		c.Reads = append(c.Reads, &releasedRead{Cmd: list, Body: map[string]any{}})
	}
	c.readHistory(t, base, admin, conv)
}

// readHistory adds a conversation's present events to the reads. Timers may add more.
func (c *releasedCentre) readHistory(t *testing.T, base, admin, conv string) {
	events := readHistory(t, base, admin, conv)
	next := at(events[len(events)-1], "seq").(float64) + 1
	c.Reads = append(c.Reads, &releasedRead{Cmd: "history", Body: map[string]any{"conv": conv, "before": next, "limit": 200}})
}

// signedRequest is a request that an integration has received.
type signedRequest struct {
	header http.Header
	body   []byte
}

// putIntegrations starts servers for the webhook, the bot and the channel, and stores their addresses. It creates those that the centre
// lacks, and returns the requests to each.
func (c *releasedCentre) putIntegrations(t *testing.T, base string) map[string]chan signedRequest {
	all := map[string]chan signedRequest{}
	put := func(kind string, body map[string]any) {
		requests := make(chan signedRequest, 100)
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, q *http.Request) {
			if body, err := io.ReadAll(q.Body); err == nil {
				requests <- signedRequest{q.Header, body}
			}
		}))
		t.Cleanup(server.Close)
		all[kind], body["url"] = requests, server.URL
		var created protocol.Credentials
		do(t, client.REST(t.Context(), base, c.Credentials["key"].Token, "put_"+kind, body, &created))
		if _, known := c.Credentials[kind]; !known {
			c.Credentials[kind] = created
		}
	}
	put("webhook", map[string]any{"id": c.Credentials["webhook"].ID, "name": "CRM", "events": []string{"conversation.handed_over"}})
	put("bot", map[string]any{"id": c.Credentials["bot"].ID, "name": "Echo"})
	put("channel", map[string]any{"inbox": releasedInbox, "kind": "api", "name": "Telegram"})
	return all
}

// useVersion4 has a new customer write in the channel. The bot answers and hands over, and tom reads the conversation, whose id is returned.
func (c *releasedCentre) useVersion4(t *testing.T, base string, receivers map[string]chan signedRequest, customer string) string {
	expect := func(kind, text string) {
		t.Helper()
		verifier, err := standardwebhooks.NewWebhook(c.Credentials[kind].Secret)
		do(t, err)
		for deadline := time.After(30 * time.Second); ; {
			select {
			case q := <-receivers[kind]:
				do(t, verifier.Verify(q.body, q.header))
				if bytes.Contains(q.body, []byte(text)) {
					return
				}
			case <-deadline:
				t.Fatalf("the %s has not received %q", kind, text)
			}
		}
	}
	call, bot := restCaller(t, base), c.Credentials["bot"].Token
	conv := call(c.Credentials["channel"].Token, "receive", map[string]any{
		"inbox": releasedInbox, "id": customer, "from": map[string]any{"id": customer, "name": customer + " +47 555 01 234"},
		"text": customer + " wants a refund to 4111 1111 1111 1111",
	})["conv"].(string)
	expect("bot", customer+" wants a refund to ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 1111")
	call(bot, "send", map[string]any{"conv": conv, "text": "One moment, " + customer})
	expect("channel", "One moment, "+customer)
	call(bot, "handover", map[string]any{"conv": conv, "summary": "A refund", "text": "A colleague will answer"})
	expect("channel", "A colleague will answer")
	expect("webhook", conv)
	row := call(c.token(t, base, "tom"), "view", map[string]any{"conv": conv})["row"]
	holds(t, "the trainee's row", map[string]any{"priority": "high", "name": customer + " •••"}, row)
	return conv
}
