package reports_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A customer has a ticket and a chat. Reports and lists follow the merge of the chat and its undoing.
func TestReportsAndListsFollowAMerge(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		ticket := protocol.Ticket{Subject: "Boots", Text: "Hello", Email: "anna@post.example"}
		target := Do[protocol.StartOK](r.Visitor(1), "ticket", ticket).Conv
		source := protocol.OfConv{Conv: startWith(r, 1, nil)}
		listed := func(q protocol.List) []protocol.ListRow { return Do[protocol.ListOK](supervisor, "list", q).Rows }
		step := func(command string, body any, want string) {
			t.Helper()
			Do[any](supervisor, command, body)
			r.Pass(time.Second)
			got := ""
			for metric := range strings.FieldsSeq("volume merged abandoned repeat_contacts") {
				q := protocol.Report{Metric: metric, Until: time.Now().Add(time.Hour).UnixMilli()}
				got += fmt.Sprintf("%s %d, ", metric, Do[protocol.ReportOK](supervisor, "report", q).Rows[0].Count)
			}
			open, abandoned := listed(protocol.List{Ended: new(false)}), listed(protocol.List{Figure: "abandoned"})
			got += fmt.Sprintf("lists: %d open, %d abandoned", len(open), len(abandoned))
			if got != want {
				t.Errorf("after %s: %s\nwant %s", command, got, want)
			}
		}
		merge := protocol.MergeConversations{Conv: source.Conv, Into: target}
		const merged = "volume 2, merged 1, abandoned 0, repeat_contacts 0, lists: 1 open, 0 abandoned"
		step("merge_conversations", merge, merged)
		step("unmerge_conversation", source, "volume 2, merged 0, abandoned 0, repeat_contacts 1, lists: 2 open, 0 abandoned")
		step("resolve", source, "volume 2, merged 0, abandoned 1, repeat_contacts 1, lists: 1 open, 1 abandoned")
		step("merge_conversations", merge, merged)

		rows := listed(protocol.List{Merged: new(true)})
		if len(rows) != 1 || rows[0].MergedInto != target {
			t.Errorf("the list of merged conversations: %+v", rows)
		}
		page := Do[protocol.ExportTablesOK](r.As(service.Administrator), "export_tables", protocol.ExportTables{})
		facts := map[string]protocol.TableConversation{}
		for _, row := range page.Conversations {
			facts[row.ID] = row
		}
		if row := facts[source.Conv]; row.MergedInto != target || row.Abandons != 0 {
			t.Errorf("the row of the table: %+v", row)
		}
	})
}
