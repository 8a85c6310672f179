package centrefile

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"parley/engine/id"
	"parley/internal/nearest"
)

// renamedFrom is the key with the name that an object had before.
const renamedFrom = "renamed_from"

// variable is the value of a secret. That of a secret which the centre has is the zero value.
type variable struct {
	position
	name, value string // the value is empty if the variable is not set
}

// innerReference matches the name of an environment variable, and reference a value that is nothing else. With a further $ in front, it is
// that text itself.
var (
	innerReference = regexp.MustCompile(`(\$*)\$\{([A-Za-z_]\w*)\}`)
	reference      = regexp.MustCompile("^" + innerReference.String() + "$")
)

// decoder converts nodes to values.
type decoder struct {
	getenv func(string) string
	// resolve returns the id of the object with a name, or "" after it has added a fault.
	resolve func(k *kind, name string, at position) string
	faults  *Faults
	notes   []string

	wholeValues bool // as in Options
}

// decode returns the value of a node, or nil after a fault. key is that under which the node is.
func (d *decoder) decode(s *shape, key string, n *node) any {
	switch {
	case n.empty:
		d.faults.add(n.position, "%s has no value; a text that begins with # needs quotation marks", key)
	case s.form == anyObject:
		return d.jsonObject(s, key, n)
	case s.form == record && s.short && n.form == text:
		return d.record(s, &node{position: n.position, pairs: []pair{{n.position, s.fields[0].key, n}}})
	case s.form == record && n.form == record:
		return d.record(s, n)
	case s.form == record:
		d.faults.add(n.position, "%s needs keys with values, such as %s: …", key, s.fields[0].key)
	case s.form == list && n.form == record:
		d.faults.add(n.position, "%s is a list, so each of its entries begins with a hyphen", key)
	case s.form == list:
		return d.list(s, key, n)
	case n.form != text:
		d.faults.add(n.position, "%s is a single value; a text that begins with [ or { or contains a colon needs quotation marks", key)
	case s.form == secret:
		if m := reference.FindStringSubmatch(n.text); m != nil && m[1] == "" {
			return variable{n.position, m[2], d.getenv(m[2])}
		}
		d.faults.add(n.position, "%s is a secret, so it must name an environment variable, such as ${SHOP_%s}", key, strings.ToUpper(key))
	default:
		if text, ok := d.expand(s, n); ok {
			return d.scalar(s, key, text, n.position)
		}
	}
	return nil
}

// list takes a single value for a list with that entry.
func (d *decoder) list(s *shape, key string, n *node) []any {
	items, out := n.items, []any{}
	if n.form == text {
		items = []*node{n}
	}
	if s.setting != nil && s.setting.Max > 0 && int64(len(items)) > s.setting.Max {
		d.faults.add(n.position, "%s has %d entries, but at most %d are allowed", key, len(items), s.setting.Max)
	}
	for _, item := range items {
		v := d.decode(s.elem, "an entry of "+key, item)
		if id, _ := v.(string); id != "" && s.elem.refers != 0 && slices.Contains(out, v) {
			d.faults.add(item.position, "%s has %.60q twice", key, item.text)
		} else if v != nil {
			out = append(out, v)
		}
	}
	return out
}

// record ignores the keys in also.
func (d *decoder) record(s *shape, n *node, also ...string) values {
	out, misspelt := values{}, map[string]bool{}
	for _, p := range n.pairs {
		if slices.Contains(also, p.key) || slices.ContainsFunc(s.fields, func(f *shape) bool { return f.key == p.key }) {
			continue
		}
		known := slices.Clone(also)
		for _, f := range s.fields {
			known = append(known, f.key)
		}
		misspelt[nearest.Word(p.key, known)] = true
		d.faults.add(p.position, "unknown key %.60q%s", p.key, nearest.Suggestion(p.key, known))
	}
	for _, f := range s.fields {
		given := n.get(f.key)
		switch {
		case given != nil:
			if f.name == "value" {
				out[f.name] = given.text // actionRefers needs it
			}
			out[f.name] = d.decode(s.in(f, out), f.key, given)
		case f.required && !misspelt[f.key]:
			d.faults.add(n.position, "%s is missing", f.key)
		}
	}
	return out
}

