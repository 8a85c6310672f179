// Package contactmask removes the contact details of customers from the JSON that an agent gets (docs/guides/roles.md).
//
// It works on JSON and not on the types of the protocol, because an event is encoded once for all agents, and because a new answer is
// then covered without a change here: a field by its usual name, and an e-mail address under any name.
package contactmask

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/internal/jsonscan"
)

// Placeholder replaces a value. An empty value stays empty, so that agents know whether a customer can be reached.
const Placeholder = "•••"

var (
	// address is wider than a valid address, because it is also found in the answers of mail servers.
	address = regexp.MustCompile(`(?:"[^"]*"|[^\s<>(),;:@"]+)@[^\s<>(),;:@"]+`)
	phone   = regexp.MustCompile(`\+?\p{Nd}(?:[\p{Zs}\p{Pd}()./]{0,2}\p{Nd}){8,}`) // more digits than a date has
	handle  = regexp.MustCompile(`\B@[\pL\d_][\pL\d_.]*[\pL\d_]`)
	// ofCentre matches the encoded ids of agents, queues and inboxes, whose names and aliases are not those of customers, although they may be addresses.
	ofCentre = regexp.MustCompile(`^"(agt|que|inb)_`)
)

// Text masks the e-mail addresses and phone numbers in a text, such as the name that a connector gives a customer.
func Text(s string) string {
	if s = addresses(s); !strings.ContainsFunc(s, unicode.IsDigit) {
		return s
	}
	return phone.ReplaceAllLiteralString(s, Placeholder)
}

func addresses(s string) string {
	if !strings.Contains(s, "@") {
		return s
	}
	return address.ReplaceAllLiteralString(s, Placeholder)
}

// ErrSyntax is returned for data that is not JSON.
var ErrSyntax = errors.New("contactmask: not JSON")

// AppendJSON appends an answer, an event or a push without contact details. It runs for every frame of every masked session, so it builds no
// tree, and copies what does not change. Errors: ErrSyntax.
func AppendJSON(out, data []byte) ([]byte, error) {
	if data = bytes.TrimSpace(data); len(data) == 0 || data[0] != '{' && !json.Valid(data) { // an object is checked while it is read
		return nil, ErrSyntax
	}
	out, ok := appendValue(out, "", data)
	if !ok {
		return nil, ErrSyntax
	}
	return out, nil
}

// verbatim has the fields whose objects are not masked: parts of messages, the attributes of a conversation, which agents edit, and the agent's
// own sessions.
var verbatim = []string{"files", "actions", "attributes", "values", "sessions"}

func appendValue(out []byte, field string, v []byte) (_ []byte, ok bool) {
	switch {
	case v[0] == '"':
		s, _ := jsonscan.String(v)
		if masked := scalar(field, s); masked != s {
			encoded, err := json.Marshal(masked)
			return append(out, encoded...), err == nil
		}
	case v[0] == '[' && field == "pages":
		return append(out, "[]"...), true
	case v[0] == '[':
		out = append(out, '[')
		ok = jsonscan.Elements(v, func(element []byte) (ok bool) {
			out, ok = appendValue(out, field, element)
			out = append(out, ',')
			return ok
		})
		return closeWith(out, ']'), ok
	case v[0] == '{' && !slices.Contains(verbatim, field):
		return appendObject(out, field, v)
	}
	return append(out, v...), true
}

func appendObject(out []byte, field string, object []byte) ([]byte, bool) {
	out = append(out, '{')
	valid := jsonscan.Members(object, func(key, v []byte) bool {
		name, ok := string(key), true
		if strings.Contains(name, `\`) {
			name, _ = jsonscan.String([]byte(`"` + name + `"`))
		}
		if field == "contact" && name == "attributes" || name == "page" && v[0] == '"' { // a placeholder would be a broken link
			return true
		}
		out = append(append(append(out, '"'), key...), `":`...)
		switch {
		case field == "form" && name == "value":
			out = append(out, `"`+Placeholder+`"`...)
		case name == "reason" && v[0] == '"' && jsonscan.Member(object, "message_seq") != nil:
			out, ok = appendValue(out, name, withoutHandles(v, object))
		case (name == "name" || name == "alias") && ofCentre.Match(jsonscan.Member(object, "id")):
			out = append(out, v...)
		default:
			out, ok = appendValue(out, name, v)
		}
		out = append(out, ',')
		return ok
	})
	return closeWith(out, '}'), valid
}

// withoutHandles returns the reason of a delivery without user names and without the customer's ids, which the delivery has beside it.
func withoutHandles(reason, delivery []byte) []byte {
	s, _ := jsonscan.String(reason)
	s = handle.ReplaceAllLiteralString(addresses(s), Placeholder)
	for _, field := range []string{"external_id", "alias"} {
		var own string
		if json.Unmarshal(jsonscan.Member(delivery, field), &own) == nil && own != "" {
			s = regexp.MustCompile("(?i)"+regexp.QuoteMeta(cmp.Or(strings.TrimLeft(own, "@+"), own))).ReplaceAllLiteralString(s, Placeholder)
		}
	}
	encoded, _ := json.Marshal(s) // a string cannot fail
	return encoded
}

// closeWith ends an array or an object whose elements were each written with a comma.
func closeWith(out []byte, bracket byte) []byte {
	return append(bytes.TrimSuffix(out, []byte{','}), bracket)
}

func scalar(field, s string) string {
	if s == "" {
		return s
	}
	switch field {
	case "email", "phone", "external_id", "alias", "site_id", "address":
		return Placeholder
	case "quoted": // it keeps its length, because redact_message takes positions in it
		dots := func(found string) string { return strings.Repeat("•", utf8.RuneCountInString(found)) }
		return phone.ReplaceAllStringFunc(address.ReplaceAllStringFunc(s, dots), dots)
	case "name", "from_name", "detail", "reason":
		return Text(s)
	case "text", "original_text", "snippet", "subject", "title", "file", "query": // what people have written
		return s
	}
	return addresses(s)
}
