package config

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
	"golang.org/x/text/encoding/unicode"
)

// readFile sets the values in the file.
func (l *Loaded) readFile(name string, text []byte) error {
	if name == "" {
		return nil
	}
	fail := func(err error) error {
		return fmt.Errorf("%w %s: %s", ErrFile, name, strings.TrimSpace(quoted(err)))
	}
	text, err := DecodeText(text)
	if err != nil {
		return fail(err)
	}
	text = gaps.ReplaceAllFunc(text, func(gap []byte) []byte { return bytes.ReplaceAll(gap, []byte("\u00a0"), []byte(" ")) })
	file, err := parser.ParseBytes(text, 0)
	if err != nil {
		return fail(err)
	}
	if len(file.Docs) > 1 {
		return fmt.Errorf("%w %s: contains %d YAML documents, but only one is allowed", ErrFile, name, len(file.Docs))
	}
	if len(file.Docs) == 0 || file.Docs[0].Body == nil || file.Docs[0].Body.Type() == ast.CommentType {
		return nil // decoding an empty document would set all fields to zero
	}
	r := fileReader{texts: map[string]bool{}, lines: map[string]int{}}
	for _, f := range Fields(&l.Config) {
		r.texts[f.Key] = f.Value.Kind() == reflect.String
	}
	if err := r.read(file.Docs[0].Body, ""); err != nil {
		return fail(err)
	}
	if err := yaml.NodeToValue(file.Docs[0].Body, &l.Config, yaml.Strict()); err != nil {
		return fail(err)
	}
	for key, line := range r.lines {
		if _, isField := l.Origin[key]; isField {
			l.Origin[key] = fmt.Sprintf("file %s:%d", name, line)
		}
	}
	return nil
}

// gaps match the white space between keys and values. Text that was copied from a web page often has non-breaking spaces
// there.
var gaps = regexp.MustCompile(`(?m)^[ \x{a0}]+|:[ \x{a0}]+`)

// DecodeText returns a YAML file as editors save it in the form that the parser needs: UTF-8, with line feeds.
func DecodeText(text []byte) ([]byte, error) {
	text, err := decode(text)
	return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), err // the parser counts these as two lines after a comment
}

// decode converts a file to UTF-8 without a byte-order mark. UTF-16 without a mark is recognised by the zero byte beside the
// first character, as YAML 1.2 describes.
func decode(text []byte) ([]byte, error) {
	order := unicode.LittleEndian
	switch {
	case bytes.HasPrefix(text, []byte{0xfe, 0xff}), len(text) > 1 && text[0] == 0:
		order = unicode.BigEndian
	case bytes.HasPrefix(text, []byte{0xff, 0xfe}), len(text) > 1 && text[1] == 0:
	default:
		text = bytes.TrimPrefix(text, []byte("\ufeff"))
		if valid := bytes.ToValidUTF8(text, nil); len(valid) < len(text) {
			return nil, fmt.Errorf("line %d is not valid UTF-8: save the file in that encoding", 1+bytes.Count(text[:firstInvalid(text)], []byte("\n")))
		}
		return text, nil
	}
	return unicode.UTF16(order, unicode.UseBOM).NewDecoder().Bytes(text)
}

// firstInvalid returns the offset of the first byte that is not UTF-8.
func firstInvalid(text []byte) int {
	for i := 0; i < len(text); {
		r, n := utf8.DecodeRune(text[i:])
		if r == utf8.RuneError && n == 1 {
			return i
		}
		i += n
	}
	return len(text)
}

// fileReader prepares the parsed file for the decoder and records the line of every key.
type fileReader struct {
	texts map[string]bool // whether the setting is a text
	lines map[string]int
}

// read checks the keys below node. A key without a value is an error, because the decoder would set it, or a whole section,
// to zero.
func (r *fileReader) read(node ast.Node, prefix string) error {
	m, ok := node.(*ast.MappingNode)
	if !ok {
		return nil
	}
	for _, pair := range m.Values {
		at, key := pair.Key.GetToken(), prefix+pair.Key.GetToken().Value
		if r.texts[key] {
			pair.Value = asTyped(pair.Value)
		}
		if pair.Value.Type() == ast.NullType {
			return &yaml.SyntaxError{Message: key + " has no value", Token: at}
		}
		r.lines[key] = at.Position.Line
		if err := r.read(pair.Value, key+"."); err != nil {
			return err
		}
	}
	return nil
}

// asTyped returns a value as text if YAML would read it as a number or a special word. A node may be called 0123, and ~ is a
// folder.
func asTyped(node ast.Node) ast.Node {
	t := node.GetToken()
	switch node.Type() {
	case ast.IntegerType, ast.FloatType, ast.BoolType, ast.InfinityType, ast.NanType:
	case ast.NullType:
		if t.Value != "~" {
			return node
		}
	default:
		return node
	}
	return ast.String(token.String(t.Value, t.Origin, t.Position))
}

var errHome = errors.New("the home folder of this user is not known: write the full path")

// expandHome replaces a leading ~ of paths with the home folder. Shells do so for some arguments, but not in a file or the
// environment.
func (l *Loaded) expandHome(home string) error {
	for _, f := range Fields(&l.Config) {
		if !f.path {
			continue
		}
		path, err := ExpandHome(f.Value.String(), home)
		if err != nil {
			return fmt.Errorf("config: %s: %w", f.Key, err)
		}
		f.Value.SetString(path)
	}
	return nil
}

// ExpandHome returns a path with home in place of a leading ~. When home is unknown, that is an error.
func ExpandHome(path, home string) (string, error) {
	if path != "~" && !strings.HasPrefix(path, "~/") {
		return path, nil
	}
	if home == "" {
		return "", errHome
	}
	return strings.TrimSuffix(home, "/") + path[1:], nil
}

// quotedLine matches a line of the file in an error.
var quotedLine = regexp.MustCompile(`(?m)^[> ]*\d+ \|.*$`)

// longWord matches what may be a token or a secret key.
var longWord = regexp.MustCompile(`[^\s"',{}]{16,}`)

// quoted formats an error with the lines around it. Errors go to logs, so these lines show neither secrets nor long values, which may be secrets under a mistyped name.
func quoted(err error) string {
	return quotedLine.ReplaceAllStringFunc(yaml.FormatError(err, false, true), func(line string) string {
		name, value, found := strings.Cut(line, ":")
		if !found {
			return longWord.ReplaceAllString(line, "...")
		}
		if lower := strings.ToLower(name); strings.Contains(lower, "secret") || strings.Contains(lower, "token") {
			return name + ": ..."
		}
		return name + ":" + longWord.ReplaceAllString(value, "...")
	})
}
