package gateway_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// targetsMet returns the figure of a target as "met/measured".
func (l *wsClient) targetsMet(metric string) string {
	l.h.t.Helper()
	l.h.pass(time.Second)
	row := done[protocol.ReportOK](l, "report", protocol.Report{Metric: metric, Since: time.Now().Add(-time.Hour).UnixMilli(), Until: time.Now().UnixMilli()}).Rows[0]
	if row.Of == nil {
		return "0/0"
	}
	return fmt.Sprintf("%d/%d", row.Count, *row.Of)
}

// Chatwoot #6409 counted the messages of bots as first responses.
func TestAProgramsMessageDoesNotEndTheTimeForTheFirstReply(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin := h.agent(3)
		done[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 20_000, NextReplyMS: 600_000})
		program := done[struct{ Token string }](admin, "create_api_key", protocol.CreateAPIKey{Name: "Order desk", Role: "agent"}).Token
		h.pass(time.Second)
		_, conv := h.talk()
		due := admin.row(conv).ReplyDue
		must[protocol.SendOK](t, h.rest("send", protocol.Send{Conv: conv, Text: "An agent will be with you."}, "", "Bearer "+program))
		if got := admin.row(conv).ReplyDue; got != due {
			t.Errorf("the reply is due %d ms later", got-due)
		}
		h.pass(20 * time.Second)
		if got := admin.targetsMet("first_reply_target"); got != "0/1" {
			t.Errorf("%s met", got)
		}
	})
}

// Zammad #3551 lost the first response, and frappe/helpdesk #3776 counted the pause.
func TestTargetsAreMetWhenAReplyPausesAndAPauseEndsWithTheResolution(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, jonas := h.agent(3), h.agent(1)
		done[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 10_000, ResolveMS: 10_000})
		h.pass(time.Second)
		_, conv := h.talk()
		done[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](jonas, "send", protocol.Send{Conv: conv, Text: "Which order?", Actions: actions{{Do: "set_status", Value: "pending"}}})
		h.pass(20 * time.Second)
		done[protocol.ResolveOK](jonas, "resolve", protocol.Resolve{Conv: conv})
		if reply, resolution := admin.targetsMet("first_reply_target"), admin.targetsMet("resolution_target"); reply != "1/1" || resolution != "1/1" {
			t.Errorf("replies %s, resolutions %s", reply, resolution)
		}
	})
}

// Zammad #4353 went on escalating under a policy that was deleted.
func TestADeletedPolicyEscalatesNothing(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		policy := done[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 10_000, ResolveMS: 20_000}).ID
		admin.putRule(protocol.Rule{On: "target_missed", Actions: replyWith("Sorry")})
		customer, conv := h.talk()
		h.pass(11 * time.Second)
		done[json.RawMessage](admin, "delete_policy", protocol.OfRule{ID: policy})
		h.pass(time.Second)
		if row := admin.row(conv); row.ReplyDue != 0 || row.ResolveDue != 0 || row.Policy != "" {
			t.Errorf("%+v", row)
		}
		h.pass(10 * time.Second)
		customer.expectReplies("Sorry")
	})
}

// osTicket #6739 miscounted a week with one working day, and fivetran/dbt_zendesk #25 ignored daylight saving time.
func TestALongTargetCountsFewBusinessHoursAcrossAChangeOfTheClocks(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		_, conv := h.talk() // on Saturday, 1 January 2000
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.Hours = &protocol.Hours{Zone: "Europe/Berlin", Week: &protocol.Week{Tue: []string{"09:00-17:00"}}, Holidays: []protocol.Holiday{{Date: "2000-02-01"}}}
		})
		done[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "All", FirstReplyMS: 89 * 3_600_000, ResolveMS: 120 * 3_600_000})
		h.pass(time.Second)
		done[json.RawMessage](admin, "set_priority", protocol.SetPriority{Conv: conv, Priority: "high"})
		row := admin.row(conv)
		for want, due := range map[string]int64{"2000-03-28 08:00:00": row.ReplyDue, "2000-04-18 15:00:00": row.ResolveDue} {
			if got := time.UnixMilli(due).UTC().Format(time.DateTime); got != want {
				t.Errorf("due at %s, want %s", got, want)
			}
		}
	})
}
