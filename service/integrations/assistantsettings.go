package integrations

import (
	"context"
	"net/url"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/service"
)

// readAssistant returns the settings of an assistant, or nil for another bot. It may block.
func (svc *Service) readAssistant(ctx context.Context, x *service.Exec, b *protocol.Bot) (*centre.Assistant, *protocol.Error) {
	if b.Model == nil {
		settings := b.AssistantSettings
		if settings.Tools != nil && len(*settings.Tools) == 0 {
			settings.Tools = nil
		}
		if settings != (protocol.AssistantSettings{}) {
			return nil, service.Invalid("model").Say("These settings are those of an assistant, which needs a model.")
		}
		return nil, nil
	}
	a := &centre.Assistant{
		Url: strings.TrimSpace(b.Model.URL), Model: strings.TrimSpace(b.Model.Name), Instructions: strings.TrimSpace(b.Instructions),
		MaxTurns: b.MaxTurns, DailyTokens: b.DailyTokens, HelpsAgents: b.HelpsAgents,
		MaxTokens: b.Model.MaxTokens, ExtraBody: strings.TrimSpace(b.Model.ExtraBody),
	}
	if err := openai.CheckExtraBody(a.ExtraBody); err != nil {
		return nil, service.Invalid("model.extra_body").Say("The further fields cannot be sent: %s.", err)
	}
	self, _ := id.Parse(id.Bot, b.ID) // a new bot has no id
	old := x.Backend.Config().Assistant(self)
	a.Key = modelKey(b.Model.Key, a.Url, old.GetKey(), old.GetUrl())
	if err := svc.CheckURL(ctx, "model.url", a.Url); err != nil {
		return nil, err
	}
	if b.Tools == nil {
		a.Tools = old.GetTools()
		return a, nil
	}
	var err *protocol.Error
	a.Tools, err = svc.readTools(ctx, *b.Tools, old)
	return a, err
}

// modelKey returns the key that a command gives, or else the stored one if the server is the
// same. Otherwise the key could be read by sending it to one's own server.
func modelKey(given *string, address, stored, storedAddress string) string {
	switch {
	case given != nil:
		return strings.TrimSpace(*given)
	case sameOrigin(storedAddress, address):
		return stored
	}
	return ""
}

func sameOrigin(a, b string) bool {
	one, errOne := url.Parse(a)
	other, errOther := url.Parse(b)
	return errOne == nil && errOther == nil && one.Scheme == other.Scheme && strings.EqualFold(one.Host, other.Host)
}
