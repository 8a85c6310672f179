package centrefile

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/engine/id"
)

// Each text is read as it was written: as a value, in a list, and in a record of a list.
func TestTextsSurviveAnExport(t *testing.T) {
	pieces := strings.Split("a|ä|ع|😀|e\u0301| |  |\n|\n\n|\t|\u00a0|\u2028|\u200d|#| #|:|: |-|- |---|...|\"|'|\\|,|?|[|]|{|}|*|&|!|%|@|=|>|<<|$|${A}|~|0|1.5|null|no", "|")
	k := kindOf(id.Inbox)
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(append(pieces, "|")), 1, 6).Draw(t, "text"), "")
		want := values{"name": text, "style": "live", "queue": "que", "greeting": text, "links": []any{text, text},
			"topics": []any{values{"name": text, "queue": "que"}}}
		w := &writer{names: map[string]string{"que": "Q"}, wholeValues: rapid.Bool().Draw(t, "whole values")}
		w.section(k, []*object{{kind: k, values: want}})
		files, err := Parse(File{Content: []byte(w.String())})
		if err != nil {
			t.Fatalf("%v\n%s", err, w)
		}
		d := decoder{faults: &Faults{}, wholeValues: w.wholeValues, resolve: func(*kind, string, position) string { return "que" }}
		if got := d.record(k.shape, files.sections[k][0]); !reflect.DeepEqual(got, want) {
			t.Fatalf("%q, %v\n%s", got, d.faults, w)
		}
	})
}

// A schema is read as it was written, whatever its keys and texts look like.
func TestSchemasSurviveAnExport(t *testing.T) {
	pieces := strings.Split("a|ä| |\n|#|: |-|\"|'|\\|,|?|[|}|*|&|!|<<|$ref|${A}|~|0|1e3|null|True|no", "|")
	text := rapid.Map(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 3), func(parts []string) string {
		return jsonString(strings.Join(parts, ""))
	})
	s := &shape{form: anyObject}
	rapid.Check(t, func(t *rapid.T) {
		want := jsonText(fmt.Sprintf(`{%[1]s:{%[2]s:{%[1]s:[%[2]s,-1.5e3,true,null,{},[]]},"z":%[1]s}}`,
			text.Draw(t, "first"), text.Draw(t, "second")))
		w := &writer{wholeValues: rapid.Bool().Draw(t, "whole values")}
		w.WriteString("parameters:")
		w.value(s, want, "  ", "")
		d := decoder{faults: &Faults{}, wholeValues: w.wholeValues}
		documents := parse(File{Content: []byte(w.String())}, d.faults)
		if len(*d.faults) > 0 {
			t.Fatalf("%v\n%s", d.faults, w)
		}
		if got := d.decode(s, "parameters", documents[0].get("parameters")); got != want {
			t.Fatalf("%s, want %s\n%s", got, want, w)
		}
	})
}
