package main

import (
	"crypto/ecdh"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/gateway/webpush"
	"parley/integration/mail/mailtest"
	"parley/integration/mail/send"
	"parley/internal/testlevel"
	"parley/node"
	"parley/node/app"
	"parley/node/config"
	"parley/node/listen"
)

// mailCentre is a node in this process that trusts a mail server, with its administrator signed in.
type mailCentre struct {
	*node.Node
	t        *testing.T
	token    string
	stop     func()
	notified func() []id.ID // the agents who get Web Push
}

// startMailCentre starts a node whose clock is ahead by a time.
func startMailCentre(t *testing.T, dir string, server *mailtest.Server, ahead time.Duration) *mailCentre {
	t.Helper()
	conf := config.Default()
	conf.Data, conf.Name, conf.Log.Level, conf.Peers.GossipPort, conf.Peers.LinkPort = dir, "a", "error", 0, 0
	conf.Outgoing.Allow = "127.0.0.1"
	o, err := nodeOptions(conf, os.Stderr)
	do(t, err)
	o.Clustered, o.Now = true, func() time.Time { return time.Now().Add(ahead) }
	o.Mail = func(m *send.Options) { m.TLS, m.Resolver = server.TLS, server }
	var notified func() []id.ID
	o.App = func(g *app.Options) {
		notified, g.Push.Services = g.Push.Subscribed, webpush.ParseServices("*.push.test")
		g.Push.Client = &http.Client{Transport: http.NewFileTransport(http.Dir(t.TempDir()))} // connects to nothing
	}
	o.Clients, o.Ops, err = listen.Both(conf.Bind, 0, conf.OpsBind, 0, false, false)
	do(t, err)
	n, err := node.Start(t.Context(), o)
	do(t, err)
	c := &mailCentre{Node: n, t: t, notified: notified, stop: sync.OnceFunc(func() { do(t, n.Stop()) })}
	t.Cleanup(c.stop)
	if !demo.Seeded(n.Core().Actors.Config()) {
		do(t, demo.Seed(t.Context(), n.Core().Actors))
	}
	_, link, _ := strings.Cut(string(runProgram(t, "parley", "admin", "link", "--data", dir)), "#link=")
	c.token, err = fixture.Redeem(t.Context(), n.LocalURL(), strings.TrimSpace(link))
	do(t, err)
	return c
}

// call returns the answer to a command of the administrator.
func (c *mailCentre) call(cmd string, body any) string {
	c.t.Helper()
	var answer json.RawMessage
	do(c.t, client.REST(c.t.Context(), c.LocalURL(), c.token, cmd, body, &answer))
	return string(answer)
}

// await repeats a command until its answer contains a text.
func (c *mailCentre) await(cmd string, body any, text string) (answer string) {
	c.t.Helper()
	c.until(cmd+" has "+text, func() bool { answer = c.call(cmd, body); return strings.Contains(answer, text) })
	return answer
}

func (c *mailCentre) until(what string, is func() bool) {
	c.t.Helper()
	again, limit := time.NewTicker(200*time.Millisecond), time.After(time.Minute)
	defer again.Stop()
	for !is() {
		select {
		case <-again.C:
		case <-limit:
			c.t.Fatalf("it never happened that %s", what)
		}
	}
}

