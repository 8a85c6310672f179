package conversations_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// outcomes returns the counts of the metrics that tell how conversations have ended.
func outcomes(admin *Client) string {
	admin.Pass(time.Second)
	var counts []string
	for metric := range strings.FieldsSeq("resolution reopened resolution_target next_reply_target") {
		now := time.Now()
		query := protocol.Report{Metric: metric, Since: now.Add(-time.Hour).UnixMilli(), Until: now.UnixMilli()}
		counts = append(counts, fmt.Sprint(metric, " ", Do[protocol.ReportOK](admin, "report", query).Rows[0].Count))
	}
	return strings.Join(counts, ", ")
}

func TestATargetThatAnUndoResolvesAgainCountsOnce(t *testing.T) {
	RunDemo(t, func(t *testing.T, r *Centre) {
		agent, admin, customer := r.Agent(0), r.Agent(3), r.Customer()
		policy := protocol.Policy{Name: "All", NextReplyMS: 600_000, ResolveMS: 600_000}
		Do[protocol.PutRuleOK](admin, "put_policy", policy)
		r.Pass(time.Second)
		target := leaveTicket(customer)
		Do[any](agent, "pick", protocol.OfConv{Conv: target})
		Do[any](agent, "send", protocol.Send{Conv: target, Text: "They are on their way."})
		r.Pass(time.Second)
		Do[any](agent, "resolve", protocol.Resolve{Conv: target})
		endedAt := admin.Row(target).EndedAt
		source := leaveTicket(customer)
		want := "resolution 1, reopened 0, resolution_target 1, next_reply_target 0"
		if got := outcomes(admin); got != want {
			t.Fatalf("before the merge: %s", got)
		}

		Do[any](admin, "merge_conversations", merging(source, target))
		r.Pass(2 * time.Second)
		if got := outcomes(admin); !strings.Contains(got, "reopened 1") {
			t.Fatalf("during the merge: %s", got)
		}
		Do[any](admin, "unmerge_conversation", protocol.OfConv{Conv: source})
		if got := outcomes(admin); got != want || admin.Row(target).Status != "resolved" {
			t.Errorf("after the undo the target is %s, with %s", admin.Row(target).Status, got)
		}
		if got := admin.Row(target).EndedAt; got != endedAt {
			t.Errorf("after the undo the target has ended at %d, want %d", got, endedAt)
		}
	})
}
