package wire_test

import (
	"reflect"
	"strings"
	"testing"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/service/wire"
)

func TestAuditEntryNamesTheChangesOfTools(t *testing.T) {
	put := func(tools ...*centre.Tool) *cfg.Event {
		bot := &centre.Bot{Assistant: &centre.Assistant{Tools: tools}}
		i := &centre.Integration{Kind: &centre.Integration_Bot{Bot: bot}}
		return &cfg.Event{Body: &cfg.Event_IntegrationPut{IntegrationPut: i}}
	}
	long := strings.Repeat("a", 500)
	entry := &audit.Entry{
		Before: put(
			&centre.Tool{Name: "old", Description: "Is removed."},
			&centre.Tool{Name: "refund", Description: long, Changes: true, Approval: true},
		),
		After: put(
			&centre.Tool{Name: "refund", Description: long + "b", Changes: true},
			&centre.Tool{Name: "stock", Parameters: "{}", Public: true},
		),
	}
	want := []protocol.AuditChange{
		{Field: "tools", From: "old, refund", To: "refund, stock"},
		{Field: "tools.refund.description", From: long, To: long + "b"},
		{Field: "tools.refund.approval", From: true},
		{Field: "tools.stock.parameters", To: "{}"},
		{Field: "tools.stock.public", To: true},
	}
	got := wire.AuditEntry(entry, &centre.Config{}).Changes
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
