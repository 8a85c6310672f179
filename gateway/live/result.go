package live

import (
	"encoding/json"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"parley/gateway/frame"
	"parley/gateway/protocol"
)

const (
	// outlinedFrom is the size in bytes from which a version has the outline of its value, and not only its hash.
	outlinedFrom = 8 << 10
	// maxCatchUps bounds the patches that a shared value keeps for clients that return.
	maxCatchUps = 16
)

// result is an encoded field of a protocol.ResultPush.
type result struct {
	field   string // value, patch or error
	json    []byte
	version string   // of the value that the client has afterwards
	outline *outline // nil if none was needed yet

	// Only a shared result keeps what it has encoded. The lock of the registry guards these.
	shared   bool
	frame    []byte             // the last result of frameFor
	frameSub uint32             // 0 is the number of no subscription
	catchUps map[string]*result // the results of since
}

func newValue(json []byte) result {
	r := result{field: "value", json: json}
	if len(json) >= outlinedFrom {
		r.outline = new(outlineOf(json))
		r.version = versionOf(r.outline, max(minRunBytes, len(json)/runsPerVersion))
	} else {
		r.version = versionOf(&outline{hash: xxhash.Sum64(json), kind: unknown}, minRunBytes)
	}
	return r
}

func refusal(err *protocol.Error) result {
	encoded, _ := json.Marshal(err) // the types of the protocol can be encoded
	return result{field: "error", json: encoded}
}

// outlined returns the outline of a value.
func (r *result) outlined() *outline {
	if r.outline != nil {
		return r.outline
	}
	return new(outlineOf(r.json))
}

// asPatch returns the result for a client that gets to this value by a patch. Without a patch it returns r.
func (r *result) asPatch(patch []byte) *result {
	if patch == nil {
		return r
	}
	return &result{field: "patch", json: patch, version: r.version, shared: r.shared}
}

// since returns what a client needs that has the value with a version: a patch if possible, and otherwise r.
func (r *result) since(version string) *result {
	switch {
	case version == "" || r.field != "value":
		return r
	case version == r.version:
		return r.asPatch(emptyPatch)
	case r.catchUps[version] != nil:
		return r.catchUps[version]
	}
	old := parseVersion(version)
	if old == nil || old.kind != object {
		return r
	}
	catchUp := r.asPatch(patchBetween(old, r.outlined()))
	if r.shared && len(r.catchUps) < maxCatchUps {
		if r.catchUps == nil {
			r.catchUps = map[string]*result{}
		}
		r.catchUps[version] = catchUp
	}
	return catchUp
}

// frameFor returns a protocol.ResultPush. Consoles give their first subscriptions the same numbers, so most share one frame.
func (r *result) frameFor(sub uint32) []byte {
	if r.frameSub == sub {
		return r.frame
	}
	encoded, _ := frame.Of(func(b []byte) ([]byte, error) {
		b = strconv.AppendUint(append(b, `{"ev":"result","body":{"sub":`...), uint64(sub), 10)
		if r.version != "" {
			b = append(append(append(b, `,"version":"`...), r.version...), '"')
		}
		b = append(append(append(b, `,"`...), r.field...), `":`...)
		return append(append(b, r.json...), "}}"...), nil
	})
	if r.shared {
		r.frameSub, r.frame = sub, encoded
	}
	return encoded
}
