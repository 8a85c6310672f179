package loadgen

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"

	"parley/internal/nearest"
	"parley/node/config"
)

// file collects the faults of a YAML file.
type file struct {
	name   string
	faults []fault
}

type fault struct {
	line int
	text string
}

func (f *file) err() error {
	slices.SortStableFunc(f.faults, func(a, b fault) int { return a.line - b.line })
	var all []error
	for _, one := range slices.CompactFunc(f.faults, func(a, b fault) bool { return a.line == b.line && a.line > 1 }) {
		all = append(all, fmt.Errorf("%s:%d: %s", f.name, one.line, one.text))
	}
	return errors.Join(all...)
}

func (f *file) parse(content []byte) value {
	top := value{file: f, key: "the scenario", line: 1}
	content, err := config.DecodeText(content)
	if err != nil {
		top.fail("cannot be read: %v", err)
		return top
	}
	content = bytes.ReplaceAll(content, []byte("\u00a0"), []byte(" ")) // as in text that was copied from a page
	parsed, err := parser.ParseBytes(content, 0)
	syntax, located := errors.AsType[yaml.Error](err)
	switch {
	case located && syntax.GetToken() != nil && strings.HasPrefix(syntax.GetMessage(), "invalid header option"):
		const text = "in YAML, a value cannot begin with > or |. Write a least share without a sign, such as 99.9%"
		f.faults = append(f.faults, fault{syntax.GetToken().Position.Line, text})
	case located && syntax.GetToken() != nil:
		f.faults = append(f.faults, fault{syntax.GetToken().Position.Line, syntax.GetMessage()})
	case err != nil:
		top.fail("is no YAML: %v", err)
	case len(parsed.Docs) > 1:
		top.fail("has more than one document")
	case len(parsed.Docs) == 0 || parsed.Docs[0].Body == nil:
		top.fail("is empty; parley bench init prints one")
	default:
		top.node = parsed.Docs[0].Body
	}
	return top
}

// value is the value of a key. Its methods return a default if the key is absent, and record a fault if it is invalid.
type value struct {
	file *file
	key  string
	line int
	node ast.Node // nil: the key is absent
}

func (v value) given() bool { return v.node != nil }

func (v value) fail(format string, args ...any) {
	v.file.faults = append(v.file.faults, fault{v.line, v.key + " " + fmt.Sprintf(format, args...)})
}

// want records that the value is not what the words describe.
func (v value) want(words string) { v.fail("is %s, not %.60q", words, v.node.GetToken().Value) }

func (v value) is(text string) bool {
	_, scalar := v.node.(ast.ScalarNode)
	return scalar && v.node.GetToken().Value == text
}

func (v value) text(absent string) string {
	switch v.node.(type) {
	case nil:
		return absent
	case *ast.NullNode:
		v.fail("has no value")
	case *ast.StringNode, *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode:
		return v.node.GetToken().Value
	default:
		v.fail("is a single value")
	}
	return absent
}

func (v value) flag() bool {
	text := v.text("false")
	if text != "true" && text != "false" {
		v.want("true or false")
	}
	return text == "true"
}

func (v value) count(least, most, absent int64) int64 {
	if !v.given() {
		return absent
	}
	n, err := strconv.ParseInt(strings.ReplaceAll(v.text(""), "_", ""), 10, 64)
	if err != nil || n < least || n > most {
		v.want(fmt.Sprintf("a whole number from %d to %d", least, most))
	}
	return n
}

func (v value) duration(least, most, absent time.Duration) time.Duration {
	if !v.given() {
		return absent
	}
	d, err := time.ParseDuration(strings.NewReplacer(" ", "", "min", "m").Replace(v.text("")))
	if err != nil {
		v.want("a duration with its unit, such as 30s, 5m or 2h")
	} else if d < least || d > most {
		v.want(fmt.Sprintf("from %s to %s", formatDuration(least), formatDuration(most)))
	}
	return d
}

// list takes a single value for a list with that entry.
func (v value) list() (items []value) {
	sequence, ok := v.node.(*ast.SequenceNode)
	if !ok && v.given() {
		return []value{v}
	}
	for i := 0; ok && i < len(sequence.Values); i++ {
		item := sequence.Values[i]
		items = append(items, value{v.file, v.key, item.GetToken().Position.Line, item})
	}
	return items
}

// mapping is a value with keys.
type mapping struct {
	value
	values map[string]value
	faulty bool // so a key that is missing may be there in another form
}

func (v value) mapping(known ...string) mapping {
	m := mapping{value: v, values: map[string]value{}}
	node, ok := v.node.(*ast.MappingNode)
	if !ok {
		if v.given() {
			v.fail("needs keys with values, such as %s: …", known[0])
		}
		m.faulty = true
		return m
	}
	for _, pair := range node.Values {
		key := pair.Key.GetToken()
		entry := value{v.file, key.Value, key.Position.Line, pair.Value}
		if slices.Contains(known, key.Value) {
			m.values[key.Value] = entry
			continue
		}
		m.faulty = true
		hint := cmp.Or(nearest.Suggestion(key.Value, known), ".") + " The keys here are " + strings.Join(known, ", ")
		v.file.faults = append(v.file.faults, fault{entry.line, fmt.Sprintf("unknown key %.60q%s", key.Value, hint)})
	}
	return m
}

func (m mapping) get(key string) value {
	if v, ok := m.values[key]; ok {
		return v
	}
	return value{file: m.file, key: key, line: m.line}
}

func (m mapping) failUnlessFaulty(text string) {
	if !m.faulty {
		m.file.faults = append(m.file.faults, fault{m.line, text})
	}
}

func (m mapping) missing(key string) { m.failUnlessFaulty(key + " is missing") }

// formatDuration leaves out the parts that are zero.
func formatDuration(d time.Duration) string {
	text := d.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	return strings.Replace(text, "h0m", "h", 1)
}
