package people

import (
	"time"

	"parley/internal/jsonscan"
)

// Message is one message of a dialogue, with its times.
type Message struct {
	Talk      int // from 0
	Conv, Key string
	By        string    // customer or agent
	From, To  string    // gateways of sender and receiver, when it was sent
	Due       time.Time // by the schedule or the pace
	TimedFrom time.Time // the start of its latencies: Due, unless a kill has made the message come earlier
	Acked     time.Time
	AckedBy   string    // the gateway that answered: the sender may have reconnected and sent it again
	Delivered time.Time // to the other side
}

// delivery is a message as a reader got it.
type delivery struct {
	key string
	seq uint64    // the reader's number
	by  string    // the agent who read it; empty: the customer
	at  time.Time // when customer or agent got it
}

// StringField returns the string that an object has under a name; empty if there is none.
func StringField(object []byte, name string) string {
	s, _ := jsonscan.String(jsonscan.Member(object, name))
	return s
}

// sendAnswer is the answer to a message, with the sender's number.
type sendAnswer struct {
	Seq uint64 `json:"seq"`
}

// Kill is the end of a node.
type Kill struct {
	at   time.Time // set before done is closed
	done chan struct{}
}

// NewKill returns a kill that has not happened.
func NewKill() *Kill { return &Kill{done: make(chan struct{})} }

// Do calls a function that kills the node, and wakes the customers.
func (k *Kill) Do(end func()) {
	k.at = time.Now()
	end()
	close(k.done)
}

func (k *Kill) happened() bool {
	if k == nil {
		return false
	}
	select {
	case <-k.done:
		return true
	default:
		return false
	}
}
