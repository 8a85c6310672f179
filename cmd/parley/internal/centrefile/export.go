package centrefile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"parley/engine/spelling"
)

// Export returns the configuration of a centre as a file, without the sections in skip. Archived and deactivated objects are left out
// unless another object refers to them.
func Export(ctx context.Context, api API, skip ...string) ([]byte, error) {
	return export(ctx, api, false, skip)
}

// ExportAll is Export with all archived and deactivated objects, to which past conversations may refer. It is part of the format of a
// centre's export, so it is read with Options.WholeValues.
func ExportAll(ctx context.Context, api API) ([]byte, error) { return export(ctx, api, true, nil) }

func export(ctx context.Context, api API, withRetired bool, skip []string) ([]byte, error) {
	s, err := read(ctx, api, 0)
	if err != nil {
		return nil, err
	}
	used := map[string]bool{}
	var use func(o *object)
	byID := map[string]*object{}
	use = func(o *object) {
		referred := MentionedIDs(fmt.Sprint(o.values))
		o.kind.shape.eachReference(o.values, func(id string) { referred = append(referred, id) })
		for _, id := range referred {
			if to := byID[id]; !used[id] && to != nil {
				used[id] = true
				use(to)
			}
		}
	}
	for _, k := range kinds {
		for _, o := range s.objects[k] {
			if o.retired() {
				byID[o.id] = o
			}
		}
	}
	for _, k := range kinds {
		for _, o := range s.objects[k] {
			if !o.retired() {
				use(o)
			}
		}
	}
	w := &writer{names: s.names(), variables: map[string]bool{}, wholeValues: withRetired}
	var duplicates []error
	for _, k := range kinds {
		// Forms and rules name an attribute by its key, which is no reference, so all attributes are exported.
		all := slices.DeleteFunc(s.objects[k], func(o *object) bool { return !withRetired && o.retired() && !used[o.id] && k.nameBy.name != "key" })
		unused := k.optional && len(all[0].values) == 0
		if !unused && !slices.Contains(skip, k.section) {
			duplicates = append(duplicates, sameNames(all))
			w.section(k, all)
		}
	}
	return []byte(w.String()), errors.Join(duplicates...)
}

// sameNames refuses objects that a file could not tell apart.
func sameNames(all []*object) (err error) {
	seen := map[string]int{}
	for _, o := range all {
		key := spelling.Login(o.name())
		if seen[key]++; seen[key] == 2 {
			err = errors.Join(err, fmt.Errorf("more than one %s has the name %q: rename them in the settings, because files identify them by name", o.kind.noun, o.name()))
		}
	}
	return err
}

// writer writes values as YAML. The library's encoder cannot choose between one line and a block for each value.
type writer struct {
	strings.Builder
	names     map[string]string // by id
	variables map[string]bool   // that were named already; nil: secrets are written as a word

	wholeValues bool // as in Options
}

// lineWidth is the longest list or record that is written in one line.
const lineWidth = 90

// section also writes an empty list, so that --prune removes what was added to it in the centre.
func (w *writer) section(k *kind, all []*object) {
	if w.Len() > 0 {
		w.WriteString("\n")
	}
	if !k.ordered {
		slices.SortFunc(all, func(a, b *object) int {
			return cmp.Compare(spelling.Login(w.names[a.id]), spelling.Login(w.names[b.id]))
		})
	}
	switch w.WriteString(k.section + ":"); {
	case len(all) == 0:
		w.WriteString(" []\n")
	case k.id == 0 && len(all[0].values) == 0:
		w.WriteString(" {}\n")
	case k.id == 0:
		w.WriteString("\n")
		w.block(k.shape, all[0].values, "  ", "  ", k.section)
	default:
		w.WriteString("\n")
		for _, o := range all {
			w.block(k.shape, o.values, "  - ", "    ", w.names[o.id])
		}
	}
}

// block writes a record with one field in each line. first precedes the first line and indent the others. path names the variables.
func (w *writer) block(s *shape, v values, first, indent, path string) {
	for _, f := range s.fields {
		if one := v[f.name]; one != nil {
			w.WriteString(first + f.key + ":")
			w.value(s.in(f, v), one, indent+"  ", path+" "+f.key)
			first = indent
		}
	}
}

