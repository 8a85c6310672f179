package intake_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
)

func TestCardNumbersAndOriginals(t *testing.T) {
	for setting, want := range map[string][]bool{
		"": {false, true}, "always": {true, true}, "unless_masked": {false, true}, "never": {false, false},
	} {
		check := func(t *testing.T, r *rig) {
			const card, masked = "It is 4000 0566 5566 5556", "It is ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 5556"
			inbox := proto.CloneOf(r.node.Config().Inbox(gatewaytest.Inbox))
			inbox.Redact, inbox.MailOriginals = []string{"card"}, setting
			r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}, Given: []string{"redact", "mail_originals"}})
			first, reply := r.mail(ann, "help@shop.example", card), r.mail(ann, "help@shop.example", "Size 42", "In-Reply-To: <1@mail.example.org>")
			for _, wait := range []time.Duration{0, time.Second, 25 * time.Hour} { // a repetition is recognised without an original too
				synctest.Sleep(wait)
				r.take(first, "")
				r.take(reply, "")
			}
			var kept []bool
			c := r.count(ann, 1)[0]
			for _, seq := range r.seqs(c) {
				kept = append(kept, r.original(convID(c), seq) != nil)
			}
			if got := r.contents(ann); !slices.Equal(kept, want) || !slices.Equal(got, []string{masked, "Size 42"}) {
				t.Errorf("%q: messages %q, originals %v", setting, got, kept)
			}
			r.take(r.mail(card+" <"+ann+">", "help@shop.example", card, "Auto-Submitted: auto-replied"), "")
			if got := r.setAside("automatic")[0]; got.Preview != masked || got.Name != masked {
				t.Errorf("set aside: %q of %q", got.Preview, got.Name)
			}
		}
		t.Run(setting, func(t *testing.T) { in(t, check) })
	}
}

func TestTheInboxOfAConversationDecidesOnTheOriginalToo(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		inbox := proto.CloneOf(r.node.Config().Inbox(gatewaytest.Inbox))
		inbox.Redact = []string{"card"}
		r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
		c, address := r.begin()
		r.takeIn(r.mail(ann, address, "It is 4000 0566 5566 5556"), gatewaytest.Other)
		seqs := r.seqs(r.count(ann, 1)[0])
		if kept := r.original(convID(c), seqs[len(seqs)-1]) != nil; len(seqs) != 2 || kept {
			t.Errorf("messages %v, original of the last one: %t", seqs, kept)
		}
	})
}

// E-mails that differ only in the hidden digits count as one, so the stored hashes say nothing about these digits.
func TestKeysDoNotDependOnCardNumbers(t *testing.T) {
	for name, header := range map[string]string{"with a Message-ID": "Message-ID: <1@mail.example.org>\n", "without": ""} {
		check := func(t *testing.T, r *rig) {
			take := func(number string) { r.take([]byte("From: "+ann+"\nSubject: Boots\n"+header+"\nIt is "+number), "") }
			take("4000 0566 5566 5556")
			take("4000 5566 0566 5556")
			r.count(ann, 1)
			take("4111 1111 1111 1111")
			r.count(ann, 2)
		}
		t.Run(name, func(t *testing.T) { in(t, check) })
	}
}

// Only before cluster version 7 does the target store the e-mail.
func TestTheTargetOfAMergeKeepsNoOriginalThatItMasks(t *testing.T) {
	with(t, gatewaytest.Options{ClusterVersion: conversation.MergeSince}, func(t *testing.T, r *rig) {
		strict := proto.CloneOf(r.node.Config().Inbox(lamps))
		strict.Redact, strict.MailOriginals = []string{"card"}, "unless_masked"
		put := &cfg.Command_PutInbox{PutInbox: strict}
		r.configure(&cfg.Command{Body: put, Given: []string{"redact", "mail_originals"}})
		source, address := r.begin()
		time.Sleep(time.Second)
		r.takeIn(r.mail(ann, "help@lamps.example", "And my lamp?"), lamps)
		target := r.count(ann, 2)[1]
		merge := &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: target.Id}}}
		r.node.Converse(event.Agent(gatewaytest.Sofia), id.FromBytes(source.Id), merge)

		r.take(r.mail(ann, address, "It is 4000 0566 5566 5556"), "")
		r.take(r.mail(ann, address, "Size 42"), "")
		var kept []bool
		for _, seq := range r.seqs(target) {
			kept = append(kept, r.original(convID(target), seq) != nil)
		}
		if !slices.Equal(kept, []bool{true, false, true}) {
			t.Errorf("originals %v", kept)
		}
	})
}
