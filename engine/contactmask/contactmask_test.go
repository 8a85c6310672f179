package contactmask_test

import (
	"testing"

	"parley/engine/contactmask"
)

func TestMasks(t *testing.T) {
	delivery := func(s string) string { return contactmask.Delivery(s, "77", "", "@anna_b") }
	for _, tt := range []struct {
		name     string
		mask     func(string) string
		in, want string
	}{
		{"addresses", contactmask.Addresses, `a@b.example, "a b"@ü.example, 0171 1234567`, "•••, •••, 0171 1234567"},
		{"a name", contactmask.Text, "Anna, +49 (171) 123-4567, a@b.example", "Anna, •••, •••"},
		{"a phone number in another script", contactmask.Text, "٠١٧١\u00a0١٢٣\u2011٤٥٦٧", "•••"},
		{"a date", contactmask.Text, "2026-12-31", "2026-12-31"},
		{"a bounce", contactmask.Text, "550 a@b.example: unknown", "550 •••: unknown"},
		{"a quotation", contactmask.Quote, "ä@b.de wrote", "•••••• wrote"},
		{"a refused reply", delivery, "Anna_B (@anna.b, 77) is gone.", "••• (•••, •••) is gone."},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := tt.mask(tt.in); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}
