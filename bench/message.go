package bench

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
	Sent      time.Time // the first time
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

// textOf returns the string that an object has under a name; empty if there is none.
func textOf(object []byte, name string) string {
	s, _ := jsonscan.String(jsonscan.Member(object, name))
	return s
}

// sendAnswer is the answer to a message, with the sender's number.
type sendAnswer struct {
	Seq uint64 `json:"seq"`
}
