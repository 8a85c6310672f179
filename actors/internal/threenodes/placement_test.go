package threenodes_test

import (
	"bytes"
	"testing"

	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// shareShards lets the nodes lead the shards in turn.
func shareShards(c *threenodes.Cluster) {
	for shard := range c.Shards() {
		c.Lead(shard, c.Nodes[int(shard)%len(c.Nodes)])
	}
	c.Nodes[0].Seed(0)
}

func TestAConversationBeginsAtItsCustomersNode(t *testing.T) {
	threenodes.Run(t, threenodes.Options{}, func(c *threenodes.Cluster) {
		shareShards(c)
		const starts = 240
		local := 0
		for contact := range starts {
			gateway := c.Nodes[contact%len(c.Nodes)]
			if c.LeaderOf(gateway.Starts(contact)) == gateway {
				local++
			}
		}
		if local < starts*8/10 { // by a hash it would be a third
			c.T.Errorf("%d of %d conversations are led by the node of their customer", local, starts)
		}
	})
}

func TestARepeatedStartFindsItsConversationWhereverTheLeadersAre(t *testing.T) {
	threenodes.Run(t, threenodes.Options{}, func(c *threenodes.Cluster) {
		shareShards(c)
		for contact := range 12 {
			ref, key, start := threenodes.ContactRef(contact), c.Key(), c.StartCommand(contact, "hello")
			pending := c.Nodes[0].Begin(ref, event.Customer(ref.ID), key, start)
			c.Lead(id.ShardOf(ref.Kind, ref.ID, c.Shards()), c.Nodes[contact%len(c.Nodes)])
			first, _ := (<-pending).Reply.(*ctc.Reply)
			again, _ := c.Nodes[1].AskKey(ref, event.Customer(ref.ID), key, start).Reply.(*ctc.Reply)
			if len(first.GetConversation()) == 0 || !bytes.Equal(first.Conversation, again.GetConversation()) {
				c.T.Errorf("contact %d has started %v, and then %v", contact, first, again)
			}
		}
	})
}
