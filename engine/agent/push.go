package agent

import (
	"bytes"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/entity"
	"parley/engine/msg/agt"
)

// Limits of a push subscription. They are higher than what browsers and push services use.
const (
	maxEndpoint = 1000 // bytes
	maxSite     = 300  // bytes
	pointLen    = 65   // uncompressed point of P-256
	authLen     = 16
)

var since = entity.SinceOf(&agt.Event{}, map[protoreflect.Name]uint32{"push_subscribed": 2, "push_unsubscribed": 2,
	"mentioned": 3, "mention_read": 3, "deed_noted": 3, "wrap_up_ended": wrapUpsSince, "second_factor_set": 4, "code_used": 4,
	"notice_ended": noticesEndSince})

// subscribePush stores the push subscription of the browser of a signed-in session. A page may repeat the command whenever it is
// opened; an unchanged subscription has no effect.
func (m *Machine) subscribePush(c *agt.SubscribePush, env *entity.Env) (entity.Outcome, error) {
	s := c.Subscription
	switch {
	case env.ClusterVersion < 2:
		return entity.Outcome{}, entity.ErrClusterVersion
	case !validPush(s):
		return entity.Outcome{}, entity.ErrInvalid
	case m.deactivated(env):
		return entity.Outcome{}, ErrDeactivated
	case !m.signedIn(s.TokenHash, env):
		return entity.Outcome{}, entity.ErrForbidden
	}
	o := m.begin(env)
	if !proto.Equal(s, m.push[string(s.TokenHash)]) {
		o.event(&agt.Event{Body: &agt.Event_PushSubscribed{PushSubscribed: &agt.PushSubscribed{Subscription: s}}})
	}
	return o.Outcome, nil
}

func validPush(s *agt.PushSubscription) bool {
	return s != nil && len(s.TokenHash) == hashLen && len(s.P256Dh) == pointLen && len(s.Auth) == authLen &&
		s.Endpoint != "" && len(s.Endpoint) <= maxEndpoint && len(s.Site) <= maxSite && (s.Offers || s.Messages)
}

func (m *Machine) unsubscribePush(c *agt.UnsubscribePush) (entity.Outcome, error) {
	o := m.begin(nil)
	if s := m.push[string(c.TokenHash)]; s != nil && (c.Endpoint == "" || c.Endpoint == s.Endpoint) {
		o.event(&agt.Event{Body: &agt.Event_PushUnsubscribed{PushUnsubscribed: &agt.PushUnsubscribed{TokenHash: c.TokenHash}}})
	}
	return o.Outcome, nil
}

// pushSubscribed stores a subscription and removes earlier ones of the same browser, which would otherwise show each notification
// twice.
func (m *Machine) pushSubscribed(s *agt.PushSubscription) {
	for _, k := range sortedKeys(m.push) {
		if m.push[k].Endpoint == s.Endpoint && !bytes.Equal(m.push[k].TokenHash, s.TokenHash) {
			m.dropPush(k)
		}
	}
	m.push[string(s.TokenHash)] = s
	m.touch(rowPush, s.TokenHash)
}

// IsPush reports whether a row is a push subscription and not a session. Both are read when a shard is opened.
func IsPush(rest []byte) bool { return len(rest) == 1+hashLen && rest[0] == rowPush }

func (m *Machine) dropPush(token string) {
	if m.push[token] == nil {
		return
	}
	delete(m.push, token)
	m.touch(rowPush, []byte(token))
}
