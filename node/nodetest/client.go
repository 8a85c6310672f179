package nodetest

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/service"
	"parley/service/wire"
)

// address is the network address of all clients.
var address = netip.MustParseAddrPort(gatewaytest.Remote).Addr()

// Client is a customer, an agent or a program. It is authenticated for each command, so a change of its role or key applies at once.
type Client struct {
	*Centre
	app          *App
	session      id.ID // zero: not connected
	authenticate func(*App) (service.Caller, *protocol.Error)
}

// WithToken returns the agent of a session token, or the program of an API token.
func (c *Centre) WithToken(token string) *Client {
	return &Client{Centre: c, app: c.App, authenticate: func(s *App) (service.Caller, *protocol.Error) {
		if strings.HasPrefix(token, service.APITokenPrefix) {
			return s.Accounts.Program(c.T.Context(), token)
		}
		return s.Auth.Token(c.T.Context(), token)
	}}
}

// SignIn returns an agent who is signed in and not connected.
func (c *Centre) SignIn(agent id.ID) *Client {
	return c.WithToken(c.Node.Token(agent, 0, 24*time.Hour))
}

// As returns the person of gatewaytest.Seed who has a role.
func (c *Centre) As(role service.Role) *Client {
	if role == service.Customer {
		return c.Visitor(1)
	}
	return c.SignIn(map[service.Role]id.ID{
		service.Agent: gatewaytest.Ana, service.Supervisor: gatewaytest.Sofia, service.Administrator: gatewaytest.Adam,
	}[role])
}

// Program creates an API key as the administrator of gatewaytest.Seed, and returns its id and its client.
func (c *Centre) Program(key protocol.CreateAPIKey) (string, *Client) {
	c.T.Helper()
	ok := Do[protocol.CreateAPIKeyOK](c.As(service.Administrator), "create_api_key", key)
	return ok.ID, c.WithToken(ok.Token)
}

// Visitor returns the anonymous customer number n of gatewaytest.Inbox.
func (c *Centre) Visitor(n byte) *Client {
	return c.VisitorOf(id.Format(id.Inbox, gatewaytest.Inbox), n)
}

// VisitorOf returns the anonymous customer number n of an inbox.
func (c *Centre) VisitorOf(inbox string, n byte) *Client {
	return &Client{Centre: c, app: c.App, authenticate: func(s *App) (service.Caller, *protocol.Error) {
		caller, err := s.Auth.Visitor(c.T.Context(), inbox, gatewaytest.Secret(n))
		if err == nil {
			err = s.Identify(&caller, gatewaytest.Secret(n), address)
		}
		return caller, err
	}}
}

// At returns the same client at another node.
func (c *Client) At(s *App) *Client {
	moved := *c
	moved.app = s
	return &moved
}

// Call runs a command with a new idempotency key. A body of type []byte is used as JSON.
func (c *Client) Call(cmd string, body any) Answer {
	c.T.Helper()
	return c.CallKey("", cmd, body)
}

// CallKey runs a command with an idempotency key, or with a new one if key is empty. A connected client also waits for the command's effects.
func (c *Client) CallKey(key, cmd string, body any) Answer {
	c.T.Helper()
	command := c.app.Table.Find(cmd)
	if command == nil || command.Kind == service.Session || command.Kind == service.Volatile {
		c.T.Fatalf("%s is unknown, or needs a gateway", cmd)
	}
	raw, isJSON := body.([]byte)
	if !isJSON {
		raw = c.encode(body)
	}
	ok, err := c.run(command, cmp.Or(key, c.Key()), raw)
	if !c.session.IsZero() {
		synctest.Wait()
	}
	if err != nil {
		return Answer{Error: err, Body: c.encode(err)}
	}
	file, isFile := ok.(*service.Download)
	if isFile {
		ok = file.Data
	}
	a := Answer{File: file, Body: c.encode(ok)}
	if ok != nil { // a page or an e-mail is no JSON
		if err := openapitest.Command(cmd, raw, a.Body); err != nil {
			c.T.Errorf("%s: %v", cmd, err)
		}
	}
	return a
}

func (c *Client) run(command *service.Command, key string, raw []byte) (any, *protocol.Error) {
	caller, err := c.authenticate(c.app)
	if err != nil {
		return nil, err
	}
	caller.Session, caller.Address = c.session, address
	x := &service.Exec{Env: c.app.Env, Caller: &caller}
	if x.Key, err = x.ParseKey(&caller, key); err != nil {
		return nil, err
	}
	body, err := command.Admit(x, raw)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(c.T.Context(), cmp.Or(command.Within, 5*time.Second))
	defer cancel()
	ok, err := command.Await(ctx, x, body)
	reader, config := caller.Reader(), x.Backend.Config()
	if err != nil {
		return nil, wire.Project(reader, config, err)
	}
	return wire.Project(reader, config, ok), nil
}

func (c *Client) encode(v any) []byte {
	var b bytes.Buffer
	c.NoError(protocol.WriteJSON(&b, v))
	return b.Bytes()
}

// Row reads a conversation.
func (c *Client) Row(conv string) protocol.Row {
	c.T.Helper()
	return Do[protocol.RowOK](c, "view", protocol.OfConv{Conv: conv}).Row
}

// Answer is the result of a command.
type Answer struct {
	Error *protocol.Error   // nil: the command has succeeded
	Body  []byte            // the result or the error as JSON
	File  *service.Download // of an export
}

// String returns the body.
func (a Answer) String() string { return string(a.Body) }

// Code returns the code of the error, or "" after a success.
func (a Answer) Code() string { return cmp.Or(a.Error, &protocol.Error{}).Code }

// Detail returns a detail of the error, or nil.
func (a Answer) Detail(name string) any { return cmp.Or(a.Error, &protocol.Error{}).Details[name] }

// Must decodes the answer of a command that has to succeed.
func Must[T any](t *testing.T, a Answer) (ok T) {
	t.Helper()
	if a.Error != nil {
		t.Fatal(a)
	}
	if err := json.Unmarshal(a.Body, &ok); err != nil {
		t.Fatal(err)
	}
	return ok
}

// Do runs a command that has to succeed, and returns its result.
func Do[T any](c *Client, cmd string, body any) T {
	c.T.Helper()
	return Must[T](c.T, c.Call(cmd, body))
}
