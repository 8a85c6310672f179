package export

import (
	"context"
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/backend"
	"parley/service/wire"
)

// relayedFrom returns the merged conversation to which a message belongs, or zero.
func relayedFrom(p *conv.Posted) id.ID {
	path := p.GetMergedFrom().GetPath()
	if len(path) > 0 {
		return id.FromBytes(path[0])
	}
	return id.FromBytes(p.GetSide().GetMergedFrom())
}

// isRelayedFromOwn reports whether a message belongs to a merged conversation of this customer.
func (c *collector) isRelayedFromOwn(p *conv.Posted) bool { return c.begun[relayedFrom(p)] }

// noteTarget remembers the conversation of another customer to which a message has gone.
func (c *collector) noteTarget(e *event.Event) {
	body, _ := e.Body.(*conv.Event)
	target := id.FromBytes(body.GetRelayed().GetNote().GetConversation())
	hasOriginal := body.GetRelayed().GetOriginal() != 0
	if !target.IsZero() && !hasOriginal && !c.begun[target] && !slices.Contains(c.targets, target) {
		c.targets = append(c.targets, target)
	}
}

// addRelayed adds this customer's messages in the conversation of another one, and nothing else.
func (c *collector) addRelayed(ctx context.Context, target id.ID) error {
	ref := id.Ref{Kind: id.Conversation, ID: target}
	v, err := view[*conv.View](ctx, c.backend, ref)
	if notFound(err) {
		return nil
	}
	if err != nil || v.ErasedAt != 0 {
		return err
	}
	may, err := c.MayRead(v)
	if err != nil || !may {
		c.data.LeftOut++
		return err
	}
	scope := wire.ScopeOf(centre.CustomerReader, v, c.config)
	scope.Original, scope.Viewer = true, c.Reader
	row := wire.RowOf(v, c.config)
	out := protocol.DataConversation{Conv: row.Conv, Number: row.Number, Kind: row.Kind}
	err = backend.EachEventOf(ctx, c.backend, ref, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		if c.isRelayedFromOwn(body.GetPosted()) {
			c.addEvent(&out, scope, e)
		}
		return true
	})
	if len(out.Messages) > 0 {
		out.StartedAt = out.Messages[0].At
		c.data.Conversations = append(c.data.Conversations, out)
	}
	return err
}
