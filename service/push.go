package service

import (
	"context"
	"crypto/ecdh"
	"encoding/base64"
	"regexp"
	"strings"

	"parley/engine/msg/agt"
	"parley/gateway/protocol"
)

func pushKey(_ context.Context, x *Exec, _ *protocol.Empty) (*protocol.PushKeyOK, *protocol.Error) {
	if x.Push == nil {
		return nil, protocol.NewError(protocol.PushOff)
	}
	return &protocol.PushKeyOK{Key: x.Push.Key}, nil
}

// site matches an origin. Browsers allow subscriptions without TLS only on localhost.
var site = regexp.MustCompile(`^https?://[A-Za-z0-9.\-\[\]:]{1,280}$`)

func subscribePush(_ context.Context, x *Exec, b *protocol.SubscribePush) (plan, *protocol.Error) {
	var r reader
	p256dh := r.base64("p256dh", b.P256dh)
	if _, err := ecdh.P256().NewPublicKey(p256dh); err != nil {
		r.fail("p256dh")
	}
	s := &agt.PushSubscription{
		TokenHash: x.Caller.TokenHash, Endpoint: b.Endpoint, P256Dh: p256dh, Auth: r.base64("auth", b.Auth),
		Site: strings.Replace(b.Site, "http:", "https:", 1), Offers: b.Offers, Messages: b.Messages,
	}
	switch {
	case x.Push == nil:
		r.err = protocol.NewError(protocol.PushOff)
	case r.err != nil:
	case !site.MatchString(b.Site):
		r.fail("site")
	case !x.Push.Takes(b.Endpoint):
		r.err = protocol.NewError(protocol.PushUnknown)
	}
	return plan{target: x.Caller.Own(), body: &agt.Command{Body: &agt.Command_SubscribePush{SubscribePush: &agt.SubscribePush{Subscription: s}}}}, r.err
}

func unsubscribePush(_ context.Context, x *Exec, _ *protocol.Empty) (plan, *protocol.Error) {
	c := &agt.UnsubscribePush{TokenHash: x.Caller.TokenHash}
	return plan{target: x.Caller.Own(), body: &agt.Command{Body: &agt.Command_UnsubscribePush{UnsubscribePush: c}}}, nil
}

// base64 decodes base64url with or without padding; browsers omit it.
func (r *reader) base64(field, s string) []byte {
	b, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(s, "="))
	if err != nil || len(b) == 0 {
		r.fail(field)
	}
	return b
}
