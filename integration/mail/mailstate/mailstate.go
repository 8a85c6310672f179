// Package mailstate reads and changes the mailbox entity of an inbox, which has what the nodes know about its e-mail account.
package mailstate

import (
	"context"
	"strings"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/mbx"
)

// Backend runs the entities.
type Backend interface {
	Ask(actors.Ask)
	View(ctx context.Context, ref id.Ref) (event.Message, error)
}

// Reason returns a text, such as the answer of a server, as the entity can store it: short, and valid UTF-8.
func Reason(text string) string {
	return strings.ToValidUTF8(text[:min(len(text), 800)], "")
}

// Read returns the state. Errors: those of the backend.
func Read(ctx context.Context, b Backend, inbox id.ID) (*mbx.View, error) {
	found, err := b.View(ctx, id.Ref{Kind: id.Mailbox, ID: inbox})
	if err != nil {
		return nil, err
	}
	return found.(*mbx.View), nil
}

// Write sends a command and waits for its answer. Errors: *entity.Refusal, those of the backend and of the context.
func Write(ctx context.Context, b Backend, inbox id.ID, c *mbx.Command) error {
	answered := make(chan error, 1)
	b.Ask(actors.Ask{
		Target: id.Ref{Kind: id.Mailbox, ID: inbox}, By: event.System, Body: c,
		Done: func(a actors.Answer) {
			if a.Refusal != nil {
				a.Err = a.Refusal
			}
			answered <- a.Err
		},
	})
	select {
	case err := <-answered:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
