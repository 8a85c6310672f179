package main

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/internal/outgoing"
	"parley/internal/outgoing/outgoingtest"
)

func TestShop(t *testing.T) {
	const (
		secret   = "the secret"
		signedIn = `{"verified": true, "site_id": "u-1"}`
		byCode   = `{"email": "customer@example.org", "email_verified": true}`
		typed    = `{"email": "customer@example.org", "site_id": "u-1"}`
		lookUp   = "look_up_order"
		cancel   = "cancel_order"
	)
	// The steps run in this order, against one shop.
	steps := []struct {
		name, key, tool, order, customer string
		secret                           string // empty: the right one
		age                              time.Duration
		status                           int
		want                             string
	}{
		{"signed in", "a", lookUp, "1001", signedIn, "", 0, 200, "parcels.example.org"},
		{"verified by a code", "b", lookUp, "1001", byCode, "", 0, 200, shipped},
		{"not verified", "c", lookUp, "1001", typed, "", 0, 404, "no order"},
		{"another's order", "d", lookUp, "2001", signedIn, "", 0, 404, "no order"},
		{"cancelling another's order", "e", cancel, "2001", byCode, "", 0, 404, "no order"},
		{"no such order", "f", lookUp, "9", signedIn, "", 0, 404, "no order"},
		{"no such tool", "g", "refund", "1002", signedIn, "", 0, 404, "no such tool"},
		{"a wrong secret", "h", cancel, "1002", signedIn, "another", 0, 401, "signature"},
		{"an old signature", "h", cancel, "1002", signedIn, "", time.Hour, 401, "signature"},
		{"nothing has changed", "i", lookUp, "1002", signedIn, "", 0, 200, paid},
		{"too late", "j", cancel, "1001", signedIn, "", 0, 422, "already shipped"},
		{"cancelled", "k", cancel, "1002", signedIn, "", 0, 200, cancelled},
		{"the same key", "k", cancel, "1002", signedIn, "", 0, 200, cancelled},
		{"another key", "l", cancel, "1002", signedIn, "", 0, 422, "already cancelled"},
	}
	encode := func(secret string) string { return "whsec_" + base64.StdEncoding.EncodeToString([]byte(secret)) }
	synctest.Test(t, func(t *testing.T) {
		parley := outgoingtest.Client(t, newShop([]byte(secret), sampleOrders()))
		for _, s := range steps {
			secrets := []string{encode("the next secret"), encode(secret)}
			if s.secret != "" {
				secrets = []string{encode(s.secret)}
			}
			body := fmt.Appendf(nil, `{"type": "tool.called", "data": {"key": %q, "tool": %q,
				"arguments": {"order": %q}, "customer": %s}}`, s.key, s.tool, s.order, s.customer)
			got, err := parley.Post(t.Context(), outgoing.Signed{
				URL: "http://shop.test/", ID: s.key, Secrets: secrets, At: time.Now().Add(-s.age),
				Body: body, Limit: 1000,
			})
			if err != nil {
				t.Fatal(err)
			}
			if got.Status != s.status || !strings.Contains(string(got.Body), s.want) {
				t.Errorf("%s: got %d %s, want %d with %q", s.name, got.Status, got.Body, s.status, s.want)
			}
		}
	})
}
