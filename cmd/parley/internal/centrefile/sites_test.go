package centrefile_test

import (
	"context"
	"fmt"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/actors/actornode"
	"parley/demo"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/node/nodetest"
)

func TestAnAllowedSiteThatMatchesNoPageIsRefusedUnlessItIsStored(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		const stored = `"https://*.shop.example"`
		r := newRig(t, func(ctx context.Context, n *actornode.Node) error {
			if err := gatewaytest.Seed(ctx, n); err != nil {
				return err
			}
			inbox := proto.CloneOf(n.Config().Inbox(gatewaytest.Inbox))
			inbox.Origins = []string{"https://*.shop.example"} // as release 0.6.0 has accepted it
			return demo.Configure(ctx, n, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		})
		exported := r.export()
		for entry, want := range map[string]string{
			"https://*.other.example":   "has a wildcard. List each site",
			"https://bücher.example":    "Write it as https://xn--bcher-kva.example.",
			"https://shop.example/cart": "Write it as https://shop.example.",
			"shop.example":              "Write it as https://shop.example.",
			"https://my_shop.example":   "a host of letters, digits, hyphens and dots",
		} {
			_, err := r.tryPlan(r.api, edit(t, exported, stored, fmt.Sprintf("%s, %q", stored, entry)))
			contains(t, fmt.Sprint(err), entry, want)
		}
		r.apply(edit(t, exported, stored, stored+`, "https://de.shop.example"`))
		contains(t, r.export(), stored+`, "https://de.shop.example"`)
	})
}
