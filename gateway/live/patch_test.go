package live

import (
	"encoding/json"
	"reflect"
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

func TestAPatchGivesTheNewValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 20 {
			old, now := jsonObject(2).Draw(t, "old"), jsonObject(2).Draw(t, "now")
			from, _ := json.Marshal(old)
			to, _ := json.Marshal(now)
			patch, ok := appendPatch(nil, from, to)
			if ok && !reflect.DeepEqual(livetest.Patched(livetest.Decoded(old), livetest.Decoded(json.RawMessage(patch))), livetest.Decoded(now)) {
				t.Fatalf("%s does not turn %s into %s", patch, from, to)
			}
		}
	})
}

func TestAPatchHasOnlyTheRowThatChanged(t *testing.T) {
	patch, ok := appendPatch(nil, []byte(`{"rows":[{"n":1},{"n":2},{"n":3},{"n":4}],"total":4,"partial":true}`), []byte(`{"rows":[{"n":5},{"n":1},{"n":2},{"n":4}],"total":4}`))
	if want := `{"rows":[{"n":5},[0,2],[3,1]],"partial":null}`; !ok || string(patch) != want {
		t.Errorf("got %s, want %s", patch, want)
	}
}
