package moving

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"sync"

	"parley/gateway/protocol"
)

// maxNamedOnce bounds the problems that are reported once. Programs and visitors can make up fields without end.
const maxNamedOnce = 500

// account is what the sources for other products have in common.
type account struct {
	api     *remote
	prefix  string           // of the ids of its objects
	leftOut []*leftOut       // the first is that of the envelopes of lists
	logins  map[int64]string // of the present agents

	emit       func(Record) error // of Source.Read
	attributes attributeKeys
	separated  map[string]bool          // the ids of the customers who have a second record
	responses  map[string]distinctNames // short names, by queue

	mu struct {
		sync.Mutex
		named map[string]bool // problems that are reported once
	}
}

// begin prepares a call of Source.Read.
func (a *account) begin(emit func(Record) error) {
	a.emit, a.logins, a.responses, a.mu.named = emit, map[int64]string{}, map[string]distinctNames{}, map[string]bool{}
	a.separated = map[string]bool{}
	a.attributes = attributeKeys{keys: map[sourceField]string{}, takenKeys: distinctNames{}, takenNames: map[string]distinctNames{}}
}

// send emits a record after the attributes that were defined for it.
func (a *account) send(r Record) error {
	for len(a.attributes.pending) > 0 {
		first := a.attributes.pending[0]
		a.attributes.pending = a.attributes.pending[1:]
		if err := a.emit(Record{Attribute: first}); err != nil {
			return err
		}
	}
	return a.emit(r)
}

// separate turns a customer with a user id into their second record, to which nobody signs in. Whoever signs in reads all conversations of
// a record, and anybody can give a website the address or phone number of somebody else. So those of an unverified one are kept apart.
func (a *account) separate(c *protocol.ArchivedCustomer) {
	if c.SiteID == "" {
		return
	}
	attributeValues{account: a, subject: ofCustomer, id: c.ID, values: c.Attributes}.set("source_user_id", "User id", c.SiteID)
	a.separated[c.ID] = true
	c.ID, c.SiteID, c.SiteInboxes, c.Verified = c.ID+"/unverified", "", nil, false
}

// sendCustomer emits a customer from the list of all. One who has no conversation in the website keeps only the second record.
func (a *account) sendCustomer(c protocol.ArchivedCustomer) error {
	if a.separated[c.ID] {
		a.separate(&c)
	}
	return a.send(Record{Customer: &c})
}

// setWhatsApp makes the customer's next message by WhatsApp reach the record of the conversation. id is a phone number, or a user id with
// the number as alias.
func (c *Conversation) setWhatsApp(id, alias string) {
	if c.Channel = "whatsapp"; id != "" {
		c.Customer.Addresses = []protocol.ArchivedAddress{{Channel: c.Channel, Inbox: c.Inbox, ID: id, Alias: alias}}
	}
}

// problem reports something that is left out or changed. It is safe for concurrent use.
func (a *account) problem(format string, args ...any) {
	_ = a.emit(Record{Problem: fmt.Sprintf(format, args...)}) // a problem is only printed
}

// problemOnce reports a problem that many objects may have.
func (a *account) problemOnce(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.mu.named) >= maxNamedOnce {
		text = "further unknown fields are left out, and are not named"
	}
	if !a.mu.named[text] {
		a.mu.named[text] = true
		a.problem("%s", text)
	}
}

// json decodes the answer at a path, and reports the fields that it does not know. Errors: ErrGone.
func (a *account) json(ctx context.Context, path string, into any) error {
	var whole any
	data, err := a.api.get(ctx, a.api.base+path)
	if err == nil {
		err = json.Unmarshal(data, &whole)
	}
	if err == nil {
		err = decodeExact(data, into)
	}
	if err != nil {
		return fmt.Errorf("read %s%s: %w", a.api.base, path, err)
	}
	a.checkFields(whole, reflect.TypeOf(into), a.leftOut[0], "")
	return nil
}
