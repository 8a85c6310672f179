package accounts

import (
	"context"
	"crypto/ecdh"
	"encoding/base64"
	"regexp"
	"strings"

	"parley/engine/centre"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

func (svc *Service) pushKey(_ context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.PushKeyOK, *protocol.Error) {
	if svc.Push == nil {
		return nil, protocol.NewError(protocol.PushOff)
	}
	return &protocol.PushKeyOK{Key: svc.Push.Key(backend.SecretKey(x.Backend))}, nil
}

// site matches an origin. Browsers allow subscriptions without TLS only on localhost.
var site = regexp.MustCompile(`^https?://[A-Za-z0-9.\-\[\]:]{1,280}$`)

func (svc *Service) subscribePush(_ context.Context, x *service.Exec, b *protocol.SubscribePush) (service.Plan, *protocol.Error) {
	var r service.Reader
	p256dh := readBase64(&r, "p256dh", b.P256dh)
	if _, err := ecdh.P256().NewPublicKey(p256dh); err != nil {
		r.Fail("p256dh")
	}
	s := &agt.PushSubscription{
		TokenHash: x.Caller.TokenHash, Endpoint: b.Endpoint, P256Dh: p256dh, Auth: readBase64(&r, "auth", b.Auth),
		Site: strings.Replace(b.Site, "http:", "https:", 1), Offers: b.Offers, Messages: b.Messages, KeyVersion: backend.SecretKey(x.Backend).Tag(),
	}
	switch {
	case svc.Push == nil:
		r.Err = protocol.NewError(protocol.PushOff)
	case r.Err != nil:
	case !site.MatchString(b.Site):
		r.Fail("site")
	case !svc.Push.Takes(b.Endpoint):
		r.Err = protocol.NewError(protocol.PushUnknown)
	}
	return service.Plan{Target: x.Caller.Own(), Body: &agt.Command{Body: &agt.Command_SubscribePush{SubscribePush: &agt.SubscribePush{Subscription: s}}}}, r.Err
}

func unsubscribePush(_ context.Context, x *service.Exec, _ *protocol.Empty) (service.Plan, *protocol.Error) {
	c := &agt.UnsubscribePush{TokenHash: x.Caller.TokenHash}
	return service.Plan{Target: x.Caller.Own(), Body: &agt.Command{Body: &agt.Command_UnsubscribePush{UnsubscribePush: c}}}, nil
}

// readBase64 decodes base64url with or without padding; browsers omit it.
func readBase64(r *service.Reader, field, s string) []byte {
	b, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(s, "="))
	if err != nil || len(b) == 0 {
		r.Fail(field)
	}
	return b
}

// Push has the key for subscriptions of browsers, and the check of their push service.
type Push struct {
	Key   func(centre.SecretKey) string // base64url, to subscribe with
	Takes func(endpoint string) bool    // whether this node may send requests to that push service
}
