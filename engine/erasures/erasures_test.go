package erasures_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/msg/era"
	"parley/engine/stage"
)

type register struct {
	*stage.Stage
	t *testing.T
}

func newRegister(t *testing.T) register {
	return register{stage.New(erasures.Type(), erasures.Register, &centre.Config{}), t}
}

// do returns the number of effects.
func (r register) do(c *era.Command) int {
	r.t.Helper()
	r.Advance(time.Second)
	out, err := r.Command(event.System, c)
	if err == nil {
		err = r.Check()
	}
	if err != nil {
		r.t.Fatal(err)
	}
	return len(out.Effects)
}

func (r register) record(n uint64) (e *era.Erasure, effects int) {
	e = &era.Erasure{Conversation: stage.ID(n).Bytes(), At: r.Now.UnixMilli(), Since: r.Now.Add(-time.Minute).UnixMilli()}
	return e, r.do(&era.Command{Body: &era.Command_Record{Record: e}})
}

// erase records an erasure, and returns the event with which it is redacted.
func (r register) erase(n uint64) event.Event {
	e, _ := r.record(n)
	r.do(&era.Command{Body: &era.Command_Redacted{Redacted: &era.Redacted{Erasures: []*era.Erasure{e}}}})
	return r.Log[len(r.Log)-1]
}

func (r register) head() *era.Head { return r.Machine.(*erasures.State).View().Head }

// check reports the nodes, whose names are letters.
func (r register) check(done, waiting string) {
	nodes := func(names string) (all []*era.Node) {
		for _, name := range names {
			all = append(all, &era.Node{Id: stage.ID(uint64(name)).Bytes(), Name: string(name)})
		}
		return all
	}
	r.do(&era.Command{Body: &era.Command_Checked{Checked: &era.Checked{Seq: r.head().Redacted, Done: nodes(done), Waiting: nodes(waiting)}}})
}

func (r register) backup(name string) {
	r.do(&era.Command{Body: &era.Command_BackupMade{BackupMade: &era.Backup{Name: name, At: r.Now.Add(time.Second).UnixMilli()}}})
}

func (r register) want(redacted event.Event, want string) {
	r.t.Helper()
	receipt := erasures.ReceiptOf(r.head(), redacted.Body.(*era.Event).GetRedacted(), &redacted)
	var backups []string
	for _, b := range receipt.Backups {
		backups = append(backups, b.Name)
	}
	if got := fmt.Sprintf("done %v, waiting %v, lost %v, backups %v", receipt.Done, receipt.Waiting, receipt.Lost, backups); got != want {
		r.t.Errorf("%s, want %s", got, want)
	}
}

func TestReceiptsFollowNodesAndBackups(t *testing.T) {
	r := newRegister(t)
	r.backup("before the conversation")
	r.Advance(time.Hour)
	r.backup("monday")
	first := r.erase(1)
	r.backup("tuesday")
	r.want(first, "done false, waiting [], lost [], backups [monday]")
	r.check("a", "bc")
	r.want(first, "done false, waiting [b c], lost [], backups [monday]")
	r.check("bc", "a") // a is down, and has finished before
	r.want(first, "done true, waiting [], lost [], backups [monday]")

	second := r.erase(2)
	r.check("ab", "c")
	r.do(&era.Command{Body: &era.Command_BackupDestroyed{BackupDestroyed: &era.Backup{Name: "monday"}}})
	r.check("ab", "d") // d has replaced c
	r.want(first, "done true, waiting [], lost [], backups []")
	r.want(second, "done true, waiting [], lost [c], backups [tuesday]")

	third := r.erase(3)
	r.want(third, "done false, waiting [a b d], lost [], backups [tuesday]")
	r.check("abd", "")
	r.want(third, "done true, waiting [], lost [], backups [tuesday]")
	r.record(4)
	r.tables(&era.Tables{Id: stage.ID(1).Bytes(), Path: "s3://bi/parley", AsOf: r.Now.UnixMilli()})
	r.removeTables("s3://bi/parley")
	r.Golden(t, "erasures")
}

func storedLog(name string, from, until int64) *era.Command {
	return &era.Command{Body: &era.Command_BackupMade{BackupMade: &era.Backup{Name: name, Log: true, At: from, Until: until}}}
}

func TestReceiptsListAStoredLogWhileItHasTheTimeOfTheData(t *testing.T) {
	const lists = "done false, waiting [], lost [], backups "
	r := newRegister(t)
	r.do(storedLog("log", r.Now.UnixMilli(), 0))
	r.backup("monday")
	r.Advance(time.Hour)
	first := r.erase(1) // it was begun after the backup
	r.want(first, lists+"[log]")

	r.backup("tuesday")
	from := r.Now.UnixMilli()
	r.do(storedLog("log", from, 0)) // pruned
	second := r.erase(2)
	r.want(first, lists+"[]")
	r.want(second, lists+"[tuesday log]")

	events := len(r.Log)
	if r.do(storedLog("log", from, 0)); len(r.Log) != events {
		t.Error("the same times were recorded again, which would be written to the log")
	}
	destroy := &era.Command{Body: &era.Command_BackupDestroyed{BackupDestroyed: &era.Backup{Name: "log"}}}
	if _, err := r.Command(event.System, destroy); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("destroying a log that is being written: %v", err)
	}

	r.do(storedLog("log", from, r.Now.UnixMilli())) // closed
	r.Advance(time.Hour)
	r.want(r.erase(3), lists+"[]")
	r.want(second, lists+"[tuesday log]")
	r.do(destroy)
	r.want(second, lists+"[tuesday]")
}

func TestBackupsDoNotPushAStoredLogOutOfTheRegister(t *testing.T) {
	r := newRegister(t)
	r.do(storedLog("log", r.Now.UnixMilli(), 0))
	for i := range 401 {
		r.backup(fmt.Sprint(i))
	}
	if all := r.head().Backups; len(all) != 401 || all[0].Name != "log" || all[1].Name != "1" {
		t.Errorf("%d records, which begin with %v", len(all), all[:2])
	}
}

func TestAStoredLogNeedsItsClusterVersion(t *testing.T) {
	_, err := erasures.New().Decide(entity.Input{By: event.System, Body: storedLog("log", 1, 0)}, &entity.Env{ClusterVersion: erasures.LogsSince - 1})
	if !errors.Is(err, entity.ErrClusterVersion) {
		t.Error(err)
	}
}

func TestOneEffectCompletesAllOpenErasures(t *testing.T) {
	r := newRegister(t)
	r.erase(1)
	r.check("a", "b")
	e, effects := r.record(2)
	if effects != 0 {
		t.Error("an effect while a node has not finished")
	}
	r.do(&era.Command{Body: &era.Command_Redacted{Redacted: &era.Redacted{Erasures: []*era.Erasure{e}}}})
	r.check("ab", "")
	if _, effects := r.record(3); effects != 1 {
		t.Errorf("%d effects after all was complete", effects)
	}
}
