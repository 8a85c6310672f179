package doctor

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/internal/outgoing"
	"parley/node/admin"
)

func TestMailServersWithStartTLS(t *testing.T) {
	certified := httptest.NewTLSServer(nil) // has a certificate for 127.0.0.1
	defer certified.Close()
	for _, c := range []struct {
		kind    string
		answers []string // the greeting, and one for each command
		want    string
	}{
		{admin.SMTP, []string{"220-mail\r\n220 ready", "250-mail\r\n250 STARTTLS", "220 go on"}, "unknown authority"},
		{admin.SMTP, []string{"220 ready", "250 mail", "502 not here"}, `answers "502 not here"`},
		{admin.IMAP, []string{"* OK ready", "* CAPABILITY IMAP4rev1\r\na OK go on"}, "unknown authority"},
		{admin.IMAP, []string{"220 ready"}, `answers "220 ready"`},
	} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		go func() {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			defer conn.Close()
			for i, answer := range c.answers { // the finding shows any failure here
				if i > 0 {
					_, _ = bufio.NewReader(conn).ReadString('\n')
				}
				_, _ = io.WriteString(conn, answer+"\r\n")
			}
			_ = tls.Server(conn, certified.TLS).Handshake()
		}()
		ctx, cancel := context.WithTimeout(t.Context(), tryWithin)
		defer cancel()
		f := examineService(ctx, admin.Service{Kind: c.kind, Scheme: centre.MailStartTLS, Host: l.Addr().String()}, outgoing.Options{})
		if f.Status != Warn || !strings.Contains(f.Detail, c.want) {
			t.Errorf("%q: %+v", c.answers, f)
		}
	}
}
