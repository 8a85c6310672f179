package assistantbench

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"parley/cmd/parley/internal/articlebench"
	"parley/gateway/protocol"
)

// expectation is what the assistant should do with a question. Without an article, a handover and
// a tool, it should not answer.
type expectation struct {
	question  string
	article   *articlebench.Article
	handover  bool
	tool      string
	arguments map[string]any // a call may have others too
}

// expectations checks the questions of a set against the assistant. The error lists the faults.
func (t *target) expectations(s articlebench.Set, language string) ([]expectation, error) {
	s.Use(fmt.Sprintf("the assistant %q and the published articles for the inbox %q", t.bot.Name, t.inbox.Name), t.articles)
	var all []expectation
	wanted, err := s.Expected(language, func(q *articlebench.Question) error {
		e, err := t.expectation(q)
		all = append(all, e)
		return err
	})
	for n, i := range wanted {
		if i >= 0 {
			all[n].article = &t.articles[i]
		}
	}
	return all, err
}

var handoverWords = map[string]bool{"yes": true, "true": true, "no": false, "false": false, "": false}

// expectation reads a question, apart from its article.
func (t *target) expectation(q *articlebench.Question) (expectation, error) {
	handover, known := handoverWords[strings.ToLower(string(q.Handover))]
	e := expectation{question: q.Text, handover: handover, tool: q.Tool}
	switch {
	case !known:
		return e, fmt.Errorf("handover is yes, no or empty, not %.100q", q.Handover)
	case q.Article != "" && q.Tool != "", handover && (q.Article != "" || q.Tool != ""):
		return e, errors.New("a question expects only one of an article, a handover and a tool")
	case q.Tool == "" && q.Arguments != "":
		return e, errors.New("there are arguments, but no tool")
	case q.Tool == "":
		return e, nil
	}
	tool, err := t.tool(q.Tool)
	if err != nil {
		return e, err
	}
	e.arguments = decodeObject(cmp.Or(string(q.Arguments), "{}"))
	if e.arguments == nil {
		return e, fmt.Errorf(`the arguments must be a JSON object such as {"order": "1001"}, not %.200s`, q.Arguments)
	}
	return e, checkArguments(tool, e.arguments)
}

// decodeObject returns a JSON object with its numbers as they are written, or nil for another text.
func decodeObject(text string) (object map[string]any) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	if !json.Valid([]byte(text)) || d.Decode(&object) != nil {
		return nil
	}
	return object
}

// checkArguments finds the usual slips, which would be counted against the model: a wrong name, and
// a number in place of a text or the reverse.
func checkArguments(tool *protocol.Tool, arguments map[string]any) error {
	var schema struct {
		Properties map[string]struct{ Type any }
	}
	_ = json.Unmarshal(tool.Parameters, &schema) // a property may be true in place of a schema
	for _, name := range slices.Sorted(maps.Keys(arguments)) {
		property, exists := schema.Properties[name]
		kind, single := property.Type.(string)
		_, isText := arguments[name].(string)
		switch {
		case !exists:
			return fmt.Errorf("%s has no parameter %.100q", tool.Name, name)
		case single && isText != (kind == "string"):
			return fmt.Errorf("the parameter %q has the type %s; check the quotation marks of its value", name, kind)
		}
	}
	return nil
}

// isTool reports whether a call is one of the expected tool, with any arguments.
func (e *expectation) isTool(call protocol.TestedToolCall) bool {
	return e.tool != "" && call.Name == e.tool
}

// isCall reports whether a call is valid, and has the expected tool and arguments.
func (e *expectation) isCall(call protocol.TestedToolCall) bool {
	if !e.isTool(call) || call.State == "rejected" {
		return false
	}
	got := decodeObject(call.Arguments)
	for name, want := range e.arguments {
		if !sameValue(got[name], want) {
			return false
		}
	}
	return true
}

// sameValue compares JSON values. 5 and 5.0 are the same, and long numbers are not rounded.
func sameValue(a, b any) bool {
	switch a := a.(type) {
	case map[string]any:
		b, ok := b.(map[string]any)
		return ok && maps.EqualFunc(a, b, sameValue)
	case []any:
		b, ok := b.([]any)
		return ok && slices.EqualFunc(a, b, sameValue)
	case json.Number:
		b, _ := b.(json.Number)
		x, okX := new(big.Rat).SetString(a.String())
		y, okY := new(big.Rat).SetString(b.String())
		return okX && okY && x.Cmp(y) == 0
	}
	return a == b
}

// String describes the expectation for the report.
func (e *expectation) String() string {
	switch {
	case e.article != nil:
		return fmt.Sprintf("an answer from %q", e.article.Title)
	case e.handover:
		return "a handover"
	case e.tool != "":
		arguments, _ := json.Marshal(e.arguments) // they were decoded from JSON
		return e.tool + " " + string(arguments)
	}
	return "a handover, because no article fits"
}
