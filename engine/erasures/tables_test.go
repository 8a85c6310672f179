package erasures_test

import (
	"errors"
	"fmt"
	"testing"

	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/msg/era"
	"parley/engine/stage"
)

func (r register) tables(t *era.Tables) {
	r.do(&era.Command{Body: &era.Command_TablesWritten{TablesWritten: t}})
}

func (r register) removeTables(path string) {
	r.do(&era.Command{Body: &era.Command_TablesRemoved{TablesRemoved: &era.Tables{Path: path}}})
}

func TestReceiptsFollowTheRunsOfTables(t *testing.T) {
	r := newRegister(t)
	shared := stage.ID(1).Bytes()
	r.tables(&era.Tables{Id: shared, Path: "a:/tables"})
	r.tables(&era.Tables{Path: "laptop:/copy"})
	begunBefore := r.Now.UnixMilli()
	redacted := r.erase(1)
	want := func(when, want string) {
		t.Helper()
		receipt := erasures.ReceiptOf(r.head(), redacted.Body.(*era.Event).GetRedacted(), &redacted)
		if got := fmt.Sprint(receipt.Tables); got != want {
			t.Errorf("%s: %s, want %s", when, got, want)
		}
	}
	r.tables(&era.Tables{Id: shared, Path: "a:/tables", AsOf: begunBefore})
	r.tables(&era.Tables{Path: "s3://later"})
	want("after a run that began before", "[{laptop:/copy false} {a:/tables false}]")
	r.tables(&era.Tables{Id: shared, Path: "b:/tables", AsOf: r.Now.UnixMilli()})
	want("after a run of another host", "[{laptop:/copy false} {b:/tables true}]")
	r.tables(&era.Tables{Id: shared, Path: "b:/tables"})
	r.removeTables("laptop:/copy")
	want("during the next run", "[{b:/tables true}]")

	unknown := &era.Command{Body: &era.Command_TablesRemoved{TablesRemoved: &era.Tables{Path: "laptop:/copy"}}}
	if _, err := r.Command(event.System, unknown); !errors.Is(err, entity.ErrUnknownEntity) {
		t.Errorf("removing it again: %v", err)
	}
}

func TestACopyOfTablesDoesNotReplaceItsOriginal(t *testing.T) {
	r := newRegister(t)
	for _, path := range []string{"a:/tables", "a:/copy", "b:/tables", "s3://copy"} {
		r.tables(&era.Tables{Id: stage.ID(1).Bytes(), Path: path})
	}
	redacted := r.erase(1)
	receipt := erasures.ReceiptOf(r.head(), redacted.Body.(*era.Event).GetRedacted(), &redacted)
	if len(receipt.Tables) != 4 {
		t.Errorf("the receipt names %v", receipt.Tables)
	}
}
