package service_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"parley/service"
	"parley/service/commands"
)

var update = flag.Bool("update", false, "rewrite the table of permissions in docs/integrate/api.md")

// The table of permissions in docs/integrate/api.md is that of the code, and each permission allows a command.
func TestPermissionsOfThePage(t *testing.T) {
	const page, begin, end = "../docs/integrate/api.md", "<!-- permissions -->\n", "<!-- /permissions -->"
	table := "| Permission | Role | Allows | Commands |\n|---|---|---|---|\n"
	for _, p := range service.Permissions {
		var names []string
		for _, c := range commands.Reference.All {
			if c.Needs == p || c.Or == p {
				names = append(names, "`"+c.Name+"`")
			}
		}
		if len(names) == 0 {
			t.Errorf("%s allows no command", p.Name)
		}
		role := p.Role.String()
		if p.Personal {
			role += ", people only"
		}
		table += fmt.Sprintf("| `%s` | %s | %s | %s |\n", p.Name, role, p.Summary, strings.Join(names, ", "))
	}
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	present, after, found := strings.Cut(rest, end)
	switch {
	case !found:
		t.Fatalf("no table of permissions in %s", page)
	case present == table:
	case !*update:
		t.Errorf("%s differs from the permissions in the code; make gen rewrites it", page)
	default:
		if err := os.WriteFile(page, []byte(before+begin+table+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
