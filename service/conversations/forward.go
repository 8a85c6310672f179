package conversations

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"
	"strings"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// maxForwardedBytes is the size of all files of one e-mail. Many servers refuse much larger ones.
const maxForwardedBytes = 10 << 20

// needsForForward requires the permission to read for messages and files, because the recipient may
// be the caller.
func needsForForward(_ *service.Caller, body any) *service.Permission {
	b := body.(*protocol.Forward)
	if len(b.Messages)+len(b.MergedMessages)+len(b.Files) == 0 {
		return nil
	}
	return service.ConversationRead
}

func (svc *Service) forward(
	ctx context.Context, x *service.Exec, b *protocol.Forward,
) (service.Plan, *protocol.Error) {
	c, err := readForward(x, b)
	if err != nil {
		return service.Plan{}, err
	}
	recipients, err := checkSideRecipients(x, c)
	if err != nil {
		return service.Plan{}, err
	}
	if err := checkQuoted(ctx, x, c); err != nil {
		return service.Plan{}, err
	}
	c.Message.Attachments, err = svc.forwardedFiles(ctx, x, b.Files)
	if err != nil {
		return service.Plan{}, err
	}
	uncount, err := svc.countRecipients(x, x.Conv, recipients)
	return service.Plan{
		Target: x.Target, Body: &conv.Command{Body: &conv.Command_SidePost{SidePost: c}}, OK: forwardOK,
		Instead: onRefusal(uncount), Then: svc.carry(x, x.Target.ID, c.Message.Attachments),
	}, err
}

func forwardOK(reply event.Message) any {
	r, _ := reply.(*conv.Reply)
	return &protocol.ForwardOK{Side: r.GetSide(), Seq: r.GetSeq()}
}

// readForward returns the command without its files. The conversation fills in the subject and the
// recipients of a reply, so that a repetition is the same command.
func readForward(x *service.Exec, b *protocol.Forward) (*conv.SidePost, *protocol.Error) {
	var r service.Reader
	if n := len(b.Messages) + len(b.MergedMessages); n > 0 {
		r.LimitList("messages", n, conversation.MaxQuoted)
	}
	people := &conv.MailPeople{
		To:  readAddresses(&r, "to", b.To),
		Cc:  readAddresses(&r, "cc", b.Cc),
		Bcc: readAddresses(&r, "bcc", b.Bcc),
	}
	c := &conv.SidePost{
		Side:     b.Side,
		Subject:  r.LimitText("subject", strings.TrimSpace(b.Subject), conversation.MaxSideSubject),
		Message:  &conv.Post{Text: r.Text(b.Text, len(b.Files), x.TextLimit), People: people},
		Messages: slices.Compact(slices.Sorted(slices.Values(b.Messages))),
	}
	for i, m := range b.MergedMessages {
		if r.Err == nil && !slices.Contains(b.MergedMessages[:i], m) {
			link := &conv.MessageCopy{Conversation: r.Conv(m.Conv).ID.Bytes(), Seq: m.Seq}
			c.MergedMessages = append(c.MergedMessages, link)
		}
	}
	return c, r.Err
}

// checkSideRecipients returns how many people get an e-mail of a side conversation.
func checkSideRecipients(x *service.Exec, c *conv.SidePost) (int, *protocol.Error) {
	p := conversation.SideRecipients(c.Message.People, conversation.SideByID(x.Conv.Sides, c.Side))
	n := len(p.To) + len(p.Cc) + len(p.Bcc)
	if n > conversation.MaxRecipients {
		return 0, service.TooMany("to", conversation.MaxRecipients).
			Say("An e-mail can have %d recipients in to, cc and bcc together.", conversation.MaxRecipients)
	}
	return n, cmp.Or(
		checkRecipients(x, x.Conv, "to", p.To),
		checkRecipients(x, x.Conv, "cc", p.Cc),
		checkRecipients(x, x.Conv, "bcc", p.Bcc),
	)
}

