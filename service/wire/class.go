package wire

import (
	"net/url"
	"reflect"
	"regexp"
	"strings"

	"parley/engine/centre"
	"parley/engine/contactmask"
	"parley/engine/id"
	"parley/engine/rules"
	"parley/gateway/protocol"
)

// class is the tag of a field of the protocol that says what a masked agent gets of it. The class
// of a list, a map or an interface applies to the strings in it. The fields of a struct have their
// own classes, unless the struct is in a field of the class text or hidden.
type class string

const (
	classPlain   class = "plain"   // ids, codes and configuration: e-mail addresses are masked
	classText    class = "text"    // what people have written: unchanged
	classMixed   class = "mixed"   // e-mail addresses and phone numbers are masked
	classQuote   class = "quote"   // as mixed, and the text keeps its length
	classContact class = "contact" // a contact detail: replaced, unless it is an empty string
	classHidden  class = "hidden"  // left out

	// classes that depend on other fields of the struct
	className      class = "name"      // the name of whatever ID identifies; see name
	classDelivery  class = "delivery"  // the reason of a DeliveryBody
	classCondition class = "condition" // the value of a Condition
	classAction    class = "action"    // the value of an Action
	classQuery     class = "query"     // the query of a SavedView
)

// text returns a string as the reader gets it. parent is the struct that contains it.
func (p projection) text(s string, tag class, parent reflect.Value) string {
	switch {
	case tag == className:
		return p.name(s, parent)
	case p.reader == centre.CustomerReader:
		return s
	}
	switch tag {
	case classPlain:
		return contactmask.Addresses(s)
	case classMixed:
		return contactmask.Text(s)
	case classQuote:
		return contactmask.Quote(s)
	case classDelivery:
		d := parent.Interface().(protocol.DeliveryBody)
		return contactmask.Delivery(s, d.ExternalID, d.Alias)
	case classCondition:
		return maskCondition(parent.Interface().(protocol.Condition), p.config)
	case classAction:
		return maskAction(parent.Interface().(protocol.Action))
	case classQuery:
		return maskQuery(parent.Interface().(protocol.SavedView), p.config)
	}
	if s == "" { // agents need to know whether a customer can be reached
		return s
	}
	return contactmask.Placeholder // also without a class, so that a forgotten tag reveals nothing
}

// name returns the name in a struct that has a field ID. A customer gets the names of agents and
// inboxes from the configuration, whatever the struct contains. A masked agent gets those of
// agents, queues and inboxes unchanged, although they may be addresses, and all others as mixed.
func (p projection) name(s string, parent reflect.Value) string {
	ref := parent.FieldByName("ID").String()
	prefix, _, _ := strings.Cut(ref, "_")
	agent, inbox := prefix == id.Agent.Prefix(), prefix == id.Inbox.Prefix()
	customer := p.reader == centre.CustomerReader
	switch {
	case customer && agent:
		who, _ := id.Parse(id.Agent, ref) // an invalid id names nobody
		return p.reader.AgentName(p.config.Agent(who))
	case customer && inbox:
		which, _ := id.Parse(id.Inbox, ref)
		return p.reader.InboxName(p.config.Inbox(which))
	case customer, agent, inbox, prefix == id.Queue.Prefix():
		return s
	}
	return contactmask.Text(s)
}

// maskCondition returns the value of a condition. It is replaced whole if it is compared with a
// contact detail, because it may be a part of an address, or a pattern.
func maskCondition(one protocol.Condition, c *centre.Config) string {
	field, key, _ := rules.FieldOf(one.Field)
	switch {
	case one.Op == "present", rules.Fields[field].Refers != 0:
		return contactmask.Addresses(one.Value)
	case field == rules.Email,
		field == rules.Attribute && c.Attribute(key).GetSubject() == centre.Subject_CONTACT,
		one.Op == "matches" && strings.Contains(one.Value, "@"):
		return contactmask.Placeholder
	}
	return contactmask.Text(one.Value)
}

// maskQuery returns the query of a view. A view that is not shared has only what its reader has typed.
func maskQuery(view protocol.SavedView, c *centre.Config) string {
	if !view.Shared {
		return view.Query
	}
	query, _ := url.ParseQuery(view.Query) // it returns the pairs that it can read
	ofCustomers := c.Attribute(query.Get("attribute")).GetSubject() == centre.Subject_CONTACT
	pairs := strings.Split(view.Query, "&")
	for i, pair := range pairs {
		key, escaped, _ := strings.Cut(pair, "=")
		value, err := url.QueryUnescape(escaped)
		masked := contactmask.Addresses(value)
		switch {
		case err != nil, key == "value" && ofCustomers:
			masked = contactmask.Placeholder
		case key == "text":
			masked = contactmask.Text(value)
		}
		if masked != value {
			pairs[i] = key + "=" + url.QueryEscape(masked)
		}
	}
	return strings.Join(pairs, "&")
}

// mention matches the mention of an agent or a team, whose id can have as many digits in a row as
// a phone number.
var mention = regexp.MustCompile(`\B@[a-z]+_[0-9a-f]{32}\b`)

// maskAction returns the value of an action. Mentions in it are kept.
func maskAction(a protocol.Action) string {
	if a.Do != "reply" && a.Do != "note" && a.Do != "set_attribute" {
		return contactmask.Addresses(a.Value)
	}
	parts, mentions := mention.Split(a.Value, -1), append(mention.FindAllString(a.Value, -1), "")
	for i := range parts {
		parts[i] = contactmask.Text(parts[i]) + mentions[i]
	}
	return strings.Join(parts, "")
}
