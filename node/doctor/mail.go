package doctor

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/textproto"
	"strings"

	"parley/engine/centre"
	"parley/node/admin"
)

// exchange is a command to a mail server, and the beginning of the line with which the server accepts it.
type exchange struct{ say, want string }

// dialogues have the greeting of each protocol, and after it what leads to TLS.
var dialogues = map[string][]exchange{
	admin.SMTP: {{"", "220"}, {"EHLO [127.0.0.1]\r\n", "250"}, {"STARTTLS\r\n", "220"}},
	admin.IMAP: {{"", "* "}, {"a STARTTLS\r\n", "a OK"}},
}

// greetMailServer waits for the greeting of a server, and encrypts the connection as its account does. conf may be nil.
func greetMailServer(ctx context.Context, s admin.Service, conf *tls.Config) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", s.Host)
	if err != nil {
		return err
	}
	defer conn.Close()
	deadline, _ := ctx.Deadline()
	_ = conn.SetDeadline(deadline) // it fails only when the connection is closed
	conf = cmp.Or(conf.Clone(), &tls.Config{})
	conf.ServerName, _, _ = net.SplitHostPort(s.Host)
	switch dialogue := dialogues[s.Kind]; s.Scheme {
	case centre.MailPlain:
		return talk(conn, dialogue[:1])
	case centre.MailStartTLS:
		if err := talk(conn, dialogue); err != nil {
			return err
		}
		return tls.Client(conn, conf).HandshakeContext(ctx)
	default:
		return talk(tls.Client(conn, conf), dialogue[:1])
	}
}

func talk(conn net.Conn, dialogue []exchange) error {
	lines := textproto.NewReader(bufio.NewReader(io.LimitReader(conn, 64<<10)))
	for _, x := range dialogue {
		_, err := io.WriteString(conn, x.say)
		line := ""
		for more := true; more && err == nil; more = strings.HasPrefix(line, x.want+"-") || x.say != "" && strings.HasPrefix(line, "* ") {
			line, err = lines.ReadLine()
		}
		if err != nil {
			return err
		}
		if !strings.HasPrefix(line, x.want) {
			return fmt.Errorf("the server answers %.100q", line)
		}
	}
	return nil
}
