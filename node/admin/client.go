package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"parley/node/ops"
)

// Client sends requests to a running node.
type Client struct {
	Addr  string // operations address of the node: HOST:PORT, with or without http://
	Token string // the node's ops_token; empty: none is sent
}

// direct ignores HTTP_PROXY, because the token and the data of backups must not pass a proxy.
var direct = &http.Client{Transport: &http.Transport{IdleConnTimeout: time.Minute}}

// TokenError says that a node requires another token than the client has.
type TokenError struct{ error }

// do sends a request with the token. If the node refuses the token, the response has an explanation for the operator as its body.
func (c Client) do(req *http.Request) (*http.Response, error) {
	req.Header.Set(ops.CommandHeader, "1")
	problem := "requires a token: set PARLEY_OPS_TOKEN to its ops_token, or give its configuration file with --config"
	if c.Token != "" {
		problem = "refuses the token: PARLEY_OPS_TOKEN, or ops_token in the file of --config, must be the node's ops_token"
		req.Header.Set("Authorization", "Bearer "+c.Token)
	}
	resp, err := direct.Do(req)
	if err == nil && resp.StatusCode == http.StatusUnauthorized {
		_ = resp.Body.Close()
		resp.Body = io.NopCloser(strings.NewReader("the node at " + c.Addr + " " + problem))
	}
	return resp, err
}

// Call sends a request and decodes the answer into out, unless that is nil.
func (c Client) Call(ctx context.Context, method, path string, body, out any) error {
	return c.callWithin(ctx, 10*time.Second, method, path, body, out)
}

// url returns the address of a page of the node.
func (c Client) url(path string) string {
	return "http://" + strings.TrimPrefix(c.Addr, "http://") + path
}

// callWithin is Call with another timeout than 10 s.
func (c Client) callWithin(ctx context.Context, most time.Duration, method, path string, body, out any) error {
	raw, err := json.Marshal(body)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, c.url(path), bytes.NewReader(raw))
	if err != nil {
		return fmt.Errorf("--ops %s: %w", c.Addr, err)
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := c.do(req)
	if err != nil {
		return fmt.Errorf("no node answers at %s: give the operations address of a running node with --ops: %w", c.Addr, err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(io.LimitReader(resp.Body, 16<<20))
	switch {
	case err != nil:
		return err
	case resp.StatusCode == http.StatusNotFound && strings.TrimSpace(string(text)) == "404 page not found": // net/http's own
		if path == "/cluster" { // every version that can be part of a cluster has this page
			return fmt.Errorf("the node at %s is not part of a cluster: start it with parley serve, so that other nodes can join it", c.Addr)
		}
		return fmt.Errorf("the node at %s is not part of a cluster, or its version of parley does not have this command: check with parley cluster status", c.Addr)
	case resp.StatusCode == http.StatusUnauthorized:
		return TokenError{errors.New(string(text))}
	case resp.StatusCode >= 300:
		return errors.New(strings.TrimSpace(string(text)))
	case out == nil:
		return nil
	}
	return json.Unmarshal(text, out)
}
