//go:build linux

package chatfaults_test

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/internal/testlevel"
)

// The parties of TestChatsMailSide. Postfix accepts sideBouncing, and then returns the e-mail.
const (
	sideInbox    = "help@" + shopDomain
	sideCarrier  = "carrier@" + shopDomain
	sideAuditor  = "auditor@" + shopDomain
	sideAlias    = "alias@" + shopDomain
	sideBouncing = "moved@" + shopDomain
	sideUnknown  = "nobody@" + shopDomain
)

// TestChatsMailSide asks a carrier through Postfix and Dovecot, and checks what each party gets.
func TestChatsMailSide(t *testing.T) {
	if *mailsFlag == 0 {
		testlevel.Elsewhere(t, "make proofs")
	}
	s := startMailServers(t, slices.Concat(mailBoxes, []string{"carrier", "auditor"})...)
	s.setAliases(sideAlias+"="+sideInbox, sideBouncing+"="+sideUnknown)
	m := &sideCase{correspondence: &correspondence{t: t, mailServers: s, nodes: newNodes(t, 3, nil)}}
	m.prepare()
	customer := customerAddress(0)
	m.write(customer, sideInbox, "Content-Type: multipart/mixed; boundary=b\n",
		"--b\n\nIt is late.\n--b\nContent-Disposition: attachment; filename=order.pdf\n\n%PDF-1.4 order\n--b--")
	m.until(patience, "the ticket is listed", func() bool { return len(m.conversations()) > 0 }, m.logs)
	m.conv = m.conversations()[0].Conv
	asked := m.said("It is late.")
	files := m.event("the file", func(e sideEvent) bool { return len(e.Body.Files) > 0 }).Body.Files
	m.do("pick", map[string]any{})

	m.do("forward", map[string]any{
		"to": []string{sideUnknown, sideCarrier}, "cc": []string{sideAlias, sideBouncing},
		"subject": "Claim", "text": "INTERNAL question", "messages": []uint64{asked.Seq}, "files": files,
	})
	question := m.received("carrier", "It is late.")
	if len(question.Files) != 1 || string(question.Files[0].Data) != "%PDF-1.4 order" {
		t.Errorf("the carrier has the files %q", question.Files)
	}
	for _, to := range []string{sideUnknown, sideAlias, sideBouncing} {
		m.event("the failure of "+to, func(e sideEvent) bool { return e.Body.State == "failed" && e.Body.To == to })
	}

	m.do("set_status", map[string]any{"status": "on_hold"})
	thread := "References: <" + question.ID + ">\n"
	m.write(sideCarrier, sideInbox, thread+"Auto-Submitted: auto-replied\n", "INTERNAL away")
	m.said("INTERNAL away")
	m.hasStatus("on_hold")
	answer := m.write(sideCarrier, question.ReplyTo.Address, "Cc: "+customer+"\n", "INTERNAL answer")
	m.said("INTERNAL answer")
	m.hasStatus("open")
	m.write(customer, question.ReplyTo.Address, thread+"Cc: "+sideCarrier+"\n", "INTERNAL reply to all")
	m.said("INTERNAL reply to all")
	m.do("forward", map[string]any{"side": 1, "text": "INTERNAL thanks"})
	if thanks := m.received("carrier", "INTERNAL thanks"); thanks.References[0] != answer {
		t.Errorf("the second e-mail refers to %v", thanks.References)
	}

	m.do("send", map[string]any{"text": "We send another.", "bcc": []string{sideAuditor}})
	m.do("send", map[string]any{"text": "PRIVATE code"})
	m.write(sideAuditor, m.received("auditor", "We send another.").ReplyTo.Address, "", "INTERNAL approval")
	m.said("INTERNAL approval")
	m.received("customers", "PRIVATE code")
	m.do("transcript", map[string]any{})
	m.received("customers", "It is late.")

	m.lacks("customers", "INTERNAL", sideCarrier, sideAuditor, "help+s")
	m.lacks("carrier", customersDomain, "PRIVATE", "help+c")
	m.lacks("auditor", "INTERNAL", "PRIVATE")
	if all := m.conversations(); len(all) != 1 {
		t.Errorf("%d conversations", len(all))
	}
}

// setAliases restarts Postfix with aliases of the form address=address.
func (s *mailServers) setAliases(aliases ...string) {
	s.postfix.stop()
	setting := "virtual_alias_maps = inline:{" + strings.Join(aliases, ",") + "}"
	must(s.t, exec.Command("postconf", "-c", s.path("postfix"), "-e", setting).Run())
	s.startPostfix()
}

// sideCase is one ticket with its e-mails.
type sideCase struct {
	*correspondence
	conv    string
	written int
}

// sideEvent is an event of the kind message or mail.
type sideEvent struct {
	Seq  uint64
	Body struct {
		Text, State string
		To          any
		Files       []protocol.File
	}
}

func (m *sideCase) logs() string { return m.path("postfix.log") }

func (m *sideCase) do(command string, body map[string]any) {
	m.t.Helper()
	body["conv"] = m.conv
	must(m.t, m.agent.Do(m.t.Context(), command, body, nil))
}

// write sends an e-mail to one recipient, whatever its headers say, and returns its Message-ID.
func (m *sideCase) write(from, to, headers, body string) string {
	m.t.Helper()
	m.written++
	id := fmt.Sprintf("%d.%s", m.written, from)
	const form = "From: %s\nTo: %s\nMessage-ID: <%s>\nSubject: Parcel\n%s\n%s\n"
	must(m.t, m.post(from, to, fmt.Sprintf(form, from, to, id, headers, body)))
	return id
}

// event waits for an event of the ticket.
func (m *sideCase) event(what string, is func(sideEvent) bool) sideEvent {
	m.t.Helper()
	var history struct{ Events []sideEvent }
	m.until(patience, "the ticket has "+what, func() bool {
		history.Events = nil
		must(m.t, m.agent.Do(m.t.Context(), "history", protocol.History{Conv: m.conv, Limit: 200}, &history))
		return slices.ContainsFunc(history.Events, is)
	}, func() string { return fmt.Sprintf("%+v", history) })
	return history.Events[slices.IndexFunc(history.Events, is)]
}

func (m *sideCase) said(text string) sideEvent {
	m.t.Helper()
	return m.event(text, func(e sideEvent) bool { return e.Body.Text == text })
}

func (m *sideCase) hasStatus(want string) {
	m.t.Helper()
	var ok protocol.RowOK
	must(m.t, m.agent.Do(m.t.Context(), "view", protocol.OfConv{Conv: m.conv}, &ok))
	if ok.Row.Status != want {
		m.t.Errorf("the ticket is %s, want %s", ok.Row.Status, want)
	}
}

// received waits for an e-mail with a text.
func (m *sideCase) received(box, text string) (mail *receive.Mail) {
	m.t.Helper()
	m.until(patience, box+" has "+text, func() bool {
		return slices.ContainsFunc(m.arrived(box), func(file string) bool {
			var err error
			mail, err = readMail(file)
			must(m.t, err)
			return strings.Contains(mail.Text+mail.Quoted, text)
		})
	}, m.logs)
	return mail
}

// lacks checks that no header or body in a mailbox has one of the texts.
func (m *sideCase) lacks(box string, texts ...string) {
	m.t.Helper()
	for _, file := range m.arrived(box) {
		raw, err := os.ReadFile(file)
		must(m.t, err)
		for _, text := range texts {
			if strings.Contains(strings.ReplaceAll(string(raw), "=\n", ""), text) {
				m.t.Errorf("%s has %q", file, text)
			}
		}
	}
}
