package config

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"
)

// Bytes is an amount of memory or disk, written 64KiB, 4MiB, 1GiB, or 100B.
type Bytes int64

// The allowed units. There are no powers of ten, so that each unit has one meaning.
const (
	B   Bytes = 1
	KiB       = 1024 * B
	MiB       = 1024 * KiB
	GiB       = 1024 * MiB
	TiB       = 1024 * GiB
)

// units are in descending order, because String uses the largest that divides the value.
var units = []struct {
	name string
	size Bytes
}{{"TiB", TiB}, {"GiB", GiB}, {"MiB", MiB}, {"KiB", KiB}, {"B", B}}

// String returns the value with the largest unit that needs no fraction.
func (b Bytes) String() string {
	for _, u := range units {
		if b != 0 && b%u.size == 0 {
			return fmt.Sprintf("%d%s", b/u.size, u.name)
		}
	}
	return "0B"
}

// UnmarshalText parses a whole number and a unit, with or without a space between them. Negative values are errors.
func (b *Bytes) UnmarshalText(text []byte) error {
	bad := fmt.Errorf("%q is not a size such as 64KiB, 4MiB or 1GiB", text)
	s := strings.TrimSpace(string(text))
	for _, u := range units {
		digits, found := strings.CutSuffix(s, u.name)
		if !found {
			continue
		}
		n, err := strconv.ParseInt(strings.TrimSpace(digits), 10, 64)
		if err != nil || n < 0 || n > math.MaxInt64/int64(u.size) {
			return bad
		}
		*b = Bytes(n) * u.size
		return nil
	}
	return bad
}

// MarshalText writes String.
func (b Bytes) MarshalText() ([]byte, error) { return []byte(b.String()), nil }

// UnmarshalYAML parses the value and adds its line to an error.
func (b *Bytes) UnmarshalYAML(node ast.Node) error { return atNode(node, b.UnmarshalText) }
