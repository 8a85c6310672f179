package scim

import (
	"cmp"

	"github.com/elimity-com/scim/schema"
	"github.com/scim2/filter-parser/v2"
)

// withSubAttributes rewrites the comparisons of complex attributes, on which the library panics or finds nothing. Both members eq "x" and
// members.value eq "x" become members[value eq "x"] (RFC 7644 3.4.2.2). A complex attribute that has no value, such as name, matches nothing.
func withSubAttributes(f filter.Expression, s schema.Schema) filter.Expression {
	switch e := f.(type) {
	case *filter.LogicalExpression:
		return &filter.LogicalExpression{Left: withSubAttributes(e.Left, s), Operator: e.Operator, Right: withSubAttributes(e.Right, s)}
	case *filter.NotExpression:
		return &filter.NotExpression{Expression: withSubAttributes(e.Expression, s)}
	case *filter.AttributeExpression:
		path, sub := e.AttributePath, e.AttributePath.SubAttributeName()
		a, known := s.Attributes.ContainsAttribute(path.AttributeName)
		if !known || !a.HasSubAttributes() || sub == "" && e.Operator == filter.PR || sub != "" && !a.MultiValued() {
			return f
		}
		inner := *e
		inner.AttributePath, path.SubAttribute = filter.AttributePath{AttributeName: cmp.Or(sub, "value")}, nil
		return &filter.ValuePath{AttributePath: path, ValueFilter: &inner}
	}
	return f
}
