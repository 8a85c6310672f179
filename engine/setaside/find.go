package setaside

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
)

// viewer is the sender of a command: a supervisor, or the cluster, which sees everything.
type viewer struct {
	who    event.Author
	config *centre.Config
}

func (v viewer) seesQueue(queue []byte) bool {
	return !v.who.IsStaff() || v.config.Sees(v.who.ID, id.FromBytes(queue))
}

func (v viewer) seesInbox(inbox []byte) bool {
	return v.seesQueue(v.config.Inbox(id.FromBytes(inbox)).GetQueue())
}

// sees reports whether the viewer may read an e-mail. One that answers a conversation may quote it, so the queue of that conversation decides.
// For another one it is the queue that its inbox had when it arrived, which entries of 0.6.0 do not record.
func (v viewer) sees(m *asd.Mail) bool {
	if len(m.Queue) > 0 {
		return v.seesQueue(m.Queue)
	}
	return v.seesInbox(m.Inbox)
}

// MaxFound is the most that a reply lists.
const MaxFound = 100

func (s *State) find(c *asd.Find, v viewer) (entity.Outcome, error) {
	if len(c.Id) > 0 {
		m := s.mails[id.FromBytes(c.Id)]
		if m == nil || !m.Removed && !v.sees(m) {
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
		return entity.Outcome{Reply: &asd.Reply{Mails: []*asd.Mail{m}}}, nil
	}
	query := strings.ToLower(c.Query)
	found := newestFirst(s.mails, func(m *asd.Mail) bool {
		return !m.Removed && (c.Before == 0 || m.Seq < c.Before) && (len(c.Inbox) == 0 || bytes.Equal(c.Inbox, m.Inbox)) &&
			(c.Reason == asd.Reason_REASON_UNSET || c.Reason == m.Reason) && (len(c.Contacts) == 0 || concerns(m, c.Contacts)) && v.sees(m) &&
			(query == "" || strings.Contains(strings.ToLower(m.Address+"\n"+m.Name+"\n"+m.Subject), query))
	})
	reply := &asd.Reply{Full: s.fullInboxes(v)}
	reply.Mails, reply.More = page(found, c.Limit)
	return entity.Outcome{Reply: reply}, nil
}

func (s *State) findSenders(c *asd.FindSenders, v viewer) entity.Outcome {
	found := newestFirst(s.senders, func(m *asd.Sender) bool { return (c.Before == 0 || m.Seq < c.Before) && v.seesInbox(m.Inbox) })
	reply := &asd.Reply{}
	reply.Senders, reply.More = page(found, c.Limit)
	return entity.Outcome{Reply: reply}
}

// fullInboxes returns those of the viewer's inboxes that receive e-mail and can set none aside.
func (s *State) fullInboxes(v viewer) (full [][]byte) {
	var all usage
	of := map[id.ID]usage{}
	for _, m := range s.mails {
		if inbox := id.FromBytes(m.Inbox); !m.Removed {
			all, of[inbox] = all.plus(m), of[inbox].plus(m)
		}
	}
	for inbox := range v.config.Inboxes {
		box := v.config.Mailboxes[inbox]
		receives := box.GetImap() != nil || box.GetPush() != nil
		if (of[inbox].reaches(maxInboxUsage) || receives && all.reaches(maxUsage)) && v.seesInbox(inbox.Bytes()) {
			full = append(full, inbox.Bytes())
		}
	}
	slices.SortFunc(full, bytes.Compare)
	return full
}

func newestFirst[T interface{ GetSeq() uint64 }](all map[id.ID]T, wanted func(T) bool) (found []T) {
	for _, m := range all {
		if wanted(m) {
			found = append(found, m)
		}
	}
	slices.SortFunc(found, func(a, b T) int { return cmp.Compare(b.GetSeq(), a.GetSeq()) })
	return found
}

func page[T any](all []T, limit uint32) (first []T, more bool) {
	n := min(len(all), int(min(cmp.Or(limit, MaxFound), MaxFound)))
	return all[:n], n < len(all)
}
