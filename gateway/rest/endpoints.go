package rest

import (
	"cmp"
	"context"
	"io"
	"mime/multipart"
	"net/http"
	"reflect"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/files"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service"
	"parley/service/wire"
)

// inboxPath is requested by the loader script from the sites that embed it.
const inboxPath = "/api/v1/inbox/"

// signWait limits the duration of a sign-in. It may have to wait, because only a few passwords are checked at the same time.
const signWait = 15 * time.Second

// addOtherRoutes adds the routes that are not commands: sign-in, files, and the inbox for the loader script.
func (a *API) addOtherRoutes() {
	a.operation(a.plain(sessionTag, "login", http.MethodPost, "/api/v1/login", "Sign in with a password.",
		reflect.TypeFor[protocol.Login](), reflect.TypeFor[protocol.TokenOK]()), a.login)
	a.operation(a.plain(sessionTag, "redeem", http.MethodPost, "/api/v1/redeem", "Sign in with a one-time link.",
		reflect.TypeFor[protocol.Redeem](), reflect.TypeFor[protocol.TokenOK]()), a.redeem)
	a.addSignInRoutes()
	a.operation(a.plain(tagOf(service.DisplayManage), "display", http.MethodPost, displayPath, "The figures of some queues, for a wall display with a link.",
		reflect.TypeFor[protocol.Display](), reflect.TypeFor[protocol.DisplayOK]()), a.display)
	a.handle("GET "+displayPath, "display_socket", a.displaySocket)
	a.operation(a.upload(), a.put)
	a.operation(a.download(), a.get)
	inbox := a.plain(customerTag, "inbox", http.MethodGet, inboxPath+"{inbox}", "An entry point, for the loader. No sign-in.", nil, reflect.TypeFor[protocol.Inbox]())
	inbox.Parameters = []*huma.Param{path("inbox", "inb_…")}
	a.operation(inbox, a.inbox)
}

// network returns the caller's address, by which failed sign-ins are counted. It is empty for a loopback address.
func network(r *http.Request) string {
	addr, loopback := session.AddressOf(r.RemoteAddr)
	if loopback {
		return ""
	}
	return addr.String()
}

func (a *API) login(w http.ResponseWriter, r *http.Request) *protocol.Error {
	var b protocol.Login
	if err := a.read(w, r, &b); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(r.Context(), signWait)
	defer cancel()
	ok, err := a.Auth.Login(ctx, network(r), &b)
	if err == nil {
		a.ok(w, ok)
	}
	return err
}

func (a *API) redeem(w http.ResponseWriter, r *http.Request) *protocol.Error {
	var b protocol.Redeem
	if err := a.read(w, r, &b); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(r.Context(), readWait)
	defer cancel()
	ok, err := a.Auth.Redeem(ctx, network(r), b.Link)
	if err == nil {
		a.ok(w, ok)
	}
	return err
}

func (a *API) read(w http.ResponseWriter, r *http.Request, v any) *protocol.Error {
	raw, err := a.body(w, r, int64(a.Limits.FrameBytes()))
	if err != nil {
		return err
	}
	if err := protocol.Decode(raw, v); err != nil {
		return service.Unreadable(err)
	}
	return nil
}

// formRoom is the number of bytes that a form may use in addition to its file.
const formRoom = 64 << 10

// put stores a file. In the form, conv must precede the file, so that nothing is stored for callers who have no access to the
// conversation.
func (a *API) put(w http.ResponseWriter, r *http.Request) *protocol.Error {
	caller, err := a.caller(r)
	if err == nil {
		err = caller.MayUpload()
	}
	if err != nil {
		return err
	}
	if addr, loopback := session.AddressOf(r.RemoteAddr); !loopback && addr.IsValid() {
		if wait, ok := a.commands.Take(caller.ID, a.Env.Now()); !ok {
			return protocol.NewError(protocol.RateLimited).After(wait)
		}
	}
	r.Body = http.MaxBytesReader(w, r.Body, a.Files.Bytes+formRoom)
	form, bad := r.MultipartReader()
	if bad != nil {
		return protocol.NewError(protocol.Invalid).With("field", "form")
	}
	c, err := a.formConv(r.Context(), form, &caller)
	if err != nil {
		return err
	}
	part, bad := form.NextPart()
	if bad != nil || part.FormName() != "file" {
		return protocol.NewError(protocol.Invalid).With("field", "file")
	}
	file, err := a.Files.Put(r.Context(), files.Upload{Conv: c, By: caller.Author(), Address: network(r), Name: part.FileName(), Size: r.ContentLength, Content: part})
	if err == nil {
		a.ok(w, protocol.FileOK{File: file})
	}
	return err
}

