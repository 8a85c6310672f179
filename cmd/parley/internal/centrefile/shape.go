package centrefile

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/rules"
	"parley/gateway/protocol"
)

// form is how a value is written.
type form int

const (
	text form = iota
	number
	duration // milliseconds in the API
	flag
	secret // a text that the API takes and never returns
	list
	record
	anyObject // a JSON object with any keys
)

// shape describes a value of the API, and how files have it. A value in memory is a string, an int64, a bool, a variable, a jsonText, a []any
// or a values, and has the names and ids of the API.
type shape struct {
	form form
	name string // of the field in the API
	key  string // of the field in a file
	doc  string

	fields []*shape // of a record
	elem   *shape   // of a list

	words     []string // all that a text can be; nil = any text
	refers    id.Kind  // of the object whose id a text is
	mentions  bool     // a text can mention agents and teams
	notifies  bool     // a text is a login, or a word that isAudience accepts
	required  bool
	explicit  bool            // a flag whose false is not the same as no value
	sticks    bool            // a command without the field leaves it as it is
	byDefault any             // has the same meaning as no value; nil = only the zero value has
	setting   *centre.Setting // nil for a field that is not declared in engine/centre

	// normalize returns a text as the API has it, or else what the text should be. It is nil for most fields.
	normalize func(text string) (normal, want string)

	short     bool                 // a record with only its first field is written as that field
	valueKind func(values) id.Kind // of a record whose other fields decide what its field value refers to
}

// values are the fields of a record, by their names in the API.
type values = map[string]any

// What the types of the protocol do not say about their fields.
var (
	notInFiles = []string{"id", "expect", "until", "has_key"}
	references = map[string]id.Kind{"queue": id.Queue, "inbox": id.Inbox, "agent": id.Agent, "author": id.Agent}
	defaults   = map[string]any{"Member.rank": int64(1), "Skill.level": int64(1), "Topic.priority": "normal", "MailServer.security": centre.MailTLS}
)

// shapeOf derives a shape from a type of the protocol.
func shapeOf(t reflect.Type) *shape {
	if t == reflect.TypeFor[json.RawMessage]() {
		return &shape{form: anyObject}
	}
	switch t.Kind() {
	case reflect.Pointer:
		return shapeOf(t.Elem())
	case reflect.String:
		return &shape{form: text}
	case reflect.Bool:
		return &shape{form: flag}
	case reflect.Slice:
		s := &shape{form: list, elem: shapeOf(t.Elem())}
		s.elem.short = s.elem.form == record && !slices.ContainsFunc(s.elem.fields[1:], func(f *shape) bool { return f.required })
		return s
	case reflect.Struct:
		s := &shape{form: record, fields: fieldsOf(t)}
		switch t {
		case reflect.TypeFor[protocol.Condition]():
			s.valueKind = conditionRefers
		case reflect.TypeFor[protocol.Action]():
			s.valueKind = actionRefers
		case reflect.TypeFor[protocol.Hours]():
			s.field("zone").normalize = normalizeZone
		case reflect.TypeFor[protocol.Week]():
			for _, day := range s.fields {
				day.elem.normalize = normalizeSpan
			}
		case reflect.TypeFor[protocol.Holiday]():
			s.field("date").normalize, s.field("hours").elem.normalize = normalizeDate, normalizeSpan
		}
		return s
	}
	return &shape{form: number}
}

func fieldsOf(t reflect.Type) (all []*shape) {
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.Anonymous {
			all = append(all, fieldsOf(f.Type)...)
		}
		if f.Anonymous || slices.Contains(notInFiles, name) {
			continue
		}
		s := shapeOf(f.Type)
		s.name, s.key, s.doc, s.byDefault = name, name, f.Tag.Get("doc"), defaults[t.Name()+"."+name]
		s.required = options == "" && s.byDefault == nil
		if words := f.Tag.Get("enum"); words != "" {
			s.words = strings.Split(words, ",")
		}
		switch {
		case f.Tag.Get("secret") == "true":
			s.form = secret
		case s.form == text:
			s.refers = references[name]
		case s.form == number && strings.HasSuffix(name, "_ms"):
			s.form, s.key = duration, strings.TrimSuffix(name, "_ms")
		}
		all = append(all, s)
	}
	return all
}

// declare adds what engine/centre says about a field.
func (s *shape) declare(d *centre.Setting) {
	s.setting, s.doc, s.sticks = d, d.Doc, d.Optional()
	if s.refers = d.Refers; s.form == list && s.elem.form == text {
		s.elem.refers = d.Refers
	}
	s.required = d.Must && d.Refers != id.Pool && (d.Type != centre.Text || d.Min > 0)
	switch {
	case d.Unset != 0:
		s.byDefault = d.Unset
	case d.Type == centre.Choice && d.None != "":
		s.byDefault = d.None
	case d.Default != 0 && !strings.HasSuffix(d.Name, "reply_ms"): // the defaults of a queue's reply times depend on each other
		s.byDefault = d.Default
	}
}

// field returns the field of a record with a name in the API, or nil.
func (s *shape) field(name string) *shape {
	if i := slices.IndexFunc(s.fields, func(f *shape) bool { return f.name == name }); i >= 0 {
		return s.fields[i]
	}
	return nil
}

// in returns a field of a record with the given values.
func (s *shape) in(f *shape, v values) *shape {
	if s.valueKind == nil || f.name != "value" {
		return f
	}
	value := *f
	value.refers, value.mentions, value.notifies = s.valueKind(v), v["do"] == "note", v["do"] == "notify"
	return &value
}

func conditionRefers(v values) id.Kind {
	name, _ := v["field"].(string)
	if f, _, _ := rules.FieldOf(name); v["op"] != "present" {
		return rules.Fields[f].Refers
	}
	return 0
}

func actionRefers(v values) id.Kind {
	do, _ := v["do"].(string)
	if value, _ := v["value"].(string); do == "notify" && isAudience(value) {
		return 0
	}
	return map[string]id.Kind{"add_label": id.Label, "remove_label": id.Label, "assign": id.Agent, "notify": id.Agent, "transfer": id.Queue}[do]
}

// clean returns a value without defaults and unknown fields, or nil if nothing is left. An empty record stays, because a week without
// times is not the same as no week.
func (s *shape) clean(v any) any {
	switch v := v.(type) {
	case float64: // from JSON
		return s.clean(int64(v))
	case values:
		out := values{}
		for _, f := range s.fields {
			if one := f.clean(v[f.name]); one != nil {
				out[f.name] = one
			}
		}
		return out
	case []any:
		if len(v) == 0 {
			return nil
		}
		out := slices.Clone(v)
		for i := range out {
			if s.elem.form == record {
				out[i] = s.elem.clean(out[i])
			}
		}
		return out
	}
	if v == s.byDefault || v == s.unset() && !s.explicit {
		return nil
	}
	return v
}

// unset returns the value with which a command resets the field.
func (s *shape) unset() any {
	if s.setting != nil && s.setting.Unset != 0 {
		return s.setting.Unset
	}
	return [...]any{
		text: "", secret: "", number: int64(0), duration: int64(0), flag: false,
		list: []any{}, record: values{}, anyObject: jsonText(""),
	}[s.form]
}

// eachReference calls visit with each id in a value.
func (s *shape) eachReference(v any, visit func(id string)) {
	switch v := v.(type) {
	case values:
		for _, f := range s.fields {
			s.in(f, v).eachReference(v[f.name], visit)
		}
	case []any:
		for _, one := range v {
			s.elem.eachReference(one, visit)
		}
	case string:
		if s.refers != 0 {
			visit(v)
		}
	}
}
