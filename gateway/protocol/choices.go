package protocol

// Choice is a button below a message.
type Choice struct {
	Label string `json:"label" class:"plain" public:"true" doc:"what the button says: one line of up to 80 characters"`
	Value string `json:"value" class:"plain" public:"true" required:"false" doc:"what programs get when it is pressed: up to 200 characters, and different for each choice of a message. The default is the label. Customers can read it"`
}

// Chosen is the button that a customer has pressed.
type Chosen struct {
	Seq   uint64 `json:"seq" doc:"of the message that has the choice"`
	Value string `json:"value"`
}
