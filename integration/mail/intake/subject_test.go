package intake_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/era"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

const (
	password       = "My password is hunter22"
	withoutSubject = "\nHello,\n\nMy **password** is hunter22\nPIN 1234"
)

func TestASubjectFromTheTextGoesWithIt(t *testing.T) {
	for _, tt := range []struct {
		name, mail string
		version    uint32
		second     bool                 // the second message is meant
		mask       []protocol.TextRange // nil: the message is deleted
		want       string
	}{
		{name: "deleted", mail: withoutSubject},
		{name: "masked", mail: withoutSubject, mask: []protocol.TextRange{{Start: 27, End: 35}}},
		{name: "another line is masked", mail: withoutSubject, mask: []protocol.TextRange{{Start: 40, End: 44}}, want: password},
		{name: "a subject without a text", mail: "Subject: " + password + "\n\n", mask: []protocol.TextRange{{Start: 15, End: 23}}},
		{name: "the name of a file", mail: "Content-Type: application/pdf\nContent-Disposition: attachment; filename=hunter22.pdf\n\n%PDF-1.4", second: true},
		{name: "a subject of its own", mail: "Subject: My password\n" + withoutSubject, want: "My password"},
		{name: "cluster version 4", mail: withoutSubject, version: 4, want: password},
	} {
		check := func(t *testing.T, r *rig) {
			r.take([]byte("From: "+ann+"\n"+tt.mail), "")
			c := r.count(ann, 1)[0]
			seq := uint64(2)
			if tt.second {
				seq = r.seqs(c)[1]
			}
			command, body := "delete_message", any(protocol.OfMessage{Conv: convID(c), Seq: seq})
			if tt.mask != nil {
				command, body = "redact_message", protocol.RedactMessage{Conv: convID(c), Seq: seq, Ranges: tt.mask}
			}
			for n := range 2 { // the second time it is repeated with the same key
				r.n -= n
				if _, err := r.run(command, body); err != nil {
					t.Fatal(err)
				}
			}
			if got := r.count(ann, 1)[0].Subject; got != tt.want || c.Subject == "" {
				t.Errorf("the subject %q has become %q, want %q", c.Subject, got, tt.want)
			}
			if tt.mask != nil && r.node.Keeps(refOf(c), "hunter22") != strings.Contains(tt.want, "hunter22") {
				t.Error("the log differs from the subject")
			}
		}
		t.Run(tt.name, func(t *testing.T) { with(t, gatewaytest.Options{ClusterVersion: cmp.Or(tt.version, 5)}, check) })
	}
}

// The list of erasures has only the positions in the message.
func TestARestoreRemovesTheSubjectOfAMaskedMessageAgain(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		r.take([]byte("From: "+ann+"\n"+withoutSubject), "")
		c := r.count(ann, 1)[0]
		err := r.node.Eraser.Repeat(t.Context(), []*era.Erasure{{
			Conversation: c.Id, At: time.Now().UnixMilli(), Since: c.StartedAt,
			Redaction: &conv.Redaction{Message: &conv.MessageRef{Seq: 2}, Ranges: []*conv.TextRange{{Start: 27, End: 35}}},
		}})
		if err != nil || r.node.Keeps(refOf(c), "hunter22") {
			t.Errorf("the subject is %q: %v", r.count(ann, 1)[0].Subject, err)
		}
	})
}

func refOf(c *conv.View) id.Ref { return id.Ref{Kind: id.Conversation, ID: id.FromBytes(c.Id)} }
