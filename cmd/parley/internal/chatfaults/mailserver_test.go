//go:build linux

package chatfaults_test

import (
	"fmt"
	"io"
	"net"
	"net/smtp"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"parley/internal/testport"
)

// mailServers are Postfix and Dovecot as processes of the test, on loopback, with folders and configuration of their own. They know the
// mailboxes of two domains. Postfix has no service that could deliver anywhere else.
type mailServers struct {
	t          *testing.T
	dir        string
	smtp, imap int // ports
	postfix    *server
	dovecot    *server
}

// server is a process that ends when stdin is closed, so also when the test is killed. A server that gives up its rights gets no signal then.
type server struct {
	*exec.Cmd
	stdin io.Closer
}

// The domains of the servers. Each address of customersDomain is delivered to one folder.
const (
	shopDomain      = "shop.example"
	customersDomain = "customers.example"
	mailPassword    = "right"
	postfixMaster   = "/usr/lib/postfix/sbin/master"
)

const postfixMain = `compatibility_level = 3.6
queue_directory = %[1]s/queue
data_directory = %[1]s/data
maillog_file = %[1]s/postfix.log
maillog_file_prefixes = %[1]s
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
myhostname = mail.shop.example
mydestination =
relay_domains =
alias_maps =
alias_database =
local_transport = error:only virtual mailboxes
relay_transport = error:nothing leaves this machine
default_transport = error:nothing leaves this machine
smtp_dns_support_level = disabled
smtpd_peername_lookup = no
smtpd_relay_restrictions = reject_unauth_destination
smtpd_client_connection_count_limit = 0
in_flow_delay = 0
recipient_delimiter = +
virtual_mailbox_domains = shop.example, customers.example
virtual_mailbox_base = %[1]s/boxes
virtual_mailbox_maps = texthash:%[1]s/postfix/boxes
virtual_minimum_uid = 1
virtual_uid_maps = static:65534
virtual_gid_maps = static:65534
`

// postfixServices are those that accept mail and put it into local mailboxes. There is none that sends: no smtp, relay, lmtp, pipe or local.
const postfixServices = `127.0.0.1:%d inet n - n - 50 smtpd
cleanup unix n - n - 0 cleanup
qmgr unix n - n 5 1 qmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
flush unix n - n 1000 0 flush
proxymap unix - - n - - proxymap
error unix - - n - - error
retry unix - - n - - error
virtual unix - n n - 8 virtual
anvil unix - - n - 1 anvil
postlog unix-dgram n - n - 1 postlogd
`

const dovecotConfig = `base_dir = %[1]s/run
log_path = %[1]s/dovecot.log
protocols = imap
listen = 127.0.0.1
ssl = no
disable_plaintext_auth = no
first_valid_uid = 1
mail_location = maildir:%[1]s/boxes/%%n
passdb {
  driver = static
  args = password=` + mailPassword + `
}
userdb {
  driver = static
  args = uid=65534 gid=65534 home=%[1]s/boxes/%%n
}
service auth {
  unix_listener smtp-auth {
    mode = 0666
  }
}
service imap-login {
  inet_listener imap {
    port = %[2]d
  }
  inet_listener imaps {
    port = 0
  }
}
`

