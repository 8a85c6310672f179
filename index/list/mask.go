package list

import (
	"bytes"

	"parley/engine/contactmask"
	"parley/engine/id"
	"parley/engine/listing"
)

// masks reports whether contact details are hidden from the viewer of a query.
func (x *Index) masks(q *listing.Query) bool {
	return x.opts.Config != nil && x.opts.Config().MasksContacts(id.FromBytes(q.Viewer))
}

// maskedText returns the result of textOf without the customer's addresses. Otherwise a filter would reveal them letter by letter.
func maskedText(text []byte) []byte {
	const name, email, external = 0, 1, 5
	parts := bytes.Split(text, []byte{endOfPart})
	if len(parts) <= external {
		return nil
	}
	parts[name], parts[email] = maskedName(text), nil
	if !bytes.HasPrefix(parts[external], []byte{attributes}) {
		parts[external] = nil
	}
	return bytes.Join(parts, []byte{endOfPart})
}

func maskedName(text []byte) []byte { return []byte(contactmask.Text(string(part(text, 0)))) }
