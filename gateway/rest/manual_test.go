package rest_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"parley/gateway/rest/openapitest"
)

// otherJSON has the beginnings of the examples that are no body of a command, and the schema of each, if it has one.
var otherJSON = map[string]string{
	`{"id":"cnv_…-7`:           "HookChannelReply",
	`{"reason":`:               "ChannelRefusal",
	`{"type":"panel.requested`: "HookPanelRequested",
	`{"type":"tool.called`:     "HookToolCalled",
	`{"zone":`:                 "Hours",
	`{"id":"evt_`:              "", // a webhook, whose row is abridged
	`{"text":"A refund"`:       "", // a part of an event
	`{"message":`:              "", // the answer of a panel
	`{"reasoning_effort":`:     "", // options of a language model
	`{"chat_template_kwargs":`: "",
	`{"thinking":`:             "",
	`{"arrived":`:              "", // the input of a simulation
	`{"shop":`:                 "", // the questions of parley bench articles
	`{"export":`:               "", // the file of an export
}

var (
	// example matches the brace that begins an object in a line of code, in inline code, or in an argument of curl.
	example = regexp.MustCompile("(?m)(^ *|`|-d ['\"])\\{\\s*\"")
	// shell replaces the variables in the arguments of curl.
	shell   = strings.NewReplacer(`'"$FILE"'`, `{"hash":"h"}`, `"'"$`, `"`, `"'"`, `"`, `\"`, `"`, `$3`, `true`)
	command = regexp.MustCompile("`([a-z_]+)[` ]|/api/v1/([a-z_]+)")
)

// The JSON in the manual follows the OpenAPI document. An argument of curl is the body of the command in its address. Any other example
// has to be the body of a command that its page names.
func TestExamplesOfTheManual(t *testing.T) {
	guides, _ := filepath.Glob("../../docs/guides/*.md")
	forPrograms, _ := filepath.Glob("../../docs/integrate/*.md")
	reference, _ := filepath.Glob("../../docs/reference/*.md")
	checked := 0
	for _, name := range slices.Concat(guides, forPrograms, reference) {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		page, end := shell.Replace(string(data)), 0
		for _, at := range example.FindAllStringSubmatchIndex(page, -1) {
			start := at[3]
			if start < end || strings.HasSuffix(page[:start], "}\n") { // a part of the previous example, or a further line of a file
				continue
			}
			var body json.RawMessage
			if err := json.NewDecoder(strings.NewReader(page[start:])).Decode(&body); err != nil {
				t.Errorf("%s: %.60s: %v", name, page[start:], err)
				continue
			}
			end = start + len(body)
			commands := commandsIn(page)
			if strings.HasPrefix(page[at[2]:], "-d") {
				commands = commandsIn(page[strings.LastIndex(page[:start], "/api/v1/"):start])
			}
			if err := checkExample(body, commands); err != nil {
				t.Errorf("%s: %s\n%v", name, body, err)
			}
			checked++
		}
	}
	if checked < 30 {
		t.Errorf("found only %d examples", checked)
	}
}

func commandsIn(text string) (names []string) {
	for _, m := range command.FindAllStringSubmatch(text, -1) {
		if name := m[1] + m[2]; openapitest.HasCommand(name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func checkExample(body json.RawMessage, commands []string) error {
	compact, _ := json.Marshal(body)
	for beginning, schema := range otherJSON {
		if !strings.HasPrefix(string(compact), beginning) {
			continue
		}
		if schema == "" {
			return nil
		}
		return openapitest.Schema(schema, body)
	}
	var err error
	for _, name := range commands {
		if err = openapitest.Request(name, body); err == nil {
			return nil
		}
	}
	if len(commands) == 1 {
		return err
	}
	return errors.New("it is the body of no command that the page names; if it is something else, add it to otherJSON")
}
