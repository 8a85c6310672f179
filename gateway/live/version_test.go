package live

import (
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestAPatchFromAVersionGivesTheNewValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rows := rapid.SliceOfN(rapid.IntRange(0, 2), 0, 30)
		old := map[string]any{"rows": rows.Draw(t, "old rows"), "rest": jsonObject(2).Draw(t, "old")}
		now := map[string]any{"rows": rows.Draw(t, "rows"), "rest": jsonObject(2).Draw(t, "now")}
		if rapid.Bool().Draw(t, "only rows") {
			old["rest"], now["rest"] = 1, 1
		}
		known := parseVersion(versionOf(outlineOfValue(old), rapid.IntRange(1, 12).Draw(t, "bytes of a run")))
		if known != nil {
			checkPatch(t, patchBetween(known, outlineOfValue(now)), old, now)
		} else if old["rest"] == 1 {
			t.Fatal("the version cannot be read")
		}
	})
}

func TestAReturningClientGetsOnlyTheRunsThatChanged(t *testing.T) {
	var rows []string
	for n := range 1000 {
		rows = append(rows, fmt.Sprintf("%060d", n))
	}
	old := map[string]any{"rows": slices.Clone(rows), "gone": 1}
	now := map[string]any{"rows": slices.Insert(slices.Delete(rows, 500, 501), 0, "new")}
	before, after := newValue(outlineOfValue(old).json), newValue(outlineOfValue(now).json)
	got := after.since(before.version)
	if got.field != "patch" || got.version != after.version || len(got.frameFor(1)) > len(after.json)/20 {
		t.Fatalf("a %s of %d bytes for a value of %d", got.field, len(got.frameFor(1)), len(after.json))
	}
	checkPatch(t, got.json, old, now)
	for _, version := range []string{"", "?", "AAAA", before.version[1:], before.version + "AAAA"} {
		if after.since(version) != &after {
			t.Errorf("the version %q does not get the whole value", version)
		}
	}
}

func TestAForgedVersionGetsValidJSON(t *testing.T) {
	value := newValue([]byte(`{"rows":[1,2,3,4,5],"counts":{"all":5}}`))
	rapid.Check(t, func(t *rapid.T) {
		for range 50 {
			data := appendOutline(nil, outlineOfValue(json.RawMessage(`{"rows":[2,3,4],"counts":{"mine":3}}`)), 3)
			data[rapid.IntRange(0, len(data)-1).Draw(t, "at")] = rapid.Byte().Draw(t, "byte")
			data = binary.BigEndian.AppendUint32(data, versionChecksum(data))
			got := value.since(base64.RawURLEncoding.EncodeToString(data))
			if !json.Valid(got.json) {
				t.Fatalf("got %s", got.json)
			}
		}
	})
}
