//go:build linux

package neighbours_test

import (
	"crypto/rand"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"parley/client"
	"parley/gateway/protocol"
	parley "parley/node"
	"parley/node/config"
)

// startReceiver starts an HTTP server that answers 503 from the call of fail on.
func (c *centre) startReceiver(working http.Handler) (url string, fail func()) {
	var failing atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if failing.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		working.ServeHTTP(w, r)
	}))
	c.t.Cleanup(server.Close)
	return server.URL, func() { failing.Store(true) }
}

var accept = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "{}") })

// startMailServer starts a server that greets with one line, and closes the connection.
func (c *centre) startMailServer(greeting string) protocol.MailServer {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(c.t, err)
	c.t.Cleanup(func() { _ = l.Close() })
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			fmt.Fprint(conn, greeting+"\r\n")
			_ = conn.Close()
		}
	}()
	return protocol.MailServer{Host: "127.0.0.1", Port: int32(l.Addr().(*net.TCPAddr).Port), Security: "none"}
}

func refuseMail(i *incident) {
	i.start(i.add())
	i.open()
	smtp := protocol.SMTP{MailServer: i.startMailServer("421 4.3.2 Service not available"), From: "help@example.org"}
	i.configure("put_mail", protocol.PutMail{Inbox: i.inbox, SMTP: &smtp})
	started, err := i.startConversation()
	must(i.t, err)
	i.cause(func() { i.configure("transcript", protocol.Transcript{Conv: started.Conv, To: "ida@example.org"}) })
}

func breakMailbox(i *incident) {
	i.start(i.add())
	i.open()
	imap := protocol.IMAP{MailServer: i.startMailServer("* BYE Service not available"), CheckedBy: "none"}
	imap.Security, imap.User, imap.Password = "starttls", "help", "secret"
	i.cause(func() { i.configure("put_mail", protocol.PutMail{Inbox: i.inbox, IMAP: &imap}) })
}

// addWebhook returns the function that lets its receiver fail.
func (c *centre) addWebhook() (fail func()) {
	url, fail := c.startReceiver(accept)
	c.configure("put_webhook", protocol.PutWebhook{Name: "CRM", URL: url, Events: []string{"message.created"}})
	return fail
}

// shiftedClock returns a clock that differs from the machine's by the stored duration.
func shiftedClock(shift *atomic.Int64) func() time.Time {
	return func() time.Time { return time.Now().Add(time.Duration(shift.Load())) }
}

// delayWebhook moves the node's clock to the moment at which a single event is late.
func delayWebhook(i *incident) {
	var shift atomic.Int64
	i.embed(func(o *parley.Options) { o.Now = shiftedClock(&shift) })
	i.open()
	fail := i.addWebhook()
	i.cause(func() {
		fail()
		_, err := i.startConversation()
		must(i.t, err)
		shift.Store(int64(5 * time.Minute))
	})
}

func floodWebhook(i *incident) {
	i.start(i.add())
	i.open()
	fail := i.addWebhook()
	i.cause(func() {
		fail()
		for range 1001 {
			_, err := i.startConversation()
			must(i.t, err)
		}
	})
}

// breakChannel lets the connector of a channel fail while an agent replies.
func breakChannel(i *incident) {
	a := i.start(i.add())
	i.open()
	url, fail := i.startReceiver(accept)
	i.configure("put_channel", protocol.PutChannel{Inbox: i.inbox, Kind: "api", Name: "Pigeon", URL: url})
	var received protocol.ReceiveOK
	from := protocol.ExternalSender{ID: "4917"}
	i.call("receive", protocol.Receive{Inbox: i.inbox, ID: rand.Text(), From: from, Text: "Hello"}, &received)
	hello := protocol.Hello{Role: "agent", Token: i.token}
	console, err := client.Dial(i.t.Context(), a.URL, hello, nil, func(client.Frame) {})
	must(i.t, err)
	defer console.Close()
	must(i.t, console.Do(i.t.Context(), "presence", protocol.SetPresence{State: "not_accepting"}, nil))
	i.configure("pick", protocol.OfConv(received))
	i.cause(func() {
		fail()
		i.configure("send", protocol.Send{Conv: received.Conv, Text: "A reply"})
	})
}

func breakAttachments(i *incident) {
	buckets := s3mem.New()
	must(i.t, buckets.CreateBucket("files"))
	url, fail := i.startReceiver(gofakes3.New(buckets).Server())
	i.start(i.add(), "PARLEY_ATTACHMENTS_STORE=s3://files/parley", "PARLEY_S3_ENDPOINT="+url,
		"PARLEY_S3_REGION=us-east-1", "PARLEY_S3_ACCESS_KEY=key", "PARLEY_S3_SECRET_KEY=secret")
	i.cause(fail)
}

// blockBackups puts a file in the place of the destination's folder.
func (c *centre) blockBackups() {
	c.until(func() error { // the node may create the folder again in between
		_ = os.RemoveAll(c.path("backups"))
		return os.WriteFile(c.path("backups"), nil, 0o600)
	})
}

func breakContinuousBackup(i *incident) {
	i.start(i.add(), "PARLEY_BACKUP_TO="+i.path("backups"), "PARLEY_BACKUP_CONTINUOUS=true")
	i.open()
	i.customersWrite(2 * time.Second)
	i.settle()
	i.cause(i.blockBackups)
}

// breakSchedule makes the only good backup a little more than two intervals ago.
func breakSchedule(i *incident) {
	var shift atomic.Int64
	shift.Store(int64(-11 * time.Minute))
	i.embed(func(o *parley.Options) {
		o.Now = shiftedClock(&shift)
		o.Config.Backup.To, o.Config.Backup.Every = i.path("backups"), config.Duration(5*time.Minute)
	})
	i.settle()
	i.blockBackups()
	shift.Store(0)
	i.present()
}
