package conversation_test

import (
	"errors"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

func offering(text string, choices ...*conv.Choice) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text, Choices: choices}}}
}

func pressing(c *conv.Choice) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: c.Label, Value: c.Value}}}
}

var refundChoice = &conv.Choice{Label: "A refund", Value: "refund-4711"}

func TestF87ChoicesAreErasedLikeText(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.do(event.Agent(ana), offering("What for?", refundChoice))
	k.do(customer, pressing(refundChoice))
	for _, e := range k.log[len(k.log)-2:] {
		body := event.Clone(e.Body.(*conv.Event))
		if !strings.Contains(body.String(), "refund-4711") {
			t.Errorf("not stored: %v", body)
		}
		if conversation.Type().Redact(body); strings.Contains(body.String(), "refund") {
			t.Errorf("not erased: %v", body)
		}
	}
}

func TestF87ChoicesNeedClusterVersion4(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.version = 3
	if _, err := k.try(event.Agent(ana), offering("What for?", refundChoice)); !errors.Is(err, entity.ErrClusterVersion) {
		t.Fatal(err)
	}
}
