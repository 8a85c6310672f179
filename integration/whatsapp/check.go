package whatsapp

import (
	"context"
	"strconv"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/gateway/protocol"
)

// testWithin leaves time to answer the command if Meta does not answer.
const testWithin = 20 * time.Second

// Test implements channels.WhatsApp.
func (c *Channel) Test(ctx context.Context, channel *centre.Integration) (all []protocol.ChannelFinding) {
	add := func(check string, ok bool, found string, err error) {
		if err != nil {
			ok, found = false, err.Error()
		}
		all = append(all, protocol.ChannelFinding{Check: check, OK: ok, Detail: found})
	}
	if c.Paused() {
		add("phone_number", false, "", errPaused)
		return all
	}
	ctx, cancel := context.WithTimeout(ctx, testWithin)
	defer cancel()
	api := c.api(channel)
	number, err := api.PhoneNumber(ctx)
	if add("phone_number", number.Number != "", strings.TrimSpace(number.Name+" "+number.Number), err); !all[0].OK {
		return all
	}
	add("app_secret", true, "", api.CheckAppSecret(ctx, channel.GetConnector().Whatsapp.AppSecret))
	templates, err := api.Templates(ctx)
	add("templates", len(templates) > 0, strconv.Itoa(len(templates)), err)
	subscribed, err := api.Subscribed(ctx)
	add("subscription", subscribed, "", err)
	add("callback", strings.HasSuffix(number.CallbackURL, protocol.WhatsAppCallback), number.CallbackURL, nil)
	return all
}
