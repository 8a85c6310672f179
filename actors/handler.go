package actors

import (
	"context"
	"time"

	"parley/cluster/feed"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Handler executes effects outside the engine, such as calls of a service. The kind of an effect's target selects it.
type Handler struct {
	Kind    id.Kind              // a kind that no entity has
	Command func() event.Message // an empty command
	Retry   feed.Retry

	// Do executes an effect on the node that leads its source. A *entity.Refusal is a final answer; after any other error the effect
	// is repeated. Source and seq identify the effect, because it may be executed again after a change of the leader.
	Do func(ctx context.Context, source id.Ref, seq uint64, e entity.Send) (reply event.Message, err error)

	// Delayed is called after an error of Do, with the time at which the effect is executed again. It must not block. nil = not called.
	Delayed func(source id.Ref, e entity.Send, err error, next time.Time)

	// Hurried is called for an effect that is repeated before its time, because its source has a new effect for the same target. If that
	// attempt fails, the time stays as it is. It must not block. nil = effects always wait for their time.
	Hurried func(e entity.Send)
}
