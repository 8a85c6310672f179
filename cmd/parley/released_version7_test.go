package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/openai/openaitest"
	"parley/internal/testlevel"
)

// The inbox that is archived, and the label and the attribute that a merge passes on.
const (
	archivedInbox      = "inb_00000000000000000000000000000a05"
	inheritedLabel     = "lbl_00000000000000000000000000000a03"
	inheritedAttribute = "att_00000000000000000000000000000a03"
)

// embeddingsWaitMS is how long the searches of the recorded centre would wait for an embeddings server.
const embeddingsWaitMS = 750.0

// releasedVersion7 names the conversations whose state came with cluster version 7, and is in no recorded read.
type releasedVersion7 struct {
	Heir        string            `json:"heir"`         // has the label and the attribute of a merged ticket
	EndedNotice string            `json:"ended_notice"` // had a notice for wanda until it was resolved
	Done        *releasedToolCall `json:"done"`         // a change that was made, and whose arguments are masked
}

// populateVersion7 adds what came with cluster version 7, apart from the references and fingerprints that
// populateVersion6 leads to.
func (c *releasedCentre) populateVersion7(t *testing.T, base string) {
	since, admin := time.Now().Add(-time.Hour), c.token(t, base, "lindiwe")
	c.Version7 = &releasedVersion7{}
	c.mergeLabelledTicket(t, base, admin)
	c.decideToolCalls(t, base, admin)
	c.archiveInbox(t, base, admin)
	c.eraseSeparatedRecord(t, base, admin)
	c.skipRuleAndPolicy(t, base, admin)
	restCaller(t, base)(admin, "put_embeddings", map[string]any{"wait_ms": embeddingsWaitMS})
	c.Reads = append(c.Reads, &releasedRead{Cmd: "report", Body: map[string]any{
		"metric": "ticket_first_reply", "inbox": deskInbox,
		"since": since.UnixMilli(), "until": time.Now().Add(time.Hour).UnixMilli(),
	}})
}

// mergeLabelledTicket merges gro's ticket with a label and an attribute into her other one, in which wanda has
// not read a mention. Gro then writes to the source. Wanda resolves the ticket of hedda after a supplier's answer.
func (c *releasedCentre) mergeLabelledTicket(t *testing.T, base, admin string) {
	call, mail := restCaller(t, base), connectDeskMail(t, base, admin)
	wanda := c.signIn(t, base, "wanda")
	do(t, wanda.conn.Do(t.Context(), "presence", map[string]any{"state": "not_accepting"}, nil))
	call(admin, "put_label", map[string]any{"id": inheritedLabel, "name": "Recall", "color": "teal"})
	call(admin, "put_attribute", map[string]any{
		"id": inheritedAttribute, "key": "batch", "name": "Batch", "type": "text", "subject": "conversation",
	})

	source, target := mail.openTicket("gro", "gro harness"), mail.openTicket("gro", "gro belt")
	hedda := mail.openTicket("hedda", "hedda kayak")
	call(c.Credentials["key"].Token, "send", map[string]any{"conv": source, "text": "We are checking the harness"})
	call(admin, "label", map[string]any{"conv": source, "add": []string{inheritedLabel}})
	call(admin, "set_attributes", map[string]any{"conv": source, "values": map[string]any{"batch": "H-12"}})
	call(wanda.token(), "pick", map[string]any{"conv": target})
	owner := at(rowOf(t, base, admin, target), "owner", "id").(string)
	call(admin, "note", map[string]any{"conv": target, "text": "Please call her, @" + owner})

	call(wanda.token(), "pick", map[string]any{"conv": hedda})
	mail.deliver(mail.askSupplier(hedda, "Where is the kayak?"), "The kayak is in Tromsø")
	eventually(t, "wanda has the notice", func() bool { return wanda.mentions(t)[hedda] })
	call(wanda.token(), "resolve", map[string]any{"conv": hedda})
	eventually(t, "the notice ends", func() bool { return !wanda.mentions(t)[hedda] })

	m := &releasedMerge{Source: source, Target: target, Thread: new(mail.await("We are checking the harness"))}
	call(admin, "merge_conversations", map[string]any{"conv": source, "into": target})
	m.awaitRows(t, base, admin)
	m.write(mail, "The buckle is loose too")
	awaitText(t, base, admin, "The buckle is loose too", target)
	mail.disconnect()

	c.Merges = append(c.Merges, m)
	c.Version7.Heir, c.Version7.EndedNotice = target, hedda
	for _, conv := range []string{source, target, hedda} {
		c.readHistory(t, base, admin, conv)
	}
}

