package conv_test

import (
	"testing"

	"parley/engine/msg/conv"
	"parley/engine/redact"
)

func TestWords(t *testing.T) {
	message := func(limit int) *conv.Post {
		p := &conv.Post{}
		p.Append(conv.Addition_PRODUCT, "[Product] ", "⛺-2P", limit)
		p.Append(conv.Addition_NONE, "", "Größe 4111 1111 1111 1111?", limit)
		p.Append(conv.Addition_FORM, "straße: ", "Mühlenweg 3", limit)
		p.Append(conv.Addition_FORWARD, "[Forwarded]\n", "STOP", limit)
		return p
	}
	whole := message(1000)
	masked := redact.New([]string{redact.Card}, nil).Mask(whole.Text)
	for _, tt := range []struct{ name, got, want string }{
		{"whole", whole.Words(), "Größe 4111 1111 1111 1111?\nMühlenweg 3"},
		{"masked", conv.Words(masked, whole.Additions), "Größe ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 1111?\nMühlenweg 3"},
		{"shortened", conv.Words(string([]rune(whole.Text)[:20]), whole.Additions), "Größe"},
		{"erased", conv.Words("", whole.Additions), ""},
		{"without additions", conv.Words(" [Order] ", nil), " [Order] "},
	} {
		if tt.got != tt.want {
			t.Errorf("%s: %q, want %q", tt.name, tt.got, tt.want)
		}
	}
	if label, content := whole.Additions[0].In([]rune(masked)); label != "[Product]" || content != "⛺-2P" {
		t.Errorf("%q, %q", label, content)
	}
	for limit := range 90 {
		if p := message(limit); len([]rune(p.Text)) > limit || !conv.ValidAdditions(p.Text, p.Additions) {
			t.Errorf("limit %d: %v", limit, p)
		}
	}
	if conv.ValidAdditions("short", whole.Additions) || conv.ValidAdditions("text", []*conv.Addition{{End: 1}}) {
		t.Error("a range beyond the text, or an addition without a kind, is valid")
	}
}
