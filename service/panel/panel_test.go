package panel_test

import (
	"encoding/json"
	"strings"
	"testing"

	"parley/service/panel"
)

func many(n int, item string) string {
	return "[" + strings.TrimSuffix(strings.Repeat(item+",", n), ",") + "]"
}

func TestAnswersAreRead(t *testing.T) {
	for _, c := range []struct{ name, answer, want string }{
		{"no body", " \n", `{"sections":[]}`},
		{"unknown names", `{"colour":"red","sections":[{}]}`, `{"sections":[]}`},
		{"values of each type", `{"fields":[{"label":"a","value":12345678901234567890},{"label":"b","value":true},{"label":"c","value":null},{"label":"d"}]}`,
			`{"sections":[{"fields":[{"label":"a","value":"12345678901234567890"},{"label":"b","value":"true"},{"label":"c","value":""},{"label":"d","value":""}]}]}`},
		{"the own fields come first", `{"message":"Hi","sections":[{"title":"Order"}],"links":[{"label":"Call","url":"tel:+4930123"},{"label":"Write","url":"mailto:a@example.org"}]}`,
			`{"message":"Hi","sections":[{"links":[{"label":"Call","url":"tel:+4930123"},{"label":"Write","url":"mailto:a@example.org"}]},{"title":"Order"}]}`},
		{"a button brings no token", `{"buttons":[{"id":"refund","label":"Refund","value":1042,"confirm":"Sure?","token":"x"}],"repeated":true}`,
			`{"sections":[{"buttons":[{"id":"refund","label":"Refund","value":"1042","confirm":"Sure?"}]}]}`},
		{"long texts", `{"title":"` + strings.Repeat("ä", 101) + `"}`, `{"sections":[{"title":"` + strings.Repeat("ä", 99) + `…"}]}`},
	} {
		t.Run(c.name, func(t *testing.T) {
			ok, err := panel.Parse([]byte(c.answer))
			if got, _ := json.Marshal(ok); err != nil || string(got) != c.want {
				t.Errorf("%s, %v", got, err)
			}
		})
	}
}

func TestWrongAnswersAreExplained(t *testing.T) {
	link := func(url string) string { return `{"sections":[{},{"links":[{"label":"x","url":"` + url + `"}]}]}` }
	for _, c := range []struct{ name, answer, want string }{
		{"a page", "<html>", "the answer is not a JSON object"},
		{"a list", "[]", "the answer is not a JSON object"},
		{"fields as an object", `{"fields":{"Plan":"Gold"}}`, "fields has the wrong type"},
		{"a nested value", `{"fields":[{"label":"a","value":{}}]}`, "fields[0].value is not"},
		{"no label", `{"fields":[{"value":"a"}]}`, "fields[0].label is missing"},
		{"a script", link("javascript:alert(1)"), "sections[1].links[0].url is not"},
		{"a script after a space", link(" JavaScript:alert(1)"), "sections[1].links[0].url is not"},
		{"data", link("data:text/html,x"), "sections[1].links[0].url is not"},
		{"a path", link("/orders/1"), "sections[1].links[0].url is not"},
		{"no host", link("https:orders"), "sections[1].links[0].url is not"},
		{"the link of a field", `{"fields":[{"label":"a","url":"file:///a"}]}`, "fields[0].url is not"},
		{"a button without an id", `{"buttons":[{"label":"a"}]}`, "buttons[0].id is not"},
		{"a long value", `{"buttons":[{"id":"a","label":"a","value":"` + strings.Repeat("x", 501) + `"}]}`, "buttons[0].value is longer"},
		{"500 buttons", `{"buttons":` + many(500, `{"id":"a","label":"a"}`) + `}`, "the answer has 500 buttons, and at most 20"},
		{"fields of all sections", `{"sections":` + many(11, `{"fields":`+many(10, `{"label":"a"}`)+`}`) + `}`, "the answer has 110 fields"},
		{"sections", `{"sections":` + many(21, `{}`) + `}`, "the answer has 21 sections"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if _, err := panel.Parse([]byte(c.answer)); err == nil || !strings.HasPrefix(err.Error(), c.want) {
				t.Errorf("%v, want %s", err, c.want)
			}
		})
	}
}
