// Package sink is an SMTP server that accepts every e-mail and delivers none. The demo shows them.
package sink

import (
	"encoding/base64"
	"errors"
	"html"
	"io"
	"log/slog"
	"net"
	"strings"
	"time"

	"github.com/emersion/go-message/mail"
	"github.com/emersion/go-smtp"
)

const (
	maxBytes = 64 << 20 // of an e-mail with its files
	maxText  = 64 << 10 // the rest of a text is dropped
	maxImage = 1 << 20  // likewise
	idleFor  = 5 * time.Minute
)

// Message is what is kept of an e-mail. Addresses have no names.
type Message struct {
	ID      string // without angle brackets
	Date    time.Time
	From    string
	ReplyTo string   // From, unless the e-mail names another address
	To      []string // all recipients, also those in copy and blind copy
	Subject string
	Text    string   // the plain version
	HTML    string   // the HTML version, with its inline images as data URLs
	Files   []string // their names
}

// Serve accepts e-mails on l until the result is closed. It calls take concurrently.
func Serve(l net.Listener, take func(Message)) io.Closer {
	s := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) {
		return &session{take: take}, nil
	}))
	s.Domain = "localhost"
	s.MaxMessageBytes = maxBytes
	s.ReadTimeout = idleFor
	s.EnableSMTPUTF8 = true
	s.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	go func() { _ = s.Serve(l) }() // it ends with Close
	return s
}

type session struct {
	take func(Message)
	to   []string
}

func (s *session) Reset()                               { s.to = nil }
func (s *session) Logout() error                        { return nil }
func (s *session) Mail(string, *smtp.MailOptions) error { return nil }

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.to = append(s.to, to)
	return nil
}

func (s *session) Data(data io.Reader) error {
	r, err := mail.CreateReader(data)
	if err != nil {
		return err
	}
	m := readHeader(r.Header)
	m.To = s.to
	if err := m.readParts(r); err != nil {
		return err
	}
	s.take(m)
	return nil
}

// readHeader leaves out what cannot be read.
func readHeader(h mail.Header) (m Message) {
	m.ID, _ = h.MessageID()
	m.Date, _ = h.Date()
	m.Subject, _ = h.Subject()
	m.From = firstAddress(h, "From")
	m.ReplyTo = firstAddress(h, "Reply-To", "From")
	return m
}

func firstAddress(h mail.Header, keys ...string) string {
	for _, key := range keys {
		all, _ := h.AddressList(key)
		if len(all) > 0 {
			return all[0].Address
		}
	}
	return ""
}

// readParts expects images after the HTML that refers to them.
func (m *Message) readParts(r *mail.Reader) error {
	for {
		part, err := r.NextPart()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		file, attached := part.Header.(*mail.AttachmentHeader)
		mediaType, _, _ := strings.Cut(part.Header.Get("Content-Type"), ";")
		contentID := strings.Trim(part.Header.Get("Content-Id"), "<>")
		switch {
		case contentID != "" && strings.HasPrefix(mediaType, "image/"):
			err = m.embed(contentID, mediaType, part.Body)
		case attached:
			name, _ := file.Filename()
			m.Files = append(m.Files, name)
		case mediaType == "text/plain":
			m.Text, err = readText(part.Body)
		case mediaType == "text/html":
			m.HTML, err = readText(part.Body)
		}
		if err != nil {
			return err
		}
	}
}

func readText(r io.Reader) (string, error) {
	text, err := io.ReadAll(io.LimitReader(r, maxText))
	return string(text), err
}

// embed replaces the first reference to an image by its data.
func (m *Message) embed(contentID, mediaType string, r io.Reader) error {
	image, err := io.ReadAll(io.LimitReader(r, maxImage))
	url := "data:" + html.EscapeString(mediaType) + ";base64," + base64.StdEncoding.EncodeToString(image)
	m.HTML = strings.Replace(m.HTML, `src="cid:`+contentID+`"`, `src="`+url+`"`, 1)
	return err
}
