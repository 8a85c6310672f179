package main

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// releasedTicket is a ticket that somebody without access to a customer has created by entering the
// customer's address.
type releasedTicket struct {
	Conv    string `json:"conv"`
	Text    string `json:"text"`             // its first message
	By      string `json:"by"`               // the agent uma, or the API key scoped
	Contact string `json:"contact"`          // the customer
	Hidden  string `json:"hidden,omitempty"` // the customer's conversation in another queue
}

// enterTickets creates three customers outside the queue Messengers: olga has a ticket, pia is
// imported, and rita has signed in. An agent and a key of that queue enter the address of each.
func (c *releasedCentre) enterTickets(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	olga := call(admin, "ticket", map[string]any{
		"name": "Olga Berg", "email": "olga@nordlicht.example", "subject": "Invoice", "text": "It is paid",
		"queue": membersQueue,
	})["conv"].(string)
	importCustomer(t, base, admin, map[string]any{
		"id": "pia", "name": "Pia Lind", "email": "pia@nordlicht.example", "email_verified": true,
		"addresses": []any{map[string]any{"channel": "email", "id": "pia@nordlicht.example"}},
	})
	importCustomer(t, base, admin, map[string]any{ // the import makes her address lead to her record
		"id": "rita", "name": "Rita Dahl", "email": "rita@nordlicht.example", "email_verified": true,
		"site_id": "rita", "site_inboxes": []string{membersInbox}, "verified": true,
		"addresses": []any{map[string]any{"channel": "email", "id": "rita@nordlicht.example"}},
	})
	call(admin, "put_contact", map[string]any{
		"inbox": membersInbox, "site_id": "rita", "add_labels": []string{membersLabel},
	})
	rita := startSignedIn(t, base, admin, "rita", "Rita Dahl")

	key := call(admin, "create_api_key", map[string]any{
		"name": "Forms", "role": "agent", "queues": []string{releasedQueue},
	})
	c.Credentials["scoped"] = protocol.Credentials{Token: key["token"].(string)}
	for _, customer := range []struct{ user, name, hidden string }{
		{"olga", "Olga Berg", olga}, {"pia", "Pia Lind", ""}, {"rita", "Rita Dahl", rita},
	} {
		for _, by := range []string{"uma", "scoped"} {
			v := &releasedTicket{Text: "From " + by + " to " + customer.user, By: by, Hidden: customer.hidden}
			v.Conv = call(c.creatorToken(t, base, by), "ticket", map[string]any{
				"name": "As entered", "email": customer.user + "@nordlicht.example", "subject": "Your order",
				"text": v.Text, "queue": releasedQueue,
			})["conv"].(string)
			v.Contact = customerOf(t, base, admin, v.Conv, customer.name)
			c.Tickets = append(c.Tickets, v)
			c.readHistory(t, base, admin, v.Conv)
		}
	}
}

// customerOf returns the customer with a name for whom a ticket was entered. Since cluster version 6,
// the ticket itself is on a record of its own.
func customerOf(t *testing.T, base, admin, ticket, name string) string {
	call, row := restCaller(t, base), rowOf(t, base, admin, ticket)
	if at(call(admin, "card", map[string]any{"contact": row["contact"]}), "contact", "name") == name {
		return row["contact"].(string)
	}
	var contact string
	eventually(t, name+" is found", func() bool {
		found, _ := call(admin, "contacts", map[string]any{"query": row["email"]})["contacts"].([]any)
		for _, one := range found {
			if at(one, "name") == name {
				contact = at(one, "contact").(string)
			}
		}
		return contact != ""
	})
	return contact
}

// importCustomer imports a customer without conversations.
func importCustomer(t *testing.T, base, admin string, customer map[string]any) {
	call := restCaller(t, base)
	call(admin, "lock_import", map[string]any{"run": "fixtures"})
	imported := call(admin, "import_customers", map[string]any{"customers": []any{customer}})
	holds(t, "the import", []any{map[string]any{"outcome": "created"}}, imported["results"])
	call(admin, "lock_import", map[string]any{"run": "fixtures", "release": true})
}

