package apitest_test

import (
	"encoding/json"
	"maps"
	"math"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"
)

// bodyGenerator makes JSON for the type of a body. Random values would rarely pass the first check of a command, so it mostly reuses the
// ids and values that it has seen in answers and in accepted bodies.
type bodyGenerator struct {
	*rand.Rand
	byField map[string][]any // strings and numbers
	ids     map[string][]any // by their prefix
}

var (
	anID       = regexp.MustCompile(`^[a-z]{3}_[0-9a-f]{32}$`)
	oddStrings = []any{"", " ", "a", "0", "-1", "*", "\x00", "\u202e😀İß", "(", `"`, "{{", "{{customer.name|}}", "a@b", "cy@example.org", "<@>", "de", "Europe/Berlin",
		"24:00", "2000-02-30", "http://shop.test/a?b#c", "http://", "%zz", "a:b -c", "cnv_", strings.Repeat("ab", 32), strings.Repeat("é", 3000)}
)

func oneOf[T any](g *bodyGenerator, all []T) T { return all[g.IntN(len(all))] }

// asJSON returns a copy of v that consists of maps, lists, strings, booleans and json.Numbers.
func asJSON(v any) (plain any) {
	raw, _ := json.Marshal(v) // a download that is not JSON becomes nil
	d := json.NewDecoder(strings.NewReader(string(raw)))
	d.UseNumber()
	_ = d.Decode(&plain)
	return plain
}

// learn remembers the values in a result of asJSON.
func (g *bodyGenerator) learn(field string, v any) {
	add := func(to map[string][]any, key string) {
		if !slices.Contains(to[key], v) {
			to[key] = append(to[key], v)
		}
	}
	switch v := v.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			g.learn(name, v[name])
		}
	case []any:
		for _, one := range v {
			g.learn(field, one)
		}
	case json.Number:
		add(g.byField, field)
	case string:
		if add(g.byField, field); anID.MatchString(v) {
			add(g.ids, v[:3])
		}
	}
}

// vary changes one place of old, which is a result of asJSON for the type t. If old is nil, it makes a new value.
func (g *bodyGenerator) vary(t reflect.Type, tag reflect.StructTag, old any) any {
	switch t.Kind() {
	case reflect.Pointer:
		return g.vary(t.Elem(), tag, old)
	case reflect.Bool:
		return g.IntN(2) == 0
	case reflect.Struct:
		if !reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()) {
			return g.object(t, old)
		}
	case reflect.Map:
		key, _ := g.scalar(reflect.TypeFor[string](), `json:"key"`, nil).(string)
		return map[string]any{key: g.vary(t.Elem(), `json:"value"`, nil)}
	case reflect.Slice, reflect.Array:
		if t.Elem().Kind() == reflect.Uint8 {
			return oneOf(g, []string{"", "aGVsbG8=", "iVBORw0KGgo="})
		}
		list, _ := old.([]any)
		switch i := g.IntN(len(list) + 1); {
		case g.IntN(6) == 0:
			return oneOf(g, [][]any{{}, {nil}, slices.Repeat(list, 2)})
		case i == len(list):
			return append(list, g.vary(t.Elem(), tag, nil))
		default:
			list[i] = g.vary(t.Elem(), tag, list[i])
			return list
		}
	}
	return g.scalar(t, tag, old)
}

func (g *bodyGenerator) object(t reflect.Type, old any) any {
	fields := slices.DeleteFunc(reflect.VisibleFields(t), func(f reflect.StructField) bool { return f.Tag.Get("json") == "" })
	object, exists := old.(map[string]any)
	if !exists {
		object = map[string]any{}
	}
	chosen := g.IntN(max(1, len(fields)))
	for i, f := range fields {
		switch name, _, optional := strings.Cut(f.Tag.Get("json"), ","); {
		case i == chosen && g.IntN(8) == 0:
			object[name] = nil
		case i == chosen, !exists && !optional:
			object[name] = g.vary(f.Type, f.Tag, object[name])
		}
	}
	return object
}

func (g *bodyGenerator) scalar(t reflect.Type, tag reflect.StructTag, old any) any {
	field, _, _ := strings.Cut(tag.Get("json"), ",")
	usual := slices.Concat(g.byField[field], g.byField[strings.TrimSuffix(field, "s")])
	if text, _ := old.(string); anID.MatchString(text) {
		usual = g.ids[text[:3]]
	}
	now, zero := time.Now().UnixMilli(), reflect.Zero(t)
	switch {
	case tag.Get("enum") != "" && g.IntN(8) > 0:
		return oneOf(g, strings.Split(tag.Get("enum"), ","))
	case len(usual) > 0 && g.IntN(2) > 0:
		return oneOf(g, usual)
	case zero.CanInt():
		most := int64(math.MaxInt64) >> (64 - t.Bits())
		return oneOf(g, []int64{0, 1, 2, -1, 100, 60_000, min(most, now-3600_000), min(most, now+3600_000), most, -most - 1})
	case zero.CanUint():
		return oneOf(g, []uint64{0, 1, 2, 3, 100, math.MaxUint64 >> (64 - t.Bits())})
	case zero.CanFloat():
		return oneOf(g, []float64{0, 0.8, 1, -1, 1e-300, 1e300})
	case t.Kind() != reflect.String && g.IntN(2) == 0:
		return oneOf(g, []any{nil, true, -1.5, now + 60_000, math.MaxInt64, []any{"a"}, map[string]any{}})
	case g.IntN(3) == 0:
		return oneOf(g, g.ids[oneOf(g, slices.Sorted(maps.Keys(g.ids)))])
	}
	return oneOf(g, oddStrings)
}
