package moving_test

import (
	"testing"

	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestAnImportLeavesOutUnusableSitesAndAllowsNoFurtherOnes(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(recordList{{Settings: `
inboxes:
  - {name: One, style: live, queue: Support, origins: ["https://*.shop.example"]}
  - {name: Two, style: live, queue: Support, origins: ["https://*.shop.example", "https://shop.example"]}
`}}, `"https://*.shop.example" of the inbox "One" matches no page`)
		got := map[string][]string{}
		for _, inbox := range ask[protocol.ConfigOK](r, "config", object{}).Inboxes {
			got[inbox.Name] = inbox.Origins
		}
		equal(t, got["One"], []string{"https://site.invalid"})
		equal(t, got["Two"], []string{"https://shop.example"})
	})
}