// checkQuoted refuses an e-mail that quotes anything but messages which the caller may read. It
// replaces a reference by its original.
func checkQuoted(ctx context.Context, x *service.Exec, c *conv.SidePost) *protocol.Error {
	var own []uint64
	var originals []*conv.MessageCopy
	for _, seq := range c.Messages {
		message, err := quotable(ctx, x, "messages", x.Conv, seq)
		if err != nil {
			return err
		}
		original := conversation.Referenced(message)
		if original == nil {
			own = append(own, seq)
			continue
		}
		if _, err := withContent(ctx, x, message); err != nil {
			return err
		}
		originals = append(originals, original)
	}
	sources := map[id.ID]*conv.View{}
	for _, m := range c.MergedMessages {
		source := id.FromBytes(m.Conversation)
		if sources[source] == nil {
			v, err := mergedSource(ctx, x, source)
			if err != nil {
				return err
			}
			sources[source] = v
		}
		if _, err := quotable(ctx, x, "merged_messages", sources[source], m.Seq); err != nil {
			return err
		}
	}
	c.Messages, c.MergedMessages = own, append(c.MergedMessages, originals...)
	return nil
}

// mergedSource returns a conversation that the caller may read, and that is merged into that of the
// command, directly or through others.
func mergedSource(ctx context.Context, x *service.Exec, c id.ID) (*conv.View, *protocol.Error) {
	v, err := x.View(ctx, c)
	if err != nil {
		return nil, err
	}
	chain, err := x.MergeChain(ctx, v)
	if err != nil {
		return nil, err
	}
	isTarget := func(v *conv.View) bool { return id.FromBytes(v.Id) == x.Target.ID }
	if v.DeletedAt != 0 || !slices.ContainsFunc(chain[1:], isTarget) {
		return nil, service.Invalid("merged_messages").
			Say("The conversation #%d is not merged into this one.", v.Number)
	}
	return v, nil
}

func quotable(
	ctx context.Context, x *service.Exec, field string, v *conv.View, seq uint64,
) (*event.Event, *protocol.Error) {
	refusal := service.Invalid(field).With("seq", seq).
		Say("There is no message with the seq %d that can be forwarded.", seq)
	if seq == 0 || seq > v.Seq || slices.Contains(v.Deleted, seq) {
		return nil, refusal
	}
	target := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}
	events, err := x.Backend.History(ctx, actors.History{Target: target, After: seq - 1, Limit: 1})
	if err != nil {
		return nil, service.Fault(err)
	}
	if len(events) == 0 || conversation.RefOf(&events[0], nil) == nil ||
		!conversation.ReadsNote(&events[0], v, x.Caller.ID, x.Backend.Config()) {
		return nil, refusal
	}
	return &events[0], nil
}

// forwardedFiles checks that the caller may read the files, and that they fit into an e-mail.
func (svc *Service) forwardedFiles(
	ctx context.Context, x *service.Exec, named []protocol.File,
) ([]*conv.Attachment, *protocol.Error) {
	if len(named) == 0 {
		return nil, nil
	}
	files, err := svc.shownFiles(ctx, x, named)
	var size int64
	for _, f := range files {
		size += f.Size
	}
	if size > maxForwardedBytes {
		return nil, protocol.NewError(protocol.TooLarge).With("limit", maxForwardedBytes).
			Say("The files of an e-mail can have %d MiB together.", maxForwardedBytes>>20)
	}
	return files, err
}

// shownFiles is Files.Named that also takes the files which the conversation shows of its sources.
func (svc *Service) shownFiles(
	ctx context.Context, x *service.Exec, named []protocol.File,
) ([]*conv.Attachment, *protocol.Error) {
	who := x.Caller.Author()
	files, err := svc.Files.Named(ctx, who, x.Conv, named)
	if err == nil || err.Code != protocol.FileGone {
		return files, err
	}
	for _, f := range named {
		hash, _ := hex.DecodeString(f.Hash) // Named refuses one that is not valid
		source, err := x.SourceWithFile(ctx, x.Caller, x.Conv, hash)
		if err != nil {
			return nil, err
		}
		one, err := svc.Files.Named(ctx, who, cmp.Or(source, x.Conv), []protocol.File{f})
		if err == nil && source != nil {
			err = svc.Files.Carry(id.FromBytes(source.Id), x.Target.ID, one)
		}
		if err != nil {
			return nil, err
		}
		files = append(files, one...)
	}
	return files, nil
}
