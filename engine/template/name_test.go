package template_test

import (
	"encoding/json"
	"os"
	"testing"

	"parley/engine/template"
)

func TestFirstNamesAreThoseOfTheConsole(t *testing.T) {
	data, err := os.ReadFile("../../web/console/conversation/firstName.examples.json")
	if err != nil {
		t.Fatal(err)
	}
	var examples map[string]string
	if err := json.Unmarshal(data, &examples); err != nil || len(examples) == 0 {
		t.Fatalf("%d examples: %v", len(examples), err)
	}
	for name, want := range examples {
		if got := template.Render("{{customer.first_name}}", template.Values{Customer: name}); got != want {
			t.Errorf("%q is called %q, want %q", name, got, want)
		}
	}
}
