package articles_test

import (
	"slices"
	"strings"
	"testing"

	"parley/engine/event"
	"parley/engine/msg/art"
)

func TestArticlesAreListedAsReadersExpect(t *testing.T) {
	want := []string{
		"2 parcels", "10 parcels", "Ändern", "Billing", "¿Cómo pago?", "📦 Delivery", "“Express”",
		"Łódź", "Step", "Step 0: order", "Step 1: unpack", "Step 1.2", "Step 1.10", "step 2: charge",
		"Step 03", "Step 10: ride", "Step 100", "Steps", "Zones", "Доставка", "Ёлка", "Жалоба", "返品",
	}
	s := newStage()
	for _, title := range slices.Backward(want) {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: title, Text: "Text"}))
	}
	var got []string
	var after []byte
	for range want { // each article is a page, so that the cursors are tested too
		page := do(t, s, event.System, find("", after, 1))
		got = append(got, titles(page))
		after = page.Found[0].After
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %s", strings.Join(got, " | "))
	}
	ofRelease5 := append([]byte("step 100\x00"), slices.Repeat([]byte{0xff}, 16)...)
	if got := titles(do(t, s, event.System, find("", ofRelease5, 1))); got != "Steps" {
		t.Errorf("after an old cursor: %s", got)
	}
}
