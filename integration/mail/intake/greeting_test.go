package intake_test

import (
	"os"
	"testing"
	"testing/synctest"

	"parley/engine/template"
)

func TestASenderIsNotGreetedByTitleOrAddress(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		for _, tt := range []struct{ file, sender, want string }{
			{"first-name-title", "tom@web.example", "Hello Tom"},
			{"first-name-address", "p.lund@web.example", "Hello there"},
		} {
			raw, err := os.ReadFile("testdata/" + tt.file + ".eml")
			if err != nil {
				t.Fatal(err)
			}
			r.take(raw, "")
			synctest.Wait()
			values := template.Values{Customer: r.count(tt.sender, 1)[0].Name}
			if got := template.Render("Hello {{customer.first_name|there}}", values); got != tt.want {
				t.Errorf("%s: got %q, want %q", tt.file, got, tt.want)
			}
		}
	})
}
