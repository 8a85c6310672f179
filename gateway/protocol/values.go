package protocol

import (
	"bytes"
	"encoding/json"

	"parley/engine/decimal"
)

// UnmarshalJSON reads numbers as float64. A whole number that would lose digits by that, such as
// a parcel number, stays a json.Number, which no attribute accepts.
func (v *Values) UnmarshalJSON(data []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	if err := decoder.Decode((*map[string]any)(v)); err != nil {
		return err
	}
	for key, value := range *v {
		text, isNumber := value.(json.Number)
		if !isNumber {
			continue
		}
		if n, ok := decimal.Parse(string(text)); ok {
			(*v)[key] = n
		}
	}
	return nil
}
