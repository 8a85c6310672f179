package main

import (
	"crypto/rand"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"parley/integration/mail/intake"
	"parley/integration/mail/sink"
)

const (
	deskAddress = "desk@nordlicht-outdoor.example"
	deskSecret  = "signs the e-mails to the desk"
	deskChecker = "mx.nordlicht-outdoor.example"
)

// mailThread is what somebody needs to answer an e-mail of the inbox Desk.
type mailThread struct {
	From    string `json:"from"`
	To      string `json:"to"`
	Subject string `json:"subject"`
	Answers string `json:"answers,omitempty"` // a Message-ID
}

// deskMail is the mail server of the inbox Desk.
type deskMail struct {
	t           *testing.T
	base, admin string
	sent        chan sink.Message
	seen        []sink.Message // taken from sent
}

// connectDeskMail gives the inbox Desk a new mail server.
func connectDeskMail(t *testing.T, base, admin string) *deskMail {
	m := &deskMail{t: t, base: base, admin: admin, sent: make(chan sink.Message, 100)}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	do(t, err)
	server := sink.Serve(listener, func(sent sink.Message) { m.sent <- sent })
	t.Cleanup(func() { _ = server.Close() })
	port := listener.Addr().(*net.TCPAddr).Port
	restCaller(t, base)(admin, "put_mail", map[string]any{
		"inbox": deskInbox,
		"smtp":  map[string]any{"host": "127.0.0.1", "port": port, "security": "none", "from": deskAddress},
		"push":  map[string]any{"secret": deskSecret, "checked_by": deskChecker},
	})
	return m
}

// disconnect removes the account, so that the fixtures lead no later test to its port.
func (m *deskMail) disconnect() {
	none := map[string]any{}
	restCaller(m.t, m.base)(m.admin, "put_mail", map[string]any{"inbox": deskInbox, "smtp": none, "push": none})
}

// deliver hands an e-mail to the node.
func (m *deskMail) deliver(thread mailThread, text string) {
	m.t.Helper()
	raw := fmt.Sprintf("From: %s\r\nTo: %s\r\nSubject: %s\r\nMessage-ID: <%s@nordlicht.example>\r\n",
		thread.From, thread.To, thread.Subject, rand.Text())
	raw = "Authentication-Results: " + deskChecker + "; dmarc=pass\r\n" + raw
	if thread.Answers != "" {
		raw += "In-Reply-To: <" + thread.Answers + ">\r\n"
	}
	raw += "\r\n" + text + "\r\n"
	url := m.base + "/mail/" + deskInbox
	request, err := http.NewRequestWithContext(m.t.Context(), http.MethodPost, url, strings.NewReader(raw))
	do(m.t, err)
	now := time.Now().Unix()
	request.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
	request.Header.Set("Parley-Signature", intake.Sign(deskSecret, now, []byte(raw)))
	response, err := http.DefaultClient.Do(request)
	do(m.t, err)
	do(m.t, response.Body.Close())
	if response.StatusCode != http.StatusNoContent {
		m.t.Fatalf("the e-mail %q is answered with %s", text, response.Status)
	}
}

// await waits for the e-mail with a text, and returns the thread of its first recipient.
func (m *deskMail) await(text string) mailThread {
	m.t.Helper()
	for i := 0; ; i++ {
		if i == len(m.seen) {
			select {
			case sent := <-m.sent:
				m.seen = append(m.seen, sent)
			case <-time.After(settleWithin):
				m.t.Fatalf("no e-mail has %q", text)
			}
		}
		if sent := m.seen[i]; strings.Contains(sent.Text, text) {
			return mailThread{From: sent.To[0], To: sent.ReplyTo, Subject: sent.Subject, Answers: sent.ID}
		}
	}
}

// openTicket has a customer write an e-mail, and returns the ticket.
func (m *deskMail) openTicket(name, subject string) (conv string) {
	m.t.Helper()
	call := restCaller(m.t, m.base)
	m.deliver(mailThread{From: name + "@nordlicht.example", To: deskAddress, Subject: subject}, "About "+subject)
	eventually(m.t, "the e-mail is a ticket", func() bool {
		rows, _ := call(m.admin, "list", map[string]any{"inbox": deskInbox})["rows"].([]any)
		for _, row := range rows {
			if at(row, "subject") == subject {
				conv = at(row, "conv").(string)
			}
		}
		return conv != ""
	})
	return conv
}

// askSupplier begins a side conversation that quotes the customer's first message.
func (m *deskMail) askSupplier(conv, question string) mailThread {
	m.t.Helper()
	restCaller(m.t, m.base)(m.admin, "forward", map[string]any{
		"conv": conv, "to": "per@carrier.example", "subject": "A parcel", "text": question, "messages": []int{2},
	})
	return m.await(question)
}
