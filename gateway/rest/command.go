package rest

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/actors/stages"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service"
	"parley/service/tracing"
	"parley/service/wire"
)

// exportWait limits an export, which reads each conversation of a customer from the node that leads it.
const exportWait = 2 * time.Minute

// command adds the route for a command of the table.
func (a *API) command(c *service.Command) {
	a.handle("POST /api/v1/"+c.Name, c.Name, func(w http.ResponseWriter, r *http.Request) *protocol.Error { return explained(c, a.run(c, w, r)) })
}

// explained adds the description of a field to an error that says only that its value is not allowed.
func explained(c *service.Command, err *protocol.Error) *protocol.Error {
	if err == nil || err.Code != protocol.Invalid || err.Message != err.Row().Message {
		return err
	}
	name, named := err.Details["field"].(string)
	fields := fieldsOf(c.Body)
	if i := slices.IndexFunc(fields, func(f field) bool { return f.Name == name }); i >= 0 {
		return err.Say("The value of %s (%s) is missing or not allowed.", name, strings.TrimRight(fields[i].Type+"; "+fields[i].Doc, "; ."))
	}
	if i := slices.IndexFunc(fields, func(f field) bool { return f.Name == "add" || f.Name == "add_labels" }); name == "labels" && i >= 0 {
		return err.Say("A label does not exist or cannot be set, or there are too many (%s).", fields[i].Doc)
	}
	if i := slices.IndexFunc(fields, func(f field) bool { return f.Name == "values" || f.Name == "attributes" }); named && i >= 0 {
		return err.Say("The attribute %.60s does not exist here, or its value is not allowed (%s).", name, fields[i].Doc)
	}
	return err
}

func (a *API) run(c *service.Command, w http.ResponseWriter, r *http.Request) (failure *protocol.Error) {
	wait := cmp.Or(c.Within, readWait)
	if c.Kind == service.Export {
		wait = exportWait
	}
	x, began := &service.Exec{Env: a.Env}, a.Env.Now()
	c.BeginTrace(x, began)
	traced := tracing.Request{Transport: tracing.REST, ID: w.Header().Get(requestIDHeader), Within: wait}
	traced.Traceparent, traced.Tracestate = r.Header.Get("Traceparent"), strings.Join(r.Header.Values("Tracestate"), ",")
	defer func() { c.EndTrace(x, traced, failure) }()
	defer func() {
		if cause := recover(); cause != nil {
			a.Env.Panics.Report(c.Name, cause)
			failure = service.PanicError(x.Submitted())
		}
	}()
	if c.Kind == service.Write {
		defer func() { a.writes.Observe(a.Env.Now().Sub(began).Seconds()) }()
	}
	ctx, cancel := context.WithTimeout(stages.NewContext(r.Context(), &x.Timer), wait)
	defer cancel()
	caller, err := a.caller(r.WithContext(ctx))
	if err != nil {
		return err
	}
	key, err := a.key(r, &caller)
	if err != nil {
		return err
	}
	raw, err := a.commandBody(c, &caller, w, r)
	if err != nil {
		return err
	}
	x.Caller, x.Key, x.Followed = &caller, key, a.conversationOf(ctx, &caller)
	body, err := c.Admit(x, raw)
	if err == nil {
		err = a.checkRate(c, &caller, key, r)
	}
	if err != nil {
		return err
	}
	type result struct {
		ok  any
		err *protocol.Error
	}
	done := make(chan result, 1)
	c.Run(ctx, x, body, func(ok any, err *protocol.Error) {
		reader, config := caller.Reader(), a.Env.Backend.Config()
		err = wire.Project(reader, config, err)
		if err == nil {
			ok = wire.Project(reader, config, ok)
		}
		if c.Query && err == nil {
			ok = a.encodeNow(ok)
		}
		done <- result{ok, err}
	})
	var got result
	select {
	case got = <-done:
	case <-ctx.Done():
		select {
		case got = <-done: // the test of an e-mail account lasts longer than ctx, and has answered when Run returns
		default:
			return service.Fault(ctx.Err())
		}
	}
	if file, ok := got.ok.(*service.Download); ok {
		a.attach(w, file)
	} else if got.err == nil {
		a.ok(w, got.ok)
	}
	return got.err
}

// encoded is an answer as JSON.
type encoded []byte

// encodeNow encodes the answer of a query while the query has its turn. It is written afterwards, because the client may be slow.
func (a *API) encodeNow(ok any) any {
	if file, isFile := ok.(*service.Download); isFile {
		if file.Page == nil && file.Mail == nil {
			file.Data = a.encodeNow(file.Data)
		}
		return file
	}
	var b bytes.Buffer
	a.encode(&b, ok)
	return encoded(b.Bytes())
}

