package reports_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func putAttribute(r *Centre, a protocol.Attribute) {
	a.ID, a.Name = id.Format(id.Attribute, id.ID{0: a.Key[0], 1: a.Key[len(a.Key)-1]}), a.Key
	a.Subject = cmp.Or(a.Subject, "conversation")
	Do[protocol.VersionOK](r.As(service.Administrator), "put_attribute", a)
}

// startWith begins a conversation of a visitor, and sets its attributes.
func startWith(r *Centre, visitor byte, values protocol.Values) string {
	conv := Do[protocol.StartOK](r.Visitor(visitor), "start", protocol.Start{Text: "Hello"}).Conv
	if values != nil {
		Do[protocol.Empty](r.As(service.Supervisor), "set_attributes", map[string]any{"conv": conv, "values": values})
	}
	return conv
}

// counts returns the rows as key:count.
func counts(rows []protocol.ReportRow) string {
	var all []string
	for _, row := range rows {
		all = append(all, fmt.Sprint(row.Key, ":", row.Count))
	}
	return strings.Join(all, " ")
}

func TestReportByThePresentValueOfAnAttribute(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		reason := protocol.Attribute{Key: "reason", Type: "choice", Choices: []string{"=1+1", "Late"}}
		putAttribute(r, reason)
		putAttribute(r, protocol.Attribute{Key: "gift", Type: "checkbox"})
		erased := startWith(r, 1, protocol.Values{"reason": "Late", "gift": true})
		startWith(r, 2, protocol.Values{"reason": "Late", "gift": false})
		changed := startWith(r, 3, nil)
		check := func(when, by string, filter map[string][]string, want string) {
			t.Helper()
			q := protocol.Report{Metric: "volume", By: "attribute", Attribute: by, Attributes: filter, Until: time.Now().Add(time.Hour).UnixMilli()}
			got := counts(Do[protocol.ReportOK](boss, "report", q).Rows)
			if got != want {
				t.Errorf("%s: %s, want %s", when, got, want)
			}
		}
		check("at first", "reason", nil, ":1 Late:2")
		check("a checkbox", "gift", nil, ":1 false:1 true:1")
		check("with a filter", "reason", map[string][]string{"gift": {"true", ""}}, ":1 Late:1")

		Do[protocol.Empty](boss, "set_attributes", map[string]any{"conv": changed, "values": protocol.Values{"reason": "=1+1"}})
		reason.Choices, reason.Archived = []string{"=1+1", "Delayed"}, true
		putAttribute(r, reason)
		check("after a change, renamed and archived", "reason", nil, "=1+1:1 Late:2")

		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: erased})
		Do[protocol.Empty](boss, "erase", protocol.OfConv{Conv: erased})
		r.Pass(time.Minute)
		check("after an erasure", "reason", nil, ":1 =1+1:1 Late:1")
	})
}

func TestReportRefusesAttributesThatItCannotUse(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		putAttribute(r, protocol.Attribute{Key: "order", Type: "text"})
		putAttribute(r, protocol.Attribute{Key: "gift", Type: "checkbox"})
		putAttribute(r, protocol.Attribute{Key: "vip", Type: "checkbox", Subject: "contact"})
		for says, q := range map[string]protocol.Report{
			"and order is none":      {Metric: "volume", By: "attribute", Attribute: "order"},
			"and vip is none":        {Metric: "volume", Attributes: map[string][]string{"vip": {"true"}}},
			"There is no attribute":  {Metric: "volume", By: "attribute", Attribute: "weather"},
			"needs both":             {Metric: "volume", By: "attribute"},
			"cannot be filtered":     {Metric: "occupancy", Attributes: map[string][]string{"gift": {"true"}}},
			"needs 1 to 400 values":  {Metric: "volume", Attributes: map[string][]string{"gift": {}}},
			"The checkbox gift has ": {Metric: "volume", Attributes: map[string][]string{"gift": {"yes"}}},
		} {
			q.Until = 1
			a := r.As(service.Supervisor).Call("report", q)
			if a.Code() != protocol.Invalid || !strings.Contains(string(a.Body), says) {
				t.Errorf("%+v: %s", q, a.Body)
			}
		}
	})
}

func TestRepeatContacts(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		visit := func(visitor byte) string {
			conv := startWith(r, visitor, nil)
			Do[protocol.Empty](r.Visitor(visitor), "end", protocol.OfConv{Conv: conv})
			r.Pass(time.Second)
			return conv
		}
		first := visit(1)
		visit(2)
		visit(1)
		q := protocol.Report{Metric: "repeat_contacts", By: "queue", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 10}
		got := Do[protocol.ReportOK](r.As(service.Supervisor), "report", q)
		if len(got.Rows) != 1 || got.Rows[0].Count != 1 || *got.Rows[0].Of != 3 || len(got.Conversations) != 1 || got.Conversations[0].Conv != first {
			t.Errorf("%+v", got)
		}
	})
}
