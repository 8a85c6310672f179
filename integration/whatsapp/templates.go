package whatsapp

import (
	"cmp"
	"context"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/markup"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/integration/whatsapp/cloudapi"
)

// keepTemplates is how long a list of templates is used. Meta limits the requests for it by the hour.
const keepTemplates = time.Minute

// templateList caches the templates of a channel.
type templateList struct {
	lock    chan struct{}   // a mutex for the other fields, for which a request can stop waiting
	fetched cloudapi.Client // with which settings
	until   time.Time
	all     []cloudapi.Template
}

func (c *Channel) templates(ctx context.Context, channel *centre.Integration) ([]cloudapi.Template, *protocol.Error) {
	failed := func(err error) *protocol.Error {
		return protocol.NewError(protocol.ChannelFailed).With("reason", err.Error()).Say("The templates cannot be loaded: %v", err)
	}
	if c.Paused() {
		return nil, failed(errPaused)
	}
	c.mu.Lock()
	list := c.mu.templates[channel.Ref().ID]
	if list == nil {
		list = &templateList{lock: make(chan struct{}, 1)}
		c.mu.templates[channel.Ref().ID] = list
	}
	c.mu.Unlock()
	select {
	case list.lock <- struct{}{}:
		defer func() { <-list.lock }()
	case <-ctx.Done():
		return nil, failed(ctx.Err())
	}
	if api := c.api(channel); *api != list.fetched || c.Now().After(list.until) {
		all, err := api.Templates(ctx)
		if err != nil {
			return nil, failed(err)
		}
		slices.SortFunc(all, func(a, b cloudapi.Template) int {
			return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Language, b.Language))
		})
		list.fetched, list.until, list.all = *api, c.Now().Add(keepTemplates), all
	}
	return list.all, nil
}

// Templates implements channels.WhatsApp.
func (c *Channel) Templates(ctx context.Context, channel *centre.Integration) ([]protocol.Template, *protocol.Error) {
	all, err := c.templates(ctx, channel)
	listed := make([]protocol.Template, len(all))
	for i, t := range all {
		listed[i] = protocol.Template{Name: t.Name, Language: t.Language, Category: t.Category, Text: t.Text, Parameters: t.Parameters, Examples: t.Examples}
	}
	return listed, err
}

// Fill implements channels.WhatsApp.
func (c *Channel) Fill(ctx context.Context, channel *centre.Integration, b *protocol.SendTemplate) (*conv.Post, *protocol.Error) {
	all, failed := c.templates(ctx, channel)
	if failed != nil {
		return nil, failed
	}
	i := slices.IndexFunc(all, func(t cloudapi.Template) bool { return t.Name == b.Name && t.Language == b.Language })
	if i < 0 {
		return nil, protocol.NewError(protocol.Invalid).With("field", "name").Say("There is no approved template with this name in this language.")
	}
	encoded, shown, err := all[i].Fill(b.Parameters)
	if err != nil {
		return nil, protocol.NewError(protocol.Invalid).With("field", "parameters").Say("%v", err)
	}
	return &conv.Post{Text: markup.FromWhatsApp(shown), Template: encoded}, nil
}
