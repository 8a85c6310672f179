package centrefile_test

import "testing"

func TestCustomRoles(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := exampleCentre(t)
		file := edit(t, example(t),
			"roles: []\n", "roles:\n  - name: Trainee\n    base: agent\n    scope: team\n    permissions: [conversation.reply]\n    mask_contacts: true\n",
			"    role: agent\n", "    role: agent\n    custom_role: Trainee\n")
		r.apply(file)
		equal(t, r.export(), file)
	})
}
