package live

import (
	"bytes"
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// A group is the query of a list for all viewers with the same scope. Viewers also see the conversations in which they
// took part elsewhere, so each one begins with an own query, and joins the group when a read has found none of these.
// A change of such a conversation gives the viewer an own query again.

func (q *query) isGroup() bool { return q.key.access != accessKey{} }

// mayGroup reports whether the query selects by nothing but the viewer's scope, and others are likely to send it too.
func (q *query) mayGroup() bool {
	b, isList := q.body.(*protocol.List)
	if !isList || q.onlyRemovals || namesViewer(q.request, b) {
		return false
	}
	if q.maxAge > 0 || b.Team != "" { // a member's own conversation can begin to match without a change of it
		return false
	}
	return !b.Deleted && b.Contact == "" && b.Owner == "" && b.ReturnsTo == ""
}

// isPersonal reports whether a read may have found something that its viewer's scope lacks in a version of the
// configuration. Another node may be ahead of the gateway, or behind it.
func isPersonal(read *backend.ReadSet, configVersion uint64) bool {
	return len(read.Entities) > 0 || slices.ContainsFunc(read.Answers, func(answer event.Message) bool {
		page, _ := answer.(*listing.Page)
		return page.GetWithinScopeAt() != configVersion
	})
}

// joinGroup moves the subscriptions of a viewer's own query, which has just been read, to a group.
func (q *query) joinGroup(access accessKey) {
	r := q.registry
	key := q.key
	key.viewer, key.access = id.ID{}, access
	for s := range q.subscriptions {
		s.notBefore = q.notBefore.Add(-q.ownPause)
	}
	group := r.mu.queries[key]
	if group == nil {
		delete(r.mu.queries, q.key)
		q.key, r.mu.queries[key] = key, q
		return
	}
	if group.cancel != nil || group.failures > 0 {
		return // its next result may be older or less complete, so the next read tries again
	}
	isSame := bytes.Equal(group.result.json, q.result.json)
	for s := range q.subscriptions {
		s.moveTo(group)
		if isSame {
			s.base = nil
		}
	}
	if !isSame {
		group.outdate(r.env.Now())
	}
}

// splitGroups takes those viewers out of their groups whom the changes of a topic may give a conversation outside of
// their scope. It returns the time at which the next read may begin. The lock must be held.
func (r *Registry) splitGroups(t topic, changes []*listing.Change, at time.Time) time.Time {
	switch t.kind {
	case anyGap:
		for _, clients := range r.mu.clients {
			for c := range clients {
				at = c.leaveGroups(at, func(*query) bool { return true })
			}
		}
	case ofOwner, ofParticipant:
		for c := range r.mu.clients[t.id] {
			at = c.leaveGroups(at, func(group *query) bool { return c.mayAdd(group.dependencies.list, changes) })
		}
	}
	return at
}

// leaveGroups gives the client's subscriptions in some groups an own query, whose reads begin at a time or after
// their pause. It returns the time for the next one.
func (c *Client) leaveGroups(at time.Time, leaves func(group *query) bool) time.Time {
	for _, s := range c.subscriptions {
		if s.query != nil && s.query.isGroup() && leaves(s.query) {
			s.join(slices.MaxFunc([]time.Time{at, s.notBefore}, time.Time.Compare))
			at = at.Add(staggerBy)
		}
	}
	return at
}

// mayAdd reports whether a list may select one of the client's changed conversations that is in none of its queues.
// list is nil if it is unknown.
func (c *Client) mayAdd(list *listing.Query, changes []*listing.Change) bool {
	return slices.ContainsFunc(changes, func(change *listing.Change) bool {
		if list != nil && !maySelect(list, change) {
			return false
		}
		if len(change.Queues) == 0 {
			return true
		}
		queue := topic{kind: ofQueue, id: id.FromBytes(change.Queues[0])} // the others only may serve it
		return !slices.Contains(c.caller.scope().topics, queue)
	})
}
