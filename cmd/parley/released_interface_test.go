package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"parley/node/config"
)

// The interface of the released program, as printed by itself.
const (
	releasedCommands = "commands.json" // flags by command
	releasedSettings = "settings.json" // parley config doc --json
	releasedFile     = "parley.yaml"   // parley config init
	releasedREST     = "openapi.json"
)

// recordInterface records the commands, settings and REST operations of the released program.
func recordInterface(t *testing.T, r releasedProgram) {
	commands := map[string][]string{}
	help := func(args ...string) string { return string(runProgram(t, *recordWith, args...)) }
	for _, command := range commandsInHelp(help) {
		commands[command] = flagsOf(string(runProgram(t, *recordWith, append(strings.Fields(command), "--help")...)))
	}
	var text bytes.Buffer
	do(t, writeJSON(&text, commands))
	do(t, os.WriteFile(r.file(releasedCommands), text.Bytes(), 0o644))
	do(t, os.WriteFile(r.file(releasedSettings), runProgram(t, *recordWith, "config", "doc", "--json"), 0o644))
	do(t, os.WriteFile(r.file(releasedFile), runProgram(t, *recordWith, "config", "init", "-"), 0o644))
	n := startProgram(t, *recordWith, filepath.Join(t.TempDir(), "centre"), "--join", "")
	do(t, os.WriteFile(r.file(releasedREST), openAPI(t, n.at.URL), 0o644))
}

// commandsOf lists the commands of a help page: lines such as "  config init [<file>] [flags]".
func commandsOf(help string) (all []string) {
	_, list, _ := strings.Cut(help, "\nCommands:\n")
	for _, m := range regexp.MustCompile(`(?m)^  ([a-z][a-z -]*[a-z])(  | [\[<]|$)`).FindAllStringSubmatch(list, -1) {
		all = append(all, m[1])
	}
	return all
}

// flagsOf lists the arguments and flags on a command's help page; a flag with a value ends in =.
func flagsOf(help string) (all []string) {
	usage, _, _ := strings.Cut(help, "\n")
	all = regexp.MustCompile(`\[?<[a-z-]+>\]?`).FindAllString(usage, -1)
	for _, m := range regexp.MustCompile(`(?m)^ +(?:-\w, +)?(--[a-z-]+=?)`).FindAllStringSubmatch(help, -1) {
		all = append(all, m[1])
	}
	return all
}

func openAPI(t *testing.T, base string) []byte {
	t.Helper()
	var b bytes.Buffer
	do(t, (&writer{}).do(t.Context(), http.MethodGet, base+"/api/openapi.json", "", nil, &b))
	return b.Bytes()
}

// Every command and flag of the released program still exists.
func TestReleasedFlagsAreTaken(t *testing.T) { eachReleaseSince(t, 0, flagsAreTaken) }

func flagsAreTaken(t *testing.T, r releasedProgram) {
	var then map[string][]string
	readJSON(t, r.file(releasedCommands), &then)
	if len(then) < 10 {
		t.Fatalf("%d commands were recorded", len(then))
	}
	for command, flags := range then {
		var help bytes.Buffer
		if err := run(t.Context(), append(strings.Fields(command), "--help"), &help, io.Discard); err != nil {
			t.Errorf("parley %s: %v", command, err)
			continue
		}
		now := flagsOf(help.String())
		for _, flag := range flags {
			mentioned := slices.Contains(flags, flag+"=") // a line of a description began with the name of a flag
			if !mentioned && !slices.Contains(now, flag) {
				t.Errorf("parley %s no longer takes %s", command, flag)
			}
		}
	}
}

// Every setting of the released program is read from file and environment, with every value that was allowed.
func TestReleasedSettingsAreRead(t *testing.T) { eachReleaseSince(t, 0, settingsAreRead) }

func settingsAreRead(t *testing.T, r releasedProgram) {
	file, err := os.ReadFile(r.file(releasedFile))
	do(t, err)
	fromFile, err := config.Load(config.Sources{FileName: "parley.yaml", File: file})
	do(t, err)
	var then struct {
		Settings []struct {
			Key, Env, Default string
			Allowed           []string
		}
	}
	readJSON(t, r.file(releasedSettings), &then)
	if len(then.Settings) < 30 {
		t.Fatalf("%d settings were recorded", len(then.Settings))
	}
	value := func(l config.Loaded, key string) string {
		for _, f := range config.Fields(&l.Config) {
			if f.Key == key {
				return f.Text()
			}
		}
		return "no such setting"
	}
	for _, s := range then.Settings {
		if got := value(fromFile, s.Key); got != s.Default || !strings.HasPrefix(fromFile.Origin[s.Key], "file") {
			t.Errorf("%s is %q from %s, was %q", s.Key, got, fromFile.Origin[s.Key], s.Default)
		}
		for _, text := range append(s.Allowed, s.Default) {
			l, err := config.Load(config.Sources{Environ: map[string]string{s.Env: text}})
			if fault := faultOf(err, s.Key); fault != "" {
				t.Errorf("%s=%s: %s", s.Env, text, fault)
			}
			if err == nil && value(l, s.Key) != text {
				t.Errorf("%s=%s is read as %s", s.Env, text, value(l, s.Key))
			}
		}
	}
}

