// Package panel reads and checks the answer of a company's system to the request for a panel. docs/integrate/panels.md describes the format.
package panel

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/gateway/protocol"
)

// MaxBytes bounds an answer. The answers of all panels of a conversation together fit into the buffer of a session.
const MaxBytes = 16 << 10

// Limits of an answer. Longer labels and texts are shortened, because they often come from customers and must not break the panel.
const (
	maxSections = 20
	maxFields   = 100 // of all sections together, as the next two
	maxLinks    = 30
	maxButtons  = 20

	maxLabel = 100  // characters
	maxText  = 1000 // characters
	maxValue = 500  // bytes of a button's value
	maxURL   = 2000 // bytes
)

var (
	buttonID = regexp.MustCompile(`^[A-Za-z0-9_.:-]{1,100}$`)
	schemes  = []string{"http", "https", "mailto", "tel"}
)

// answer is the format of an answer. Its own fields, links and buttons are the first section. Unknown names are ignored.
type answer struct {
	Message  string    `json:"message"`
	Sections []section `json:"sections"`
	section
}

type section struct {
	Title  string `json:"title"`
	Fields []struct {
		Label string          `json:"label"`
		Value json.RawMessage `json:"value"`
		URL   string          `json:"url"`
	} `json:"fields"`
	Links   []protocol.PanelLink `json:"links"`
	Buttons []struct {
		ID      string          `json:"id"`
		Label   string          `json:"label"`
		Value   json.RawMessage `json:"value"`
		Confirm string          `json:"confirm"`
	} `json:"buttons"`
}

// Parse returns what a panel shows. Its buttons have no tokens. An empty body is an empty panel. The error tells the developer of the
// other system what is wrong, and where.
func Parse(body []byte) (*protocol.PanelOK, error) {
	var a answer
	if len(bytes.TrimSpace(body)) > 0 {
		err := json.Unmarshal(body, &a)
		if mistyped, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && mistyped.Field != "" {
			return nil, fmt.Errorf("%s has the wrong type", strings.TrimPrefix(mistyped.Field, "section."))
		}
		if err != nil {
			return nil, errors.New("the answer is not a JSON object")
		}
	}
	c := checker{ok: &protocol.PanelOK{Message: shorten(a.Message, maxText), Sections: []protocol.PanelSection{}}}
	c.add("", &a.section)
	for n := range a.Sections {
		c.add(fmt.Sprintf("sections[%d].", n), &a.Sections[n])
	}
	c.atMost(len(a.Sections), maxSections, "sections")
	c.atMost(c.fields, maxFields, "fields")
	c.atMost(c.links, maxLinks, "links")
	c.atMost(c.buttons, maxButtons, "buttons")
	if c.err != nil {
		return nil, c.err
	}
	return c.ok, nil
}

// checker collects the sections of an answer, and keeps the first error.
type checker struct {
	ok                     *protocol.PanelOK
	fields, links, buttons int
	err                    error
}

func (c *checker) require(met bool, format string, args ...any) {
	if !met && c.err == nil {
		c.err = fmt.Errorf(format, args...)
	}
}

func (c *checker) atMost(n, limit int, what string) {
	c.require(n <= limit, "the answer has %d %s, and at most %d are allowed", n, what, limit)
}

func (c *checker) add(path string, s *section) {
	out := protocol.PanelSection{Title: shorten(s.Title, maxLabel)}
	for n, f := range s.Fields {
		at := fmt.Sprintf("%sfields[%d]", path, n)
		if f.URL != "" {
			c.checkURL(at, f.URL)
		}
		out.Fields = append(out.Fields, protocol.PanelField{Label: c.label(at, f.Label), Value: shorten(c.value(at, f.Value), maxText), URL: f.URL})
	}
	for n, l := range s.Links {
		at := fmt.Sprintf("%slinks[%d]", path, n)
		c.checkURL(at, l.URL)
		out.Links = append(out.Links, protocol.PanelLink{Label: c.label(at, l.Label), URL: l.URL})
	}
	for n, b := range s.Buttons {
		at := fmt.Sprintf("%sbuttons[%d]", path, n)
		value := c.value(at, b.Value)
		c.require(buttonID.MatchString(b.ID), "%s.id is not 1 to 100 letters, digits and the characters _ . : -", at)
		c.require(len(value) <= maxValue, "%s.value is longer than %d bytes", at, maxValue)
		out.Buttons = append(out.Buttons, protocol.PanelButton{ID: b.ID, Label: c.label(at, b.Label), Value: value, Confirm: shorten(b.Confirm, maxText)})
	}
	c.fields, c.links, c.buttons = c.fields+len(out.Fields), c.links+len(out.Links), c.buttons+len(out.Buttons)
	if out.Title != "" || len(out.Fields)+len(out.Links)+len(out.Buttons) > 0 {
		c.ok.Sections = append(c.ok.Sections, out)
	}
}

func (c *checker) label(at, label string) string {
	c.require(strings.TrimSpace(label) != "", "%s.label is missing", at)
	return shorten(label, maxLabel)
}

// value returns a JSON value as text. Numbers stay as they are written, so that long ones lose no digits.
func (c *checker) value(at string, raw json.RawMessage) (text string) {
	if len(raw) == 0 || json.Unmarshal(raw, &text) == nil {
		return text
	}
	c.require(raw[0] != '{' && raw[0] != '[', "%s.value is not a string, a number or a boolean", at)
	return string(raw)
}

func (c *checker) checkURL(at, raw string) {
	u, err := url.Parse(raw)
	valid := err == nil && len(raw) <= maxURL && slices.Contains(schemes, u.Scheme)
	if valid && strings.HasPrefix(u.Scheme, "http") {
		valid = u.Host != ""
	}
	c.require(valid, "%s.url is not an http, https, mailto or tel address of at most %d characters", at, maxURL)
}

func shorten(s string, limit int) string {
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return string([]rune(s)[:limit-1]) + "…"
}
