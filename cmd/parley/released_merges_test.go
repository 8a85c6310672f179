package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"parley/client"
	"parley/engine/conversation"
)

// releasedMerge is a merge of two conversations.
type releasedMerge struct {
	Source string `json:"source"`
	Target string `json:"target"`
	Undone bool   `json:"undone,omitempty"`

	// The customer writes to the source in one of two ways.
	Thread  *mailThread `json:"thread,omitempty"`
	Visitor string      `json:"visitor,omitempty"`

	Supplier *mailThread `json:"supplier,omitempty"` // of a side conversation of the source
}

// write has the customer write to the source.
func (m *releasedMerge) write(mail *deskMail, text string) {
	if m.Thread != nil {
		mail.deliver(*m.Thread, text)
	} else {
		restCaller(mail.t, mail.base)(m.Visitor, "send", map[string]any{"conv": m.Source, "text": text})
	}
}

// populateMerges merges conversations in the inbox Desk. Afterwards, the customer writes to each source.
//
//   - Agda has two tickets. The target has a side conversation, and a reply with copies.
//   - Bror's chat is merged into his ticket, which is on another record.
//   - Dag's ticket is merged into Ebba's.
//   - Cleo's three tickets are a chain. A supplier was asked in the first, and answers after the merges.
//   - Finn's merge is undone.
func (c *releasedCentre) populateMerges(t *testing.T, base, admin string) {
	call, mail := restCaller(t, base), connectDeskMail(t, base, admin)
	wanda := c.signIn(t, base, "wanda")
	do(t, wanda.conn.Do(t.Context(), "presence", map[string]any{"state": "not_accepting"}, nil))

	// Replies are mailed after a delay, so all tickets get theirs first.
	tickets := map[string]string{}
	for _, subject := range []string{
		"agda boots", "agda socks", "bror stove", "dag lamp", "ebba lantern",
		"cleo rope", "cleo hook", "cleo helmet", "finn map", "finn compass",
	} {
		conv := mail.openTicket(strings.Fields(subject)[0], subject)
		tickets[subject] = conv
		reply, by := map[string]any{"conv": conv, "text": "We are looking into " + subject}, c.Credentials["key"].Token
		if strings.HasPrefix(subject, "agda") {
			by = wanda.token()
			call(by, "pick", map[string]any{"conv": conv})
		}
		if subject == "agda boots" {
			reply["cc"], reply["bcc"] = []string{"gus@nordlicht.example"}, []string{"archive@carrier.example"}
		}
		call(by, "send", reply)
	}
	source := func(subject string) *releasedMerge {
		return &releasedMerge{Source: tickets[subject], Thread: new(mail.await("We are looking into " + subject))}
	}
	merge := func(m *releasedMerge, into string) {
		mail.await("We are looking into " + into)
		m.Target = tickets[into]
		kept, other := rowOf(t, base, admin, m.Target)["contact"], rowOf(t, base, admin, m.Source)["contact"]
		if kept != other {
			call(admin, "merge_contacts", map[string]any{"contact": kept, "with": other})
			eventually(t, "the records are merged", func() bool {
				return rowOf(t, base, admin, m.Source)["contact"] == kept
			})
		}
		call(admin, "merge_conversations", map[string]any{"conv": m.Source, "into": m.Target})
		c.Merges = append(c.Merges, m)
	}

	merge(source("agda socks"), "agda boots")
	mail.deliver(mail.askSupplier(tickets["agda boots"], "Where are the boots?"), "The boots are in Kiel")
	awaitText(t, base, admin, "The boots are in Kiel", tickets["agda boots"])

	bror := &releasedMerge{Visitor: client.Visitor(deskInbox, client.NewSecret())}
	chat := call(bror.Visitor, "start", map[string]any{"name": "Bror", "text": "My stove leaks"})
	bror.Source = chat["conv"].(string)
	merge(bror, "bror stove")

	merge(source("dag lamp"), "ebba lantern")

	cleo := source("cleo rope")
	cleo.Supplier = new(mail.askSupplier(cleo.Source, "Where is the rope?"))
	merge(cleo, "cleo hook")
	merge(source("cleo hook"), "cleo helmet")
	mail.deliver(*cleo.Supplier, "The rope is in Bergen")
	awaitText(t, base, admin, "The rope is in Bergen", c.mergedConversations()...)

	finn := source("finn map")
	merge(finn, "finn compass")

	for i, m := range c.Merges {
		text := fmt.Sprintf("After merge %d", i)
		m.write(mail, text)
		awaitText(t, base, admin, text, c.mergedConversations()...)
	}
	call(admin, "unmerge_conversation", map[string]any{"conv": finn.Source})
	finn.Undone = true
	finn.awaitRows(t, base, admin)
	mail.disconnect()

	for _, conv := range c.mergedConversations() {
		c.readHistory(t, base, admin, conv)
	}
	c.Reads = append(c.Reads,
		&releasedRead{Cmd: "history", Body: map[string]any{"conv": bror.Source}, Auth: bror.Visitor},
	)
}

