package intake_test

import "testing"

const dmarcFails = "Authentication-Results: mx.host.example; spf=fail; dmarc=fail header.from=example.org"

func TestWhichRepliesJoinWithoutTheNameOfAServer(t *testing.T) {
	const passes = "Authentication-Results: mx.host.example; dmarc=pass header.from=example.org"
	for _, tt := range []struct {
		name, checkedBy string
		headers         []string
		joins           bool
	}{
		{"no results", "", nil, true},
		{"no policy", "", []string{"Authentication-Results: mx.host.example; dkim=none; dmarc=none"}, true},
		{"a failure", "", []string{dmarcFails}, false},
		{"a failure at Microsoft", "", []string{"Authentication-Results: spf=fail; dmarc=fail action=none"}, false},
		{"a failure above the sender's header", "", []string{dmarcFails, passes}, false},
		{"a failure at an earlier server", "", []string{passes, dmarcFails}, true},
		{"another domain", "", []string{"Authentication-Results: mx; dmarc=fail header.from=a.example"}, true},
		{"checks are turned off", "none", []string{dmarcFails}, true},
	} {
		check := func(t *testing.T, r *rig) {
			c, address := r.begin()
			r.take(r.mail(ann, address, "Send it to my new address", tt.headers...), tt.checkedBy)
			if joined := len(r.messages(c)) == 2; joined != tt.joins || joined != (len(r.conversations(ann)) == 1) {
				t.Errorf("joined: %t, conversations: %v", joined, r.conversations(ann))
			}
		}
		t.Run(tt.name, func(t *testing.T) { in(t, check) })
	}
}

func TestAForgedAgentLeavesNoNoteWithoutTheNameOfAServer(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.hireMarta()
		const forward = "Refund it.\n\n-------- Forwarded Message --------\nSubject: Chair\nDate: today\nFrom: " + ann +
			"\n\nIt wobbles."
		take := func(result string) {
			raw := "From: " + marta + "\nTo: help@shop.example\nSubject: Fwd: Chair\n" +
				"Message-ID: <" + result + "@shop.example>\n" +
				"Authentication-Results: mx.host.example; dmarc=" + result + "\n\n" + forward
			r.take([]byte(raw), "")
		}
		take("fail")
		r.count(ann, 0)
		take("pass")
		r.count(ann, 1)
	})
}
