package fetch_test

import (
	"bufio"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"

	"parley/engine/centre"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/fetch"
	"parley/node/nodetest"
)

// script is an IMAP server that answers as real ones do, rightly or not. Like Courier, it sends no UIDNEXT.
type script struct {
	address string
	mu      sync.Mutex
	uids    []int
	answers map[int]string // to the FETCH of a UID in place of the usual one; TAG and BODY are replaced; "close" ends the connection
}

func newScript(t *testing.T, uids ...int) *script {
	s := &script{address: newAddress(), uids: uids, answers: map[int]string{}}
	l := listen(s.address)
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go s.serve(c)
		}
	}()
	return s
}

func (s *script) serve(c net.Conn) {
	defer c.Close()
	fmt.Fprint(c, "* OK [CAPABILITY IMAP4rev1] ready\r\n")
	for lines := bufio.NewScanner(c); lines.Scan(); {
		tag, command, _ := strings.Cut(lines.Text(), " ")
		answer := s.answer(command)
		if answer == "close" {
			return
		}
		fmt.Fprint(c, strings.ReplaceAll(answer, "TAG", tag)+"\r\n")
	}
}

func (s *script) answer(command string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch words := strings.Fields(command); {
	case words[0] == "EXAMINE":
		return fmt.Sprintf("* %d EXISTS\r\n* OK [UIDVALIDITY 7] ok\r\nTAG OK [READ-ONLY] done", len(s.uids))
	case strings.HasPrefix(command, "UID SEARCH"):
		found := ""
		var first int
		_, _ = fmt.Sscanf(words[3], "%d", &first)
		for i, uid := range s.uids {
			if uid == first || strings.HasSuffix(words[3], "*") && (i == len(s.uids)-1 || first > 0 && uid > first) {
				found += fmt.Sprint(" ", uid)
			}
		}
		return "* SEARCH" + found + "\r\nTAG OK done"
	case strings.HasPrefix(command, "UID FETCH"):
		var uid int
		_, _ = fmt.Sscan(words[2], &uid)
		answer, odd := s.answers[uid]
		if !odd {
			answer = fmt.Sprintf("* 1 FETCH (UID %d BODY[]<0> BODY)\r\nTAG OK done", uid)
		}
		text := fmt.Sprintf("Subject: x\r\n\r\n%d", uid)
		return strings.ReplaceAll(strings.ReplaceAll(answer, " BODY)", fmt.Sprintf(" {%d}\r\n%s)", len(text), text)), " BODY UID", fmt.Sprintf(" {%d}\r\n%s UID", len(text), text))
	}
	return "TAG OK [CAPABILITY IMAP4rev1] done"
}

func (s *script) change(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func TestAServerWithoutUIDNEXT(t *testing.T) {
	for _, old := range [][]int{nil, {3, 8}} {
		t.Run(fmt.Sprint(old), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				n, s := gatewaytest.Start(t, gatewaytest.Options{}), newScript(t, old...)
				in := &inbox{news: make(chan struct{}, 100)}
				configure(n, s.address)
				until(t, "the mailbox is not read", read(t, n, in.take, true).begun)
				s.change(func() { s.uids = append(s.uids, 9) })
				in.want(t, "9")
			})
		})
	}
}

func TestOtherResponsesAreNotTheMessage(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		n, s, in := gatewaytest.Start(t, gatewaytest.Options{}), newScript(t), &inbox{news: make(chan struct{}, 100)}
		configure(n, s.address)
		r := read(t, n, in.take, true)
		until(t, "the mailbox is not read", r.begun)
		s.change(func() {
			s.uids = []int{1, 2, 3, 4}
			s.answers[1] = "* 1 FETCH (UID 1 FLAGS (\\Seen))\r\n* 1 FETCH (UID 1 BODY[]<0> BODY)\r\nTAG OK done"
			s.answers[2] = "* 2 FETCH (FLAGS (\\Seen))\r\n* 2 FETCH (UID 2 BODY[]<0> BODY)\r\n" +
				"* 1 FETCH (UID 1 FLAGS ())\r\nTAG OK done"
			s.answers[3] = "* 3 FETCH (BODY[]<0> BODY UID 3)\r\nTAG OK done"
			s.answers[4] = "* 4 FETCH (UID 4 BODY[] BODY)\r\nTAG OK done"
		})
		in.want(t, "1", "2", "3", "4")
		if r.Status() != "" {
			t.Errorf("status: %q", r.Status())
		}
	})
}

// A message that the server lists and does not return holds up no other. It is taken later, and forgotten only when it is deleted.
func TestAMessageThatIsNotReturnedIsHeld(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		n, s, in := gatewaytest.Start(t, gatewaytest.Options{}), newScript(t), &inbox{news: make(chan struct{}, 100)}
		configure(n, s.address)
		a := read(t, n, in.take, true)
		until(t, "the mailbox is not read", a.begun)
		s.change(func() {
			s.uids = []int{1, 2, 3, 4, 5, 6}
			s.answers = map[int]string{
				1: "TAG OK FETCH completed.", 2: "TAG NO The message could not be converted.",
				3: "* 3 FETCH (UID 3 FLAGS (\\Seen))\r\nTAG OK done",
				4: "* 4 FETCH (UID 4 BODY[]<0> NIL)\r\nTAG OK done", 5: "close",
			}
		})
		in.want(t, "6")
		a.awaitPosition(t, 6)
		status := a.Status()
		if strings.Count(status, "is held") != 5 || !strings.Contains(status, "could not be converted") {
			t.Errorf("status: %q", status)
		}
		a.leads.Store(false)
		until(t, "the first node still reads", func() bool { return a.Status() == "" })
		s.change(func() {
			s.uids = []int{1, 2, 3, 5, 6}
			s.answers = map[int]string{2: "TAG NO Still not.",
				4: "TAG NO Some of the requested messages no longer exist."}
		})
		b := read(t, n, in.take, true)
		in.want(t, "1", "3", "5")
		until(t, "not only message 2 is held", func() bool {
			return strings.Count(b.Status(), "is held") == 1 && strings.Contains(b.Status(), "message 2 ")
		})
	})
}

func TestTheCheckNeedsNoUIDNEXT(t *testing.T) {
	at, _ := net.ResolveTCPAddr("tcp", newScript(t, 3).address)
	server := &centre.MailServer{Host: "127.0.0.1", Port: int32(at.Port), Security: centre.MailPlain}
	err := fetch.Check(t.Context(), fetch.Options{Dial: dial}, gatewaytest.Inbox, &centre.Imap{Server: server})
	if err != nil {
		t.Error(err)
	}
}
