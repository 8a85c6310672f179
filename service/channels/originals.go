package channels

import (
	"context"
	"io"
	"slices"
	"strconv"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/service"
	"parley/service/backend"
)

// Intake is what commands need of the part that receives e-mail. It is implemented by integration/mail/intake. Its methods may block.
type Intake interface {
	// Display prepares an e-mail for display. It accepts any bytes.
	Display(ctx context.Context, raw []byte) (*protocol.Original, *protocol.Error)
	// Accept gives a set-aside e-mail to its conversation, or begins a ticket with it, and returns that conversation. address is that of the
	// customer if the e-mail has no sender. It can be repeated. Errors: those of the commands send and ticket.
	Accept(ctx context.Context, m *asd.Mail, raw []byte, address string, by *service.Caller) (id.ID, *protocol.Error)
}

// mailFormats has true for the format that returns an e-mail unchanged.
var mailFormats = map[string]bool{"": false, "json": false, "eml": true}

func (svc *Service) originalMail(ctx context.Context, x *service.Exec, b *protocol.OriginalMail) (*service.Download, *protocol.Error) {
	var r service.Reader
	target, v, unchanged := x.Target, x.Conv, service.Word(&r, "format", b.Format, mailFormats)
	if r.Err != nil {
		return nil, r.Err
	}
	if conversation.OnlyInvited(v, x.Backend.Config(), x.Caller.ID) { // the original of a forward has the text of a note
		return nil, protocol.NewError(protocol.Forbidden).Say("Accept the invitation to read the original.")
	}
	var found *conv.Original
	failed := backend.EachEvent(ctx, x.Backend, target.ID, false, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		if o := body.GetOriginalKept(); slices.Contains(o.GetMessages(), b.Seq) {
			found = o
		}
		return found == nil
	})
	if failed != nil {
		return nil, service.Fault(failed)
	}
	if v.ErasedAt != 0 || len(found.GetHash()) == 0 || slices.ContainsFunc(found.Messages, func(seq uint64) bool { return slices.Contains(v.Deleted, seq) }) {
		return nil, protocol.NewError(protocol.NotFound)
	}
	raw, err := readFile(ctx, x.Env, target.ID, found.Hash)
	if err != nil {
		return nil, err
	}
	return svc.mailFile(ctx, "mail-"+strconv.FormatUint(v.Number, 10)+"-"+strconv.FormatUint(found.Messages[0], 10), raw, unchanged)
}

// readFile returns the content of a file that an event names. Errors: busy, because the nodes that have it may be unavailable.
func readFile(ctx context.Context, e *service.Env, owner id.ID, hash []byte) (content []byte, _ *protocol.Error) {
	var err error
	cpushare.Wait(ctx, func() { content, err = fileContent(e, owner, hash) }) // the store may be slow
	if err != nil {
		return nil, protocol.NewError(protocol.Busy).After(service.RetryAfter).Say("The file of this e-mail cannot be read at the moment.")
	}
	return content, nil
}

func fileContent(e *service.Env, owner id.ID, hash []byte) ([]byte, error) {
	f, size, err := e.Backend.Files().Open(owner, [32]byte(hash))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	content := make([]byte, size)
	_, err = io.ReadFull(f, content)
	return content, err
}

func (svc *Service) mailFile(ctx context.Context, name string, raw []byte, unchanged bool) (*service.Download, *protocol.Error) {
	if unchanged {
		return &service.Download{Name: name + ".eml", Mail: raw}, nil
	}
	shown, err := svc.Intake.Display(ctx, raw)
	return &service.Download{Name: name + ".json", Data: shown}, err
}

// KeepOriginal stores an e-mail as it arrived with the conversation that has its messages. The limit of uploads does not apply. It may block.
//
// Errors: those of the backend.
func (svc *Service) KeepOriginal(ctx context.Context, key, c id.ID, messages []uint64, raw io.Reader) *protocol.Error {
	hash, size, err := svc.Backend.Files().Put(c, raw, 0)
	if err != nil {
		return service.Fault(err)
	}
	keep := &conv.Command{Body: &conv.Command_KeepOriginal{KeepOriginal: &conv.Original{Hash: hash[:], Size: size, Messages: messages}}}
	_, failed := svc.AskAsSystem(ctx, id.Ref{Kind: id.Conversation, ID: c}, key, keep)
	return failed
}