// key returns the idempotency key of a request. A request without one gets a new key, so that it takes effect once although the
// node may send it to the entity several times.
func (a *API) key(r *http.Request, caller *service.Caller) (id.ID, *protocol.Error) {
	if text := r.Header.Get("Idempotency-Key"); text != "" {
		return a.Env.ParseKey(caller, text)
	}
	var random [10]byte
	if _, err := io.ReadFull(a.Rand, random[:]); err != nil {
		return id.ID{}, service.Fault(err)
	}
	return id.V7(a.Env.Now(), random), nil
}

// attach answers with a file that browsers save and do not show.
func (a *API) attach(w http.ResponseWriter, file *service.Download) {
	h := w.Header()
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": file.Name}))
	h.Set("Parley-Left-Out", strconv.Itoa(file.LeftOut))
	kind, content := "text/html; charset=utf-8", file.Page
	if file.Mail != nil {
		kind, content = "message/rfc822", file.Mail
	}
	if content == nil {
		a.ok(w, file.Data)
		return
	}
	h.Set("Content-Type", kind)
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	if _, err := w.Write(content); err != nil {
		a.Env.Logger.Debug("answer not written", "err", err)
	}
}

// commandBody reads the body of a command. Only those who may use it can send a large one.
func (a *API) commandBody(
	c *service.Command, caller *service.Caller, w http.ResponseWriter, r *http.Request,
) ([]byte, *protocol.Error) {
	if c.LargeBody != nil {
		if err := c.Check(caller); err != nil {
			return nil, err
		}
		limit, tooLarge := c.LargeBody()
		if r.ContentLength > limit {
			return nil, tooLarge
		}
		return a.body(w, r, limit)
	}
	limit := int64(a.Limits.FrameBytes())
	if c.InlineFiles && c.Check(caller) == nil {
		limit += int64(base64.StdEncoding.EncodedLen(int(a.Files.Bytes)))
	}
	return a.body(w, r, limit)
}

// body reads the body of a request, up to a limit in bytes.
func (a *API) body(w http.ResponseWriter, r *http.Request, limit int64) ([]byte, *protocol.Error) {
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &large):
		return nil, protocol.NewError(protocol.TooLarge).With("limit", limit).Say("The body of this request can have up to %d bytes.", limit)
	case err != nil:
		return nil, protocol.NewError(protocol.BadJSON)
	}
	return raw, nil
}

// checkRate applies the same rate limits as over a WebSocket.
func (a *API) checkRate(c *service.Command, caller *service.Caller, key id.ID, r *http.Request) *protocol.Error {
	addr, loopback := session.AddressOf(r.RemoteAddr)
	if loopback {
		return nil
	}
	now := a.Env.Now()
	buckets := &a.commands
	switch {
	case c.Streams || caller.IsChannel():
		buckets = &a.frequent
	case caller.IsBot():
		buckets = &a.bots
	}
	if wait, ok := buckets.Take(caller.ID, now); !ok {
		return service.TooFast(buckets.Rate).After(wait)
	}
	if c.Starts && caller.Role == service.Customer {
		if err := a.Env.MayStart(a.Starts, addr, caller.Inbox, key); err != nil {
			return err
		}
	}
	if c.Kind == service.Write && caller.Role == service.Customer {
		if wait, ok := a.Env.CustomerMessages.Take(caller.ID, key, now); !ok {
			return protocol.NewError(protocol.RateLimited).After(wait)
		}
	}
	return nil
}

// conversationOf reads a conversation for a volatile command, because there are no follows over REST.
func (a *API) conversationOf(ctx context.Context, caller *service.Caller) func(id.ID) service.FollowedConversation {
	return func(c id.ID) service.FollowedConversation {
		v, err := a.Env.Conversation(ctx, caller, c)
		if err != nil {
			return nil
		}
		return &conversation{view: v, api: a}
	}
}

type conversation struct {
	view *conv.View
	api  *API
}

// Inbox implements service.FollowedConversation.
func (t *conversation) Inbox() id.ID { return id.FromBytes(t.view.Inbox) }

// Peek implements service.FollowedConversation.
func (t *conversation) Peek() bool {
	return t.api.Env.Backend.Config().Inbox(id.FromBytes(t.view.Inbox)).GetPeek()
}

// Viewing implements service.FollowedConversation. Over REST nobody has a conversation on the screen.
func (t *conversation) Viewing(bool, id.ID) {}

// Seq implements service.FollowedConversation. Over REST no numbers are remembered, so they are read from the log.
func (t *conversation) Seq(pub uint64) (uint64, bool) { return 0, pub == 0 }

// Pub implements service.FollowedConversation.
func (t *conversation) Pub(seq uint64) (uint64, bool) { return 0, seq == 0 }
