package actornode_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"go.uber.org/goleak"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// acked sends messages while the disk is slow, cuts the power in between and counts the acknowledged messages that are missing
// afterwards.
func acked(t *testing.T, f entityactor.Faults) (missing int) {
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, fs: newFS(), jopt: slowCommit, opts: func(o *actornode.Options) { o.Faults = f }}
		r.start()
		defer func() { r.stop() }()
		var mu sync.Mutex
		told := map[string]bool{}
		for round := range 2 {
			for i := range 20 {
				line := fmt.Sprintf("x%d.%d", round, i)
				r.node.Ask(actors.Ask{Target: fakeRef(i % 3), By: sender, Body: newText("add %s", line), Done: func(a actors.Answer) {
					mu.Lock()
					defer mu.Unlock()
					told[line] = told[line] || a.Err == nil
				}})
				time.Sleep(time.Millisecond)
			}
			mu.Lock()
			sure := len(told)
			mu.Unlock()
			if sure == 0 {
				t.Error("nothing was acknowledged")
			}
			r.kill()
		}
		var all []string
		for n := range 3 {
			all = append(all, strings.Split(r.view(fakeRef(n)), "|")...)
		}
		for line, ok := range told {
			if ok && !strings.Contains("|"+strings.Join(all, "|")+"|", "|"+line+"|") {
				missing++
			}
		}
	})
	return missing
}

// Acknowledged messages survive crashes. With a planted fault that answers before the commit they do not, and the test detects
// that.
func TestAcknowledgedSurvives(t *testing.T) {
	want(t, "missing", acked(t, entityactor.Faults{}), 0)
	if acked(t, entityactor.Faults{AnswerBeforeGround: true}) == 0 {
		t.Error("answers before their ground were not caught")
	}
}

// doubled repeats each command with its key, before and after the answer, and counts messages that are in the log twice.
func doubled(t *testing.T, f entityactor.Faults) (twice int) {
	bubble(t, func(o *actornode.Options) { o.Faults = f }, func(r *rig) {
		for i := range 10 {
			first := r.send(fakeRef(1), key(i), "add x%d", i)
			again := r.send(fakeRef(1), key(i), "add x%d", i)
			<-first
			<-again
			<-r.send(fakeRef(1), key(i), "add x%d", i)
		}
		seen := map[string]bool{}
		for l := range strings.SplitSeq(r.view(fakeRef(1)), "|") {
			if seen[l] {
				twice++
			}
			seen[l] = true
		}
	})
	return twice
}

func TestRepeatsAreOnce(t *testing.T) {
	want(t, "doubled", doubled(t, entityactor.Faults{}), 0)
	if doubled(t, entityactor.Faults{DedupeOff: true}) == 0 {
		t.Error("dedupe off was not caught")
	}
}

// Overload is answered instead of queued: clients get busy at three quarters of a bound, while other senders are not affected.
func TestOverload(t *testing.T) {
	bubble(t, func(o *actornode.Options) { o.EntityCap, o.FlightCap = 40, 4 }, func(r *rig) {
		release := make(chan struct{})
		var once sync.Once
		r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity != fakeRef(1) {
				return pass(p)
			}
			go func() { <-release; _ = pass(p) }()
			return nil
		})
		beside := fakeRef(2)
		for n := 3; id.ShardOf(beside.Kind, beside.ID, id.DefaultShards) != id.ShardOf(id.Identity, fakeRef(1).ID, id.DefaultShards); n++ {
			beside = fakeRef(n)
		}
		r.reply(beside, "add one")
		began := time.Now()
		want(t, "before it", r.reply(beside, "add two"), "ok: 2 two")
		usual := time.Since(began)
		var answers []chan actors.Answer
		for i := range 100 {
			answers = append(answers, r.send(fakeRef(1), key(i), "add x"))
		}
		synctest.Wait()
		began = time.Now()
		want(t, "one of the same shard", r.reply(beside, "add three"), "ok: 3 three")
		if took := time.Since(began); took > usual+time.Millisecond {
			t.Errorf("another of the shard answers after %v, %v before", took, usual)
		}
		busy := 0
		for _, c := range answers {
			select {
			case a := <-c:
				if a.Err != actors.ErrBusy || a.RetryAfter <= 0 {
					t.Fatal(show(a))
				}
				busy++
			default:
			}
		}
		if busy < 60 || busy > 70 {
			t.Errorf("%d of 100 were busy", busy)
		}
		r.proxy.set(nil)
		once.Do(func() { close(release) })
		time.Sleep(time.Second)
		want(t, "lines", strings.Count(r.view(fakeRef(1)), "x"), 100-busy)
	})
}

// The log accepts no batches for a while. They wait and keep their order.
func TestLogBusy(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		full := true
		var mu sync.Mutex
		r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			mu.Lock()
			defer mu.Unlock()
			if full {
				return journal.ErrBusy
			}
			return pass(p)
		})
		first := r.send(fakeRef(1), id.ID{}, "add one")
		second := r.send(fakeRef(1), id.ID{}, "add two")
		time.Sleep(200 * time.Millisecond)
		mu.Lock()
		full = false
		mu.Unlock()
		want(t, "first", show(<-first), "ok: 1 one")
		want(t, "second", show(<-second), "ok: 2 two")
	})
}

