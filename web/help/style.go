package help

import (
	_ "embed"
	"strings"
)

//go:embed help.css
var sheet string

// The dark half of the tokens, as kit/tokens.css writes it: pages with a script switch by an attribute.
const darkOpen = `[data-theme="dark"] {`

// Style is the pages' sheet over the product's tokens. The pages have no script, so the device's own wish chooses the scheme.
// It panics when the tokens have no dark half: that is a fault of the build.
func Style(tokens string) []byte {
	before, rest, found := strings.Cut(tokens, darkOpen)
	dark, after, closed := strings.Cut(rest, "\n}")
	if !found || !closed {
		panic("help: tokens.css has no dark half")
	}
	return []byte(before + "@media (prefers-color-scheme: dark) { :root {" + dark + "\n} }" + after + "\n" + sheet)
}
