package moving

import (
	"encoding/json"
	"regexp"
	"strconv"
	"strings"

	"parley/gateway/protocol"
)

// priorities has the priorities of Chatwoot and Zendesk other than the normal one.
var priorities = map[string]string{"urgent": "urgent", "high": "high", "low": "low"}

// variables has the variables of canned responses by their names in Chatwoot and Zendesk.
var variables = map[string]string{
	"contact.name": "customer.name", "contact.first_name": "customer.first_name", "contact.email": "customer.email",
	"agent.name": "agent.name", "conversation.id": "conversation.number",
	"ticket.requester.name": "customer.name", "ticket.requester.first_name": "customer.first_name", "ticket.requester.email": "customer.email",
	"current_user.name": "agent.name", "ticket.id": "conversation.number", "ticket.group.name": "queue.name",
}

var (
	variable = regexp.MustCompile(`\{\{[^{}]*\}\}`)
	nonWord  = regexp.MustCompile(`[^\pL\pM\pN_]+`)
	nonKey   = regexp.MustCompile(`[^a-z0-9_]+`)
)

// cannedResponse returns the record of a canned response of another product, and one for each variable that parley lacks.
func cannedResponse(title, text string) []Record {
	short := []rune(strings.Trim(nonWord.ReplaceAllString(strings.ToLower(title), "-"), "-"))
	var problems []Record
	text = variable.ReplaceAllStringFunc(text, func(v string) string {
		if ours := variables[strings.Trim(v, "{} ")]; ours != "" {
			return "{{" + ours + "}}"
		}
		problems = append(problems, Record{Problem: "canned responses: " + strconv.Quote(title) + ": parley does not have the variable " + strconv.Quote(v)})
		return v
	})
	return append(problems, Record{CannedResponse: &CannedResponse{CannedText: protocol.CannedText{Short: string(short[:min(len(short), 50)]), Text: text}}})
}

// attributeKey returns a key of another product as that of an attribute.
func attributeKey(key string) string {
	if key = nonKey.ReplaceAllString(strings.ToLower(key), "_"); key == "" || key[0] < 'a' {
		key = "x" + key
	}
	return key[:min(len(key), 40)]
}

// textAttribute returns the record of an attribute. Those of other products are all texts, because these do not enforce their types.
func textAttribute(subject, key, name string) Record {
	return Record{Attribute: &protocol.Attribute{Key: attributeKey(key), Name: name, Type: "text", Subject: subject}}
}

// setText sets an attribute to a JSON value as text, unless that is empty.
func setText(values protocol.Values, key string, value any) {
	if text := textOf(value); strings.TrimSpace(text) != "" {
		values[attributeKey(key)] = text
	}
}

func textOf(value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	data, _ := json.Marshal(value) // it was decoded from JSON
	return string(data)
}

// hostOf returns the part of an address that identifies an installation.
func hostOf(address string) string {
	_, host, _ := strings.Cut(strings.ToLower(strings.TrimRight(address, "/")), "://")
	return host
}

// article returns the record of an article, or of why it is left out: customers can read every article in parley.
func article(title, text, locale string, public bool) Record {
	if !public {
		return Record{Problem: "articles: " + strconv.Quote(title) + " is left out, because it is not public"}
	}
	language, region, found := strings.Cut(strings.ReplaceAll(locale, "_", "-"), "-")
	if found {
		language += "-" + strings.ToUpper(region)
	}
	return Record{Article: &protocol.Article{Title: title, Text: text, Language: language}}
}
