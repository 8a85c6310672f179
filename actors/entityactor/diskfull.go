package entityactor

import (
	"sync"
	"time"

	"parley/engine/entity"
	"parley/engine/msg/agt"
	"parley/engine/msg/asd"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
)

// fullFor is how long commands are refused without asking the log after the log has reported that the disk is full.
const fullFor = time.Second

// diskFull remembers that the log has refused a batch because the disk is full. After each refused batch the state has to be read
// again, so only one command per second is attempted.
type diskFull struct {
	mu    sync.Mutex
	until time.Time
}

func (f *diskFull) set(now time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.until = now.Add(fullFor)
}

func (f *diskFull) active(now time.Time) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return now.Before(f.until)
}

// essential reports whether a decision may use the disk reserve, so that people can still sign in and out, and erase data. That includes
// all effects and verdicts, because an erasure waits for those of its entities. They only finish work that was accepted before.
func essential(in *entity.Input) bool {
	switch c := in.Body.(type) {
	case *agt.Command:
		switch c.Body.(type) {
		case *agt.Command_IssueLink, *agt.Command_RedeemLink, *agt.Command_SetPassword, *agt.Command_SetSecondFactor, *agt.Command_UseCode,
			*agt.Command_OpenToken, *agt.Command_RenewToken, *agt.Command_CloseToken, *agt.Command_SignOut,
			*agt.Command_Connected, *agt.Command_Disconnected, *agt.Command_NoteDeed:
			return true
		}
	case *conv.Command:
		switch c.Body.(type) {
		case *conv.Command_Erase, *conv.Command_Delete, *conv.Command_RedactMessage,
			*conv.Command_EraseOutdated:
			return true
		}
	case *ctc.Command:
		switch c.Body.(type) {
		case *ctc.Command_Erase, *ctc.Command_Forget, *ctc.Command_EraseOutdated:
			return true
		}
	case *asd.Command:
		switch c.Body.(type) {
		case *asd.Command_Find, *asd.Command_Erase, *asd.Command_Forget:
			return true
		}
	case *cfg.Command:
		if c.GetProvision() != nil { // single sign-on updates the account
			return true
		}
	case *era.Command:
		return true
	}
	return in.Cause.Seq != 0 || in.Answered != nil
}
