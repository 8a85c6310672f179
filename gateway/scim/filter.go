package scim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	scimerrors "github.com/elimity-com/scim/errors"
	"github.com/elimity-com/scim/schema"
	"github.com/scim2/filter-parser/v2"
)

const quoted = `"(?:[^"\\]|\\.)*"`

var (
	// afterBrackets matches the end of emails[type eq "work"].value eq "x". It matches strings too, so that their content is skipped.
	afterBrackets = regexp.MustCompile(quoted + `|\]\.(\w+ +\w\w(?: +(?:` + quoted + `|(?i:true|false)))?)`)
	escape        = regexp.MustCompile(`\\(u[[:xdigit:]]{4}|.)`)
)

// prepareFilter replaces the filter of a request by one that the library can parse. Entra ID compares a sub-attribute behind brackets, which
// RFC 7644 has only for PATCH, and the parser knows only capitals in an escape such as \u00FC. It reports whether the query can be read.
func prepareFilter(u *url.URL) bool {
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return false
	}
	f := afterBrackets.ReplaceAllStringFunc(query.Get("filter"), func(match string) string {
		if comparison, ok := strings.CutPrefix(match, "]."); ok {
			return " and " + comparison + "]"
		}
		return match
	})
	query.Set("filter", escape.ReplaceAllStringFunc(f, func(e string) string { return e[:2] + strings.ToUpper(e[2:]) }))
	u.RawQuery = query.Encode()
	return true
}

// valueType is the type of an attribute that a filter can compare.
type valueType string

const (
	text    valueType = "a string in quotation marks"
	boolean valueType = "true or false, by eq or ne"
	object  valueType = "pr, or compare a sub-attribute"
)

// filterReader checks a filter, and rewrites it for the library. That takes every comparison that it cannot make for one that fails, and a
// provider that finds nobody creates a second account.
type filterReader struct {
	schema schema.Schema
	stored map[string]valueType // by path, such as emails.value
}

// read returns the filter for the library. list is the attribute in whose brackets f stands, or "". Errors: invalidFilter.
func (r filterReader) read(f filter.Expression, list string) (_ filter.Expression, err error) {
	switch e := f.(type) {
	case *filter.LogicalExpression:
		out := *e
		if out.Left, err = r.read(e.Left, list); err == nil {
			out.Right, err = r.read(e.Right, list)
		}
		return &out, err
	case *filter.NotExpression:
		inner, err := r.read(e.Expression, list)
		return &filter.NotExpression{Expression: inner}, err
	case *filter.ValuePath:
		if !r.isList(e.AttributePath) || e.AttributePath.SubAttributeName() != "" {
			return nil, invalidFilter("Brackets are not supported after %.100s.", e.AttributePath)
		}
		inner, err := r.read(e.ValueFilter, e.AttributePath.AttributeName)
		return &filter.ValuePath{AttributePath: e.AttributePath, ValueFilter: inner}, err
	case *filter.AttributeExpression:
		if list != "" || !r.isList(e.AttributePath) {
			return r.comparison(*e, list)
		}
		// Both members eq "x" and members.value eq "x" become members[value eq "x"] (RFC 7644 3.4.2.2). The library panics on them.
		path, inner := e.AttributePath, *e
		inner.AttributePath, path.SubAttribute = filter.AttributePath{AttributeName: cmp.Or(path.SubAttributeName(), "value")}, nil
		return r.read(&filter.ValuePath{AttributePath: path, ValueFilter: &inner}, "")
	}
	return nil, invalidFilter("The filter is not supported.")
}

func (r filterReader) isList(path filter.AttributePath) bool {
	a, known := r.schema.Attributes.ContainsAttribute(path.AttributeName)
	return known && a.MultiValued() && r.inSchema(path)
}

func (r filterReader) inSchema(path filter.AttributePath) bool {
	return path.URI() == "" || path.URI() == r.schema.ID
}

// comparison checks the attribute and the type of the value, and decodes the escapes of a string.
func (r filterReader) comparison(e filter.AttributeExpression, list string) (filter.Expression, error) {
	path := strings.Trim(list+"."+e.AttributePath.AttributeName+"."+e.AttributePath.SubAttributeName(), ".")
	names := slices.Sorted(maps.Keys(r.stored))
	i := slices.IndexFunc(names, func(name string) bool { return strings.EqualFold(name, path) })
	if i < 0 || !r.inSchema(e.AttributePath) {
		return nil, invalidFilter("A filter cannot use %.100s. It can use %s.", path, strings.Join(names, ", "))
	}
	want, fits := r.stored[names[i]], e.Operator == filter.PR
	switch v := e.CompareValue.(type) {
	case string:
		fits = want == text && json.Unmarshal([]byte(`"`+v+`"`), &e.CompareValue) == nil
	case bool:
		fits = want == boolean && (e.Operator == filter.EQ || e.Operator == filter.NE)
	}
	if !fits {
		return nil, invalidFilter("Compare %s with %s.", names[i], want)
	}
	return &e, nil
}

func invalidFilter(format string, args ...any) scimerrors.ScimError {
	return scimerrors.ScimError{Status: http.StatusBadRequest, ScimType: scimerrors.ScimTypeInvalidFilter, Detail: fmt.Sprintf(format, args...)}
}
