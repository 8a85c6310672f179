package config

import (
	"cmp"
	"encoding"
	"fmt"
	"reflect"
	"strconv"
	"strings"
)

// Field is one setting with its documentation.
type Field struct {
	Key   string // as in the file: limits.ping
	Env   string // PARLEY_LIMITS_PING
	Doc   string // one line
	Range string // "1s..5m", "debug info warn error", or empty: anything
	Value reflect.Value

	path       bool // a leading ~ is the home folder
	mayBeEmpty bool // an empty environment variable is a value
	secret     bool
}

// Text returns the value as it is written in the file.
func (f Field) Text() string { return fmt.Sprint(f.Value.Interface()) }

// Fields returns every setting of c in the order of the struct. Setting a value changes c.
func Fields(c *Config) []Field { return walk(reflect.ValueOf(c).Elem(), "") }

// hidden stands for a secret in a printed configuration.
const hidden = "(hidden)"

// HideSecrets replaces the secrets that are set, so that the configuration can be printed.
func (c *Config) HideSecrets() {
	for _, f := range Fields(c) {
		if f.secret && f.Text() != "" {
			f.Value.SetString(hidden)
		}
	}
}

func walk(v reflect.Value, prefix string) []Field {
	var out []Field
	for i := range v.NumField() {
		tag, value := v.Type().Field(i).Tag, v.Field(i)
		key := prefix + tag.Get("yaml")
		if value.Kind() == reflect.Struct {
			out = append(out, walk(value, key+".")...)
			continue
		}
		allowed := cmp.Or(tag.Get("range"), tag.Get("oneof"))
		env := "PARLEY_" + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
		_, path := tag.Lookup("path")
		_, mayBeEmpty := tag.Lookup("empty")
		_, secret := tag.Lookup("secret")
		out = append(out, Field{Key: key, Env: env, Doc: tag.Get("doc"), Range: allowed, Value: value, path: path, mayBeEmpty: mayBeEmpty, secret: secret})
	}
	return out
}

// fault returns what is wrong with the value, according to the field's range, or nothing.
func (f Field) fault() string {
	low, high, isRange := strings.Cut(f.Range, "..")
	switch {
	case f.secret && f.Text() == hidden:
		return hidden + " is what parley config show prints in place of the secret: write the secret itself"
	case f.Range == "":
		return ""
	case isRange:
		n := f.Value.Int()
		if n < f.parse(low) || n > f.parse(high) {
			return fmt.Sprintf("%s is not between %s and %s", f.Text(), low, high)
		}
		return ""
	}
	words := strings.Fields(f.Range)
	for _, w := range words {
		if f.Text() == w {
			return ""
		}
	}
	return fmt.Sprintf("%q is none of %s", f.Text(), strings.Join(words, ", "))
}

// set parses the text and sets the field; after an error the field has not changed.
func (f Field) set(text string) error {
	if u, ok := f.Value.Addr().Interface().(encoding.TextUnmarshaler); ok {
		return u.UnmarshalText([]byte(text))
	}
	if f.Value.Kind() == reflect.String {
		f.Value.SetString(text)
		return nil
	}
	if f.Value.Kind() == reflect.Bool {
		on, err := strconv.ParseBool(text)
		if err != nil {
			return fmt.Errorf("%q is neither true nor false", text)
		}
		f.Value.SetBool(on)
		return nil
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		return fmt.Errorf("%q is not a whole number", text)
	}
	f.Value.SetInt(int64(n))
	return nil
}

// parse parses a bound as the field's type. It panics on an error, which is a mistake in this package.
func (f Field) parse(bound string) int64 {
	v := Field{Value: reflect.New(f.Value.Type()).Elem()}
	if err := v.set(bound); err != nil {
		panic(fmt.Sprintf("config: range of %s: %v", f.Key, err))
	}
	return v.Value.Int()
}
