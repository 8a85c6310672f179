package protocol

// OfIntegration names a webhook, a bot, a channel or a panel.
type OfIntegration struct {
	ID string `json:"id" doc:"whk_…, bot_…, chn_… or pnl_…"`
}

// Credentials are the answer to a command that stores an integration.
type Credentials struct {
	ID     string `json:"id"`
	Secret string `json:"secret" doc:"whsec_…, with which the requests to it are signed"`
	Token  string `json:"token,omitempty" doc:"only of a new bot or channel: pak_…, for the header Authorization: Bearer"`

	Version  uint64   `json:"version,omitempty" doc:"of the configuration"`
	Warnings []string `json:"warnings,omitempty" doc:"of put_bot: why a model's server may refuse its tools, in English"`
}

// RotateSecret replaces the secret of an integration.
type RotateSecret struct {
	ID        string `json:"id" doc:"whk_…, bot_…, chn_… or pnl_…"`
	OverlapMs *int64 `json:"overlap_ms,omitempty" doc:"for so long requests are also signed with the previous secret; default 24 hours, at most 30 days"`
}

// RotateSecretOK has the new secret.
type RotateSecretOK struct {
	Secret string `json:"secret" doc:"whsec_…"`
}

// RotateTokenOK has the new token.
type RotateTokenOK struct {
	Token string `json:"token" doc:"pak_…"`
}
