package settings_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// targetsMet returns the figure of a target as "met/measured".
func targetsMet(l *Client, metric string) string {
	l.T.Helper()
	l.Pass(time.Second)
	row := Do[protocol.ReportOK](l, "report", protocol.Report{Metric: metric, Since: time.Now().Add(-time.Hour).UnixMilli(), Until: time.Now().UnixMilli()}).Rows[0]
	if row.Of == nil {
		return "0/0"
	}
	return fmt.Sprintf("%d/%d", row.Count, *row.Of)
}

// Chatwoot #6409 counted the messages of bots as first responses.
func TestAProgramsMessageDoesNotEndTheTimeForTheFirstReply(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 20_000, NextReplyMS: 600_000})
		program := Do[struct{ Token string }](admin, "create_api_key", protocol.CreateAPIKey{Name: "Order desk", Role: "agent"}).Token
		h.Pass(time.Second)
		_, conv := h.Talk()
		due := admin.Row(conv).ReplyDue
		Do[protocol.SendOK](h.WithToken(program), "send", protocol.Send{Conv: conv, Text: "An agent will be with you."})
		if got := admin.Row(conv).ReplyDue; got != due {
			t.Errorf("the reply is due %d ms later", got-due)
		}
		h.Pass(20 * time.Second)
		if got := targetsMet(admin, "first_reply_target"); got != "0/1" {
			t.Errorf("%s met", got)
		}
	})
}

// Zammad #3551 lost the first response, and frappe/helpdesk #3776 counted the pause.
func TestTargetsAreMetWhenAReplyPausesAndAPauseEndsWithTheResolution(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, jonas := h.Agent(3), h.Agent(1)
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 10_000, ResolveMS: 10_000})
		h.Pass(time.Second)
		_, conv := h.Talk()
		Do[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: conv})
		Do[protocol.SendOK](jonas, "send", protocol.Send{Conv: conv, Text: "Which order?", Actions: actions{{Do: "set_status", Value: "pending"}}})
		h.Pass(20 * time.Second)
		Do[protocol.ResolveOK](jonas, "resolve", protocol.Resolve{Conv: conv})
		if reply, resolution := targetsMet(admin, "first_reply_target"), targetsMet(admin, "resolution_target"); reply != "1/1" || resolution != "1/1" {
			t.Errorf("replies %s, resolutions %s", reply, resolution)
		}
	})
}

// Zammad #4353 went on escalating under a policy that was deleted.
func TestADeletedPolicyEscalatesNothing(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		policy := Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 10_000, ResolveMS: 20_000}).ID
		putRule(admin, protocol.Rule{On: "target_missed", Actions: replyWith("Sorry")})
		customer, conv := h.Talk()
		h.Pass(11 * time.Second)
		Do[json.RawMessage](admin, "delete_policy", protocol.OfRule{ID: policy})
		h.Pass(time.Second)
		if row := admin.Row(conv); row.ReplyDue != 0 || row.ResolveDue != 0 || row.Policy != "" {
			t.Errorf("%+v", row)
		}
		h.Pass(10 * time.Second)
		expectReplies(customer, conv, "Sorry")
	})
}

