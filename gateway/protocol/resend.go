package protocol

// ResendWebhook is the body of resend_webhook.
type ResendWebhook struct {
	ID    string `json:"id" doc:"whk_…"`
	Since int64  `json:"since" doc:"the events from this time until now are sent again, unix ms"`
}

// WebhookResend is the state of the latest resending of a webhook's events.
type WebhookResend struct {
	Status  string `json:"status" enum:"running,done,cancelled,expired,failed" doc:"cancelled: also by disabling the webhook; expired: the remaining events are no longer kept; failed: nothing was accepted for 24 hours"`
	Since   int64  `json:"since"`
	Until   int64  `json:"until" doc:"when it was requested"`
	Reached int64  `json:"reached" doc:"about the time of the events that are being sent"`
	Sent    uint64 `json:"sent" doc:"events that the receiver has accepted"`
	GivenUp uint64 `json:"given_up" doc:"events that the receiver has refused five times while it accepted others"`
	Error   string `json:"error,omitempty" doc:"of the latest requests"`
	NextAt  int64  `json:"next_at,omitempty" doc:"when these are repeated"`
}