// mentions returns the conversations of the mentions and notices in the last push about the agent's own state.
// It returns nil before the first push.
func (p *recordedClient) mentions(t *testing.T) map[string]bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range slices.Backward(p.mu.frames) {
		if f.Ev != "me" {
			continue
		}
		var me struct{ Mentions []struct{ Conv string } }
		do(t, json.Unmarshal(f.Body, &me))
		all := map[string]bool{}
		for _, mention := range me.Mentions {
			all[mention.Conv] = true
		}
		return all
	}
	return nil
}

// doneOrder has the arguments of the change that was made.
const doneOrder = `{"order":"1003"}`

// decideToolCalls has the assistant make one change. Of two others, one is approved and one is declined.
func (c *releasedCentre) decideToolCalls(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	made := func(text, state string, answers ...http.HandlerFunc) *releasedToolCall {
		c.ToolCalls.putAssistant(t, base, admin, answers...)
		v := proposeChange(t, base, admin, text)
		v.confirm(t, base)
		v.awaitState(t, base, admin, state)
		return v
	}
	done := made("Please cancel my last order", "done",
		openaitest.Call("cancel_order", doneOrder), openaitest.Say("It is cancelled."))
	awaitText(t, base, admin, "It is cancelled.", done.Conv)
	call(admin, "redact_message", map[string]any{
		"conv": done.Conv, "seq": done.Call, "ranges": []protocol.TextRange{{Field: "quoted", Start: 10, End: 14}},
	})
	c.Version7.Done = done
	c.readHistory(t, base, admin, done.Conv)

	for _, review := range []struct {
		order   int
		approve bool
		state   string
	}{{1004, true, "done"}, {1005, false, "cancelled"}} {
		refund := openaitest.Call("refund_order", fmt.Sprintf(`{"order":"%d"}`, review.order))
		v := made("Please pay me back", "awaiting_approval",
			openaitest.Steps(openaitest.Reasoning("A refund needs the tool."), refund))
		call(admin, "review_tool_call", map[string]any{"conv": v.Conv, "call": v.Call, "approve": review.approve})
		v.awaitState(t, base, admin, review.state)
		c.readHistory(t, base, admin, v.Conv)
	}
	approvals := map[string]any{"kind": "approval", "until": time.Now().UnixMilli() + 1}
	c.Reads = append(c.Reads, &releasedRead{Cmd: "audit", Body: approvals})
}

// archiveInbox archives an inbox whose only chat is resolved.
func (c *releasedCentre) archiveInbox(t *testing.T, base, admin string) {
	call, visitor := restCaller(t, base), client.Visitor(archivedInbox, client.NewSecret())
	inbox := map[string]any{
		"id": archivedInbox, "name": "Summer sale", "style": "messaging", "queue": deskQueue, "anonymous": true,
	}
	call(admin, "put_inbox", inbox)
	conv := call(visitor, "start", map[string]any{"text": "Is the sale over?"})["conv"].(string)
	call(c.Credentials["key"].Token, "send", map[string]any{"conv": conv, "text": "It ends today"})
	call(admin, "resolve", map[string]any{"conv": conv})
	inbox["archived"] = true
	eventually(t, "the inbox is archived", func() bool { // it is refused until an index shows that the chat is resolved
		_, code := (&releasedRead{Cmd: "put_inbox", Body: inbox}).send(t, base, admin)
		return code == ""
	})
	c.readHistory(t, base, admin, conv)
	stranger := client.Visitor(archivedInbox, client.NewSecret())
	c.Reads = append(c.Reads, &releasedRead{Cmd: "start", Body: map[string]any{"text": "Hello"}, Auth: stranger})
}

// eraseSeparatedRecord merges the records of an anonymous customer and of ivar, separates them, and erases ivar.
// That removes the copies of his name and address from the other customer's chat.
func (c *releasedCentre) eraseSeparatedRecord(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	start := func(body map[string]any) (conv string, contact any) {
		conv = call(client.Visitor(deskInbox, client.NewSecret()), "start", body)["conv"].(string)
		return conv, rowOf(t, base, admin, conv)["contact"]
	}
	chat, kept := start(map[string]any{"text": "Do you sell skis?"})
	_, ivar := start(map[string]any{"name": "Ivar Holm", "email": "ivar@nordlicht.example", "text": "And wax?"})
	call(admin, "merge_contacts", map[string]any{"contact": kept, "with": ivar})
	eventually(t, "the chat has ivar's name", func() bool { return rowOf(t, base, admin, chat)["name"] == "Ivar Holm" })
	call(admin, "separate_contacts", map[string]any{"contact": kept, "from": ivar})
	eventually(t, "the chat loses ivar's name", func() bool { return rowOf(t, base, admin, chat)["name"] != "Ivar Holm" })
	call(admin, "erase", map[string]any{"contact": ivar})
	awaitErasure(t, base, admin, ivar)
	c.readHistory(t, base, admin, chat)
}

