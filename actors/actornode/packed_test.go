package actornode_test

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// receiver takes the letters of merged effects one by one, as a webhook takes events. An attempt takes a second.
type receiver struct {
	sync.Mutex
	refuses         byte
	got             map[id.Ref]string
	waiting, merged int
	bodies          []weak.Pointer[textMessage]
}

func (c *receiver) locked(f func()) {
	c.Lock()
	defer c.Unlock()
	f()
}

func (c *receiver) use(o *actornode.Options) {
	o.Handlers = []actors.Handler{{Kind: id.Webhook, Do: c.do, Detached: true, Parallel: 4,
		Retry: actors.RetryPolicy{Timeout: time.Minute, First: time.Second, Most: time.Second, Deadline: time.Hour},
		Merge: func(a, b event.Message) { a.(*textMessage).text += b.(*textMessage).text },
		Waiting: func(_ id.Ref, by, merged int) {
			c.locked(func() { c.waiting, c.merged = c.waiting+by, c.merged+merged })
		},
		Command: func() event.Message {
			body := &textMessage{}
			c.locked(func() { c.bodies = append(c.bodies, weak.Make(body)) })
			return body
		}}}
}

func (c *receiver) do(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	select {
	case <-time.After(time.Second):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	c.Lock()
	defer c.Unlock()
	for body := e.Body.(*textMessage); body.text != ""; body.text = body.text[1:] {
		if body.text[0] == c.refuses {
			return nil, &actors.RetryError{Err: errors.New("refused"), After: time.Minute}
		}
		c.got[source] += body.text[:1]
	}
	return nil, nil
}

// counts returns the effects that wait, those merged into them, and the decoded bodies in memory.
func (c *receiver) counts() (n [3]int) {
	synctest.Wait()
	runtime.GC()
	c.Lock()
	defer c.Unlock()
	n[0], n[1] = c.waiting, c.merged
	for _, body := range c.bodies {
		if body.Value() != nil {
			n[2]++
		}
	}
	return n
}

func TestMergedEffectsWaitPacked(t *testing.T) {
	c := &receiver{refuses: 'c', got: map[id.Ref]string{}}
	bubble(t, c.use, func(r *rig) {
		source := func(n int) id.Ref { return inShard(1, 1000*n+1) }
		tell := func(n int, letters string) {
			for _, letter := range letters {
				r.reply(source(n), "tell %d %s %c", id.Webhook, id.Format(id.Webhook, named("crm")), letter)
			}
		}
		for n := range 40 {
			tell(n, "abcd")
		}
		want(t, "while four attempts run", c.counts(), [3]int{80, 80, 8})
		r.kill()
		time.Sleep(30 * time.Second)
		want(t, "after a restart and the refusals", c.counts(), [3]int{40, 80, 0})
		status, err := r.node.EntityStatus(r.t.Context(), source(0))
		if err != nil || len(status.Effects) != 3 || status.Effects[0].Tries != 1 || status.Effects[0].Why != "refused" {
			t.Errorf("the status has %+v: %v", status.Effects, err)
		}

		for n := range 41 {
			tell(n, "ef")
		}
		time.Sleep(3 * time.Second)
		c.locked(func() {
			want(t, "a source that is not refused", c.got[source(40)], "ef")
			c.refuses = 0
		})
		time.Sleep(30 * time.Second)
		want(t, "before the next attempt", c.counts(), [3]int{80, 120, 0})
		time.Sleep(time.Minute)
		want(t, "at the end", c.counts(), [3]int{})
		for n := range 40 {
			want(t, "received", c.got[source(n)], "abcdef")
		}
		want(t, "unfinished", r.metric("parley_effects"), 0)
		r.kill()
		want(t, "left in the log", c.counts(), [3]int{})
	})
}
