package protocol

// Stream is a message that is still being written. It is not stored.
type Stream struct {
	Conv string `json:"conv"`
	Text string `json:"text" required:"false" doc:"the whole text so far, at most as long as a message. An empty text withdraws it"`
}

// StreamPush is a message that is still being written.
type StreamPush struct {
	From Who    `json:"from" public:"true"`
	Text string `json:"text" class:"text" public:"true" doc:"the whole text so far; empty if it was withdrawn"`
}
