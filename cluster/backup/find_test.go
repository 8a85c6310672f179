package backup

import (
	"testing"
	"time"
)

func TestNewestFindsFinishedBackupsOfAnyCluster(t *testing.T) {
	ours, theirs := newLoggedCentre(t, nil), newLoggedCentre(t, nil)
	theirs.d = ours.d
	expect := func(want string) {
		t.Helper()
		if got, err := Newest(t.Context(), ours.d); got != want || err != nil {
			t.Errorf("found %q, %v; want %q", got, err, want)
		}
	}
	expect("")                                              // the folder is missing
	ours.remove(ours.backUp(2, false) + "/" + manifestName) // as if it had been interrupted
	expect("")

	expect(theirs.backUp(3, false))
	newest := ours.backUp(4, true)
	expect(newest)
	ours.damage(newest + "/" + manifestName)
	expect(newest)
}

func TestNewestBefore(t *testing.T) {
	c := newLoggedCentre(t, nil)
	first, next := c.backUp(10, false), c.backUp(20, true)
	for _, tt := range []struct {
		name   string
		before time.Time
		except []string
		want   string
	}{
		{"all are later", second(5), nil, ""},
		{"in the same second", second(10).Add(900 * time.Millisecond), nil, ""},
		{"one is earlier", second(11), nil, first},
		{"both are earlier", second(21), nil, next},
		{"the newest is known", second(21), []string{next}, first},
		{"both are known", second(21), []string{first, next}, ""},
	} {
		if got, err := NewestBefore(t.Context(), c.d, tt.before, tt.except); got != tt.want || err != nil {
			t.Errorf("%s: found %q, %v; want %q", tt.name, got, err, tt.want)
		}
	}
}
