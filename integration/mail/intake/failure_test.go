package intake

import (
	"testing"

	"parley/actors"
	"parley/service"
)

// An e-mail whose original cannot be stored is neither refused nor set aside, so the mail server keeps it.
func TestAFailingStoreDefersMail(t *testing.T) {
	fault := service.Fault(actors.ErrStoreUnavailable)
	if err := failure(fault); err != error(fault) {
		t.Errorf("%T: %v", err, err)
	}
}
