package moving

import (
	"bytes"
	"encoding/json"
	"math"

	"parley/engine/decimal"
)

// decodeExact decodes valid JSON like json.Unmarshal, except that a number in a field of the type
// any is a json.Number. A float64 would round a long one, such as a parcel number.
func decodeExact(data []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	return d.Decode(into)
}

// withFloats returns a copy of a JSON value in which only long numbers are still a json.Number.
// Texts and revisions then do not depend on whether the source writes 5 or 5.0.
func withFloats(value any) any {
	switch v := value.(type) {
	case json.Number:
		n, ok := decimal.Parse(string(v))
		if ok && math.Abs(n) < decimal.MaxExact {
			return n
		}
	case []any:
		list := make([]any, len(v))
		for i, element := range v {
			list[i] = withFloats(element)
		}
		return list
	case map[string]any:
		if v == nil {
			return v
		}
		object := make(map[string]any, len(v))
		for key, element := range v {
			object[key] = withFloats(element)
		}
		return object
	}
	return value
}