// The backup has a reply whose e-mail is not sent yet, a mailbox that gets more e-mail afterwards, a browser with Web Push, and a reader
// of the event stream.
func TestRestoredCentreIsPaused(t *testing.T) {
	t.Parallel()
	testlevel.Slow(t)
	server, err := mailtest.Start()
	do(t, err)
	defer server.Close()
	deliver := func(subject string) {
		do(t, server.Deliver("From: ida@example.org\r\nTo: "+mailtest.User+"\r\nSubject: "+subject+"\r\nMessage-ID: <"+subject+"@example.org>\r\n\r\nHello\r\n"))
	}
	dir, backups := t.TempDir(), t.TempDir()
	original := startMailCentre(t, filepath.Join(dir, "original"), server, 0)
	account := func(port int) protocol.MailServer {
		return protocol.MailServer{Host: "127.0.0.1", Port: int32(port), User: mailtest.User, Password: mailtest.Password}
	}
	original.call("put_mail", protocol.PutMail{
		Inbox: id.Format(id.Inbox, demo.ShopInbox), SMTP: &protocol.SMTP{MailServer: account(server.SMTP), From: mailtest.User}, IMAP: &protocol.IMAP{MailServer: account(server.IMAP), CheckedBy: "none"},
	})
	browser, err := ecdh.P256().GenerateKey(rand.Reader)
	do(t, err)
	encode := base64.RawURLEncoding.EncodeToString
	original.call("subscribe_push", protocol.SubscribePush{
		Endpoint: "https://eu.push.test/1", P256dh: encode(browser.PublicKey().Bytes()), Auth: encode(make([]byte, 16)), Site: "https://support.example.com", Offers: true,
	})
	var tickets protocol.ListOK
	original.until("the mailbox is read", func() bool {
		deliver("Lamp") // those before the first connection are not taken, and the others are repetitions
		do(t, json.Unmarshal([]byte(original.call("list", protocol.List{})), &tickets))
		return len(tickets.Rows) > 0
	})
	ticket := protocol.OfConv{Conv: tickets.Rows[0].Conv}
	page := newPersona(map[string]any{"role": "agent", "token": original.token})
	do(t, page.connect(t.Context(), original.LocalURL()))
	defer page.conn.Close()
	do(t, page.conn.Do(t.Context(), "presence", protocol.SetPresence{State: "not_accepting"}, nil))
	original.call("pick", ticket)
	original.call("send", protocol.Send{Conv: ticket.Conv, Text: "A reply that is deleted in time"})
	var stream struct{ Cursor string }
	do(t, json.Unmarshal([]byte(original.call("events", protocol.ReadEvents{After: protocol.AfterNow})), &stream))
	expired := func(c *mailCentre) { // the restored log has this position too, but other entries after it
		t.Helper()
		c.await("events", protocol.ReadEvents{}, "A reply that is deleted in time")
		if err := client.REST(t.Context(), c.LocalURL(), c.token, "events", protocol.ReadEvents{After: stream.Cursor}, &struct{}{}); err == nil || !strings.Contains(err.Error(), protocol.CursorExpired) {
			t.Errorf("a cursor of the original centre: %v", err)
		}
	}
	runProgram(t, "parley", "backup", "create", "--ops", original.Addresses().OpsURL, "--data", original.Addresses().Data, "--to", backups)
	original.stop()
	deliver("Chair")
	restore := func(name string, flags ...string) string {
		data := filepath.Join(dir, name)
		runProgram(t, "parley", append([]string{"restore", onlyEntry(t, backups), "--data", data, "--name", "a"}, flags...)...)
		return data
	}
	sent := func(want int) func() bool { return func() bool { return len(server.Sent()) == want } }

	data := restore("copy")
	startMailCentre(t, data, server, time.Minute).stop() // the pause outlasts a restart
	c := startMailCentre(t, data, server, time.Minute)
	c.await("pause_status", protocol.Empty{}, `"waiting":1`)
	expired(c)
	if err := run(t.Context(), []string{"admin", "resume", "--data", data}, io.Discard, io.Discard); err == nil || !strings.Contains(err.Error(), "wait to be sent: 1") {
		t.Errorf("resumed without a choice: %v", err)
	}
	if list := c.call("list", protocol.List{}); !c.Paused() || !sent(0)() || len(c.notified()) > 0 || strings.Contains(list, "Chair") {
		t.Fatalf("during the pause it sent %q, notifies %v and has %s", server.Sent(), c.notified(), list)
	}
	runProgram(t, "parley", "admin", "resume", "--data", data, "--withhold")
	c.await("history", protocol.History{Conv: ticket.Conv}, "mail_withheld")
	c.await("list", protocol.List{}, "Chair")
	c.until("the administrator gets Web Push", func() bool { return len(c.notified()) == 1 })
	c.await("audit", protocol.Audit{Kind: "settings"}, `{"field":"outbound","from":"paused","to":"on_without_backup"}`)
	if !sent(0)() {
		t.Fatalf("a withheld e-mail was sent: %q", server.Sent())
	}
	c.call("send_mail", ticket)
	c.until("the agent's e-mail is sent", sent(1))
	c.stop()

	c = startMailCentre(t, restore("resumed by the button"), server, time.Minute)
	c.call("resume_outbound", protocol.ResumeOutbound{})
	c.until("the waiting e-mail is sent", sent(2))
	c.stop()

	c = startMailCentre(t, restore("replacement", "--resume"), server, time.Minute)
	c.until("the waiting e-mail is sent without a pause", sent(3))
	expired(c)
}