// faultOf returns the error about the value itself. At the end of its range a value may contradict the default of another
// setting.
func faultOf(err error, key string) string {
	if err == nil {
		return ""
	}
	var faults config.Faults
	if !errors.As(err, &faults) {
		return err.Error()
	}
	for _, f := range faults {
		if f.Key == key && (strings.Contains(f.Problem, "is not between") || strings.Contains(f.Problem, "is none of")) {
			return f.Problem
		}
	}
	return ""
}

// Every REST operation of the released program still exists. It accepts the same bodies, requires no more fields, and returns
// the same fields. Operations and schemas keep their names, which generated clients use.
func TestReleasedOperationsAreThere(t *testing.T) {
	n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "")
	var now map[string]any
	do(t, json.Unmarshal(openAPI(t, n.at.URL), &now))
	n.stop(t)
	eachReleaseSince(t, 0, func(t *testing.T, r releasedProgram) { operationsAreThere(t, r, now) })
}

func operationsAreThere(t *testing.T, r releasedProgram, now map[string]any) {
	var then map[string]any
	readJSON(t, r.file(releasedREST), &then)
	for name := range items(at(then, "components", "schemas")) {
		if r.clusterVersion >= 4 && at(now, "components", "schemas", name) == nil {
			t.Errorf("the schema %s is gone", name)
		}
	}
	operations := 0
	for path, methods := range then["paths"].(map[string]any) {
		for method, was := range methods.(map[string]any) {
			operations++
			is := at(now, "paths", path, method)
			if is == nil {
				t.Errorf("%s %s is gone", method, path)
				continue
			}
			s := schemas{t: t, then: then, now: now}
			name := method + " " + path
			if a, b := at(was, "operationId"), at(is, "operationId"); a != b {
				t.Errorf("%s has the id %s, had %s", name, b, a)
			}
			for kind, body := range items(at(was, "requestBody", "content")) {
				s.request(name, at(body, "schema"), at(is, "requestBody", "content", kind, "schema"), 0)
			}
			for status, response := range items(at(was, "responses")) {
				for kind, body := range items(at(follow(then, response), "content")) {
					if !slices.Contains(neverTrue, name+" "+kind) {
						s.answer(name+" "+status, at(body, "schema"), at(follow(now, at(is, "responses", status)), "content", kind, "schema"), 0)
					}
				}
			}
		}
	}
	if operations < 30 {
		t.Errorf("%d operations were recorded", operations)
	}
}

// neverTrue has what a released document has wrongly promised: types of answers that were never sent, and optional fields that were required.
var neverTrue = []string{
	"post /api/v1/export_conversations text/html", "post /api/v1/export_customers text/html",
	"post /api/v1/delete_rule id", "post /api/v1/delete_policy id",
}

// schemas compares the schemas of bodies.
type schemas struct {
	t         *testing.T
	then, now map[string]any
}

// deepest is the depth at which recursive types end.
const deepest = 8

// request reports fields that a client can no longer send, or must send now.
func (s schemas) request(name string, was, is any, depth int) {
	was, is = follow(s.then, was), follow(s.now, is)
	if choices, _ := at(is, "oneOf").([]any); choices != nil && at(was, "oneOf") == nil { // it takes further types
		is = choices[0]
	}
	s.both(name, was, is, depth, s.request)
	old, _ := at(was, "required").([]any)
	required, _ := at(is, "required").([]any)
	for _, field := range required {
		if !slices.Contains(old, field) && !slices.Contains(neverTrue, fmt.Sprint(name, " ", field)) {
			s.t.Errorf("%s: %s is required now", name, field)
		}
	}
}

// answer reports fields that a client no longer gets.
func (s schemas) answer(name string, was, is any, depth int) {
	was, is = follow(s.then, was), follow(s.now, is)
	choices, _ := at(is, "oneOf").([]any)
	if choices == nil || at(was, "oneOf") != nil {
		choices = []any{is}
	}
	for _, one := range choices {
		s.both(name, was, follow(s.now, one), depth, s.answer)
	}
}

func (s schemas) both(name string, was, is any, depth int, each func(string, any, any, int)) {
	if was == nil || depth > deepest {
		return
	}
	if is == nil {
		s.t.Errorf("%s is gone", name)
		return
	}
	if a, b := fmt.Sprint(at(was, "type")), fmt.Sprint(at(is, "type")); a != b && at(was, "type") != nil {
		s.t.Errorf("%s has type %s, had %s", name, b, a)
	}
	for field, schema := range items(at(was, "properties")) {
		if field != "$schema" {
			each(name+"."+field, schema, at(is, "properties", field), depth+1)
		}
	}
	if items := at(was, "items"); items != nil {
		each(name+"[]", items, at(is, "items"), depth+1)
	}
}

// follow resolves a reference such as #/components/schemas/Row.
func follow(doc map[string]any, schema any) any {
	if ref, ok := at(schema, "$ref").(string); ok {
		return at(doc, strings.Split(strings.TrimPrefix(ref, "#/"), "/")...)
	}
	return schema
}

// at returns the value below these keys, or nil.
func at(v any, keys ...string) any {
	for _, key := range keys {
		m, _ := v.(map[string]any)
		v = m[key]
	}
	return v
}

func items(v any) map[string]any {
	m, _ := v.(map[string]any)
	return m
}

func readJSON(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	do(t, err)
	do(t, json.Unmarshal(text, into))
}
