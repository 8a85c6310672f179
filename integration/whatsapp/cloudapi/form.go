package cloudapi

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"parley/engine/msg/conv"
	"parley/internal/jsonscan"
)

// formToken returns the token by which the sender of a form, which Meta calls a flow, recognises its answers.
func formToken(answers string) string {
	token, _ := jsonscan.String(jsonscan.Member([]byte(answers), "flow_token"))
	return token
}

// formAnswers returns a part for each answer in a form, in their order. What is not a JSON object stays as it is.
func formAnswers(answers string) []Part {
	if !json.Valid([]byte(answers)) || !strings.HasPrefix(strings.TrimSpace(answers), "{") {
		return []Part{{Kind: conv.Addition_FORM, Text: answers}}
	}
	parts := slices.DeleteFunc(answersIn("", []byte(answers)), func(p Part) bool { return p.Label == "flow_token: " || p.Text == "" })
	if len(parts) == 0 {
		return []Part{{Kind: conv.Addition_SYSTEM, Text: "[The customer sent a form without answers]"}}
	}
	return parts
}

// answersIn returns the answers in a JSON value. The names of nested fields are joined by dots, and a list of plain values is one answer.
func answersIn(name string, value []byte) (parts []Part) {
	var plain []string
	switch text, isString := jsonscan.String(value); {
	case isString:
		plain = []string{text}
	case value[0] == '[':
		n := 0
		jsonscan.Elements(value, func(element []byte) bool {
			if n++; element[0] == '{' || element[0] == '[' {
				parts = append(parts, answersIn(name+"."+strconv.Itoa(n), element)...)
			} else {
				plain = append(plain, answersIn(name, element)[0].Text)
			}
			return true
		})
	case jsonscan.Members(value, func(key, member []byte) bool {
		field, _ := jsonscan.String([]byte(`"` + string(key) + `"`))
		parts = append(parts, answersIn(strings.TrimPrefix(name+"."+field, "."), member)...)
		return true
	}):
	case string(value) != "null":
		plain = []string{string(value)}
	}
	return append(parts, Part{conv.Addition_FORM, name + ": ", strings.Join(plain, ", ")})
}
