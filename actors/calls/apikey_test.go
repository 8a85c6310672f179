package calls_test

import (
	"slices"
	"testing"
	"time"

	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/org"
)

// Each node checks API keys in its own copy of the configuration.
func TestAllNodesKnowANewAndARevokedKeyWithinASecond(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 3}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		c.Lead(0, y)
		x.Seed(1)
		talk, key := x.Starts(1), threenodes.Named("key")
		leadOn(c, talk, z)
		everywhere := func(valid bool) func() bool {
			return func() bool {
				return !slices.ContainsFunc(c.Nodes, func(n *threenodes.Node) bool { return n.Actors.Config().APIKeys[key].Valid() != valid })
			}
		}
		post := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "On Monday."}}}

		x.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_CreateApiKey{CreateApiKey: &centre.APIKey{Id: key.Bytes(), Name: "Script", Role: centre.Role_AGENT}}})
		c.Eventually("the key is known", time.Second, everywhere(true))
		x.Must(talk, event.Program(key), post)

		x.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_RevokeApiKey{RevokeApiKey: key.Bytes()}})
		c.Eventually("the key is revoked", time.Second, everywhere(false))
		if a := x.Ask(talk, event.Program(key), post); a.Refusal == nil {
			t.Errorf("the conversation takes a message of a revoked key: %+v", a)
		}
	})
}
