package conversations

import (
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/gateway/protocol"
	"parley/service"
)

// mayStart limits how many conversations a browser begins.
func (svc *Service) mayStart(x *service.Exec) *protocol.Error {
	if x.Inbound != nil || x.Caller.Address.IsLoopback() || svc.starts.Rate == 0 {
		return nil
	}
	rate, burst := svc.starts.Rate, svc.starts.Burst
	if n := int(x.Backend.Config().Inbox(x.Caller.Inbox).GetVisitorStarts()); n > 0 {
		rate, burst = float64(n)/time.Hour.Seconds(), max(1, n/2)
	}
	if wait, ok := svc.starts.TakeAt(x.Caller.Device, x.Key, x.Now(), rate, burst); !ok {
		return service.TooManyStarts(wait)
	}
	return nil
}

// uncounted returns what mayStart has counted if no conversation begins, such as for a form with a missing field. instead returns the
// command that follows a refusal, or nil.
func (svc *Service) uncounted(x *service.Exec, instead func(*actors.Answer) event.Message) func(*actors.Answer) event.Message {
	return func(refused *actors.Answer) event.Message {
		next := instead(refused)
		if next == nil {
			svc.starts.GiveBack(x.Caller.Device, x.Key)
		}
		return next
	}
}