// One batch is refused while the next one is in flight and a third one was not accepted. All are decided again in the original
// order.
func TestLogBusyBehindRefusedBatches(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		r.reply(fakeRef(1), "add zero")
		var refuse []func()
		r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			switch {
			case p.Batch.Entity != fakeRef(1):
				return pass(p)
			case len(refuse) == 2:
				return journal.ErrBusy
			}
			refuse = append(refuse, func() { p.Done(journal.Result{Outcome: journal.Refused}) })
			return nil
		})
		var answers []chan actors.Answer
		for _, text := range []string{"one", "two", "three", "four"} {
			answers = append(answers, r.send(fakeRef(1), id.ID{}, "add %s", text))
			synctest.Wait()
		}
		r.proxy.set(nil)
		for _, f := range refuse {
			f()
			synctest.Wait()
		}
		for i, text := range []string{"one", "two", "three", "four"} {
			want(t, "answer", show(<-answers[i]), fmt.Sprintf("ok: %d %s", i+2, text))
		}
	})
}

// An actor ends with a panic during a read. The end of that read is not taken for the end of the next one.
func TestReadOfAnActorThatEnded(t *testing.T) {
	breaks := func(o *actornode.Options) {
		o.Types = fakeKinds()
		for i := range o.Types {
			creates := o.Types[i].Creates
			o.Types[i].Creates = func(c event.Message) bool {
				if c.(*textMessage).text == "break" {
					panic("outside of what is guarded")
				}
				return creates(c)
			}
		}
	}
	bubble(t, breaks, func(r *rig) {
		var reads []func(error)
		r.proxy.mu.Lock()
		r.proxy.reads = func(done func(error)) { reads = append(reads, done) }
		r.proxy.mu.Unlock()
		first := r.send(fakeRef(1), id.ID{}, "refuse-unknown")
		synctest.Wait()
		want(t, "broken", r.reply(fakeRef(1), "break"), actors.ErrUnknown.Error())
		want(t, "it waited", show(<-first), actors.ErrNotHere.Error())
		synctest.Wait() // until the shard knows that the actor has ended
		second := r.send(fakeRef(1), id.ID{}, "refuse-unknown")
		synctest.Wait()
		if len(reads) != 2 {
			t.Fatalf("%d reads", len(reads))
		}
		reads[0](nil)
		synctest.Wait()
		want(t, "answered too early", len(second), 0)
		reads[1](nil)
		want(t, "its own read", show(<-second), "not_found")
		r.proxy.mu.Lock()
		r.proxy.reads = nil
		r.proxy.mu.Unlock()
	})
}

func TestDiskFull(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		r.reply(fakeRef(1), "add one")
		r.reply(fakeRef(1), "wake 2000")
		r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity.Kind == id.Shard {
				return pass(p)
			}
			return journal.ErrDiskFull
		})
		want(t, "full", r.reply(fakeRef(1), "add two"), actors.ErrDiskFull.Error())
		want(t, "still", r.reply(fakeRef(1), "add two"), actors.ErrDiskFull.Error())
		want(t, "reads go on", r.view(fakeRef(1)), r.view(fakeRef(1)))
		time.Sleep(5 * time.Second)
		r.proxy.set(nil)
		time.Sleep(2 * time.Second)
		want(t, "room again", r.reply(fakeRef(1), "add three"), "ok: 4 three")
		if v := r.view(fakeRef(1)); strings.Contains(v, "two") || !strings.Contains(v, "woke") {
			t.Errorf("view %s", v)
		}
	})
}

// The numbers that people see are unique over all entities and crashes, and have the form k x shards + shard.
func TestNumbers(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		seen := map[int]bool{}
		for i := range 90 {
			if i == 40 {
				r.kill()
			}
			var n int
			target := fakeRef(i % 5)
			r.reply(target, "number")
			v := r.view(target)
			fmt.Sscanf(v[strings.LastIndexByte(v, '|')+1:], "number %d", &n)
			if seen[n] || n == 0 || n%id.DefaultShards != int(id.ShardOf(target.Kind, target.ID, id.DefaultShards)) {
				t.Fatalf("number %d", n)
			}
			seen[n] = true
		}
	})
}

// A drain refuses new commands and completes those in progress.
func TestDrain(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		answers := []chan actors.Answer{r.send(fakeRef(1), id.ID{}, "add one"), r.send(fakeRef(2), id.ID{}, "send %d %s add two", id.Identity, fakeRef(1))}
		if err := r.node.Drain(context.Background()); err != nil {
			t.Fatal(err)
		}
		for _, c := range answers {
			if s := show(<-c); !strings.HasPrefix(s, "ok") {
				t.Error(s)
			}
		}
		want(t, "after", r.reply(fakeRef(1), "add three"), actors.ErrStopped.Error())
	})
}

func TestMetrics(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		r.reply(fakeRef(1), "add one")
		r.reply(fakeRef(1), "panic")
		all, err := r.reg.Gather()
		if err != nil {
			t.Fatal(err)
		}
		problems, err := promlint.NewWithMetricFamilies(all).Lint()
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range problems {
			t.Errorf("%s: %s", p.Metric, p.Text)
		}
	})
}
