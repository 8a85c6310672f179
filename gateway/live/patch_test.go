package live

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"parley/gateway/live/livetest"
)

func jsonObject(depth int) *rapid.Generator[any] {
	value := rapid.SampledFrom([]any{1, 2, "a,", true, nil})
	if depth > 0 {
		element := rapid.OneOf(value, jsonObject(depth-1), rapid.Just[any]([]int{0, 1}))
		value = rapid.OneOf(element, rapid.SliceOfN(element, 0, 6).AsAny())
	}
	return rapid.MapOfN(rapid.SampledFrom([]string{"a", "b", `"`}), value, 0, 3).AsAny()
}

func outlineOfValue(value any) *outline {
	data, _ := json.Marshal(value)
	return new(outlineOf(data))
}

// checkPatch applies a patch as a client does, unless it is nil.
func checkPatch(t rapid.TB, patch json.RawMessage, old, now any) {
	t.Helper()
	if patch == nil {
		return
	}
	got := livetest.Patched(livetest.Decoded(old), livetest.Decoded(patch))
	if !reflect.DeepEqual(got, livetest.Decoded(now)) {
		t.Fatalf("%s does not turn %v into %v", patch, old, now)
	}
}

func TestAPatchGivesTheNewValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 20 {
			old, now := jsonObject(2).Draw(t, "old"), jsonObject(2).Draw(t, "now")
			checkPatch(t, patchBetween(outlineOfValue(old), outlineOfValue(now)), old, now)
		}
	})
}

func TestAPatchHasOnlyTheRowThatChanged(t *testing.T) {
	old := outlineOf([]byte(`{"rows":[{"n":1},{"n":2},{"n":3},{"n":4}],"total":4,"partial":true}`))
	now := outlineOf([]byte(`{"rows":[{"n":5},{"n":1},{"n":2},{"n":4}],"total":4}`))
	patch := patchBetween(&old, &now)
	if want := `{"rows":[{"n":5},[0,2],[3,1]],"partial":null}`; string(patch) != want {
		t.Errorf("got %s, want %s", patch, want)
	}
}

func TestAnOutlineIgnoresBracketsInStrings(t *testing.T) {
	o := outlineOf([]byte(`{"a\",":["],\\",{"}":"\\\"["},[]],"b":{},"c":-1.5}`))
	var got []string
	for _, m := range o.members {
		got = append(got, fmt.Sprintf("%s=%s%s", m.name, m.json, m.elements))
	}
	want := []string{`a\",=["],\\",{"}":"\\\"["},[]]["],\\" {"}":"\\\"["} []]`, `b={}[]`, `c=-1.5[]`}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