func TestRulesActWhenTheTargetThatListsShowIsMissed(t *testing.T) {
	escalate := protocol.Rule{On: "target_missed", Actions: actions{{Do: "set_priority", Value: "urgent"}}}
	fast := protocol.Policy{Name: "Fast", FirstReplyMS: 10_000}
	// The tests begin on a Saturday, at midnight in UTC.
	open := func(h *Centre, span string) {
		h.ChangeQueue("Sales", func(q *protocol.Queue) {
			q.Hours = &protocol.Hours{Zone: "UTC", Week: &protocol.Week{Sat: []string{span}}}
		})
	}
	// Each case prepares the centre, and returns the change that follows the customer's message.
	for name, prepare := range map[string]func(h *Centre, admin *Client) func(){
		"the hours are widened": func(h *Centre, admin *Client) func() {
			Do[protocol.PutRuleOK](admin, "put_policy", fast)
			putRule(admin, escalate)
			for _, inbox := range Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Inboxes {
				inbox.Style = "messaging" // so that customers can write while the queue is closed
				Do[json.RawMessage](admin, "put_inbox", inbox)
			}
			open(h, "09:00-12:00")
			return func() { open(h, "00:00-12:00") }
		},
		"the policy is shortened": func(_ *Centre, admin *Client) func() {
			slow := protocol.Policy{Name: "Slow", FirstReplyMS: 3_600_000}
			shortened := protocol.PutPolicy{Policy: fast}
			shortened.ID = Do[protocol.PutRuleOK](admin, "put_policy", slow).ID
			putRule(admin, escalate)
			return func() { Do[protocol.PutRuleOK](admin, "put_policy", shortened) }
		},
		"the queue gets a target": func(h *Centre, admin *Client) func() {
			putRule(admin, escalate)
			return func() { h.ChangeQueue("Sales", func(q *protocol.Queue) { q.ResolveMS = new(int64(60_000)) }) }
		},
		"the rule is new": func(h *Centre, admin *Client) func() {
			h.ChangeQueue("Sales", func(q *protocol.Queue) { q.ResolveMS = new(int64(60_000)) })
			return func() { putRule(admin, escalate) }
		},
	} {
		t.Run(name, func(t *testing.T) {
			RunDemo(t, func(t *testing.T, h *Centre) {
				admin := h.Agent(3)
				change := prepare(h, admin)
				_, conv := h.Talk()
				h.Pass(2 * time.Second)
				change()
				h.Pass(2 * time.Second)
				row := admin.Row(conv)
				due := time.UnixMilli(cmp.Or(row.ReplyDue, row.ResolveDue))
				if left := time.Until(due); left < time.Second || left > time.Minute {
					t.Fatalf("the target is due in %s", left)
				}
				h.Pass(time.Until(due) - 500*time.Millisecond)
				if admin.Row(conv).Priority == "urgent" {
					t.Error("the rule has acted before the target was missed")
				}
				h.Pass(time.Second)
				if admin.Row(conv).Priority != "urgent" {
					t.Error("the rule has not acted")
				}
			})
		})
	}
}

func TestANewRuleDoesNotActOnAnEarlierBreach(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.ResolveMS = new(int64(60_000)) })
		customer, conv := h.Talk()
		h.Pass(61 * time.Second)
		putRule(h.Agent(3), protocol.Rule{On: "target_missed", Actions: replyWith("Sorry")})
		h.Pass(5 * time.Second)
		expectReplies(customer, conv)
	})
}

// osTicket #6739 miscounted a week with one working day, and fivetran/dbt_zendesk #25 ignored daylight saving time.
func TestALongTargetCountsFewBusinessHoursAcrossAChangeOfTheClocks(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		_, conv := h.Talk() // on Saturday, 1 January 2000
		h.ChangeQueue("Sales", func(q *protocol.Queue) {
			q.Hours = &protocol.Hours{Zone: "Europe/Berlin", Week: &protocol.Week{Tue: []string{"09:00-17:00"}}, Holidays: []protocol.Holiday{{Date: "2000-02-01"}}}
		})
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 89 * 3_600_000, ResolveMS: 120 * 3_600_000})
		h.Pass(time.Second)
		Do[json.RawMessage](admin, "set_priority", protocol.SetPriority{Conv: conv, Priority: "high"})
		row := admin.Row(conv)
		for want, due := range map[string]int64{"2000-03-28 08:00:00": row.ReplyDue, "2000-04-18 15:00:00": row.ResolveDue} {
			if got := time.UnixMilli(due).UTC().Format(time.DateTime); got != want {
				t.Errorf("due at %s, want %s", got, want)
			}
		}
	})
}
