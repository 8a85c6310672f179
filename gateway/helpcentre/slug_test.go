package helpcentre

import (
	"strings"
	"testing"
)

func TestSlug(t *testing.T) {
	for title, want := range map[string]string{
		"What’s new in 2.0?":          "whats-new-in-2-0",
		"¿Cómo pago?":                 "como-pago",
		"Größe / Łódź":                "grosse-lodz",
		"Мой заказ":                   "мой-заказ",
		"मेरा ऑर्डर":                  "मेरा-ऑर्डर",
		"如何申请退货？":                     "如何申请退货",
		"❤️ ../?#%":                   "",
		strings.Repeat("abcdef ", 20): strings.Repeat("abcdef-", 10) + "abcdef",
		strings.Repeat("返", 200):      strings.Repeat("返", 26),
	} {
		if got := slugOf(title); got != want {
			t.Errorf("%s: got %q, want %q", title, got, want)
		}
	}
}
