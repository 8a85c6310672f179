package protocol

// PutWebhook creates or replaces a webhook.
type PutWebhook struct {
	ID       string   `json:"id,omitempty" doc:"whk_…; left out: a new one"`
	Name     string   `json:"name,omitempty" doc:"up to 100 characters; left out: the host of the URL"`
	URL      string   `json:"url" doc:"up to 2,000 characters"`
	Events   []string `json:"events" doc:"types such as message.created; * means all, also those of later releases"`
	Notes    bool     `json:"notes,omitempty" doc:"it gets internal notes too"`
	Disabled bool     `json:"disabled,omitempty" doc:"it gets nothing, and what waits for it is dropped"`
}

// Webhook is a webhook with the state of its deliveries.
type Webhook struct {
	PutWebhook
	StoppedAt  int64  `json:"stopped_at,omitempty" doc:"when parley has disabled it"`
	StoppedWhy string `json:"stopped_why,omitempty" enum:"gone,backlog" doc:"it answered 410, or too many events waited for it"`
	Deliveries
	Resend *WebhookResend `json:"resend,omitempty" doc:"the latest resend_webhook"`
}

// Deliveries is the state of the requests to an integration, as the running nodes know it.
type Deliveries struct {
	Waiting int      `json:"waiting" doc:"deliveries that are not done; one has the events of one decision, or those of a conversation that have piled up"`
	Last    *Attempt `json:"last,omitempty"`
}

// WebhooksOK lists the webhooks by name.
type WebhooksOK struct {
	Webhooks []Webhook `json:"webhooks"`
	Types    []string  `json:"types" doc:"all that a webhook can ask for"`
}

// Attempt is one request to an integration.
type Attempt struct {
	At     int64  `json:"at"`
	ID     string `json:"id" doc:"its webhook-id"`
	Type   string `json:"type"`
	Of     string `json:"of,omitempty" doc:"the conversation, customer or agent"`
	OK     bool   `json:"ok"`
	Status int    `json:"status,omitempty" doc:"left out: there was no answer"`
	Answer string `json:"answer,omitempty" doc:"the beginning of its body, without the words that it repeats from the request"`
	Error  string `json:"error,omitempty" doc:"why there was no answer"`
	TookMs int64  `json:"took_ms"`
	NextAt int64  `json:"next_at,omitempty" doc:"of a failed webhook: the next attempt; left out: there is none"`
}

// AttemptsOK has the latest attempts and the latest failures of each running node, the newest first.
type AttemptsOK struct {
	Attempts []Attempt `json:"attempts"`
	Waiting  int       `json:"waiting" doc:"as in the list of webhooks"`
}