// value writes what follows a key or a hyphen.
func (w *writer) value(s *shape, v any, indent, path string) {
	switch v := v.(type) {
	case variable:
		w.WriteString(" ${" + w.variable(path) + "}\n")
		return
	case jsonText:
		w.jsonValue(parseJSON([]byte(v)), indent)
		return
	case string:
		if s.refers == 0 && fitsBlock(v) {
			w.WriteString(map[bool]string{true: " |\n", false: " |-\n"}[strings.HasSuffix(v, "\n")])
			for line := range strings.Lines(w.text(s, v)) {
				w.WriteString(strings.TrimRight(indent+line, " \n") + "\n")
			}
			return
		}
	case values:
		if len(v) > 0 {
			w.WriteString("\n")
			w.block(s, v, indent, indent, path)
			return
		}
	case []any:
		if line := w.line(s, v, false); len(line) > lineWidth || strings.Contains(line, "{") {
			w.WriteString("\n")
			for _, item := range v {
				w.item(s.elem, item, indent, path)
			}
			return
		}
	}
	w.WriteString(" " + w.line(s, v, false) + "\n")
}

func (w *writer) item(s *shape, v any, indent, path string) {
	line := w.line(s, v, false)
	if fields, ok := v.(values); ok && (len(line) > lineWidth || strings.Contains(line, `\n`)) {
		w.block(s, fields, indent+"- ", indent+"  ", path)
		return
	}
	w.WriteString(indent + "- " + line + "\n")
}

// line returns a value in one line. nested says that it stands between brackets.
func (w *writer) line(s *shape, v any, nested bool) string {
	var parts []string
	switch v := v.(type) {
	case values:
		if s.short && len(v) == 1 && v[s.fields[0].name] != nil {
			return w.line(s.fields[0], v[s.fields[0].name], nested)
		}
		for _, f := range s.fields {
			if v[f.name] != nil {
				parts = append(parts, f.key+": "+w.line(s.in(f, v), v[f.name], true))
			}
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case []any:
		for _, item := range v {
			parts = append(parts, w.line(s.elem, item, true))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case variable:
		return "(secret)"
	case jsonText:
		return w.jsonLine(parseJSON([]byte(v)))
	case string:
		return quote(w.text(s, v), nested)
	case int64:
		if s.form == duration {
			return s.formatDuration(v)
		}
	}
	return fmt.Sprint(v)
}

var (
	plainText    = regexp.MustCompile(`^\pL[\pL\pM\pN _./@+()'’&!?,=-]*$`)
	specialWords = []string{"true", "false", "yes", "no", "on", "off", "y", "n", "null"}
)

// text returns a text as files have it: with names in place of ids, and without a password.
func (w *writer) text(s *shape, v string) string {
	switch {
	case s.refers != 0 && s.notifies:
		v = formatNotified(w.names[v])
	case s.refers != 0:
		v = w.names[v]
	case s.mentions:
		v = MentionsByName(escapeMentions(v), w.names)
	case isURL(s.name):
		v = RedactURL(v)
	}
	return w.escape(v)
}

// escape adds a $ to what would be read as a variable.
func (w *writer) escape(text string) string {
	if w.wholeValues && !reference.MatchString(text) {
		return text
	}
	return innerReference.ReplaceAllString(text, "$$$0")
}

// quote adds quotation marks unless every YAML parser takes the text as it is.
func quote(text string, nested bool) string {
	if plainText.MatchString(text) && !strings.HasSuffix(text, " ") && !slices.Contains(specialWords, strings.ToLower(text)) &&
		!(nested && strings.ContainsAny(text, ",?")) {
		return text
	}
	return strconv.Quote(text)
}

// fitsBlock reports whether a text has several lines and is the same when it is read from a block.
func fitsBlock(text string) bool {
	return strings.Contains(strings.TrimSuffix(text, "\n"), "\n") && !strings.HasPrefix(text, " ") && !strings.HasPrefix(text, "\n") &&
		!strings.HasSuffix(text, "\n\n") && !strings.Contains(text+"\n", " \n") &&
		!strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && !unicode.IsPrint(r) })
}

var notInVariables = regexp.MustCompile(`[^A-Z0-9]+`)

// variable returns a new name for the variable of a secret, such as SHOP_SMTP_PASSWORD.
func (w *writer) variable(path string) string {
	withoutAccents := strings.Map(func(r rune) rune {
		if unicode.IsMark(r) {
			return -1
		}
		return r
	}, norm.NFD.String(path))
	base := strings.TrimLeft(notInVariables.ReplaceAllString(strings.ToUpper(withoutAccents), "_"), "_0123456789")
	name := base
	for n := 2; w.variables[name]; n++ {
		name = base + "_" + strconv.Itoa(n)
	}
	w.variables[name] = true
	return name
}
