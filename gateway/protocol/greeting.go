package protocol

// ReadGreeting requests the greeting that a chat without a form shows before the first message.
type ReadGreeting struct {
	Language string `json:"language,omitempty" doc:"of the customer, as in start"`
}

// GreetingOK is the answer to read_greeting.
type GreetingOK struct {
	Greeting string `json:"greeting" class:"plain" public:"true" doc:"empty if the inbox has a form"`
}
