package history

import (
	"context"
	"fmt"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

const noteText = "Checked the order and the address."

// Annotate writes so many notes, into the conversations on the first page of those that have not ended. A server that is killed next has a log to
// replay and indexes that are not on disk.
func (h Scenario) Annotate(ctx context.Context, notes int) error {
	conn, err := client.Dial(ctx, h.URL, protocol.Hello{Role: "agent", Token: h.Token}, nil, func(client.Frame) {})
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	defer conn.Close()
	list := listOn(ctx, conn)
	if err := h.complete(ctx, list); err != nil {
		return err
	}
	page, err := list(protocol.List{Ended: new(false)})
	if err != nil || len(page.Rows) == 0 { // a few conversations have no open one among them
		return err
	}
	supervisor := fixture.API{Gateways: []string{h.URL}, Token: h.Token}
	return measure.ForAll("writing notes", notes, h.Progress, func(i int) error {
		note := protocol.Send{Conv: page.Rows[i%len(page.Rows)].Conv, Text: noteText}
		return supervisor.Do(ctx, "note", note, nil)
	})
}
