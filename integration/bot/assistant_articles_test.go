package bot_test

import (
	"fmt"
	"strings"
	"testing"

	ot "parley/internal/openai/openaitest"
)

func TestTheEndOfALongArticleReachesTheModel(t *testing.T) {
	withAssistant(t, func(r *assistantRig) {
		const answer = "Bicycles travel in a cardboard box, with the pedals removed."
		subjects := strings.Fields(`payment invoice warranty privacy newsletter voucher account password delivery customs packaging insurance complaint
			discount membership subscription reservation cancellation liability jurisdiction copyright cookies advertising supplier warehouse`)
		var terms strings.Builder
		for n := 0; terms.Len() < 19_700; n++ {
			fmt.Fprintf(&terms, "Section %d governs %s and %s. It applies to every contract, unless the law or our rules on %s say otherwise.\n\n",
				n, subjects[n%25], subjects[n*7%25], subjects[n*11%25])
		}
		r.article("Terms and conditions", terms.String()+answer, "")
		for _, s := range subjects {
			r.article("About "+s, "How long "+s+" takes depends on the season. It can take long.", "")
		}
		c := r.ask(1, "Can you transport bicycles?", ot.Say("In a box [1]."))
		r.write(c, "and how long does that take?", ot.Say("[HANDOVER] Asks about bicycles."))
		all := r.model.Requests()
		if len(all) != 2 {
			t.Fatalf("the model got %d requests", len(all))
		}
		for _, got := range all {
			if !strings.Contains(got.Messages[0].Content, answer) {
				t.Errorf("after %q, the model got %.2500s", got.Messages[len(got.Messages)-1].Content, got.Messages[0].Content)
			}
		}
	})
}
