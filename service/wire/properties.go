package wire

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Labels returns the identifiers of labels.
func Labels(labels [][]byte) []string {
	var out []string
	for _, l := range labels {
		out = append(out, id.Format(id.Label, id.FromBytes(l)))
	}
	return out
}

// Values returns the values of custom attributes by key.
func Values(values []*centre.Value) protocol.Values {
	if len(values) == 0 {
		return nil
	}
	out := protocol.Values{}
	for _, v := range values {
		switch x := v.Value.(type) {
		case *centre.Value_Text:
			out[v.Key] = x.Text
		case *centre.Value_Number:
			out[v.Key] = x.Number
		case *centre.Value_Checked:
			out[v.Key] = x.Checked
		default:
			out[v.Key] = nil
		}
	}
	return out
}

// ReadValue converts the value of an attribute. A nil value removes the attribute. The result is nil if no attribute can have the
// value.
func ReadValue(key string, value any) *centre.Value {
	switch x := value.(type) {
	case nil:
		return &centre.Value{Key: key}
	case string:
		return &centre.Value{Key: key, Value: &centre.Value_Text{Text: x}}
	case float64:
		return &centre.Value{Key: key, Value: &centre.Value_Number{Number: x}}
	case bool:
		return &centre.Value{Key: key, Value: &centre.Value_Checked{Checked: x}}
	default:
		return nil
	}
}
