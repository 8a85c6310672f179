package conversation_test

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// withAddition returns a message with a line of its channel before the customer's words.
func withAddition(kind conv.Addition_Kind, label, content, words string) *conv.Post {
	p := &conv.Post{}
	p.Append(kind, label, content, conversation.MaxText)
	p.Append(conv.Addition_NONE, "", words, conversation.MaxText)
	return p
}

func TestRulesTestTheCustomersOwnWords(t *testing.T) {
	mail := func(text string) *conv.Post { return &conv.Post{Text: text, Via: "email"} }
	quoting := withAddition(conv.Addition_QUOTATION, "[In reply to an earlier message]", "", "STOP")
	advertised := withAddition(conv.Addition_ADVERTISEMENT, "[From an advertisement or a post]\n", "Tents", "Hello")
	product := withAddition(conv.Addition_PRODUCT, "[Product] ", "TENT-2P-GREEN", "In stock?")
	for _, tt := range []struct {
		condition string
		message   *conv.Post
		want      bool
	}{
		{"text contains cancel my order", mail("Would you please cancel\nmy order and return the money."), true},
		{"text contains Reason: Return", mail("**Reason:** Return\n\nThe boots pinch."), true},
		{"text contains **Reason:** Return", mail("**Reason:** Return"), true},
		{"text contains cancel my order now", mail("Please cancel [my order](https://shop.example/o/1) now"), true},
		{"text contains cancel my order", &conv.Post{Text: "please **cancel**  my order"}, true},
		{"text is a tent a stove", &conv.Post{Text: "- a tent\n- a stove"}, true},
		{"text contains shop.example/a_b_c", &conv.Post{Text: "See https://shop.example/a_b_c"}, true},
		{"text contains refund", mail("> Do you want a refund?\nNo, thank you.\n>> refund"), false},
		{"text contains refund", &conv.Post{Text: "Yes", Via: "email", Quoted: "Do you want a refund?"}, false},
		{"text contains declined", &conv.Post{Text: "I get this:\n> Card declined"}, true},
		{"text is stop", quoting, true},
		{"text contains post", advertised, false},
		{"text present", withAddition(conv.Addition_FORWARD, "[Forwarded]\n", "STOP", ""), false},
		{"text contains muhlenweg", withAddition(conv.Addition_FORM, "street: ", "Mühlenweg 3", ""), true},
		{`text matches ^\[In reply.*\nSTOP$`, quoting, true},
		{`text matches \*\*Reason:\*\* Return`, mail("**Reason:** Return"), true},
		{"addition is quotation", quoting, true},
		{"addition is quotation", product, false},
		{"addition is_not forward", product, true},
		{"addition present", mail("Hello"), false},
		{"addition_text has_word tent-2p-green", product, true},
		{"addition_text contains stock", product, false},
		{"addition_text is TENT-2P-GREEN", product, true},
		{"addition_text contains post", advertised, false},
		{"addition_text is street: Mühlenweg 3", withAddition(conv.Addition_FORM, "street: ", "Mühlenweg 3", ""), true},
		{"text contains [Order]", withAddition(conv.Addition_ORDER, "[Order]\n", "2 × MUG", ""), true},
		{"text is [Reaction] 👍", withAddition(conv.Addition_REACTION, "[Reaction] ", "👍", ""), true},
		{"text contains [Order]", product, false},
		{"text contains [urgent]", mail("> [urgent]\nThank you"), false},
	} {
		// A rule on label gets the message from the state.
		for _, trigger := range []rules.Trigger{rules.Trigger_STARTED, rules.Trigger_CUSTOMER_MESSAGE, rules.Trigger_LABEL} {
			k := newTalk(t).rules(on(rules.Trigger_STARTED, nil, addLabel(vip)), on(trigger, when(tt.condition), withPriority("high")))
			begin := start(centre.Style_MESSAGING)
			begin.GetStart().Message = tt.message
			k.do(fromContact, begin)
			if got := slices.Contains(k.wrote(), "PrioritySet"); got != tt.want {
				t.Errorf("on %v, %s in %q: %v", trigger, tt.condition, tt.message.Text, got)
			}
		}
	}
}
