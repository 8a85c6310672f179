package config

import (
	"fmt"
	"io"
	"reflect"
	"regexp"
	"strconv"
	"strings"
)

// WriteFile writes a configuration file with the values of c and the documentation of each setting.
func WriteFile(w io.Writer, c Config) error {
	return write(w, c, func(b *strings.Builder, indent string, f Field) {
		fmt.Fprintf(b, "%s# %s\n", indent, f.Doc)
		if f.Range != "" {
			fmt.Fprintf(b, "%s# %s\n", indent, rangeText(f.Range))
		}
		fmt.Fprintf(b, "%s%s: %s\n", indent, lastKey(f.Key), f.yaml())
	})
}

// WriteShow writes the effective configuration as YAML. With origin, each line ends with a comment about the source of the
// value.
func WriteShow(w io.Writer, l Loaded, origin bool) error {
	return write(w, l.Config, func(b *strings.Builder, indent string, f Field) {
		line := fmt.Sprintf("%s%s: %s", indent, lastKey(f.Key), f.yaml())
		if origin {
			line = fmt.Sprintf("%-32s # %s", line, l.Origin[f.Key])
		}
		fmt.Fprintln(b, line)
	})
}

// WriteDoc writes the reference table of every setting as Markdown.
func WriteDoc(w io.Writer) error {
	c := Default()
	var b strings.Builder
	b.WriteString("| key | environment | default | allowed | meaning |\n|---|---|---|---|---|\n")
	for _, f := range Fields(&c) {
		text := f.Text()
		if text != "" {
			text = "`" + text + "`"
		}
		fmt.Fprintf(&b, "| `%s` | `%s` | %s | %s | %s |\n", f.Key, f.Env, text, rangeText(f.Range), f.Doc)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// write writes the settings, and begins a section where the first part of the key changes.
func write(w io.Writer, c Config, line func(b *strings.Builder, indent string, f Field)) error {
	var b strings.Builder
	section := ""
	for _, f := range Fields(&c) {
		indent := ""
		if head, _, nested := strings.Cut(f.Key, "."); nested {
			if head != section {
				fmt.Fprintf(&b, "%s:\n", head)
				section = head
			}
			indent = "  "
		}
		line(&b, indent, f)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func lastKey(key string) string { return key[strings.LastIndexByte(key, '.')+1:] }

// rangeText describes a range.
func rangeText(r string) string {
	if low, high, ok := strings.Cut(r, ".."); ok {
		return low + " to " + high
	}
	return strings.ReplaceAll(r, " ", ", ")
}

// plain matches text that needs no quotes in YAML.
var plain = regexp.MustCompile(`^[A-Za-z./][A-Za-z0-9./_-]{4,}$|^(info|warn|auto|json|text|data)$`)

// yaml returns the value as YAML.
func (f Field) yaml() string {
	if f.Value.Kind() == reflect.String && !plain.MatchString(f.Text()) {
		return strconv.Quote(f.Text())
	}
	return f.Text()
}
