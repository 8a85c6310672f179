package main

import (
	"context"
	"strings"
	"testing"
	"time"

	"parley/client"
	"parley/gateway/protocol"
	"parley/node/tables"
)

func TestTablesPrintTheirProgressNowAndThen(t *testing.T) {
	var out strings.Builder
	var now time.Time
	progress := tablesProgress(&out, func() time.Time { return now })
	for n := range 5 {
		now = now.Add(progressEvery / 2)
		progress(tables.Result{Conversations: 100 * n, States: 10 * n, Written: n})
	}
	const want = "so far: conversations: 100 read; states: 10 read; files: 1 written\n" +
		"so far: conversations: 300 read; states: 30 read; files: 3 written\n"
	if out.String() != want {
		t.Errorf("printed:\n%swant:\n%s", &out, want)
	}
}

func TestTablesSayThatANodeIsTooOld(t *testing.T) {
	old := func(context.Context, string, any, any) error { return &client.Error{Code: protocol.UnknownCommand} }
	_, err := remoteTables(old).Lock(t.Context(), protocol.LockTables{})
	if err == nil || !strings.Contains(err.Error(), "Upgrade the centre") {
		t.Errorf("the error is %v", err)
	}
}
