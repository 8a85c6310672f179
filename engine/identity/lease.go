package identity

import (
	"bytes"
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/idn"
)

// LeaseSince is the cluster version that brings leases.
const LeaseSince = 5

// MaxLease is the longest time for which a lease is given.
const MaxLease = 30 * time.Second

// takeLease gives the key to a holder for a time, unless another one has it. So only one import runs at a time.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (s *State) takeLease(c *idn.Lease, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	now, until := env.Now.UnixMilli(), s.lease.GetUntil()
	switch {
	case in.By != event.System:
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < LeaseSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case len(c.Holder) == 0 || c.ForMs < 0 || c.ForMs > MaxLease.Milliseconds():
		return entity.Outcome{}, entity.ErrInvalid
	case now < until && !env.TooFar(until, MaxLease) && !bytes.Equal(c.Holder, s.lease.Holder):
		return entity.Outcome{Reply: &idn.Reply{}}, nil
	}
	leased := &idn.Event{Body: &idn.Event_Leased{Leased: &idn.Lease{Holder: c.Holder, Until: now + c.ForMs}}}
	return entity.Outcome{Events: []entity.New{{Body: leased}}, Reply: &idn.Reply{Leased: c.ForMs > 0}}, nil
}