// startSignedIn signs a customer with a proven address in to the inbox for members, and returns the
// conversation that the customer starts.
func startSignedIn(t *testing.T, base, admin, user, name string) string {
	secret := client.NewSecret()
	restCaller(t, base)(admin, "put_identity_key", map[string]any{"inbox": membersInbox, "secret": secret})
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{
		"aud": membersInbox, "sub": user, "iat": time.Now().Unix(), "exp": time.Now().Unix() + 600,
		"name": name, "email": user + "@nordlicht.example", "email_verified": true,
	}).SignedString([]byte(secret))
	do(t, err)
	p := newPersona(map[string]any{
		"role": "customer", "inbox": membersInbox, "secret": client.NewSecret(), "identity": token,
	})
	do(t, p.connect(t.Context(), base))
	defer p.conn.Close()
	var ok struct{ Conv string }
	do(t, p.conn.Do(t.Context(), "start", map[string]any{"text": "Please change my address"}, &ok))
	return ok.Conv
}

// creatorToken returns the token of a key, or else signs the agent with that name in.
func (c *releasedCentre) creatorToken(t *testing.T, base, name string) string {
	if key, ok := c.Credentials[name]; ok {
		return key.Token
	}
	return c.token(t, base, name)
}

// compareTickets checks that the creator of each entered ticket reads it and nothing else of the
// customer, and that an administrator finds and exports it with the customer.
func (c *releasedCentre) compareTickets(t *testing.T, base, admin string) {
	t.Helper()
	call := restCaller(t, base)
	contains := func(what string, answer any, want string) {
		t.Helper()
		if text, _ := json.Marshal(answer); !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %q: %s", what, want, text)
		}
	}
	tokens := map[string]string{}
	for _, v := range c.Tickets {
		if tokens[v.By] == "" {
			tokens[v.By] = c.creatorToken(t, base, v.By)
		}
		contains("the history", readHistory(t, base, tokens[v.By], v.Conv), v.Text)
		contact := map[string]any{"contact": v.Contact}
		contains("the card", call(admin, "card", contact)["conversations"], v.Conv)
		contact["notes"] = true // the first message of such a ticket is a note
		contains("the customer's export", call(admin, "export_contact", contact), v.Text)
		if v.Hidden == "" {
			continue
		}
		hidden := releasedRead{Cmd: "history", Body: map[string]any{"conv": v.Hidden}}
		if ok, code := hidden.send(t, base, tokens[v.By]); code != "not_found" {
			t.Errorf("%s asks for a conversation of another queue, and gets %q: %v", v.By, code, ok)
		}
	}
}

// The entered tickets of a released program can be answered after the upgrade, and are erased with
// their customers.
func TestReleasedEnteredTicketsGoOn(t *testing.T) {
	t.Parallel()
	testlevel.CI(t)
	eachCentreSince(t, 5, func(t *testing.T, r releasedProgram) {
		c, dir := readReleased(t, r), filepath.Join(t.TempDir(), "centre")
		unpack(t, r.file(releasedFolder), dir)
		n := startProgram(t, "parley", dir)
		base := n.at.URL
		call, admin := restCaller(t, base), c.token(t, base, "lindiwe")
		r.raiseVersion(t, n)
		c.compareTickets(t, base, admin)
		for _, v := range c.Tickets {
			call(c.creatorToken(t, base, v.By), "note", map[string]any{"conv": v.Conv, "text": "Called back"})
		}
		erased := map[string]bool{}
		for _, v := range c.Tickets {
			if !erased[v.Contact] {
				call(admin, "erase", map[string]any{"contact": v.Contact})
				erased[v.Contact] = true
			}
			read := releasedRead{Cmd: "history", Body: map[string]any{"conv": v.Conv}}
			eventually(t, v.Text+" is erased", func() bool {
				ok, _ := read.send(t, base, admin)
				text, _ := json.Marshal(ok)
				return !strings.Contains(string(text), v.Text)
			})
		}
		n.stop(t)
	})
}
