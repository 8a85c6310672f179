package centrefile_test

import (
	"strings"
	"testing"

	"parley/node/nodetest"
)

func TestNumbersOfRulesKeepTheirDigits(t *testing.T) {
	const file = `attributes:
  - {key: parcel, name: Parcel, type: text, subject: conversation}
rules:
  - name: Lost parcel
    on: started
    all:
      - {field: text, op: contains, value: 340434161094042557}
      - {field: subject, op: contains, value: 00340434161094042557}
    actions:
      - {do: set_attribute, value: parcel=00340434161094042557}
`
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		_, err := r.tryPlan(r.api, edit(t, file, "type: text", "type: number"))
		if err == nil || !strings.Contains(err.Error(), "too many digits") {
			t.Errorf("with a number attribute: %v", err)
		}
		r.apply(file)
		got := r.export()
		if strings.Count(got, "340434161094042557") != 3 || strings.Count(got, "00340434161094042557") != 2 {
			t.Errorf("the export is:\n%s", got)
		}
	})
}
