package protocol

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"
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
		if n, ok := ParseNumber(string(text)); ok {
			(*v)[key] = n
		}
	}
	return nil
}

// ParseNumber reads a decimal number. It reports false if the text is none, or if a digit before
// the decimal point would change. Decimal places are rounded, as in every program with floats.
func ParseNumber(text string) (float64, bool) {
	n, err := strconv.ParseFloat(text, 64)
	if err != nil || strings.Trim(text, "+-.0123456789eE") != "" {
		return 0, false
	}
	if n > -MaxExact && n < MaxExact || strings.ContainsAny(text, "eE") {
		return n, true
	}
	whole, _, _ := strings.Cut(strings.TrimLeft(text, "+-0"), ".")
	return n, whole == strings.TrimPrefix(strconv.FormatFloat(n, 'f', -1, 64), "-")
}

// MaxExact is the first whole number that a float64 cannot tell from the next one.
const MaxExact = 1 << 53
