package help

import (
	_ "embed"
	"strings"
)

//go:embed help.css
var sheet string

//go:embed theme.js
var themeScript []byte

// Style returns the style sheet of the pages, which builds on the product's tokens. It repeats the dark
// tokens for browsers that do not run theme.js, in which the device chooses the scheme.
func Style(tokens string) []byte {
	_, dark, _ := strings.Cut(tokens, `[data-theme="dark"] {`)
	dark, _, _ = strings.Cut(dark, "}")
	return []byte(tokens + "\n@media (prefers-color-scheme: dark) { :root:not([data-theme]) {" + dark + "} }\n" + sheet)
}
