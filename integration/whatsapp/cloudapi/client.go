// Package cloudapi speaks Meta's WhatsApp Cloud API: it reads webhooks and calls the Graph API. It knows no conversation.
package cloudapi

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync/atomic"

	"parley/internal/outgoing"
)

// maxAnswer bounds an answer in JSON, in bytes. The largest is a page of templates.
const maxAnswer = 4 << 20

// Client calls the Graph API for one business phone number. All errors of its methods are of the type *Error.
type Client struct {
	HTTP          *outgoing.Client
	URL           string // of the Graph API, with the version
	AccountID     string // of the WhatsApp Business Account, which owns the templates
	PhoneNumberID string
	AccessToken   string
}

func (c *Client) url(path string) string { return strings.TrimRight(c.URL, "/") + "/" + path }

// do sends a request with the access token, and returns the body of an answer with the status 200.
func (c *Client) do(ctx context.Context, method, url, contentType string, body []byte, limit int64) ([]byte, *Error) {
	// The transport asks for another connection only if the request has not been written to the previous one.
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GetConn: func(string) { connected.Store(false) },
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	})
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return nil, failed("The address of the Graph API is not valid.")
	}
	req.Header.Set("Authorization", "Bearer "+c.AccessToken)
	if contentType != "" {
		req.Header.Set("Content-Type", contentType)
	}
	resp, err := c.HTTP.Do(req, limit)
	if err != nil {
		return nil, networkError(err, connected.Load())
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		e := c.answerError(resp.StatusCode, answer)
		e.status = resp.StatusCode
		return nil, e
	}
	if err != nil {
		return nil, networkError(err, true)
	}
	return answer, nil
}

// call sends a request to a path of the Graph API, and decodes the answer into out.
func (c *Client) call(ctx context.Context, method, path, contentType string, body []byte, out any) *Error {
	answer, err := c.do(ctx, method, c.url(path), contentType, body, maxAnswer)
	if err == nil && json.Unmarshal(answer, out) != nil {
		return errNotGraph
	}
	return err
}

func (c *Client) get(ctx context.Context, path string, out any) error {
	return repeatable(c.call(ctx, http.MethodGet, path, "", nil, out))
}

// PhoneNumber describes a business phone number.
type PhoneNumber struct {
	Number      string
	Name        string
	CallbackURL string // to which Meta sends its webhooks; empty: the token's app has none
}

// PhoneNumber returns the client's phone number.
func (c *Client) PhoneNumber(ctx context.Context) (PhoneNumber, error) {
	var n struct {
		Number   string `json:"display_phone_number"`
		Name     string `json:"verified_name"`
		Webhooks struct {
			Number  string `json:"phone_number"`
			Account string `json:"whatsapp_business_account"`
			App     string `json:"application"`
		} `json:"webhook_configuration"`
	}
	err := c.get(ctx, c.PhoneNumberID+"?fields=display_phone_number,verified_name,webhook_configuration", &n)
	return PhoneNumber{Number: n.Number, Name: n.Name, CallbackURL: cmp.Or(n.Webhooks.Number, n.Webhooks.Account, n.Webhooks.App)}, err
}

// CheckAppSecret returns an error if Meta does not accept the secret as that of the access token's app.
func (c *Client) CheckAppSecret(ctx context.Context, appSecret string) error {
	return c.get(ctx, c.PhoneNumberID+"?appsecret_proof="+hex.EncodeToString(sign([]byte(c.AccessToken), appSecret)), &struct{}{})
}

// Subscribed reports whether any app gets the webhooks of the account.
func (c *Client) Subscribed(ctx context.Context) (bool, error) {
	var apps struct{ Data []json.RawMessage }
	err := c.get(ctx, c.AccountID+"/subscribed_apps", &apps)
	return len(apps.Data) > 0, err
}
