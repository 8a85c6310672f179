package centre

import (
	"cmp"
	"encoding/base64"
	"maps"
	"slices"
	"time"

	"parley/engine/id"
)

// Integrations has no settings, because each kind of integration has a command of its own.
var Integrations = Object{Kind: "integration", ID: id.Webhook, Since: 4}

// IDKind returns the kind of the integration's identifier, which is also that of the target of effects on it.
func (i *Integration) IDKind() id.Kind {
	switch i.GetKind().(type) {
	case *Integration_Webhook:
		return id.Webhook
	case *Integration_Bot:
		return id.Bot
	case *Integration_Connector:
		return id.Channel
	case *Integration_Panel:
		return id.Panel
	}
	return 0
}

// Ref identifies the integration.
func (i *Integration) Ref() id.Ref { return id.Ref{Kind: i.IDKind(), ID: id.FromBytes(i.GetId())} }

// Active reports whether the integration exists and gets requests.
func (i *Integration) Active() bool { return i != nil && !i.Deleted && !i.Disabled }

// KeyUse returns the use of the API key that an integration has under its own id, or KeyUse_PROGRAM if it has none.
func (i *Integration) KeyUse() KeyUse {
	if i.GetConnector().GetWhatsapp() != nil { // it is built in, so no program needs a token
		return KeyUse_PROGRAM
	}
	return map[id.Kind]KeyUse{id.Bot: KeyUse_OF_BOT, id.Channel: KeyUse_OF_CHANNEL}[i.IDKind()]
}

// SigningSecret returns the secret that a salt stands for, in the form of Standard Webhooks.
func (k SecretKey) SigningSecret(salt []byte) string {
	left, right := k.Derive("signing secret", salt), k.Derive("signing secret, second half", salt)
	return "whsec_" + base64.StdEncoding.EncodeToString(append(left[:], right[:]...))
}

// Secrets returns the secrets with which a request is signed at a time, the current one first. keys are those that are valid then.
func (i *Integration) Secrets(keys []SecretKey, now time.Time) (secrets []string) {
	for n, k := range keys {
		if n == 0 || k.Version >= i.GetSalts().GetKeyVersion() { // nobody was given the secret of a salt with an older key
			secrets = append(secrets, k.SigningSecret(i.GetSalts().GetCurrent()))
		}
		if now.UnixMilli() < i.GetSalts().GetPreviousUntil() {
			secrets = append(secrets, k.SigningSecret(i.Salts.Previous))
		}
	}
	return secrets
}

// Integration returns an integration that is not deleted, or nil.
func (c *Config) Integration(r id.Ref) *Integration {
	if i := c.Integrations[r.ID]; i != nil && !i.Deleted && i.IDKind() == r.Kind {
		return i
	}
	return nil
}

// IntegrationsOf returns the integrations of a kind that are not deleted, by name. The copy must be indexed, and the list must not be changed.
func (c *Config) IntegrationsOf(kind id.Kind) []*Integration { return c.integrations[kind] }

func indexIntegrations(all map[id.ID]*Integration) map[id.Kind][]*Integration {
	if len(all) == 0 {
		return nil
	}
	byName := func(a, b *Integration) int { return cmp.Or(cmp.Compare(a.Name, b.Name), slices.Compare(a.Id, b.Id)) }
	byKind := map[id.Kind][]*Integration{}
	for _, i := range slices.SortedFunc(maps.Values(all), byName) {
		if !i.Deleted {
			byKind[i.IDKind()] = append(byKind[i.IDKind()], i)
		}
	}
	return byKind
}
