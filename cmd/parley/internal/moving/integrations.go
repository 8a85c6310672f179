package moving

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Integrations are those that package centrefile leaves out. They have no ids and no secrets, and refer to inboxes by name.
type Integrations struct {
	Webhooks []protocol.PutWebhook `json:"webhooks,omitempty"`
	Channels []protocol.PutChannel `json:"channels,omitempty"`
	Panels   []protocol.Panel      `json:"panels,omitempty"`
}

// integrations decodes the lists of a centre as the commands that store their entries, which drops their state and their tokens. It
// removes the passwords of their addresses.
func (c *Centre) integrations(ctx context.Context) (all Integrations, _ error) {
	for _, list := range []string{"webhooks", "channels", "panels"} {
		if err := c.call(ctx, list, protocol.Empty{}, &all); err != nil {
			return all, err
		}
	}
	for i, w := range all.Webhooks {
		all.Webhooks[i].URL = centrefile.RedactURL(w.URL)
	}
	for i, c := range all.Channels {
		if all.Channels[i].URL = centrefile.RedactURL(c.URL); c.WhatsApp != nil && c.WhatsApp.GraphURL != nil {
			c.WhatsApp.GraphURL = new(centrefile.RedactURL(*c.WhatsApp.GraphURL))
		}
	}
	for i, p := range all.Panels {
		all.Panels[i].URL = centrefile.RedactURL(p.URL)
	}
	return all, nil
}

// useNames replaces the ids, and sorts the lists so that their order does not depend on them.
func (all *Integrations) useNames(names map[string]string) {
	for i := range all.Webhooks {
		all.Webhooks[i].ID = ""
	}
	for i, c := range all.Channels {
		all.Channels[i].Inbox = names[c.Inbox]
	}
	for i := range all.Panels {
		p := &all.Panels[i]
		p.ID, p.Inboxes = "", idsOf(p.Inboxes, func(inbox string) string { return names[inbox] })
		slices.Sort(p.Inboxes)
	}
	slices.SortFunc(all.Webhooks, func(a, b protocol.PutWebhook) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	slices.SortFunc(all.Channels, func(a, b protocol.PutChannel) int { return cmp.Compare(a.Inbox, b.Inbox) })
	slices.SortFunc(all.Panels, func(a, b protocol.Panel) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
}

// integrations creates those that the centre lacks.
func (o *objects) integrations(all *Integrations) {
	var present Integrations
	if present, o.err = o.centre.integrations(o.ctx); o.err != nil {
		return
	}
	for _, w := range all.Webhooks {
		if !slices.ContainsFunc(present.Webhooks, func(p protocol.PutWebhook) bool { return p.Name == w.Name && p.URL == centrefile.RedactURL(w.URL) }) {
			w.Disabled = w.Disabled || centrefile.HasRedactedURL(w.URL)
			o.integration("webhook", w.Name, w.URL, w)
		}
	}
	for _, c := range all.Channels {
		switch c.Inbox = o.existing(id.Inbox, c.Inbox); {
		case slices.ContainsFunc(present.Channels, func(p protocol.PutChannel) bool { return p.Inbox == c.Inbox }):
		case c.WhatsApp != nil:
			o.summary.problem("channels: %q is left out, because it needs the secrets of your Meta app: connect it in the settings", c.Name)
		default:
			o.integration("channel", c.Name, c.URL, c)
		}
	}
	for _, panel := range all.Panels {
		panel.Inboxes = idsOf(panel.Inboxes, func(inbox string) string { return o.existing(id.Inbox, inbox) })
		if !slices.ContainsFunc(present.Panels, func(p protocol.Panel) bool { return p.Name == panel.Name && p.URL == centrefile.RedactURL(panel.URL) }) {
			panel.Disabled = panel.Disabled || centrefile.HasRedactedURL(panel.URL)
			o.integration("panel", panel.Name, panel.URL, panel)
		}
	}
}

func (o *objects) integration(kind, name, url string, body any) {
	if !o.put(kind+"s", name, "put_"+kind, body) {
		return
	}
	if centrefile.HasRedactedURL(url) {
		o.summary.problem("%ss: %q %s", kind, name, needsPassword)
	}
	_, o.err = fmt.Fprintf(o.Plan, "The %s %q gets new credentials: take them from the settings.\n", kind, name)
}

const needsPassword = "does not work until you enter the user name and the password of its address, which an export lacks"
