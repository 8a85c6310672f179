package admin

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/internal/panics"
	"parley/service"
)

// Credential names something that somebody has to replace.
type Credential struct {
	Kind  string    `json:"kind"`
	ID    string    `json:"id,omitempty"` // of the agent, integration, inbox or API key
	Name  string    `json:"name"`
	Until time.Time `json:"until,omitzero"` // when it stops working; left out for a stored one, and for one that has stopped
}

// The kinds of credentials. The first three are derived from the key for secrets.
const (
	SecondFactor  = "second_factor"
	SigningSecret = "signing_secret"
	DisplayLink   = "display_link"

	APIToken       = "api_token"
	IdentitySecret = "identity_secret"
	MailAccount    = "mail_account"
	ProviderSecret = "provider_secret" // of single sign-on, WhatsApp or a language model
)

// The agents are read readsAtOnce at a time, and for at most readWithin, so that a shard without a leader does not prevent a rotation.
const (
	readsAtOnce = 32
	readWithin  = 5 * time.Second
)

// pendingCredentials returns what was derived from a version before the current one of keys, and the number of agents who could not be read.
func (s *Server) pendingCredentials(ctx context.Context, c *centre.Config, keys *centre.SecretKeys) (all []Credential, unread int) {
	now := s.opts.Now()
	all = []Credential{}
	add := func(kind string, of id.Ref, name string, tag uint32) {
		if keys.End(tag) == 0 {
			return
		}
		one := Credential{Kind: kind, ID: of.String(), Name: name}
		if keys.Overlaps(now) && keys.End(tag) == keys.OverlapUntil {
			one.Until = time.UnixMilli(keys.End(tag)).UTC()
		}
		all = append(all, one)
	}
	for _, i := range c.Integrations {
		if !i.Deleted && signsRequests(i) {
			add(SigningSecret, i.Ref(), i.Name, i.GetSalts().GetKeyVersion())
		}
	}
	views, unread := s.readAgents(ctx, c)
	for who, v := range views {
		ref, login := id.Ref{Kind: id.Agent, ID: who}, loginOf(c.Agent(who))
		if f := v.GetSecondFactor(); f != nil && c.SignIn.AllowsPassword(who) {
			add(SecondFactor, ref, login, f.KeyVersion)
		}
		for name, since := range newestDisplays(v, now) {
			add(DisplayLink, ref, login+": "+name, keys.VersionAt(since))
		}
	}
	return sorted(all), unread
}

// signsRequests reports whether a receiver needs the signing secret of an integration.
func signsRequests(i *centre.Integration) bool {
	assistant := i.GetBot().GetAssistant()
	if assistant != nil {
		return len(assistant.Tools) > 0
	}
	return i.Url != "" && i.GetConnector().GetWhatsapp() == nil
}

// newestDisplays returns when an agent has made the newest link for wall displays with each name.
func newestDisplays(v *agt.View, now time.Time) map[string]int64 {
	newest := map[string]int64{}
	for _, t := range v.GetTokens() {
		if bytes.HasPrefix(t.TokenHash, []byte(agent.DisplayTokenPrefix)) && t.Until > now.UnixMilli() {
			newest[t.Name] = max(newest[t.Name], t.Since)
		}
	}
	return newest
}

// readAgents returns the views of the active agents.
func (s *Server) readAgents(ctx context.Context, c *centre.Config) (views map[id.ID]*agt.View, unread int) {
	ctx, cancel := context.WithTimeout(ctx, readWithin)
	defer cancel()
	views = map[id.ID]*agt.View{}
	todo := make(chan id.ID, len(c.Agents))
	for who, a := range c.Agents {
		if !a.Deactivated {
			todo <- who
		}
	}
	close(todo)
	var mu sync.Mutex
	var readers panics.Group
	for range readsAtOnce {
		readers.Go(func() {
			for who := range todo {
				v, err := service.ViewOf[*agt.View](ctx, s.opts.Core.Actors, id.Ref{Kind: id.Agent, ID: who})
				mu.Lock()
				if views[who] = v; err != nil {
					unread++
				}
				mu.Unlock()
			}
		})
	}
	readers.Wait()
	return views, unread
}

// storedCredentials returns those of which a backup has the secret, or enough to test guesses.
func storedCredentials(c *centre.Config) []Credential {
	all := []Credential{}
	add := func(kind string, of id.Ref, name string) {
		all = append(all, Credential{Kind: kind, ID: of.String(), Name: name})
	}
	for key, k := range c.APIKeys {
		ref := id.Ref{Kind: id.APIKey, ID: key}
		if i := c.Integrations[key]; i != nil {
			ref = i.Ref()
		}
		if k.Valid() && k.TokenHash != "" {
			add(APIToken, ref, k.Name)
		}
	}
	for inbox, b := range c.Inboxes {
		ref, mail := id.Ref{Kind: id.Inbox, ID: inbox}, c.Mailboxes[inbox]
		if c.Identities[inbox].GetSecret() != "" {
			add(IdentitySecret, ref, b.Name)
		}
		if mail.GetSmtp() != nil || mail.GetImap() != nil || mail.GetPush() != nil {
			add(MailAccount, ref, b.Name)
		}
	}
	for _, i := range c.Integrations {
		if i.GetConnector().GetWhatsapp() != nil || i.GetBot().GetAssistant().GetKey() != "" {
			add(ProviderSecret, i.Ref(), i.Name)
		}
	}
	if c.Embeddings.GetKey() != "" {
		all = append(all, Credential{Kind: ProviderSecret, Name: "Embeddings server"})
	}
	if c.SignIn.GetClientSecret() != "" {
		all = append(all, Credential{Kind: ProviderSecret, Name: "Single sign-on"})
	}
	return sorted(all)
}

func sorted(all []Credential) []Credential {
	slices.SortFunc(all, func(a, b Credential) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return all
}