// expand returns the text of a scalar with the values of the variables that it names. Inside a longer text, a variable that is not set stays
// as it is and gets a note, because files from earlier releases have such texts without a further $. The user name and the password of a
// URL must be set, and are encoded: a / would make them a part of the path, which plans show.
func (d *decoder) expand(s *shape, n *node) (text string, ok bool) {
	whole := reference.MatchString(n.text)
	if d.wholeValues && !whole {
		return n.text, true
	}
	ok = true
	replace := func(text string, required bool, encode func(string) string) string {
		return innerReference.ReplaceAllStringFunc(text, func(written string) string {
			switch name := strings.Trim(written, "${}"); {
			case strings.HasPrefix(written, "$$"):
				return written[1:]
			case name == "PARLEY_TOKEN":
				d.faults.add(n.position, "PARLEY_TOKEN is the key with which the files are applied, and cannot be a value")
			case d.getenv(name) != "":
				return encode(d.getenv(name))
			case !required:
				d.notes = append(d.notes, fmt.Sprintf("%s: %s is not set, so %s stays in the text. Write $%[3]s if that is intended.", n.position, name, written))
				return written
			default:
				d.faults.add(n.position, "the environment variable %s is not set", name)
			}
			ok = false
			return ""
		})
	}
	credentials := ""
	if isURL(s.name) {
		credentials = userinfo.FindString(n.text)
	}
	text = replace(credentials, true, url.PathEscape) + replace(n.text[len(credentials):], whole, func(value string) string { return value })
	return text, ok
}

var flagWords = map[string]bool{"true": true, "yes": true, "on": true, "false": false, "no": false, "off": false}

func (d *decoder) scalar(s *shape, key, text string, at position) any {
	switch {
	case s.form == flag:
		if on, ok := flagWords[strings.ToLower(text)]; ok {
			return on
		}
		d.faults.add(at, "%s is true or false, not %.60q", key, text)
	case s.form == number:
		if n, err := strconv.ParseInt(strings.ReplaceAll(text, "_", ""), 10, 64); err == nil {
			return d.within(s, key, text, n, at)
		}
		d.faults.add(at, "%s is a whole number, not %.60q", key, text)
	case s.form == duration:
		if ms, ok := s.parseDuration(text); ok {
			return d.within(s, key, text, ms, at)
		}
		d.faults.add(at, "%s is a duration such as 30s, 5m, 2h or 7d%s, not %.60q", key, alternative(s.minusOne()), text)
	case s.normalize != nil:
		normal, want := s.normalize(text)
		if want == "" {
			return normal
		}
		d.faults.add(at, "%s is %s, not %.60q", key, want, text)
	case s.refers != 0 && text != "":
		if s.notifies {
			text, _ = cutNotified(text)
		}
		return d.resolve(kindOf(s.refers), text, at)
	case s.mentions:
		find := func(k id.Kind, name string) string { return d.resolve(kindOf(k), name, at) }
		return unescapeMentions(MentionsByID(text, find))
	case s.words != nil && !slices.Contains(s.words, text):
		d.faults.add(at, "%s is one of %s, not %.60q", key, strings.Join(s.words, ", "), text)
	default:
		return text
	}
	return nil
}

// within checks the limits of a setting. The draft checks them too, but it does not name them, and it takes 0 for the default.
func (d *decoder) within(s *shape, key, text string, n int64, at position) any {
	if s.setting == nil || s.setting.Within(n) && (n != 0 || s.setting.Min == 0 || s.setting.Default == 0) {
		return n
	}
	limits := fmt.Sprintf("%d to %d", s.setting.Min, s.setting.Max)
	if s.form == duration {
		limits = s.formatDuration(s.setting.Min) + " to " + s.formatDuration(s.setting.Max) + alternative(s.minusOne())
	}
	d.faults.add(at, "%s is %s, not %.60s", key, limits, text)
	return nil
}

func alternative(word string) string {
	if word == "" {
		return ""
	}
	return ", or " + word
}
