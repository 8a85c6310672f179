package settings

import (
	"context"
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/internal/zone"
	"parley/service"
)

// How long impressions are gathered before they are written, and how long the write may take. The list of rules reads each write of 30 days.
const (
	impressionsEvery  = 5 * time.Minute
	impressionsWithin = 2 * time.Second
)

// impressions has how often proactive messages were shown since the last write. Its size is bounded by the configuration.
type impressions struct {
	sync.Mutex
	counts map[impressionKey]uint64
	timer  *time.Timer // nil: nothing has been counted
}

type impressionKey struct{ rule, queue id.ID }

// ProactiveMessages returns the messages of rules for a visitor of a page. Conditions see the address as they do in a conversation. There
// are none for an address or a language that could not start a conversation.
func (svc *Service) ProactiveMessages(inbox *centre.Inbox, page, language string) []centre.ProactiveMessage {
	var r service.Reader
	page = r.LimitText("page", page, 2000)
	language = r.Language("language", language)
	if r.Err != nil {
		return nil
	}
	c := svc.Backend.Config()
	open := c.Hours(id.FromBytes(inbox.Queue), zone.OrUTC).OpenAt(svc.Now())
	return c.ProactiveMessages(centre.Visit{Inbox: inbox, Page: service.WithoutSecrets(page), Language: language, Open: open})
}

// CountImpression notes in memory that the message of a rule was shown. It ignores a rule that the inbox cannot show.
func (svc *Service) CountImpression(inbox *centre.Inbox, rule id.ID) {
	if r := svc.Backend.Config().ProactiveRules().Rule(rule); r == nil || !r.MayMatchIn(id.FromBytes(inbox.Id)) {
		return
	}
	m := &svc.impressions
	m.Lock()
	defer m.Unlock()
	if m.timer == nil {
		m.counts, m.timer = map[impressionKey]uint64{}, time.AfterFunc(impressionsEvery, func() { svc.FlushImpressions(context.Background()) })
	}
	m.counts[impressionKey{rule, id.FromBytes(inbox.Queue)}]++
}

// FlushImpressions writes what was counted and waits for it. A failed write is not repeated, because it may have been stored.
func (svc *Service) FlushImpressions(ctx context.Context) {
	m := &svc.impressions
	m.Lock()
	counts := m.counts
	if m.timer != nil {
		m.timer.Stop()
	}
	m.counts, m.timer = nil, nil
	m.Unlock()
	if len(counts) == 0 {
		return
	}
	all := &art.Impressions{}
	for key, n := range counts {
		all.Counts = append(all.Counts, &art.Impression{Rule: key.rule.Bytes(), Queue: key.queue.Bytes(), Count: n})
	}
	ctx, cancel := context.WithTimeout(ctx, impressionsWithin)
	defer cancel()
	if _, err := service.AskArticles(ctx, svc.Backend, &art.Command{Body: &art.Command_CountImpressions{CountImpressions: all}}); err != nil {
		svc.Logger.Warn("the counts of shown proactive messages may be lost", "err", err)
	}
}
