package intake_test

import "testing"

func TestProgramsAreNotAskedForRatings(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		const generated = "Auto-Submitted: auto-generated"
		r.take(r.mail("monitor@example.org", "help@shop.example", "The disk is full", generated), "")
		r.take(r.mail("no-reply@example.org", "help@shop.example", "From a form", generated, "Reply-To: ida@example.org"), "")
		for address, want := range map[string]string{"monitor@example.org": "automatic_sender", "ida@example.org": ""} {
			if got := r.count(address, 1)[0].RatingState.GetExcluded(); got != want {
				t.Errorf("%s is excluded as %q, want %q", address, got, want)
			}
		}
	})
}
