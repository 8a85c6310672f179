package files

import (
	"context"
	"io"
	"mime"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
	"parley/service/filelink"
)

// Linked is an open file to which an e-mail links, with the values of its headers.
type Linked struct {
	io.ReadSeekCloser
	Type, Disposition string
}

// OpenLinked opens the file that the token of a link names. The message is read for each request,
// so a link ends when its message or its conversation is deleted or erased.
//
// Errors: not_found, and those of the backend.
func (s *Store) OpenLinked(ctx context.Context, token string) (*Linked, *protocol.Error) {
	link, signed := filelink.Parse(token, backend.ValidSecretKeys(s.Backend, s.Now()))
	if !signed {
		return nil, protocol.NewError(protocol.NotFound)
	}
	ref := id.Ref{Kind: id.Conversation, ID: link.Conversation}
	v, failed := service.ViewOf[*conv.View](ctx, s.Backend, ref)
	if failed != nil {
		return nil, failed
	}
	if v == nil || v.ErasedAt != 0 || conversation.IsGone(v, link.Seq) {
		return nil, protocol.NewError(protocol.NotFound)
	}
	events, err := s.Backend.History(ctx, actors.History{Target: ref, After: link.Seq - 1, Limit: 1})
	if err != nil {
		return nil, service.Fault(err)
	}
	var named []*conv.Attachment
	if len(events) > 0 {
		body, _ := events[0].Body.(*conv.Event)
		named = body.GetPosted().GetAttachments()
	}
	i := slices.IndexFunc(named, link.Names)
	if i < 0 {
		return nil, protocol.NewError(protocol.NotFound)
	}
	f, kind, failed := s.open(link.Conversation, [32]byte(named[i].Hash))
	if failed != nil {
		return nil, failed
	}
	how := "attachment"
	if inline[kind.String()] {
		how = "inline"
	}
	return &Linked{f, kind.String(), mime.FormatMediaType(how, map[string]string{"filename": named[i].Name})}, nil
}
