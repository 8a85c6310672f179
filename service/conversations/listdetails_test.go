package conversations_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// putAttribute creates or changes an attribute, by default of conversations.
func putAttribute(r *Centre, a protocol.Attribute) {
	a.ID, a.Name = id.Format(id.Attribute, id.ID{14: a.Key[0], 15: a.Key[1]}), a.Key
	a.Subject = cmp.Or(a.Subject, "conversation")
	Do[protocol.VersionOK](r.As(service.Administrator), "put_attribute", a)
}

func TestListsByChoices(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		long := strings.Repeat("ش", 99)
		choices := []string{"Late", "=1+1", long + "1", long + "2"}
		for len(choices) < 200 {
			choices = append(choices, fmt.Sprint("Reason ", len(choices)))
		}
		reason := protocol.Attribute{Key: "reason", Type: "choice", Choices: choices}
		putAttribute(r, reason)
		putAttribute(r, protocol.Attribute{Key: "gift", Type: "checkbox"})
		putAttribute(r, protocol.Attribute{Key: "order", Type: "text"})
		putAttribute(r, protocol.Attribute{Key: "plan", Type: "choice", Subject: "contact", Choices: []string{"Gold"}})

		supervisor := r.As(service.Supervisor)
		set := func(conv string, values protocol.Values) {
			Do[protocol.Empty](supervisor, "set_attributes", map[string]any{"conv": conv, "values": values})
		}
		var convs []string
		begin := func(name string, values protocol.Values) {
			customer := r.Visitor(byte(len(convs) + 1))
			conv := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello", Name: name}).Conv
			convs = append(convs, conv)
			set(conv, values)
			if len(convs)%2 == 0 {
				Do[protocol.Empty](customer, "end", protocol.OfConv{Conv: conv})
			}
		}
		begin("a", protocol.Values{"reason": "Late", "gift": true})
		begin("b", protocol.Values{"reason": "=1+1", "gift": false})
		begin("c", protocol.Values{"order": "reason=Late"})
		begin("d", protocol.Values{"reason": long + "1"})
		reason.Choices = slices.Concat([]string{"late"}, choices[1:]) // renamed
		putAttribute(r, reason)
		begin("e", protocol.Values{"reason": "late"})
		begin("f", protocol.Values{"reason": "late"})
		r.Pass(time.Minute) // the index writes those that have ended
		set(convs[5], protocol.Values{"reason": "=1+1"})
		reason.Archived = true
		putAttribute(r, reason)

		type list = []string
		for _, tt := range []struct {
			filter protocol.Values
			want   string
		}{
			{protocol.Values{"reason": list{"Late"}}, "a"},
			{protocol.Values{"reason": list{"late"}}, "e"},
			{protocol.Values{"reason": list{"=1+1", ""}}, "bcf"},
			{protocol.Values{"reason": list{long + "1"}}, "d"},
			{protocol.Values{"reason": list{long + "2"}}, ""},
			{protocol.Values{"reason": choices}, "abdf"},
			{protocol.Values{"gift": list{"false"}}, "b"},
			{protocol.Values{"gift": list{""}, "reason": list{"=1+1"}}, "f"},
			{protocol.Values{"gift": true, "reason": list{"Late", "late"}}, "a"},
			{protocol.Values{"reason": "LATE"}, "ae"},
		} {
			got := ""
			l := Do[protocol.ListOK](supervisor, "list", protocol.List{Attributes: tt.filter, Column: "name"})
			for _, row := range l.Rows {
				got += row.Name
			}
			if got != tt.want || l.Total != len(tt.want) {
				t.Errorf("%.60v: %q of %d, want %q", tt.filter, got, l.Total, tt.want)
			}
		}
		for _, filter := range []protocol.Values{
			{"reason": list{}}, {"reason": []int{1}}, {"reason": slices.Repeat(choices, 3)},
			{"gift": list{"yes"}}, {"gift": []bool{true}},
			{"order": list{"7"}}, {"plan": list{"Gold"}}, {"unknown": list{""}},
		} {
			if a := supervisor.Call("list", protocol.List{Attributes: filter}); a.Code() != protocol.Invalid {
				t.Errorf("%.60v: %s", filter, a.Body)
			}
		}
	})
}