// mergedConversations returns all sources and targets.
func (c *releasedCentre) mergedConversations() (all []string) {
	for _, m := range c.Merges {
		all = append(all, m.Source, m.Target)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// awaitRows waits until source and target name each other, or no longer do so after an undo.
func (m *releasedMerge) awaitRows(t *testing.T, base, admin string) {
	t.Helper()
	eventually(t, fmt.Sprintf("the rows show %+v", *m), func() bool {
		source, target := rowOf(t, base, admin, m.Source), rowOf(t, base, admin, m.Target)
		listed := strings.Contains(fmt.Sprint(target["merged"]), m.Source)
		if m.Undone {
			return !listed && source["merged_into"] == nil && source["status"] != "closed"
		}
		return listed && source["merged_into"] == m.Target && source["close_reason"] == "merged"
	})
}

// After the upgrade, customers and suppliers still reach the merged conversations of a released
// program. Its merges can be undone, and then each source takes a reply to its customer.
func TestReleasedMergesGoOn(t *testing.T) {
	t.Parallel()
	eachCentreSince(t, 6, func(t *testing.T, r releasedProgram) {
		c, dir := readReleased(t, r), filepath.Join(t.TempDir(), "centre")
		unpack(t, r.file(releasedFolder), dir)
		n := startProgram(t, "parley", dir)
		base := n.at.URL
		call, admin := restCaller(t, base), c.token(t, base, "lindiwe")
		mail := connectDeskMail(t, base, admin)
		writeToAll := func(when string) {
			for i, m := range c.Merges {
				text := fmt.Sprintf("Customer %d %s", i, when)
				m.write(mail, text)
				awaitText(t, base, admin, text, c.mergedConversations()...)
				if m.Supplier != nil {
					mail.deliver(*m.Supplier, "Supplier "+when)
					awaitText(t, base, admin, "Supplier "+when, c.mergedConversations()...)
				}
			}
		}
		writeToAll("before the version is raised")
		r.raiseVersion(t, n)
		writeToAll("after the version is raised")
		for _, read := range c.Reads { // what the release has stored is still there
			if read.Cmd == "history" && read.Body["before"] != nil {
				read.await(t, base, admin)
			}
		}

		for i, m := range slices.Backward(c.Merges) { // the last merge of a chain is undone first
			if !m.Undone {
				call(admin, "unmerge_conversation", map[string]any{"conv": m.Source})
				m.Undone = true
			}
			m.awaitRows(t, base, admin)
			if r.clusterVersion >= conversation.ReferencesSince { // earlier targets store the later messages
				awaitText(t, base, admin, fmt.Sprintf("Customer %d after the version", i), m.Source)
			}
			reply := "A reply in " + m.Source
			call(c.Credentials["key"].Token, "send", map[string]any{"conv": m.Source, "text": reply})
			if m.Thread != nil { // the e-mail leaves too late for this test
				holds(t, "whether replies are mailed", true, rowOf(t, base, admin, m.Source)["mail"])
			} else {
				awaitText(t, base, m.Visitor, reply, m.Source)
			}
		}
		n.stop(t)
	})
}
