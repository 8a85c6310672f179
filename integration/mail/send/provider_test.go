package send

import (
	"bufio"
	"cmp"
	"context"
	"encoding/base64"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/internal/backoff"
)

// What a script can return instead of an answer.
const (
	hangUp = "hang up" // the server closes the connection
	silent = "silent"  // the server does not answer
)

// provider is an SMTP server in memory, for synctest bubbles.
type provider struct {
	t       *testing.T
	serving sync.WaitGroup

	// script returns the answer to a verb, or "" for the usual one. The greeting is "HELLO", and the end of the content is
	// ".". It is called with the lock.
	script func(c *client, verb string) string
	accept func() time.Duration // how long the answer to the content takes; it is called with the lock

	idleFor   time.Duration // after which the server closes a connection; 0 = never
	idleWords string        // what it says before that

	mu       sync.Mutex
	accepted []acceptedMail
	signIns  []string // the password of each
	open     int      // connections
	mostOpen int
	refusals int
}

// client is what the server knows about a connection.
type client struct {
	number   int // among those that were open when it came, from 1
	password string
	to       string
	mails    int // that were accepted
}

type acceptedMail struct {
	to, password string
	at           time.Time
}

func (p *provider) dial(context.Context, string, string) (net.Conn, error) {
	ours, theirs := net.Pipe()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.open++
	p.mostOpen = max(p.mostOpen, p.open)
	c := &client{number: p.open}
	lines := make(chan string, 10_000) // a pipe has no buffer
	stop := context.AfterFunc(p.t.Context(), func() { ours.Close() })
	p.serving.Go(func() {
		defer close(lines)
		for in := bufio.NewScanner(ours); in.Scan(); {
			lines <- in.Text()
		}
	})
	p.serving.Go(func() {
		p.serve(c, lines, ours)
		stop()
		ours.Close()
		p.mu.Lock()
		defer p.mu.Unlock()
		p.open--
	})
	return theirs, nil
}

func (p *provider) serve(c *client, lines <-chan string, w io.Writer) {
	for line, connected := "HELLO", true; connected; {
		answer, wait := p.answer(c, line)
		if answer == hangUp || !backoff.Sleep(p.t.Context(), wait) {
			return
		}
		if answer != silent {
			io.WriteString(w, answer+"\r\n")
		}
		if strings.HasPrefix(answer, "421") || strings.HasPrefix(answer, "221") {
			return
		}
		select {
		case line, connected = <-lines:
		case <-time.After(cmp.Or(p.idleFor, time.Hour)):
			if p.idleWords != "" {
				io.WriteString(w, p.idleWords+"\r\n")
			}
			return
		}
		for strings.HasPrefix(answer, "354") && connected && line != "." {
			line, connected = <-lines
		}
	}
}

// answer returns the answer to a line, and how long it takes.
func (p *provider) answer(c *client, line string) (answer string, wait time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	verb, rest, _ := strings.Cut(line, " ")
	switch verb {
	case "AUTH":
		plain, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(rest, "PLAIN "))
		c.password = string(plain[strings.LastIndexByte(string(plain), 0)+1:])
		p.signIns = append(p.signIns, c.password)
	case "RCPT":
		c.to = strings.Trim(strings.TrimPrefix(rest, "TO:"), "<>")
	}
	if p.script != nil && verb != "QUIT" && verb != "*" {
		answer = p.script(c, verb)
	}
	if answer != "" {
		p.refusals++
		return answer, 0
	}
	if verb == "." {
		if p.accept != nil {
			wait = p.accept()
		}
		c.mails++
		p.accepted = append(p.accepted, acceptedMail{c.to, c.password, time.Now().Add(wait)})
	}
	usual := map[string]string{
		"HELLO": "220 ready", "EHLO": "250-hello\r\n250 AUTH PLAIN", "AUTH": "235 welcome", "*": "501 cancelled",
		"DATA": "354 go on", "QUIT": "221 bye",
	}
	return cmp.Or(usual[verb], "250 ok"), wait
}

// counts are the numbers of a provider at one moment.
type counts struct{ signIns, open, mostOpen, refusals int }

func (p *provider) count() counts {
	p.mu.Lock()
	defer p.mu.Unlock()
	return counts{len(p.signIns), p.open, p.mostOpen, p.refusals}
}

func (p *provider) countAccepted() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.accepted)
}

// mails returns the accepted e-mails, and fails the test if a recipient has got two.
func (p *provider) mails() []acceptedMail {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	seen := map[string]bool{}
	for _, m := range p.accepted {
		if seen[m.to] {
			p.t.Errorf("%s has got two e-mails", m.to)
		}
		seen[m.to] = true
	}
	return slices.Clone(p.accepted)
}

// perMinute is a script that refuses a verb after 30 e-mails in a minute. The minute begins with its first e-mail, as
// that of Postfix does.
func perMinute(verb, refusal string) func(*client, string) string {
	var began time.Time
	var count int
	return func(_ *client, v string) string {
		if v != verb {
			return ""
		}
		if time.Since(began) >= time.Minute {
			began, count = time.Now(), 0
		}
		count++
		if count > 30 {
			return refusal
		}
		return ""
	}
}

// oneEvery delays answers so that the server accepts one e-mail in each interval, as Exchange Online does.
func oneEvery(interval time.Duration) func() time.Duration {
	var next time.Time
	return func() time.Duration {
		if next.Before(time.Now()) {
			next = time.Now()
		}
		next = next.Add(interval)
		return time.Until(next)
	}
}
