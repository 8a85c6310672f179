package zone_test

import (
	"testing"

	"parley/internal/zone"
)

func TestSuggest(t *testing.T) {
	for city, want := range map[string]string{"London": "Europe/London", "new york": "America/New_York", "Atlantis": "", "": "", "../UTC": ""} {
		if got := zone.Suggest(city); got != want {
			t.Errorf("Suggest(%q) = %q, want %q", city, got, want)
		}
	}
}
