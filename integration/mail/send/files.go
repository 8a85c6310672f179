package send

import (
	"errors"
	"io"
	"strings"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
	"parley/service/backend"
	"parley/service/filelink"
)

// This file decides how the files of messages reach the recipient. Each file is attached or linked,
// or else the e-mail fails.

// mostFiles is how many bytes of files are attached to one e-mail.
const mostFiles = 10 << 20

// addFiles attaches the files of messages as far as they fit into an e-mail, and links the others.
// wait says whether the e-mail can still wait for a file that no node has.
//
// Errors: *entity.Refusal, actors.ErrStoreUnavailable, and with wait those of the files.
func (s *Sender) addFiles(out *text.Mail, source id.ID, messages []text.Message, wait bool) error {
	left := int64(mostFiles)
	for _, m := range messages {
		for _, a := range m.Files {
			fits := a.Size <= left
			if !fits && s.ChatURL == "" {
				return entity.Refuse(conversation.MailNoURL, "")
			}
			data, err := s.readFile(source, a, fits)
			switch {
			case errors.Is(err, actors.ErrStoreUnavailable): // agents must not see the address of the store
				return actors.ErrStoreUnavailable
			case err != nil && wait:
				return err
			case err != nil:
				s.Logger.Error("an e-mail fails, because one of its files cannot be read",
					"conv", id.Format(id.Conversation, source), "err", err)
				return entity.Refuse(conversation.MailNoFile, "")
			case fits:
				left -= a.Size
				out.Files = append(out.Files, text.File{Name: a.Name, Type: a.Type, Data: data})
			default:
				s.linkFile(out, source, m.Seq, a)
			}
		}
	}
	return nil
}

// readFile returns the content of a file, or without whole only checks that it can be opened.
func (s *Sender) readFile(source id.ID, a *conv.Attachment, whole bool) ([]byte, error) {
	f, _, err := s.Backend.Files().Open(source, [32]byte(a.Hash))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if !whole {
		return nil, nil
	}
	return io.ReadAll(io.LimitReader(f, mostFiles))
}

// linkFiles links all files of messages, and reports whether the node can write links.
func (s *Sender) linkFiles(out *text.Mail, source id.ID, messages []text.Message) bool {
	if s.ChatURL == "" {
		return false
	}
	for _, m := range messages {
		for _, a := range m.Files {
			s.linkFile(out, source, m.Seq, a)
		}
	}
	return true
}

func (s *Sender) linkFile(out *text.Mail, source id.ID, seq uint64, a *conv.Attachment) {
	if out.Links == nil {
		out.Links = map[*conv.Attachment]string{}
	}
	token := filelink.To(source, seq, a).Token(backend.SecretKey(s.Backend))
	out.Links[a] = strings.TrimSuffix(s.ChatURL, "/") + filelink.Path + token
}

// deliverOrLink calls deliver. If the server finds the e-mail too large, it replaces the attached
// files of the messages by links and calls deliver again. Errors: those of deliver.
func (s *Sender) deliverOrLink(out *text.Mail, source id.ID, messages []text.Message, deliver func() error) error {
	err := deliver()
	f, failed := errors.AsType[*failure](err)
	if !failed || !f.tooLarge() || len(out.Files) == 0 || !s.linkFiles(out, source, messages) {
		return err
	}
	out.Files = nil
	return deliver()
}

// sendable returns how many of the first messages one e-mail can have. A node that cannot write links
// ends the e-mail before the message whose files do not fit, because they may fit into the next one.
func (s *Sender) sendable(messages []text.Message) int {
	if s.ChatURL != "" {
		return len(messages)
	}
	var size int64
	for n, m := range messages {
		for _, a := range m.Files {
			size += a.Size
		}
		if size > mostFiles {
			return max(n, 1)
		}
	}
	return len(messages)
}
