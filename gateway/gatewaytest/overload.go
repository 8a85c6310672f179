package gatewaytest

import (
	"log/slog"
	"time"

	"parley/service/admission"
)

// Overload replaces a controller by one that has no free slot until calm is called.
func Overload(controller **admission.Controller) (calm func()) {
	c := admission.New(admission.Options{Now: time.Now, Logger: slog.New(slog.DiscardHandler), Overdue: time.Hour})
	*controller = c
	var taken []admission.Slot
	for slot, free := c.TryAcquire(admission.Start); free; slot, free = c.TryAcquire(admission.Start) {
		taken = append(taken, slot)
	}
	return func() {
		for _, slot := range taken {
			slot.Release(false)
		}
	}
}
