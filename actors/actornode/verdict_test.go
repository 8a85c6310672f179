package actornode_test

import (
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/entity"
	"parley/engine/id"
)

// ignoringDone has fake identities declare that they ignore the verdict "done" on all of their effects.
func ignoringDone(o *actornode.Options) {
	o.Types[0].IgnoresDone = func(entity.Send) bool { return true }
}

// The fake entity adds a line for each verdict that it gets.
func TestAVerdictThatIsIgnored(t *testing.T) {
	bubble(t, ignoringDone, func(r *rig) {
		source, target := fakeRef(1), ref(id.Contact, 2)
		r.reply(target, "add one")
		r.reply(source, "tell %d %s add two", id.Contact, target)
		time.Sleep(2 * time.Second)
		want(t, "the source after done", r.view(source), "sent add two")
		want(t, "unfinished effects", r.metric("parley_effects"), 0)

		r.reply(source, "tell %d %s refuse", id.Contact, target)
		time.Sleep(2 * time.Second)
		want(t, "a refusal is delivered", strings.Contains(r.view(source), "verdict fake_no"), true)

		r.kill()
		want(t, "unfinished effects after a crash", r.metric("parley_effects"), 0)
		want(t, "the target", r.view(target), "one|two")
		want(t, "a command that awaits such an effect", r.ask(source, "send %d %s add three", id.Contact, target).Err, actors.ErrInternal)
	})
}
