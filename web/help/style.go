package help

import _ "embed"

//go:embed help.css
var sheet string

//go:embed theme.js
var themeScript []byte

// Style returns the style sheet of the pages, which builds on the product's tokens.
func Style(tokens string) []byte { return []byte(tokens + "\n" + sheet) }
