package people

import (
	"context"
	"time"

	"parley/gateway/protocol"
)

// viewingEvery is how often a page repeats which conversation it shows, before the time is compressed.
const viewingEvery = 25 * time.Second

// keptCard is the subscription to the customer's card of an open conversation.
type keptCard struct {
	subs   []protocol.Subscribe
	losses int64 // of the connection, before it was subscribed
}

// The methods in this file send what an agent's page adds to the agent's actions. They do nothing for an agent without a console.

// accepted reads what the card of an offer shows, and opens the conversation.
func (c *Console) accepted(ctx context.Context, conv, contact string) {
	if c != nil {
		c.ask(ctx, request("card", object{"contact": contact}))
		c.show(ctx, conv, contact)
	}
}

// show opens a conversation, unless the page shows it already.
func (c *Console) show(ctx context.Context, conv, contact string) {
	if c == nil {
		return
	}
	c.page.Lock()
	defer c.page.Unlock()
	if c.page.conv == conv {
		return
	}
	if c.page.conv == "" {
		c.page.viewing = time.AfterFunc(c.viewingEvery, func() { c.repeatViewing(ctx) })
	} else {
		c.conn.Tell("viewing", object{"conv": c.page.conv, "on": false})
		c.page.viewing.Reset(c.viewingEvery)
	}
	requests := append(c.unsubscribe(c.page.pane), request("viewing", object{"conv": conv, "on": true}))
	if c.page.opened {
		requests = append(requests, request("close", object{"conv": c.page.conv}))
	}
	if _, kept := c.page.cards[conv]; !kept {
		card := keptCard{c.number(cardSubscription(contact)), c.losses.Load()}
		c.page.cards[conv], requests = card, append(requests, subscribe(card.subs)...)
	}
	c.page.conv, c.page.opened, c.page.pane = conv, false, nil
	c.ask(ctx, requests...)
}

func (c *Console) repeatViewing(ctx context.Context) {
	c.page.Lock()
	defer c.page.Unlock()
	if ctx.Err() == nil {
		c.page.viewing.Reset(c.viewingEvery)
		// As in the console, a refusal is ignored: the conversation may have ended.
		_ = c.group.Command(ctx, c.conn, "viewing", object{"conv": c.page.conv, "on": true})
	}
}

// ended follows the end of one of the agent's conversations.
func (c *Console) ended(ctx context.Context, conv string) {
	if c == nil {
		return
	}
	c.page.Lock()
	defer c.page.Unlock()
	card, kept := c.page.cards[conv]
	delete(c.page.cards, conv)
	if c.page.conv == conv { // it stays on the page
		c.page.opened, c.page.pane = true, card.subs
		c.ask(ctx, request("open", object{"conv": conv}))
	} else if kept {
		c.ask(ctx, c.unsubscribe(card.subs)...)
	}
	if !c.page.hasEnded {
		added := c.number(endedSubscription(c.id))
		c.page.hasEnded, c.page.shell = true, append(c.page.shell, added...)
		c.ask(ctx, subscribe(added)...)
	}
}
