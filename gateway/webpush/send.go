package webpush

import (
	"context"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/SherClockHolmes/webpush-go"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Limits for sending notifications.
const (
	maxSending = 64               // notifications that are being sent at the same time; others wait
	maxWaiting = 4096             // notifications that wait to be sent or repeated; further ones are dropped
	sendWithin = 10 * time.Second // timeout of one attempt
	retryFirst = time.Second      // delay before the first retry; it doubles each time
	retryLast  = time.Minute      // longest delay; if a service asks for a longer one, the notification is dropped
	maxAnswer  = 4 << 10          // bytes that are read of a push service's answer
)

// send sends a notification to a browser's push service in the background.
func (n *Notifier) send(agent id.ID, s *agt.PushSubscription, x *notification) {
	if !n.Services.Take(s.Endpoint) { // the list of services has changed since the browser subscribed
		n.metrics.sent.WithLabelValues("refused").Inc()
		return
	}
	keys := n.Backend.Config().SecretKeys
	key, valid := keys.Find(n.Backend.Derive, s.KeyVersion, n.Now())
	if !valid { // the console subscribes again when it is opened
		n.metrics.sent.WithLabelValues("gone").Inc()
		if s.KeyVersion < keys.CurrentVersion() {
			n.forget(agent, s)
		}
		return
	}
	if n.waiting.Add(1) > maxWaiting {
		n.waiting.Add(-1)
		n.metrics.sent.WithLabelValues("failed").Inc()
		return
	}
	n.done.Go(func() {
		defer n.waiting.Add(-1)
		result := n.deliver(NewKeys(key), s, x)
		n.metrics.sent.WithLabelValues(result).Inc()
		if result == "gone" {
			n.forget(agent, s)
		}
	})
}

// deliver repeats the request until the push service accepts or refuses the notification, or the notification is too late. It
// returns the result for the metric.
func (n *Notifier) deliver(keys *Keys, s *agt.PushSubscription, x *notification) string {
	result := "late"
	for retries := 0; ; retries++ {
		left := x.until.Sub(n.Now())
		if left < time.Second {
			return result
		}
		status, after, err := n.try(keys, s, x, left)
		switch {
		case status >= 200 && status < 300:
			return "sent"
		case status == http.StatusNotFound || status == http.StatusGone:
			return "gone"
		case status >= 400 && status < 500 && status != http.StatusTooManyRequests && status != http.StatusRequestTimeout:
			n.Logger.Warn("a push service refuses notifications", "service", host(s.Endpoint), "status", status)
			return "refused"
		}
		result = "failed"
		pause := max(backoff.Delay(retryFirst, 2*retryLast, retries), after)
		if pause > min(x.until.Sub(n.Now()), retryLast) {
			n.Logger.Warn("a push service does not accept notifications: check whether this node may connect to it", "service", host(s.Endpoint), "status", status, "err", err)
			return result
		}
		if !backoff.Sleep(n.ctx, pause) {
			return result
		}
	}
}

// try makes one attempt. after is the delay that the service asks for. The error does not contain the endpoint, which is a secret
// of the browser.
func (n *Notifier) try(keys *Keys, s *agt.PushSubscription, x *notification, left time.Duration) (status int, after time.Duration, err error) {
	select {
	case n.sending <- struct{}{}:
		defer func() { <-n.sending }()
	case <-n.ctx.Done():
		return 0, 0, n.ctx.Err()
	}
	ctx, cancel := context.WithTimeout(n.ctx, sendWithin)
	defer cancel()
	urgency := webpush.UrgencyNormal
	if x.offer {
		urgency = webpush.UrgencyHigh
	}
	encode := base64.RawURLEncoding.EncodeToString
	// The slice is clipped because the library appends padding to the message, and the same message is sent to several browsers.
	answer, err := webpush.SendNotificationWithContext(ctx, slices.Clip(x.body), &webpush.Subscription{
		Endpoint: s.Endpoint, Keys: webpush.Keys{Auth: encode(s.Auth), P256dh: encode(s.P256Dh)},
	}, &webpush.Options{
		HTTPClient: n.Client, Subscriber: s.Site, Topic: encode(x.topic[:]), TTL: int(left / time.Second), Urgency: urgency, RecordSize: recordSize,
		VAPIDPublicKey: keys.Public, VAPIDPrivateKey: keys.private,
	})
	if err != nil {
		if full := (*url.Error)(nil); errors.As(err, &full) {
			err = full.Err
		}
		return 0, 0, err
	}
	defer answer.Body.Close()
	_, _ = io.CopyN(io.Discard, answer.Body, maxAnswer) // allows the connection to be reused
	return answer.StatusCode, protocol.RetryAfter(answer.Header, n.Now()), nil
}

// forget removes a subscription that cannot be used any more. If that fails, it is repeated after the next
// notification.
func (n *Notifier) forget(agent id.ID, s *agt.PushSubscription) {
	n.Backend.Ask(actors.Ask{
		Target: id.Ref{Kind: id.Agent, ID: agent}, By: event.System, Done: func(actors.Answer) {},
		Body: &agt.Command{Body: &agt.Command_UnsubscribePush{UnsubscribePush: &agt.UnsubscribePush{TokenHash: s.TokenHash, Endpoint: s.Endpoint}}},
	})
}
