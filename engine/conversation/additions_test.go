package conversation_test

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// quoting sends a message that quotes the first one of a conversation, and returns its event.
func (k *talk) quoting(into id.ID) *event.Event {
	k.t.Helper()
	seq := k.do(customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{
		Text: "[Quote]\nSTOP", RefersInto: into.Bytes(), Additions: []*conv.Addition{{Kind: conv.Addition_QUOTATION, Content: 7, End: 7, Seq: 2, Excerpt: "Hello"}},
	}}}).Seq
	return k.log[seq-1]
}

func additionsIn(body event.Message) []*conv.Addition {
	return body.(*conv.Event).GetPosted().Additions
}

func TestAnExcerptDoesNotOutliveItsMessage(t *testing.T) {
	k := opened(t, centre.Style_MESSAGING)
	e := k.quoting(self.ID)
	if last := k.s.View().Last; additionsIn(e.Body)[0].Excerpt != "Hello" || last.Words() != "STOP" || last.Additions[0].Excerpt != "" {
		t.Errorf("%v, and the last line %v", e.Body, last)
	}
	of := func(seq uint64) *conv.Redaction {
		return &conv.Redaction{Message: &conv.MessageRef{Seq: seq}, Ranges: []*conv.TextRange{{End: 1}}}
	}
	if got := additionsIn(conversation.Redacted(e, of(2)))[0]; got.Excerpt != "" || got.Seq != 2 || conversation.Redacted(e, of(3)) != nil {
		t.Errorf("after masking: %v", got)
	}
	if got := additionsIn(k.quoting(name("another conversation")).Body)[0]; got.Excerpt != "" || got.Seq != 0 {
		t.Errorf("of another conversation: %v", got)
	}
}

func TestAdditionsNeedClusterVersion5(t *testing.T) {
	k := opened(t, centre.Style_MESSAGING)
	k.version = 4
	if got := additionsIn(k.quoting(id.ID{}).Body); got != nil {
		t.Errorf("%v", got)
	}
}
