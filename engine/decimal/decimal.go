// Package decimal reads the numbers of attributes. They are stored as float64, which cannot keep
// every digit of a long one, such as a parcel number.
package decimal

import (
	"strconv"
	"strings"
)

// MaxExact is the first whole number that a float64 cannot tell from the next one.
const MaxExact = 1 << 53

// Parse reads a decimal number. It reports false if the text is none, or if it loses digits.
func Parse(text string) (float64, bool) {
	n, ok := parse(text)
	return n, ok && !rounded(text, n)
}

// LosesDigits reports whether a text is a decimal number in which a digit before the decimal point
// would change. Decimal places and numbers with an exponent are rounded, as in every program with floats.
func LosesDigits(text string) bool {
	n, ok := parse(text)
	return ok && rounded(text, n)
}

func parse(text string) (float64, bool) {
	n, err := strconv.ParseFloat(text, 64)
	return n, err == nil && strings.Trim(text, "+-.0123456789eE") == ""
}

func rounded(text string, n float64) bool {
	if n > -MaxExact && n < MaxExact || strings.ContainsAny(text, "eE") {
		return false
	}
	whole, _, _ := strings.Cut(strings.TrimLeft(text, "+-0"), ".")
	return whole != strings.TrimPrefix(strconv.FormatFloat(n, 'f', -1, 64), "-")
}
