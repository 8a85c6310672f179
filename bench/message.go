package bench

import "time"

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

// sendAnswer is the answer to a message, with the sender's number.
type sendAnswer struct {
	Seq uint64 `json:"seq"`
}
