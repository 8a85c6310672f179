package protocol

// RatingRequestBody reports whether and when the customer is asked for a rating.
type RatingRequestBody struct {
	State  string `json:"state" class:"plain" enum:"planned,asked,skipped,cancelled,failed" doc:"failed follows asked if the request has not reached the customer"`
	Via    string `json:"via" class:"plain" enum:"web,email,api,whatsapp"`
	Until  int64  `json:"until,omitempty" doc:"of planned: when the customer will be asked; of asked: until when they can answer"`
	Reason string `json:"reason,omitempty" class:"plain" enum:"asked_recently,no_reply,undelivered,automatic_sender,unconfirmed_sender,no_address,mail_off,window_closed,no_buttons,channel_gone,text_too_long,turned_off,unavailable,reopened,rated,merged,muted,banned,deleted" doc:"of skipped, cancelled and failed"`
}
