package centrefile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"parley/node/config"
)

// File is a YAML file.
type File struct {
	Name    string
	Content []byte
}

// position is a line of a file. Line 0 is the whole file.
type position struct {
	file string
	line int
}

func (p position) String() string {
	if p.line == 0 {
		return p.file
	}
	return fmt.Sprintf("%s:%d", p.file, p.line)
}

// fault is an error in a file.
type fault struct {
	position
	message string
}

// Faults is the error about files that cannot be applied. Its text has one line for each fault.
type Faults []fault

// Error implements error.
func (all Faults) Error() string {
	var lines []string
	for _, f := range slices.Compact(slices.SortedStableFunc(slices.Values(all), func(a, b fault) int {
		return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.line, b.line))
	})) {
		lines = append(lines, f.String()+": "+f.message)
	}
	return strings.Join(lines, "\n")
}

func (all *Faults) add(at position, format string, args ...any) {
	*all = append(*all, fault{at, fmt.Sprintf(format, args...)})
}

// node is a value in a file, with its aliases resolved. A scalar stays the text that was typed, because only its field says whether 007
// or no is a text.
type node struct {
	position
	form  form // text, list or record
	empty bool // a key without a value
	text  string
	items []*node
	pairs []pair
	size  int // nodes, with those that aliases stand for

	unquoted bool // so within a jsonText it can be a number, true or false
}

type pair struct {
	position
	key   string
	value *node
}

// get returns the value of a key, or nil.
func (n *node) get(key string) *node {
	if i := slices.IndexFunc(n.pairs, func(p pair) bool { return p.key == key }); i >= 0 {
		return n.pairs[i].value
	}
	return nil
}

// maxNodes limits a document, in which aliases of aliases could stand for billions of values.
const maxNodes = 5_000_000

var (
	gaps         = regexp.MustCompile(`(?m)^[ \x{a0}]*(-[ \x{a0}]+)?([a-z_]+:[ \x{a0}]+)?`) // a text that was copied from a web page has non-breaking spaces there
	tabIndented  = regexp.MustCompile(`(?m)^ *\t[ \t]*\S`)
	documentMark = regexp.MustCompile(`(?m)^---(\s|$)`)
)

// parse returns the documents of a file that are not empty.
func parse(f File, faults *Faults) (documents []*node) {
	content, err := config.DecodeText(f.Content)
	if err != nil {
		faults.add(position{file: f.Name}, "%v", err)
		return nil
	}
	content = bytes.ReplaceAll(content, []byte("\r"), []byte("\n"))
	content = gaps.ReplaceAllFunc(content, func(gap []byte) []byte { return bytes.ReplaceAll(gap, []byte("\u00a0"), []byte(" ")) })
	// The documents are parsed one by one, because the parser drops all that follow an empty one.
	c, from := converter{file: f.Name, anchors: map[string]*node{}, faults: faults}, 0
	for _, mark := range append(documentMark.FindAllIndex(content, -1), []int{len(content)}) {
		if n := c.document(content[from:mark[0]]); n != nil && !n.empty {
			documents = append(documents, n)
		}
		c.linesBefore += bytes.Count(content[from:mark[0]], []byte("\n"))
		from = mark[0]
	}
	return documents
}

// converter converts the parser's nodes.
type converter struct {
	file        string
	linesBefore int // the present document
	anchors     map[string]*node
	faults      *Faults
}

func (c *converter) document(content []byte) *node {
	if bytes.HasPrefix(content, []byte("%YAML")) {
		return nil
	}
	parsed, err := parser.ParseBytes(content, 0)
	if err != nil {
		line, message := 1, err.Error()
		if syntax, ok := errors.AsType[yaml.Error](err); ok && syntax.GetToken() != nil {
			line, message = syntax.GetToken().Position.Line, syntax.GetMessage()
		}
		if at := tabIndented.FindIndex(content); at != nil {
			if first := 1 + bytes.Count(content[:at[0]], []byte("\n")); first <= line+1 {
				line, message = first, "the line is indented with a tab, but YAML needs spaces"
			}
		}
		c.faults.add(position{c.file, c.linesBefore + line}, "%s", message)
		return nil
	}
	if len(parsed.Docs) == 0 || parsed.Docs[0].Body == nil {
		return nil
	}
	if len(parsed.Docs) > 1 && parsed.Docs[1].Body != nil {
		c.faults.add(c.at(parsed.Docs[1].Body), "a further document must begin with ---")
	}
	n := c.convert(parsed.Docs[0].Body)
	if n.size > maxNodes {
		c.faults.add(n.position, "with its aliases, the document has more than %d values", maxNodes)
		return nil
	}
	return n
}

func (c *converter) at(n ast.Node) position {
	return position{c.file, c.linesBefore + n.GetToken().Position.Line}
}

func (c *converter) convert(from ast.Node) *node {
	n := &node{position: c.at(from), size: 1}
	switch from := from.(type) {
	case *ast.AnchorNode:
		n = c.convert(from.Value)
		c.anchors[from.Name.GetToken().Value] = n
	case *ast.AliasNode:
		name := from.Value.GetToken().Value
		if c.anchors[name] != nil {
			return c.anchors[name]
		}
		c.faults.add(n.position, "there is no anchor &%.60s above this line; a text that begins with * needs quotation marks", name)
	case *ast.TagNode:
		if from.Start.Value == "!!str" {
			tagged := *c.convert(from.Value)
			tagged.unquoted = false
			return &tagged
		}
		c.faults.add(n.position, "the tag %.60s is not supported; a text that begins with ! needs quotation marks", from.Start.Value)
	case *ast.MappingNode:
		n.form = record
		for _, p := range from.Values {
			c.addPair(n, p)
		}
	case *ast.SequenceNode:
		n.form = list
		for _, item := range from.Values {
			n.items = append(n.items, c.convert(item))
			n.size = min(n.size+n.items[len(n.items)-1].size, maxNodes+1)
		}
	case *ast.LiteralNode:
		n.text = from.Value.Value
	case *ast.NullNode, *ast.CommentGroupNode:
		n.empty = true
	default:
		scalar := from.GetToken()
		n.text = scalar.Value
		n.unquoted = scalar.Type != token.SingleQuoteType && scalar.Type != token.DoubleQuoteType
	}
	return n
}

// addPair adds a key to a mapping, or with << the keys of others. The mapping's own keys replace those.
func (c *converter) addPair(n *node, p *ast.MappingValueNode) {
	value := c.convert(p.Value)
	n.size = min(n.size+value.size, maxNodes+1)
	if !p.Key.IsMergeKey() {
		own := pair{c.at(p.Key), p.Key.GetToken().Value, value}
		n.pairs = append(slices.DeleteFunc(n.pairs, func(p pair) bool { return p.key == own.key }), own)
		return
	}
	merged := value.items
	if value.form != list {
		merged = []*node{value}
	}
	for _, other := range merged {
		if other.form != record {
			c.faults.add(c.at(p.Key), "<< needs the alias of a mapping")
		}
		for _, p := range other.pairs {
			if n.get(p.key) == nil {
				n.pairs = append(n.pairs, p)
			}
		}
	}
}
