package settings

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"parley/gateway/protocol"
)

// The etag of short_config consists of a hash of each part of the answer. So any node finds the parts that a client lacks, also after a
// restart, without remembering sessions or earlier versions.
const (
	partHashBytes = 6
	partHashChars = partHashBytes * 4 / 3
	maxETagChars  = 200 * partHashChars

	wholeList = 64                 // the length up to which a list is one part
	idEndings = "0123456789abcdef" // by which a longer one is divided
)

// dividedLists are the lists that grow with the centre. Their elements have an ID and are sorted by name.
var dividedLists = []string{"queues", "agents", "labels", "teams"}

type hashedPart struct {
	protocol.ConfigPart
	hash string
}

// configParts has the parts of the fields of a ConsoleConfig.
type configParts map[string][]hashedPart

// eachField calls f with the fields of a configuration. The queues count as a field of their own.
func eachField(c protocol.ConsoleConfig, f func(name string, value reflect.Value)) {
	f("queues", reflect.ValueOf(c.Centre.Queues))
	c.Centre.Queues = []protocol.Named{}
	for field, value := range reflect.ValueOf(c).Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		f(name, value)
	}
}

// sharedParts returns the parts of the fields that are set. The others may differ between callers.
func sharedParts(shared protocol.ConsoleConfig) configParts {
	parts := configParts{}
	eachField(shared, func(name string, value reflect.Value) {
		if !value.IsZero() {
			parts[name] = divide(name, value)
		}
	})
	return parts
}

// compare returns the etag of a caller's configuration, and the parts that another etag lacks.
func (shared configParts) compare(c protocol.ConsoleConfig, other string) (etag string, changed []protocol.ConfigPart) {
	known := map[string]bool{}
	for ; len(other) >= partHashChars; other = other[partHashChars:] {
		known[other[:partHashChars]] = true
	}
	var hashes strings.Builder
	eachField(c, func(name string, value reflect.Value) {
		parts := shared[name]
		if parts == nil {
			parts = divide(name, value)
		}
		for _, p := range parts {
			if hashes.WriteString(p.hash); !known[p.hash] {
				changed = append(changed, p.ConfigPart)
			}
		}
	})
	return hashes.String(), changed
}

func divide(field string, value reflect.Value) (parts []hashedPart) {
	if !slices.Contains(dividedLists, field) || value.Len() <= wholeList {
		part := protocol.ConfigPart{Field: field}
		if !value.IsZero() {
			part.Value = value.Interface()
		}
		return []hashedPart{hashPart(part)}
	}
	for ending := range strings.SplitSeq(idEndings, "") {
		some := []any{}
		for _, element := range value.Seq2() {
			if strings.HasSuffix(element.FieldByName("ID").String(), ending) {
				some = append(some, element.Interface())
			}
		}
		parts = append(parts, hashPart(protocol.ConfigPart{Field: field, IDEnding: ending, Value: some}))
	}
	return parts
}

func hashPart(p protocol.ConfigPart) hashedPart {
	data, _ := json.Marshal(p) // the types of the protocol can be encoded
	sum := sha256.Sum256(data)
	return hashedPart{p, base64.RawURLEncoding.EncodeToString(sum[:partHashBytes])}
}