func TestTheDurationsOfAListAreThoseOfTheReports(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		putAttribute(r, protocol.Attribute{Key: "gift", Type: "checkbox"})
		since := time.Now().UnixMilli()
		r.Node.Connect(gatewaytest.Ana)
		ana, supervisor := r.As(service.Agent), r.As(service.Supervisor)
		start := func(customer byte) protocol.OfConv {
			body := protocol.Start{Text: "Hello", Name: fmt.Sprint(customer)}
			began := Do[protocol.StartOK](r.Visitor(customer), "start", body)
			return protocol.OfConv{Conv: began.Conv}
		}
		answered, abandoned := start(1), start(2)
		r.Pass(3 * time.Second)
		Do[protocol.Empty](r.Visitor(2), "end", abandoned)
		r.Pass(2 * time.Second)
		Do[protocol.Empty](ana, "pick", answered)
		r.Pass(2 * time.Second)
		first := Do[protocol.SendOK](ana, "send", protocol.Send{Conv: answered.Conv, Text: "Wrong window"})
		Do[protocol.Empty](ana, "delete_message", map[string]any{"conv": answered.Conv, "seq": first.Seq})
		gift := protocol.Values{"gift": true}
		Do[protocol.Empty](ana, "set_attributes", map[string]any{"conv": answered.Conv, "values": gift})
		r.Pass(4 * time.Second)
		Do[any](ana, "resolve", answered)
		r.Pass(time.Minute)
		start(3)

		rows := Do[protocol.ListOK](supervisor, "list", protocol.List{Column: "name", Details: true}).Rows
		reported := func(metric string) int64 {
			body := protocol.Report{Metric: metric, Since: since, Until: since + time.Hour.Milliseconds()}
			return Do[protocol.ReportOK](supervisor, "report", body).Rows[0].MeanMS
		}
		d := rows[0].Details
		for metric, tt := range map[string]struct {
			got     *int64
			seconds int64
		}{
			"waiting": {d.WaitingMS, 5}, "first_response": {d.FirstResponseMS, 7}, "handling": {d.HandlingMS, 6},
		} {
			if tt.got == nil || *tt.got != reported(metric) || *tt.got/1000 != tt.seconds {
				t.Errorf("%s: the report has %d ms, and the list %+v", metric, reported(metric), d)
			}
		}
		if d.Attributes["gift"] != true || d.AbandonedMS != nil {
			t.Errorf("answered: %+v", d)
		}
		d = rows[1].Details
		if d.AbandonedMS == nil || *d.AbandonedMS/1000 != 3 || d.WaitingMS != nil || d.HandlingMS != nil {
			t.Errorf("abandoned: %+v", d)
		}
		if d := rows[2].Details; d.WaitingMS != nil || d.FirstResponseMS != nil {
			t.Errorf("still waiting: %+v", d)
		}
		row := Do[protocol.ListOK](supervisor, "list", protocol.List{Column: "name", WithAttributes: true}).Rows[0]
		if row.Attributes["gift"] != true {
			t.Errorf("with attributes: %+v", row)
		}
		Do[protocol.Empty](ana, "set_columns", protocol.SetColumns{Columns: []string{"subject", "due", "attribute.gift"}})
		if d := Do[protocol.ListOK](supervisor, "list", protocol.List{}).Rows[0].Details; d != nil {
			t.Errorf("not asked for: %+v", d)
		}
	})
}

func TestDetailsNeedClusterVersion6(t *testing.T) {
	RunWith(t, gatewaytest.Options{ClusterVersion: 5}, func(t *testing.T, r *Centre) {
		if a := r.As(service.Supervisor).Call("list", protocol.List{Details: true}); a.Code() != "cluster_version" {
			t.Errorf("got %s", a.Body)
		}
	})
}