// startMailServers skips the test where the servers are not installed.
func startMailServers(t *testing.T, boxes ...string) *mailServers {
	t.Helper()
	for _, program := range []string{postfixMaster, "/usr/sbin/dovecot"} {
		if _, err := os.Stat(program); err != nil || os.Getuid() != 0 {
			t.Skipf("needs root, and the Debian packages postfix and dovecot-imapd: %v", err)
		}
	}
	dir, err := os.MkdirTemp("", "parley-mail")
	must(t, err)
	s := &mailServers{t: t, dir: dir, smtp: freePort(t), imap: freePort(t)}
	t.Cleanup(s.close)
	must(t, os.Chmod(dir, 0o755)) // the servers give up their rights
	for _, name := range []string{"postfix", "queue", "data", "boxes", "run"} {
		must(t, os.Mkdir(s.path(name), 0o755))
	}
	must(t, os.Chown(s.path("boxes"), 65534, 65534))
	out, err := exec.Command("chown", "postfix", s.path("data")).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	known := "@" + customersDomain + " customers/\n"
	for _, box := range boxes {
		known += box + "@" + shopDomain + " " + box + "/\n"
	}
	for name, text := range map[string]string{
		"postfix/main.cf": fmt.Sprintf(postfixMain, dir), "postfix/master.cf": fmt.Sprintf(postfixServices, s.smtp), "postfix/boxes": known,
		"dovecot.conf": fmt.Sprintf(dovecotConfig, dir, s.imap),
	} {
		must(t, os.WriteFile(s.path(name), []byte(text), 0o644))
	}
	if out, err := exec.Command("postfix", "-c", s.path("postfix"), "check").CombinedOutput(); err != nil {
		t.Fatalf("postfix check: %v: %s", err, out)
	}
	s.startPostfix()
	s.startDovecot()
	s.relaysNothing()
	return s
}

func (s *mailServers) path(name string) string { return filepath.Join(s.dir, name) }

func freePort(t *testing.T) int {
	t.Helper()
	port, err := strconv.Atoi(testport.Reserve(t))
	must(t, err)
	return port
}

func (s *mailServers) startPostfix() {
	s.t.Helper()
	s.postfix = s.run(s.smtp, postfixMaster, "-c", s.path("postfix"))
}

func (s *mailServers) startDovecot() {
	s.t.Helper()
	s.dovecot = s.run(s.imap, "/usr/sbin/dovecot", "-F", "-c", s.path("dovecot.conf"))
}

// run starts a server and waits until it answers.
func (s *mailServers) run(port int, program string, args ...string) *server {
	s.t.Helper()
	p := exec.Command("sh", append([]string{"-c", `"$@" & cat; kill $!; wait`, "sh", program}, args...)...)
	stdin, err := p.StdinPipe()
	must(s.t, err)
	must(s.t, p.Start())
	err = until(func() bool {
		c, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", port))
		if err == nil {
			_ = c.Close()
		}
		return err == nil
	})
	if err != nil {
		s.t.Fatalf("%s does not answer: %v; its log is in %s", program, err, s.dir)
	}
	return &server{p, stdin}
}

// stop ends a server as its service manager would, whatever its connections are doing.
func (p *server) stop() {
	if p != nil {
		_ = p.stdin.Close()
		_ = p.Wait()
	}
}

func (s *mailServers) close() {
	s.postfix.stop()
	s.dovecot.stop()
	if s.t.Failed() {
		s.t.Logf("mailboxes and logs of the mail servers stay in %s", s.dir)
		return
	}
	_ = os.RemoveAll(s.dir)
}

// relaysNothing fails the test unless the server refuses recipients elsewhere. It runs before the first message.
func (s *mailServers) relaysNothing() {
	s.t.Helper()
	c, err := smtp.Dial(fmt.Sprintf("127.0.0.1:%d", s.smtp))
	must(s.t, err)
	defer func() { _ = c.Close() }()
	must(s.t, c.Mail("help@"+shopDomain))
	for _, to := range []string{"somebody@elsewhere.example", "somebody%elsewhere.example@" + shopDomain, "@" + shopDomain + ":somebody@elsewhere.example", "root"} {
		if err := c.Rcpt(to); err == nil {
			s.t.Fatalf("the mail server accepts a message to %s", to)
		}
	}
}

// post gives a message to the server, again and again until it accepts it.
func (s *mailServers) post(from, to, message string) error {
	var err error
	late := until(func() bool {
		err = smtp.SendMail(fmt.Sprintf("127.0.0.1:%d", s.smtp), nil, from, []string{to}, []byte(strings.ReplaceAll(message, "\n", "\r\n")))
		if err != nil {
			wait(time.Second)
		}
		return err == nil
	})
	if late != nil {
		return fmt.Errorf("%w: %w", late, err)
	}
	return nil
}

// arrived returns the files of messages in a mailbox.
func (s *mailServers) arrived(box string) []string {
	all, _ := filepath.Glob(filepath.Join(s.dir, "boxes", box, "new", "*"))
	return all
}
