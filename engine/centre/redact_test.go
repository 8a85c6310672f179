package centre_test

import (
	"bytes"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

func TestMaskedCopiesACommandWithoutItsCardNumbers(t *testing.T) {
	const card = "4000056655665556"
	masking, other := id.ID{1}, id.ID{2}
	config := (&centre.Config{Inboxes: map[id.ID]*centre.Inbox{masking: {Redact: []string{"card"}}, other: {}}}).Index()
	hasCard := func(m proto.Message) bool {
		encoded, _ := proto.Marshal(m)
		return bytes.Contains(encoded, []byte(card))
	}
	for _, command := range []proto.Message{
		&conv.PostWithActions{Post: &conv.Post{
			Text: card, Quoted: card, Attachments: []*conv.Attachment{{Name: card}}, Choices: []*conv.Choice{{Label: card}},
			Forward: &conv.Forward{Text: card}, People: &conv.MailPeople{FromName: card},
		}},
		&conv.Rate{Comment: card}, &conv.Transfer{Note: card}, &conv.Invite{Note: card}, &conv.Decline{Reason: card},
		&conv.HandOver{Summary: card, Text: card}, &conv.MailFailed{Detail: card}, &conv.Delivery{Detail: card}, &ctc.Update{Name: card},
	} {
		if masked := centre.Masked(config, masking, command); hasCard(masked) || !hasCard(command) || centre.Masked(config, other, command) != command {
			t.Errorf("%T: %v becomes %v", command, command, masked)
		}
	}
	if address := (&conv.Post{From: &conv.ExternalAddress{Id: card}}); centre.Masked(config, masking, address) != address {
		t.Error("an identifier was masked")
	}
}

func TestOnlyWholeNumbersOfAttributesAreMasked(t *testing.T) {
	inbox := id.ID{1}
	config := (&centre.Config{Inboxes: map[id.ID]*centre.Inbox{inbox: {Redact: []string{"card"}}}}).Index()
	for number, stays := range map[float64]bool{4000056655665556: false, 40.00056655665556: true, 19.99: true, 4711: true} {
		if got := centre.Masked(config, inbox, &centre.Value{Key: "total", Value: &centre.Value_Number{Number: number}}); (got.GetNumber() == number) != stays {
			t.Errorf("%v becomes %v", number, got)
		}
	}
}

// BenchmarkMasked measures what masking adds to the command of one message.
func BenchmarkMasked(b *testing.B) {
	off, numbers, patterns := id.ID{1}, id.ID{2}, id.ID{3}
	config := (&centre.Config{Inboxes: map[id.ID]*centre.Inbox{
		numbers:  {Redact: []string{"card", "iban"}},
		patterns: {Redact: []string{"card", "iban"}, RedactPatterns: []string{`\b\d{3}-\d{2}-\d{4}\b`, `(?i)cv[vc][": ]*(?P<mask>\d{3,4})`}},
	}}).Index()
	const order = "Hello, my order 4711-0815 has not arrived. Can you help?"
	for _, c := range []struct {
		name  string
		inbox id.ID
		text  string
	}{
		{"off", off, order},
		{"words", numbers, "Hello, my boots have not arrived yet. Can you help?"},
		{"order", numbers, order},
		{"card", numbers, "Hello, please charge 4000 0566 5566 5556 for the boots."},
		{"patterns", patterns, order},
		{"5000 digits", numbers, strings.Repeat("4 2 ", 2500)},
	} {
		command := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: c.text}}}
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				centre.Masked(config, c.inbox, command)
			}
		})
	}
}
