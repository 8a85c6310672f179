package bot_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	ot "parley/internal/openai/openaitest"
)

func TestMarkersInArgumentsAndResults(t *testing.T) {
	withTools(t, func(r *toolRig) {
		i := r.inbox()
		i.Redact = &[]string{"card"}
		done[any](r.rig, r.admin, "put_inbox", i)
		role := map[string]any{
			"name": "Masked", "base": "agent", "scope": "queues",
			"permissions": []string{"conversation.reply"}, "mask_contacts": true,
		}
		roleID := done[protocol.VersionOK](r.rig, r.admin, "put_role", role).ID
		for _, a := range done[protocol.ConfigOK](r.rig, r.admin, "config", nil).Agents {
			if a.Login == "ana" {
				a.CustomRole = &roleID
				done[any](r.rig, r.admin, "put_agent", a)
			}
		}
		r.shopAnswers(ot.JSON(http.StatusOK, "zqresult zqmail@example.org 4000 0566 5566 5556"))
		c := r.ask(1, "Where is it?", ot.Call("track", `{"order":"zqargument"}`), ot.Say("[HANDOVER] Unclear."))
		if r.Keeps(refOf(c), "0566") || strings.Contains(r.prompt(), "0566") {
			t.Error("the card number is not masked")
		}
		if history := r.history(r.ana, c); !strings.Contains(history, "zqresult") || strings.Contains(history, "zqmail") {
			t.Errorf("a masked agent reads %s", history)
		}
		if history := r.history(r.customer, c); strings.Contains(history, "zq") {
			t.Errorf("the customer reads %s", history)
		}
		done[any](r.rig, r.admin, "erase", protocol.Erase{Conv: c})
		r.after(time.Minute)
		if r.Keeps(refOf(c), "zq") {
			t.Error("the erasure has left a marker")
		}
	})
}

func TestResultsAreMaskedAsTheyReadAndByThePresentSettings(t *testing.T) {
	withTools(t, func(r *toolRig) {
		masks := func(kinds ...string) {
			i := r.inbox()
			i.Redact = &kinds
			done[any](r.rig, r.admin, "put_inbox", i)
		}
		masks("card")
		const result = `{"name":"M\u00fcller","card":"4000\u00a00566\u00a05566\u00a05556","bank":"IBAN:\nDE89370400440532013000"}`
		r.shopAnswers(ot.JSON(http.StatusOK, result))
		c := r.ask(1, "Where is 7?", ot.Call("track", order7), ot.Say("Shipped."))
		if r.Keeps(refOf(c), "0566") || !r.Keeps(refOf(c), "Müller") {
			t.Errorf("the team reads %s", r.history(r.admin, c))
		}
		masks("card", "iban")
		r.write(c, "When?", ot.Say("Today."))
		if strings.Contains(r.prompt(), "37040044") {
			t.Errorf("the model got\n%s", r.prompt())
		}
	})
}

func TestNoFormOfAResultHidesACardNumber(t *testing.T) {
	const card = `Card\u00a04000056655665556 `
	for name, result := range map[string]string{
		"a string that is cut":     `{"t":"` + card + strings.Repeat("x", 20_000) + `"}`,
		"cut within an escape":     `{"t":"` + card + `\u00`,
		"cut after a backslash":    `{"t":"` + card + `\`,
		"JSON in a string":         `{"body":"{\"t\":\"Card\\u00a04000056655665556\"}"}`,
		"a control character":      `{"t":"it` + "\u0092s " + card + `"}`,
		"UTF-16":                   strings.Join(strings.Split("4000056655665556", ""), "\x00"),
		"between carriage returns": "12\r4000056655665556\r13",
	} {
		t.Run(name, func(t *testing.T) {
			withTools(t, func(r *toolRig) {
				i := r.inbox()
				i.Redact = &[]string{"card"}
				done[any](r.rig, r.admin, "put_inbox", i)
				r.shopAnswers(ot.JSON(http.StatusOK, result))
				c := r.ask(1, "Where is 7?", ot.Call("track", order7), ot.Say("Shipped."))
				if r.Keeps(refOf(c), "0566") || !strings.Contains(r.prompt(), "▇") {
					t.Errorf("the model got\n%.200s", r.prompt())
				}
			})
		})
	}
}
