package helpcentre

import (
	"cmp"
	"encoding/hex"
	"html/template"
	"math"
	"strings"

	"parley/engine/centre"
	"parley/gateway/protocol"
)

// brand is the appearance of an inbox. Colours have the form #rrggbb.
type brand struct {
	Name  string
	Logo  template.URL
	Links []protocol.Link

	Colour, OnColour    string // the header and its text
	LightLink, DarkLink string // the nearest shades that are readable in each colour scheme
}

// minContrast is what WCAG 2 requires of text at level AA.
const minContrast = 4.5

var (
	black, white = rgb{}, rgb{255, 255, 255}
	// The backgrounds of page.css with the least contrast to links, which are those of --soft.
	lightBackground, darkBackground = parseColour("#f3f5f5"), parseColour("#1c2325")
)

func brandOf(config *centre.Config, inbox *centre.Inbox) brand {
	colour := parseColour(cmp.Or(inbox.Brand, "#0b6c80"))
	text := white
	if contrast(colour, white) < minContrast {
		text = black
	}
	b := brand{
		Name:      config.BrandName(inbox),
		Logo:      template.URL(inbox.Logo), // the setting takes only the data: URL of a bitmap
		Colour:    colour.String(),
		OnColour:  text.String(),
		LightLink: colour.readableOn(lightBackground, black).String(),
		DarkLink:  colour.readableOn(darkBackground, white).String(),
	}
	for _, entry := range inbox.Links {
		label, url := centre.Link(entry)
		b.Links = append(b.Links, protocol.Link{Text: label, URL: url})
	}
	return b
}

type rgb [3]byte

func parseColour(s string) (c rgb) {
	channels, _ := hex.DecodeString(strings.TrimPrefix(s, "#")) // the setting was checked
	copy(c[:], channels)
	return c
}

func (c rgb) String() string { return "#" + hex.EncodeToString(c[:]) }

// readableOn mixes a colour with another one until it is easy to read on a background.
func (c rgb) readableOn(background, other rgb) rgb {
	mixed := c
	for percent := 0; percent <= 100 && contrast(mixed, background) < minContrast+1; percent += 5 {
		for i := range c {
			mixed[i] = byte((int(c[i])*(100-percent) + int(other[i])*percent) / 100)
		}
	}
	return mixed
}

// contrast returns the contrast ratio of WCAG 2, from 1 to 21.
func contrast(a, b rgb) float64 {
	x, y := a.luminance()+0.05, b.luminance()+0.05
	return max(x, y) / min(x, y)
}

func (c rgb) luminance() float64 {
	linear := func(channel byte) float64 {
		v := float64(channel) / 255
		if v <= 0.04045 {
			return v / 12.92
		}
		return math.Pow((v+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(c[0]) + 0.7152*linear(c[1]) + 0.0722*linear(c[2])
}