// skipRuleAndPolicy begins a chat on a page for whose address a rule and a policy need too much time. Both are
// deleted afterwards, because their lists count only the skips of the last 30 days.
func (c *releasedCentre) skipRuleAndPolicy(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	costly := slices.Repeat([]protocol.Condition{{Field: "page", Op: "matches", Value: `(?i)a{990}b`}}, 20)
	rule := call(admin, "put_rule", map[string]any{
		"name": "Costly", "on": "started", "all": costly,
		"actions": []protocol.Action{{Do: "set_priority", Value: "low"}},
	})
	policy := call(admin, "put_policy", map[string]any{"name": "Costly", "all": costly, "first_reply_ms": 3_600_000})
	conv := call(client.Visitor(deskInbox, client.NewSecret()), "start", map[string]any{
		"text": "What is on this page?", "page": "https://nordlicht.example/" + strings.Repeat("a", 1_900),
	})["conv"].(string)
	awaitText(t, base, admin, "rule_skipped", conv)
	awaitText(t, base, admin, "policy_skipped", conv)
	call(admin, "delete_rule", map[string]any{"id": rule["id"]})
	call(admin, "delete_policy", map[string]any{"id": policy["id"]})
	c.readHistory(t, base, admin, conv)
}

// compareVersion7 checks the parts of answers that neither timers nor later articles change.
func (c *releasedCentre) compareVersion7(t *testing.T, base, admin string) {
	t.Helper()
	inherited := map[string]any{"labels": []any{inheritedLabel}, "attributes": map[string]any{"batch": "H-12"}}
	holds(t, "the target of the merge", inherited, rowOf(t, base, admin, c.Version7.Heir))
	embeddings := restCaller(t, base)(admin, "embeddings", nil)
	holds(t, "the wait for embeddings", embeddingsWaitMS, at(embeddings, "embeddings", "wait_ms"))

	wanda := c.signIn(t, base, "wanda")
	eventually(t, "wanda has her mention", func() bool { return wanda.mentions(t)[c.Version7.Heir] })
	holds(t, "whether the ended notice is back", false, wanda.mentions(t)[c.Version7.EndedNotice])
}

// recordCallsOfVersion7 archives an inbox, and is refused there as a customer.
func recordCallsOfVersion7(t *testing.T, base, admin string) {
	restCaller(t, base)(admin, "put_inbox", map[string]any{
		"id": archivedInbox, "name": "Summer sale", "style": "messaging", "queue": demoQueue(t, base, admin),
		"anonymous": true, "archived": true,
	})
	visitor := client.Visitor(archivedInbox, client.NewSecret())
	_, code := (&releasedRead{Cmd: "start", Body: map[string]any{"text": "Hello"}}).send(t, base, visitor)
	holds(t, "the refusal", "unknown_inbox", code)
}

// A change that a released program has made is not made again after the upgrade. Its arguments are masked, so
// only its stored fingerprint identifies it.
func TestReleasedChangeIsNotRepeated(t *testing.T) {
	t.Parallel()
	testlevel.CI(t)
	eachCentreSince(t, 7, func(t *testing.T, r releasedProgram) {
		c := readReleased(t, r)
		n, base := c.startAtRecording(t, r)
		admin, done := c.token(t, base, "lindiwe"), c.Version7.Done
		calls := c.ToolCalls.putAssistant(t, base, admin,
			openaitest.Call("cancel_order", doneOrder), openaitest.Say("That is done already."))
		r.raiseVersion(t, n)

		restCaller(t, base)(done.Visitor, "send", map[string]any{"conv": done.Conv, "text": "Cancel it once more"})
		done.awaitState(t, base, admin, "rejected")
		holds(t, "the reason", "repeated", at(done.lastStep(t, base, admin), "reason"))
		n.stop(t)
		holds(t, "the number of calls", 0, len(calls))
	})
}
