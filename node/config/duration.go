package config

import (
	"fmt"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
)

// Duration is a length of time, written 250ms, 30s, 5m or 2h. It has its own type because the YAML decoder reports errors in
// a time.Duration without their line.
type Duration time.Duration

// String returns the shortest form of the same length: 5m, not 5m0s.
func (d Duration) String() string {
	t := time.Duration(d)
	switch {
	case t == 0:
		return "0s"
	case t%time.Hour == 0:
		return fmt.Sprintf("%dh", t/time.Hour)
	case t%time.Minute == 0:
		return fmt.Sprintf("%dm", t/time.Minute)
	}
	return t.String()
}

// UnmarshalText parses the form of String. A number without a unit is an error.
func (d *Duration) UnmarshalText(text []byte) error {
	t, err := time.ParseDuration(string(text))
	if err != nil {
		return fmt.Errorf("%q is not a length of time such as 30s or 5m", text)
	}
	*d = Duration(t)
	return nil
}

// MarshalText writes String.
func (d Duration) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalYAML parses the value and adds its line to an error.
func (d *Duration) UnmarshalYAML(node ast.Node) error { return atNode(node, d.UnmarshalText) }

// atNode passes the node's text to read, and adds the node's line to the error.
func atNode(node ast.Node, read func([]byte) error) error {
	token := node.GetToken()
	if err := read([]byte(token.Value)); err != nil {
		return &yaml.SyntaxError{Message: err.Error(), Token: token}
	}
	return nil
}
