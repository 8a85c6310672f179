package wire_test

import (
	"testing"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/service/wire"
)

// Whoever replies by e-mail to the closed conversation of a signed-in customer begins a new one of that customer. So does whoever writes from
// an address that was imported with the customer.
func TestF88OnlyAChatIsVerified(t *testing.T) {
	card := &ctc.View{Id: id.ID{1: 9}.Bytes(), Verified: true, SiteId: "u-1", Email: "anna@example.org", EmailProven: true}
	for channel, want := range map[conv.Channel]bool{
		conv.Channel_CHANNEL_UNSET: true, conv.Channel_WEB: true, conv.Channel_EMAIL: false, conv.Channel_API: false, conv.Channel_WHATSAPP: false,
	} {
		c := wire.PanelCustomer(&conv.View{Contact: card.Id, Channel: channel, Verified: true}, card)
		if c.Verified != want || c.EmailVerified != want || (c.SiteID != "") != want {
			t.Errorf("%v: %+v", channel, c)
		}
	}
}
