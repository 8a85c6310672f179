package protocol_test

import (
	"cmp"
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/gateway/protocol"
)

func row() protocol.Row {
	return protocol.Row{
		Conv: "cnv_1", Status: "open", Route: "assigned", Owner: &protocol.Named{ID: "agt_1", Name: "Ana"}, Seq: 7, UnansweredSince: 5,
		Last: &protocol.Line{Text: "Hello", At: 5, From: "agent", By: &protocol.Named{ID: "agt_1", Name: "Ana"}},
	}
}

func TestChanges(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*protocol.Row)
		want   string
	}{
		{"nothing", func(*protocol.Row) {}, `{}`},
		{"the number of the event alone", func(r *protocol.Row) { r.Seq++ }, `{}`},
		{"a field that becomes absent", func(r *protocol.Row) { r.Owner, r.UnansweredSince = nil, 0 }, `{"owner":null,"unanswered_since":null}`},
		{"a field that is always there", func(r *protocol.Row) { r.Status, r.CustomerOnline = "new", true }, `{"status":"new","customer_online":true}`},
		{"text as it is", func(r *protocol.Row) { r.Name = `<a> & "b"` }, `{"name":"<a> & \"b\""}`},
		{"a part of a field", func(r *protocol.Row) { r.Last = &protocol.Line{Text: "Hi", At: 6, From: "customer"} }, `{"last":{"text":"Hi","at":6,"from":"customer"}}`},
	} {
		t.Run(c.name, func(t *testing.T) {
			before, after, held := row(), row(), row()
			c.change(&after)
			set := protocol.Diff(&before, &after)
			if got, want := decoded(t, string(set)), decoded(t, c.want); !reflect.DeepEqual(got, want) {
				t.Errorf("set is %s, want %s", set, c.want)
			}
			if err := set.Assign(&held); err != nil {
				t.Fatal(err)
			}
			if held.Seq = after.Seq; !reflect.DeepEqual(held, after) {
				t.Errorf("assigned: %+v, want %+v", held, after)
			}
		})
	}
}

func decoded(t *testing.T, text string) (v any) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v
}

func BenchmarkDiffOfAMessage(b *testing.B) {
	before, after := row(), row()
	after.Last, after.UnansweredSince = &protocol.Line{Text: "And where is it now?", At: 6, From: "customer"}, 0
	b.ReportAllocs()
	for b.Loop() {
		if len(protocol.Diff(&before, &after)) == len("{}") {
			b.Fatal("no changes")
		}
	}
}

func TestDiffHasExactlyTheFieldsThatDiffer(t *testing.T) {
	t.Run("row", rapid.MakeCheck(checkDiff[protocol.Row]))
	t.Run("conversation", rapid.MakeCheck(checkDiff[protocol.Conv]))
}

// checkDiff changes one field, or a part of one, and compares the result of Diff with what encoding/json writes for both values.
func checkDiff[T protocol.Row | protocol.Conv](t *rapid.T) {
	before := filled[T](t)
	fieldsOf := func(v *T) (all map[string]json.RawMessage) {
		if err := json.Unmarshal([]byte(reflected(t, v)), &all); err != nil {
			t.Fatal(err)
		}
		return all
	}
	old := fieldsOf(&before)
	for f := range reflect.TypeFor[T]().Fields() {
		after := before
		value := reflect.ValueOf(&after).Elem().FieldByIndex(f.Index)
		if value.Kind() == reflect.Pointer && !value.IsNil() && rapid.Bool().Draw(t, "a part") {
			copied := reflect.New(f.Type.Elem())
			copied.Elem().Set(value.Elem())
			value.Set(copied)
			value = copied.Elem().Field(rapid.IntRange(0, copied.Elem().NumField()-1).Draw(t, "part"))
		}
		value.SetZero()
		if rapid.Bool().Draw(t, "another value") {
			fill(t, value)
		}
		a := reflect.ValueOf(before).FieldByIndex(f.Index).Interface()
		b := reflect.ValueOf(after).FieldByIndex(f.Index).Interface()
		// JSON is the same for an empty list and nil, and for an invalid byte and U+FFFD.
		// Sending it again does no harm.
		ambiguous := f.Name == "Messaging" || strings.Contains(reflected(t, a), "\ufffd")
		if ambiguous && reflected(t, a) == reflected(t, b) && !reflect.DeepEqual(a, b) {
			continue
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		want := "{}"
		if now := string(fieldsOf(&after)[name]); now != string(old[name]) && name != "seq" {
			want = `{"` + name + `":` + cmp.Or(now, "null") + "}"
		}
		if got := strings.Replace(string(protocol.Diff(&before, &after)), ":[]}", ":null}", 1); got != want { // clients treat both alike
			t.Fatalf("%s: got %s, want %s", f.Name, got, want)
		}
	}
}
