package node

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/node/admin"
)

func TestTheServicesHaveTheHostOfEachToolOnce(t *testing.T) {
	assistant := &centre.Assistant{Url: "https://model.test/v1", Tools: []*centre.Tool{
		{Url: "https://shop:hunter2@shop.test/orders?key=1"}, {Url: "https://shop.test/refunds"},
	}}
	bot := &centre.Integration{Kind: &centre.Integration_Bot{Bot: &centre.Bot{Assistant: assistant}}}
	got := services(&centre.Config{Integrations: map[id.ID]*centre.Integration{{1}: bot}})
	want := []admin.Service{
		{Kind: "model", Scheme: "https", Host: "model.test"},
		{Kind: "tool", Scheme: "https", Host: "shop.test"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}