func (a *API) formConv(ctx context.Context, form *multipart.Reader, caller *service.Caller) (id.ID, *protocol.Error) {
	part, err := form.NextPart()
	if err != nil || part.FormName() != "conv" {
		return id.ID{}, protocol.NewError(protocol.Invalid).With("field", "conv")
	}
	name, err := io.ReadAll(io.LimitReader(part, 64))
	if err != nil {
		return id.ID{}, protocol.NewError(protocol.Invalid).With("field", "conv")
	}
	v, bad := a.participant(ctx, string(name), caller)
	if bad != nil {
		return id.ID{}, bad
	}
	return id.FromBytes(v.Id), nil
}

// participant returns a conversation that the caller may read. The caller may also read the files of its messages.
func (a *API) participant(ctx context.Context, name string, caller *service.Caller) (*conv.View, *protocol.Error) {
	c, bad := id.Parse(id.Conversation, name)
	if bad != nil {
		return nil, protocol.NewError(protocol.Invalid).With("field", "conv")
	}
	ctx, cancel := context.WithTimeout(ctx, readWait)
	defer cancel()
	return a.Env.Conversation(ctx, caller, c)
}

// get serves a file. The headers prevent browsers from guessing its type and from running its content.
func (a *API) get(w http.ResponseWriter, r *http.Request) *protocol.Error {
	caller, err := a.caller(r)
	if err == nil && caller.IsChannel() {
		c, _ := id.Parse(id.Conversation, r.PathValue("conv"))
		ctx, cancel := context.WithTimeout(r.Context(), readWait)
		defer cancel()
		caller, err = a.Env.ChannelCustomer(ctx, &caller, c)
	}
	if err == nil {
		err = caller.Needs(service.ConversationRead)
	}
	if err != nil {
		return err
	}
	v, err := a.participant(r.Context(), r.PathValue("conv"), &caller)
	if err != nil {
		return err
	}
	hash, ok := files.ParseHash(r.PathValue("hash"))
	if !ok {
		return protocol.NewError(protocol.Invalid).With("field", "hash")
	}
	f, kind, err := a.Files.Open(r.Context(), caller.Author(), v, hash)
	if err != nil && err.Code == protocol.NotFound && caller.Role != service.Customer {
		source, failed := a.Env.SourceWithFile(r.Context(), &caller, v, hash[:])
		if source == nil {
			return cmp.Or(failed, err)
		}
		f, kind, err = a.Files.Open(r.Context(), caller.Author(), source, hash)
	}
	if err != nil {
		return err
	}
	defer f.Close()
	h := w.Header()
	h.Set("Content-Type", kind.String())
	h.Set("Content-Disposition", files.Disposition(kind, r.PathValue("hash")))
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cache-Control", "private, max-age=31536000, immutable")
	h.Add("Vary", "Authorization")
	http.ServeContent(w, r, "", time.Time{}, f)
	return nil
}

// inbox returns the description of an inbox for the loader script on sites that may embed it.
func (a *API) inbox(w http.ResponseWriter, r *http.Request) *protocol.Error {
	i, bad := id.Parse(id.Inbox, r.PathValue("inbox"))
	c := a.Env.Backend.Config()
	b := c.Inbox(i)
	if bad != nil || b == nil {
		return protocol.NewError(protocol.NotFound)
	}
	w.Header().Set("Vary", "Origin")
	if origin := r.Header.Get("Origin"); origin != "" && (len(b.Origins) == 0 || b.Lists(origin)) {
		w.Header().Set("Access-Control-Allow-Origin", origin)
	}
	a.ok(w, wire.Inbox(b, c))
	return nil
}
