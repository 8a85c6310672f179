package intake_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"parley/engine/listing"
	"parley/gateway/gatewaytest"
	"parley/index"
)

// An e-mail is searched in its language, before and after the index has written it. Each row has the language, a text, and a query with
// other forms of its words.
func TestWordFormsAreFoundInEMails(t *testing.T) {
	data, err := os.ReadFile("testdata/word-forms-in-e-mails.tsv")
	if err != nil {
		t.Fatal(err)
	}
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		for _, line := range strings.Split(strings.TrimSpace(string(data)), "\n")[1:] {
			row := strings.Split(line, "\t")
			r.take(r.mail(ann, "help@shop.example", row[2], "Content-Type: text/plain; charset=utf-8", "Content-Language: "+row[1]), "")
			q := &listing.Search{Viewer: gatewaytest.Ana.Bytes(), Limit: 10}
			for word := range strings.FieldsSeq(row[3]) {
				q.Clauses = append(q.Clauses, &listing.Clause{Text: word})
			}
			for _, wait := range []time.Duration{2 * time.Second, 2 * time.Minute} {
				time.Sleep(wait)
				if found, _ := index.Search.Ask(t.Context(), r.node, q); len(found.Hits) != 1 || found.Hits[0].Snippet != row[2] {
					t.Errorf("%s after %v: %v", row[3], wait, found.Hits)
				}
			}
		}
	})
}
