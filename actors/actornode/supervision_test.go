package actornode_test

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/id"
)

func TestAShardThatKeepsPanickingIsLoggedAndPauses(t *testing.T) {
	var log strings.Builder
	logged := func(o *actornode.Options) {
		o.Logger = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelError}))
	}
	bubble(t, logged, func(r *rig) {
		entity := fakeRef(1)
		shard := id.ShardOf(entity.Kind, entity.ID, r.node.Shards())
		pause := func() time.Duration {
			r.node.Panics(shard, func(error) {})
			synctest.Wait()
			began := time.Now()
			r.reply(entity, "add text")
			return time.Since(began).Round(100 * time.Millisecond)
		}
		for _, ms := range []time.Duration{0, 100, 200, 400} {
			want(t, "the pause", pause(), ms*time.Millisecond)
		}
		time.Sleep(time.Minute)
		want(t, "the pause after a calm minute", pause(), 0)
		for _, text := range []string{"a shard's actor has failed", `err="the answer"`, "(*Node).Panics"} {
			if strings.Count(log.String(), text) != 5 {
				t.Errorf("the log does not have %q for each of five panics:\n%s", text, log.String())
			}
		}
	})
}

func TestAPanicDoesNotUndoTheEndOfAShard(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		entity := fakeRef(1)
		r.reply(entity, "add text") // the shard's actor waits for this child before it stops
		ask := r.node.PanicsWhileItEnds(id.ShardOf(entity.Kind, entity.ID, r.node.Shards()))
		synctest.Wait()
		if err := ask(); !errors.Is(err, actors.ErrNotHere) {
			t.Errorf("the actor answers with %v after its end", err)
		}
	})
}
