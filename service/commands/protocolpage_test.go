package commands_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/commands"
)

// update rewrites the tables of PROTOCOL.md. make gen passes it.
var update = flag.Bool("update", false, "rewrite the generated tables of PROTOCOL.md")

const page = "../../gateway/protocol/PROTOCOL.md"

func read(t *testing.T) string {
	t.Helper()
	b, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// The tables in PROTOCOL.md and in the manual are those of the code.
func TestTablesOfThePage(t *testing.T) {
	checkTables(t, page, map[string]string{
		"hello": helloTable(), "commands": commandTable(), "events": eventTable(), "pushes": pushTable(), "objects": objectTable(),
		"codes": codeTable(), "closes": closeTable(),
	})
	checkTables(t, "../../docs/integrate/webhooks.md", map[string]string{"types": hookTable()})
}

func checkTables(t *testing.T, page string, tables map[string]string) {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	want := string(text)
	for name, table := range tables {
		begin, end := "<!-- "+name+" -->", "<!-- /"+name+" -->"
		a, b := strings.Index(want, begin), strings.Index(want, end)
		if a < 0 || b < a {
			t.Fatalf("no %s in %s", begin, page)
		}
		want = want[:a+len(begin)] + "\n" + table + want[b:]
	}
	if want == string(text) {
		return
	}
	if !*update {
		t.Fatalf("%s differs from the tables in the code; rewrite it with -update", page)
	}
	if err := os.WriteFile(page, []byte(want), 0o644); err != nil {
		t.Fatal(err)
	}
}

func hookTable() string {
	var b strings.Builder
	b.WriteString("| type | meaning |\n|---|---|\n")
	for _, h := range protocol.Hooks {
		fmt.Fprintf(&b, "| `%s` | %s |\n", h.Type, h.Doc)
	}
	return b.String()
}

func commandTable() string {
	var b strings.Builder
	b.WriteString("| cmd | who | body | ok |  |\n|---|---|---|---|---|\n")
	for _, c := range commands.Reference.All {
		name := c.Name
		if c.Keyed {
			name += " K"
		}
		if c.Kind == service.Volatile {
			name += " (volatile)"
		}
		if c.Kind == service.Export {
			name += " (REST only)"
		}
		fmt.Fprintf(&b, "| %s | %s | `%s` | `%s` | %s |\n", name, service.Access(c), form(c.Body, 0), form(c.OK, 0), c.Summary)
	}
	return b.String()
}

// inlineFields is the most fields of an inner struct that is written out. A larger one is given by its name.
const inlineFields = 4

// form describes a type.
func form(t reflect.Type, depth int) string {
	switch t.Kind() {
	case reflect.Pointer:
		return form(t.Elem(), depth)
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Interface {
			return "[Event…]"
		}
		return "[" + form(t.Elem(), depth) + "…]"
	case reflect.Struct:
		if depth > 0 && t.NumField() > inlineFields {
			return t.Name()
		}
		return "{" + strings.Join(fields(t, depth), ", ") + "}"
	}
	return ""
}

func fields(t reflect.Type, depth int) (out []string) {
	for f := range t.Fields() {
		if f.Anonymous { // its fields are part of the object itself
			if f.Type.NumField() > inlineFields {
				out = append(out, "fields of "+f.Type.Name())
			} else {
				out = append(out, fields(f.Type, depth)...)
			}
			continue
		}
		out = append(out, field(f, depth))
	}
	return out
}

func field(f reflect.StructField, depth int) string {
	name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
	if strings.Contains(options, "omitempty") {
		name += "?"
	}
	inner := form(f.Type, depth+1)
	if words := f.Tag.Get("enum"); words != "" {
		inner = `"` + strings.ReplaceAll(words, ",", "\\|") + `"`
	}
	if inner != "" && inner != "[…]" {
		name += ":" + inner
	}
	return name
}

func codeTable() string {
	var b strings.Builder
	b.WriteString("| code | HTTP | do | text |\n|---|---|---|---|\n")
	for _, c := range protocol.Codes {
		fmt.Fprintf(&b, "| %s | %d | %s | %s |\n", c.Code, c.Status, c.Do, c.Message)
	}
	return b.String()
}

func closeTable() string {
	var b strings.Builder
	b.WriteString("| code | name | do |\n|---|---|---|\n")
	for _, c := range protocol.Closes {
		fmt.Fprintf(&b, "| %d | %s | %s |\n", c.Code, c.Reason, c.Do)
	}
	return b.String()
}

func helloTable() string {
	return "| frame | fields |  |\n|---|---|---|\n" + objectRow("body", reflect.TypeFor[protocol.Hello]()) + objectRow("ok", reflect.TypeFor[protocol.HelloOK]())
}

func eventTable() string {
	var b strings.Builder
	b.WriteString("| ev | body | customers get |  |\n|---|---|---|---|\n")
	for _, k := range protocol.Events {
		t, public := reflect.TypeOf(k.Body), "nothing"
		if p := reflect.TypeOf(protocol.PublicEvents[k.Ev]); p == t {
			public = "the same"
		} else if p != nil {
			public = "`" + flat(p) + "`"
		}
		fmt.Fprintf(&b, "| %s | `%s` | %s | %s |\n", k.Ev, flat(t), public, strings.TrimSpace(k.Doc+" "+notes(t)))
	}
	return b.String()
}

func pushTable() string {
	var b strings.Builder
	b.WriteString("| ev | body |  |\n|---|---|---|\n")
	for _, k := range protocol.Pushes {
		t := reflect.TypeOf(k.Body)
		fmt.Fprintf(&b, "| %s | `%s` | %s |\n", k.Ev, flat(t), strings.TrimSpace(k.Doc+" "+notes(t)))
	}
	return b.String()
}

// objectTable lists the types that the other tables give by name, without the settings, which have a page of their own.
func objectTable() string {
	roots := []reflect.Type{reflect.TypeFor[protocol.Hello](), reflect.TypeFor[protocol.HelloOK]()}
	for _, k := range slices.Concat(protocol.Events, protocol.Pushes) {
		roots = append(roots, reflect.TypeOf(k.Body))
	}
	for _, c := range commands.Reference.All {
		roots = append(roots, c.Body, c.OK)
	}
	named := map[string]reflect.Type{}
	for _, t := range roots {
		collectNamed(t, 0, named)
	}
	for _, o := range centre.Objects {
		delete(named, o.Type)
	}
	var b strings.Builder
	b.WriteString("| object | fields |  |\n|---|---|---|\n")
	for _, name := range slices.Sorted(maps.Keys(named)) {
		b.WriteString(objectRow(name, named[name]))
	}
	return b.String()
}

// collectNamed adds the types below t that form gives by name.
func collectNamed(t reflect.Type, depth int, named map[string]reflect.Type) {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice:
		collectNamed(t.Elem(), depth, named)
	case reflect.Struct:
		if depth > 0 && t.NumField() > inlineFields {
			if named[t.Name()] != nil {
				return
			}
			named[t.Name()] = t
		}
		for f := range t.Fields() {
			if f.Anonymous && (depth > 0 || strings.HasPrefix(f.Type.Name(), "Public")) { // flat writes its fields out
				collectNamed(f.Type, 0, named)
			} else {
				collectNamed(f.Type, depth+1, named)
			}
		}
	}
}

