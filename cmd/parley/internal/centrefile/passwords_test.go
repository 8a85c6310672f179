package centrefile_test

import (
	"strings"
	"testing"

	"parley/node/nodetest"
)

func TestThePasswordOfAnAddressStaysInTheCentre(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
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

func TestAPasswordFromAVariableIsEncoded(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		const file = `bots: [{name: Robin, url: "https://shop:${PASSWORD}@bot.test/${PART}"}]`
		r.env["PART"] = "a/b"
		if _, err := r.tryPlan(r.api, file); err == nil || !strings.Contains(err.Error(), "PASSWORD is not set") {
			t.Errorf("without the variable: %v", err)
		}
		r.env["PASSWORD"] = "12/hunter#2 %"
		if shown := r.apply(file) + r.export(); strings.Contains(shown, "hunter") {
			t.Error(shown)
		}
		if r.plan(`bots: [{name: Robin, url: "https://shop:12%2Fhunter%232%20%25@bot.test/a/b"}]`).Changes() > 0 {
			t.Error("the centre has another address")
		}
	})
}
