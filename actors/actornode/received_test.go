package actornode_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

// withFakeAgents adds a kind whose received effects are not loaded.
func withFakeAgents(o *actornode.Options) {
	o.Types, o.FlightCap = append(o.Types, fakeType(id.Agent, 32)), 2
}

// deliver sends an effect of a conversation as another node does, and returns a channel for the reply.
func (r *rig) deliver(target id.Ref, conversation, seq int, text string) chan string {
	got := make(chan string, 1)
	body, _ := newText("%s", text).MarshalVT()
	r.node.Serve(actors.Request{Kind: actors.Command, Shard: id.ShardOf(target.Kind, target.ID, id.DefaultShards), Target: target, Inner: true,
		Cause: event.Source{Ref: ref(id.Conversation, conversation), Seq: uint64(seq)}, Body: body, Within: time.Minute,
		Done: func(a actors.Response) {
			reply := newText("%v %s", a.Err, a.Code)
			_ = reply.UnmarshalVT(a.Body) // without a reply, the text stays
			got <- reply.text
		}})
	return got
}

// Effects arrive in any order and several times, while batches are lost and the node crashes.
func TestEffectsAreExecutedOnce(t *testing.T) {
	for _, target := range []id.Ref{ref(id.Agent, 1), fakeRef(1)} {
		bubble(t, withFakeAgents, func(r *rig) {
			rng, first := rand.New(rand.NewPCG(1, 2)), map[string]string{}
			for round := range 4 {
				var batches atomic.Int32
				r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
					if batches.Add(1)%17 == 0 {
						p.Batch.Epoch++ // the log refuses it
					}
					return pass(p)
				})
				replies := map[chan string]string{}
				for range 150 {
					conversation, seq := rng.IntN(100+50*round), 1+rng.IntN(3)
					name := fmt.Sprint(conversation, "/", seq)
					for range 1 + rng.IntN(3) {
						replies[r.deliver(target, conversation, seq, "add "+name)] = name
					}
					time.Sleep(time.Duration(rng.IntN(2)) * time.Millisecond)
				}
				for got, name := range replies {
					reply := <-got
					if first[name] == "" {
						first[name] = reply
					}
					want(t, name, reply, first[name])
				}
				want(t, "events", strings.Count(r.view(target), "/"), len(first))
				r.kill()
			}
		})
	}
}

func TestEffectsOfRecentConversationsNeedNoLookup(t *testing.T) {
	bubble(t, withFakeAgents, func(r *rig) {
		a := ref(id.Agent, 1)
		<-r.deliver(a, 0, 1, "add first")
		r.kill()
		for n := 1; n < 200; n++ {
			<-r.deliver(a, n+20, 1, "add x")
			<-r.deliver(a, n, 2, "add x")
		}
		want(t, "lookups", r.metric("parley_effect_lookups_total"), 0)
		want(t, "the oldest", <-r.deliver(a, 0, 1, "add first"), "1 first")
		want(t, "lookups", r.metric("parley_effect_lookups_total"), 1)
	})
}

// The answer to an effect depends on an effect of its target, which is delivered only after a crash.
func TestRepeatedEffectAwaitsTheSameVerdict(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a, b := fakeRef(1), fakeRef(2)
		r.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity == b {
				return journal.ErrBusy
			}
			return pass(p)
		})
		command := fmt.Sprintf("send %d %s add x", id.Identity, b)
		for range 2 {
			r.deliver(a, 1, 1, command)
			time.Sleep(time.Second)
		}
		r.kill()
		for range 2 {
			want(t, "reply", <-r.deliver(a, 1, 1, command), "told 1 x")
		}
		want(t, "its target", r.view(b), "x")
	})
}
