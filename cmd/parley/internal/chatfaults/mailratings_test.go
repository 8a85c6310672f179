//go:build linux

package chatfaults_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"parley/client"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

var ratingPath = regexp.MustCompile(`/rate/\w+`)

// TestMailRatings asks for ratings through Postfix while a node is killed, and reads the answers
// from Dovecot.
func TestMailRatings(t *testing.T) {
	testlevel.Proof(t)
	s := startMailServers(t, mailBoxes...)
	c := prepareNodes(t, 3, nil, func(int) []string { return nil })
	for _, n := range c.all {
		n.at.URL = "http://127.0.0.1:" + testport.Reserve(t)
		n.env = []string{"PARLEY_PUBLIC_URL=" + n.at.URL}
		n.start("--join", c.all[0].at.Gossip)
	}
	c.settle()
	m := &correspondence{t: t, mailServers: s, nodes: c}
	m.prepare()
	do := func(cmd string, body, answer any) {
		t.Helper()
		must(t, insist(func() error { return client.REST(t.Context(), c.all[0].at.URL, m.admin, cmd, body, answer) }))
	}
	do("put_inbox", map[string]any{
		"id": "inb_" + strings.Repeat("1", 32), "name": "help", "queue": m.queue, "style": "messaging",
		"anonymous": true, "rating_by_email": true, "rating_delay_ms": 30_000,
	}, nil)
	const reopens, rates, away, quotes = 0, 1, 2, 3
	write := func(customer int, to, rest string) {
		t.Helper()
		from := customerAddress(customer)
		must(t, m.post(from, to, fmt.Sprintf("From: %s\nTo: %s\nSubject: Tent\n%s\n", from, to, rest)))
	}
	ticket := func(customer int) protocol.ListRow {
		for _, row := range m.conversations() {
			if row.Email == customerAddress(customer) {
				return row
			}
		}
		return protocol.ListRow{}
	}
	state := func() string { return fmt.Sprintf("%+v", m.conversations()) }
	for i := range 4 {
		write(i, "help@"+shopDomain, fmt.Sprintf("Cc: %s\nMessage-ID: <%d@cy>\n\nWhere is it?", customerAddress(9), i))
		c.until(patience, "the ticket begins", func() bool { return ticket(i).Conv != "" }, state)
		conv := ticket(i).Conv
		must(t, m.agent.Do(t.Context(), "pick", map[string]any{"conv": conv}, nil))
		must(t, m.agent.Do(t.Context(), "send", map[string]any{"conv": conv, "text": "On its way."}, nil))
		must(t, m.agent.Do(t.Context(), "resolve", map[string]any{"conv": conv}, nil))
	}
	write(reopens, "help@"+shopDomain, "In-Reply-To: <0@cy>\n\nAnd the pegs?")
	c.until(patience, "the ticket reopens", func() bool { return ticket(reopens).Last.Text == "And the pegs?" }, state)
	c.all[1].kill()
	c.all[1].start()
	c.settle()
	c.until(3*patience, "three customers are asked", func() bool { return len(m.ratingMails()) >= 3 }, s.postfixLog)
	asked := m.ratingMails()

	mail := asked[customerAddress(rates)]
	if mail.Subject != "Re: Tent" || mail.References[0] != "1@cy" || mail.Kind == receive.Person {
		t.Errorf("want an automatic e-mail in the customer's thread: %+v", mail)
	}
	page := func(text string) string { return c.all[1].at.URL + ratingPath.FindString(text) }
	status := func(res *http.Response, err error) int {
		t.Helper()
		must(t, err)
		must(t, res.Body.Close())
		return res.StatusCode
	}
	for _, scanned := range asked {
		if status(operator.Get(page(scanned.Text)+"?score=bad")) != http.StatusOK {
			t.Error("a link does not open")
		}
	}
	status(operator.PostForm(page(mail.Text), url.Values{"score": {"good"}, "comment": {"Quick!"}}))
	c.until(patience, "the rating is listed", func() bool { return ticket(rates).Score == "good" }, state)

	mail = asked[customerAddress(away)]
	write(away, mail.ReplyTo.Address, "In-Reply-To: <"+mail.ID+">\nAuto-Submitted: auto-generated\n\nBack on Monday.")
	c.until(patience, "the automatic answer is suspended", func() bool {
		var suspended any
		do("set_aside_mails", protocol.Empty{}, &suspended)
		return strings.Contains(fmt.Sprint(suspended), customerAddress(away))
	}, state)

	mail = asked[customerAddress(quotes)]
	quote := "On Monday at 17:00, help wrote:\n> " + strings.ReplaceAll(mail.Text, "\n", "\n> ")
	write(quotes, mail.ReplyTo.Address, "In-Reply-To: <"+mail.ID+">\n\nNot yet.\n\n"+quote)
	var history any
	c.until(patience, "the answer arrives", func() bool {
		do("history", protocol.History{Conv: ticket(quotes).Conv}, &history)
		return ratingPath.MatchString(fmt.Sprint(history))
	}, state)
	for _, quoted := range ratingPath.FindAllString(fmt.Sprint(history), -1) {
		if status(operator.PostForm(page(quoted), url.Values{"score": {"good"}})) != http.StatusNotFound {
			t.Errorf("agents can rate with %s", quoted)
		}
	}
	if ticket(away).Status != "resolved" || ticket(away).Score != "" || len(m.ratingMails()) != 3 {
		t.Errorf("%d requests: %s", len(m.ratingMails()), state())
	}
	if slices.ContainsFunc(c.all, func(n *node) bool { return ratingPath.MatchString(n.log.String()) }) {
		t.Error("a link is in a log")
	}
}

// ratingMails returns the requests for ratings by recipient. Nobody may get two, or a copy.
func (m *correspondence) ratingMails() map[string]*receive.Mail {
	m.t.Helper()
	all := map[string]*receive.Mail{}
	for _, file := range m.arrived("customers") {
		mail, err := readMail(file)
		must(m.t, err)
		if !ratingPath.MatchString(mail.Text) {
			continue
		}
		earlier := all[mail.To[0]]
		if earlier != nil && earlier.ID != mail.ID || slices.Contains(mail.To, customerAddress(9)) {
			m.t.Fatalf("a request too many: %+v", mail)
		}
		all[mail.To[0]] = mail
	}
	return all
}