func objectRow(name string, t reflect.Type) string {
	return fmt.Sprintf("| %s | `%s` | %s |\n", name, flat(t), notes(t))
}

// flat describes a struct with all its fields, including those of embedded structs.
func flat(t reflect.Type) string {
	var all []string
	for _, f := range reflect.VisibleFields(t) {
		if !f.Anonymous {
			all = append(all, field(f, 0))
		}
	}
	return "{" + strings.Join(all, ", ") + "}"
}

// notes returns the descriptions of the fields of a struct, and of the small structs in it.
func notes(t reflect.Type) string { return strings.Join(notesBelow("", t), "; ") }

func notesBelow(prefix string, t reflect.Type) (all []string) {
	for _, f := range reflect.VisibleFields(t) {
		if f.Anonymous {
			continue
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if doc := f.Tag.Get("doc"); doc != "" {
			all = append(all, "`"+prefix+name+"`: "+strings.ReplaceAll(doc, "|", "\\|"))
		}
		inner := f.Type
		for inner.Kind() == reflect.Pointer || inner.Kind() == reflect.Slice {
			inner = inner.Elem()
		}
		if inner.Kind() == reflect.Struct && inner.NumField() <= inlineFields {
			all = append(all, notesBelow(prefix+name+".", inner)...)
		}
	}
	return all
}

var inline = regexp.MustCompile("`(\\{\"[^`]*)`")

// Every example in PROTOCOL.md is a valid frame.
func TestExamplesOfThePage(t *testing.T) {
	text := read(t)
	n := 0
	for line := range strings.SplitSeq(text, "\n") {
		switch {
		case strings.HasPrefix(line, "> "):
			n++
			fromClient(t, line[2:])
		case strings.HasPrefix(line, "< "):
			n++
			fromServer(t, line[2:])
		case strings.HasPrefix(line, "|"), strings.Contains(line, "such as `{"):
			for _, m := range inline.FindAllStringSubmatch(line, -1) {
				n++
				if strings.Contains(m[1], `"cmd"`) {
					fromClient(t, m[1])
				} else {
					fromServer(t, m[1])
				}
			}
		}
	}
	if n < 30 {
		t.Fatalf("only %d examples found", n)
	}
}

func fromClient(t *testing.T, frame string) {
	t.Helper()
	var r protocol.Request
	if err := protocol.Decode([]byte(frame), &r); err != nil {
		t.Errorf("%s: %v", frame, err)
		return
	}
	if r.Cmd == "hello" {
		strict[protocol.Hello](t, frame, r.Body)
		return
	}
	c := commands.Reference.Find(r.Cmd)
	if c == nil {
		t.Errorf("%s: no such command", frame)
		return
	}
	body := reflect.New(c.Body).Interface()
	if err := protocol.Decode(r.Body, body); err != nil {
		t.Errorf("%s: %v", frame, err)
	}
	if _, err := protocol.ParseKey(r.Key); err != nil || c.Keyed != (r.Key != "") {
		t.Errorf("%s: key %q", frame, r.Key)
	}
}

func strict[T any](t *testing.T, frame string, raw json.RawMessage) {
	t.Helper()
	v := new(T)
	if err := protocol.Decode(raw, v); err != nil {
		t.Errorf("%s: %v", frame, err)
	}
}

var bodies = map[string]func(*testing.T, string, json.RawMessage){
	"started": strict[protocol.StartedBody], "message": strict[protocol.MessageBody], "assigned": strict[protocol.AssignedBody],
	"resolved": strict[protocol.PublicResolved], "offered": strict[protocol.OfferedBody], "queue": strict[protocol.QueuePush],
	"typing": strict[protocol.TypingPush], "bye": strict[protocol.Bye], "me": strict[protocol.Me], "row": strict[protocol.RowOK],
	"queues": strict[protocol.QueuesPush], "conv": strict[protocol.ConvPush],
}

// oneOf fails the test if the object has a field that neither type has.
func oneOf[A, B any](t *testing.T, frame string, raw json.RawMessage) {
	t.Helper()
	if err := protocol.Decode(raw, new(A)); err == nil || protocol.Decode(raw, new(B)) == nil {
		return
	}
	t.Errorf("%s: set has fields of no row", frame)
}

func fromServer(t *testing.T, frame string) {
	t.Helper()
	var f struct {
		Re    *uint64         `json:"re"`
		OK    json.RawMessage `json:"ok"`
		Error *protocol.Error `json:"error"`
		Ev    string          `json:"ev"`
		Conv  string          `json:"conv"`
		Seq   uint64          `json:"seq"`
		At    int64           `json:"at"`
		By    *protocol.Who   `json:"by"`
		Body  json.RawMessage `json:"body"`
		Set   json.RawMessage `json:"set"`
	}
	if err := protocol.Decode([]byte(frame), &f); err != nil {
		t.Errorf("%s: %v", frame, err)
		return
	}
	switch {
	case f.Error != nil:
		if !protocol.Known(f.Error.Code) {
			t.Errorf("%s: code is not in the table", frame)
		}
	case f.Re != nil:
		if strings.Contains(frame, `"session"`) {
			strict[protocol.HelloOK](t, frame, f.OK)
		}
	case bodies[f.Ev] == nil:
		t.Errorf("%s: no such event", frame)
	default:
		bodies[f.Ev](t, frame, f.Body)
		if f.Set != nil {
			oneOf[protocol.Row, protocol.Conv](t, frame, f.Set)
		}
	}
}
