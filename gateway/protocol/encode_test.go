package protocol_test

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"parley/gateway/protocol"
)

// texts are strings with and without escapes, also empty and invalid ones.
var texts = rapid.OneOf(rapid.Just(""), rapid.String(), rapid.StringMatching(`[a-z <>&äß日😀]{1,9}`), rapid.SampledFrom([]string{"\u2028", "a\u2029", "\xff", "\ufffd", "\x7f", `\`, "\n"}))

// fill sets every field of a value, except those of an interface or of raw JSON, so that it also covers fields that are added later.
func fill(t *rapid.T, v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(texts.Draw(t, "text"))
	case reflect.Bool:
		v.SetBool(rapid.Bool().Draw(t, "flag"))
	case reflect.Int, reflect.Int32, reflect.Int64:
		v.SetInt(rapid.Int64().Draw(t, "int"))
	case reflect.Uint32, reflect.Uint64:
		v.SetUint(rapid.Uint64().Draw(t, "uint"))
	case reflect.Struct:
		for _, field := range v.Fields() {
			fill(t, field)
		}
	case reflect.Pointer:
		if rapid.Bool().Draw(t, "set") {
			v.Set(reflect.New(v.Type().Elem()))
			fill(t, v.Elem())
		}
	case reflect.Slice:
		if n := rapid.IntRange(0, 2).Draw(t, "length"); v.Type().Elem().Kind() != reflect.Uint8 {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
			for i := range n {
				fill(t, v.Index(i))
			}
		}
	case reflect.Interface, reflect.Map:
	default:
		t.Fatalf("a field of type %v is not filled", v.Type())
	}
}

func filled[T any](t *rapid.T) (v T) {
	fill(t, reflect.ValueOf(&v).Elem())
	return v
}

func reflected(t *rapid.T, v any) string {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		t.Fatal(err)
	}
	return string(bytes.TrimSuffix(b.Bytes(), []byte("\n")))
}

func TestAppendJSON(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		line := filled[protocol.Line](t)
		set := protocol.Diff(&protocol.Conv{}, &protocol.Conv{Last: &line})
		if want := `{"last":` + reflected(t, line) + "}"; string(set) != want {
			t.Errorf("got  %s\nwant %s", set, want)
		}
		if rapid.Bool().Draw(t, "from the log") {
			set = nil
		}
		event, public := filled[protocol.Event](t), filled[protocol.PublicEvent](t)
		event.Set, public.Set = protocol.Changes[protocol.Row](set), set
		var frames []interface {
			AppendJSON([]byte) ([]byte, error)
		}
		for _, event.Body = range []any{filled[protocol.MessageBody](t), filled[protocol.AssignedBody](t), nil} {
			frames = append(frames, event)
		}
		for _, public.Body = range []protocol.PublicBody{filled[protocol.PublicMessage](t), protocol.PublicNothing{}} {
			frames = append(frames, public)
		}
		answer := protocol.Answer{Re: rapid.Uint64().Draw(t, "re")}
		for _, answer.OK = range []any{filled[*protocol.SendOK](t), protocol.Empty{}, nil} {
			frames = append(frames, answer)
		}
		frames = append(frames, protocol.Answer{Error: protocol.NewError(protocol.Invalid).With("field", "key")})
		me := filled[protocol.Me](t)
		if got, err := me.AppendPush(nil); err != nil || string(got) != reflected(t, protocol.Push{Ev: "me", Body: me}) {
			t.Errorf("got  %s, %v\nwant %s", got, err, reflected(t, me))
		}
		rows := filled[[]protocol.ListRow](t)
		if got, err := protocol.AppendJSON(nil, rows); err != nil || string(got) != reflected(t, rows) {
			t.Errorf("got  %s, %v\nwant %s", got, err, reflected(t, rows))
		}
		for _, f := range frames {
			got, err := f.AppendJSON([]byte("before"))
			if want := "before" + reflected(t, f); err != nil || string(got) != want {
				t.Errorf("got  %s, %v\nwant %s", got, err, want)
			}
		}
	})
}

func TestAppendJSONReportsErrors(t *testing.T) {
	if got, err := (protocol.Answer{OK: func() {}}).AppendJSON(nil); err == nil {
		t.Errorf("a function was encoded as %s", got)
	}
}
