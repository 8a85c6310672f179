package centrefile_test

import (
	"strings"
	"testing"
)

func TestThePasswordOfAnAddressStaysInTheCentre(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.env["PASSWORD"] = "hunter2"
		const file = `bots: [{name: Robin, url: "https://shop:${PASSWORD}@bot.test/a@b"}]`
		shown := r.apply(file)
		exported := r.export()
		if strings.Contains(shown+exported, "hunter2") || !strings.Contains(exported, "https://REDACTED@bot.test/a@b") || r.plan(exported).Changes() > 0 {
			t.Error(shown, exported)
		}
		r.apply(`bots: [{name: Robin, url: "https://REDACTED@bot.test/a@b", disabled: true}]`)
		r.apply(`bots: [{name: Robin, url: "https://REDACTED@bot.test/a@b"}]`)
		if r.plan(file).Changes() > 0 {
			t.Error("the password was lost")
		}
		if _, err := r.tryPlan(r.api, `bots: [{name: Robin, url: "https://REDACTED@other.test/a@b"}]`); err == nil || !strings.Contains(err.Error(), "the centre does not have them") {
			t.Errorf("the password would go to another server: %v", err)
		}
	})
}
