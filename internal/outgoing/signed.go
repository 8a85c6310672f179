package outgoing

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"parley/internal/backoff"
)

// Signed is a POST of JSON that is signed as Standard Webhooks prescribes.
type Signed struct {
	URL     string
	ID      string   // the same in every attempt; it has no dot
	Secrets []string // whsec_…; the request has a signature for each
	At      time.Time
	Body    []byte
	Limit   int64 // bytes of the answer that are read
}

// Answer is what the receiver of a request has said.
type Answer struct {
	Status     int
	Body       []byte
	BodyErr    error         // why Body is not complete, such as ErrTooLarge
	RetryAfter time.Duration // 0 = not given
}

// OK reports whether the receiver has accepted the request.
func (a *Answer) OK() bool { return a.Status >= 200 && a.Status < 300 }

// Post sends a signed request. An answer with any status is no error.
func (c *Client) Post(ctx context.Context, s Signed) (*Answer, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.URL, bytes.NewReader(s.Body))
	if err != nil {
		return nil, withoutURL(err)
	}
	at := strconv.FormatInt(s.At.Unix(), 10)
	signatures := make([]string, len(s.Secrets))
	for i, secret := range s.Secrets {
		key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
		if err != nil {
			return nil, fmt.Errorf("outgoing: the secret is not Base64: %w", err)
		}
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(s.ID + "." + at + "."))
		mac.Write(s.Body)
		signatures[i] = "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
	}
	req.Header = http.Header{
		"Content-Type": {"application/json"}, "User-Agent": {c.opts.UserAgent},
		"Webhook-Id": {s.ID}, "Webhook-Timestamp": {at}, "Webhook-Signature": {strings.Join(signatures, " ")},
	}
	resp, err := c.Do(req, s.Limit)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	a := &Answer{Status: resp.StatusCode, RetryAfter: backoff.RetryAfter(resp.Header, s.At)}
	a.Body, a.BodyErr = io.ReadAll(resp.Body)
	return a, nil
}
