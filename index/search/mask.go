package search

import (
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/contactmask"
	"parley/engine/sensitive"
)

// hideContact removes the customer's addresses. Otherwise searches would reveal them letter by letter.
func (d *dialogue) hideContact() {
	v := proto.CloneOf(d.view)
	sensitive.Clear(v.ProtoReflect(), func(f protoreflect.FieldDescriptor) bool { return sensitive.Of(f) == sensitive.Class_CONTACT_DETAIL })
	v.Name = contactmask.Text(v.Name)
	if r := v.Record; r != nil {
		r.Name = contactmask.Text(r.Name)
	}
	d.view = v
}

// forIndex returns the plan by which the index finds candidates. The index has the addresses, so for a masked viewer it must not exclude
// by words.
func (p *plan) forIndex() *plan {
	if !p.masked {
		return p
	}
	byWords := func(c clause) bool {
		return len(c.words) > 0 || slices.ContainsFunc(c.traits, func(l lookup) bool { return l.field != fieldTraits })
	}
	return &plan{parts: p.parts, clauses: p.clauses, excluded: slices.DeleteFunc(slices.Clone(p.excluded), byWords)}
}
