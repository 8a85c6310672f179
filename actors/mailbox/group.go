package mailbox

import (
	"sync/atomic"
	"time"

	"parley/internal/dispatch"
)

// Group has the settings that mailboxes share, and counts the messages that wait in them.
type Group struct {
	dispatcher *dispatch.Pool
	limit      int
	waiting    atomic.Int32
}

// NewGroup returns a group without mailboxes. limit is passed to the Bound method of messages.
func NewGroup(d *dispatch.Pool, limit int) *Group { return &Group{dispatcher: d, limit: limit} }

// New returns the mailbox of one actor.
func (g *Group) New() *Mailbox { return &Mailbox{group: g} }

// Waiting returns the number of user messages in the group's mailboxes, including deferred ones.
func (g *Group) Waiting() int { return int(g.waiting.Load()) }

// SetDeferred records how many messages the actor has received and cannot handle yet. Only the actor may call it.
// since is the time from which the first one has waited, in Unix milliseconds, or 0 if that is not known.
func (m *Mailbox) SetDeferred(messages int, since int64) {
	before := m.deferred.Load()
	if messages == 0 && before == 0 {
		return
	}
	m.group.waiting.Add(int32(messages) - before)
	m.deferred.Store(int32(messages))
	m.deferredSince.Store(uint32(since))
}

// Dated is a message that knows since when it has waited, in Unix milliseconds; 0 = not known.
type Dated interface {
	WaitingSince() int64
}

// Backlog returns the number of user messages, including deferred ones, and how long the first dated one has waited.
// now is in Unix milliseconds.
func (m *Mailbox) Backlog(now int64) (messages int, wait time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	since := m.deferredSince.Load()
	for _, message := range m.mu.user.Items() {
		if since != 0 {
			break
		}
		if dated, ok := message.(Dated); ok {
			since = uint32(dated.WaitingSince())
		}
	}
	if since != 0 {
		wait = time.Duration(max(0, int32(uint32(now)-since))) * time.Millisecond
	}
	return m.mu.user.Len() + int(m.deferred.Load()), wait
}
