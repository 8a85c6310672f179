package wire

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// ArchiveNames finds the objects that archived conversations name.
type ArchiveNames struct {
	config         *centre.Config
	clusterVersion uint32
	ids            map[archiveName]id.ID
}

type archiveName struct {
	kind id.Kind
	name string // as spelling.Login returns it
}

// NewArchiveNames indexes a configuration.
func NewArchiveNames(c *centre.Config, clusterVersion uint32) *ArchiveNames {
	n := &ArchiveNames{config: c, clusterVersion: clusterVersion, ids: map[archiveName]id.ID{}}
	addNames(n, id.Inbox, c.Inboxes)
	addNames(n, id.Queue, c.Queues)
	addNames(n, id.Label, c.Labels)
	addNames(n, id.Team, c.Teams)
	for _, b := range c.IntegrationsOf(id.Bot) {
		n.ids[archiveName{id.Bot, spelling.Login(b.Name)}] = id.FromBytes(b.Id)
	}
	return n
}

// addNames gives a name that several objects have to the one with the lowest id, so that all nodes choose the same.
func addNames[O interface{ GetName() string }](n *ArchiveNames, k id.Kind, all map[id.ID]O) {
	for i, o := range all {
		key := archiveName{k, spelling.Login(o.GetName())}
		if other, taken := n.ids[key]; !taken || i.String() < other.String() {
			n.ids[key] = i
		}
	}
}

// Find returns the object with a name or the agent with a login, or zero.
func (n *ArchiveNames) Find(k id.Kind, name string) id.ID {
	if k == id.Agent {
		return id.FromBytes(n.config.ByLogin(name).GetId())
	}
	return n.ids[archiveName{k, spelling.Login(name)}]
}

// Revision returns the number under which a revision is stored. It is never zero.
func Revision(text string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(text))
	return max(1, h.Sum64())
}

// Unarchived is an archived conversation as commands.
type Unarchived struct {
	Conversation *conv.Import // with an entry for each event, but without attachments
	LeftOut      []string     // details that parley cannot store, as sentences
}

// Read converts an archived conversation of a customer whose record is known. The error names the first field that is wrong.
func (n *ArchiveNames) Read(a *protocol.ArchivedConversation, customer id.ID, card *ctc.Import) (*Unarchived, error) {
	r := &archiveReader{ArchiveNames: n, inbox: n.Find(id.Inbox, a.Inbox)}
	s := &conv.Started{
		Contact: customer.Bytes(), Name: card.Name, Email: card.Email, Inbox: r.required(id.Inbox, a.Inbox), Queue: r.required(id.Queue, a.Queue),
		Kind: archivedWord(r, "kind", kinds, a.Kind), Style: archivedWord(r, "style", archivedStyles, cmp.Or(a.Style, "messaging")),
		Subject: r.text("subject", a.Subject, 200), Topic: a.Topic, Page: r.text("page", a.Page, 2000),
		Language: r.text("language", a.Language, 35), Consent: a.Consent, Verified: a.Verified,
	}
	inbox := n.config.Inbox(r.inbox) // its own texts are not masked
	if !slices.ContainsFunc(inbox.GetTopics(), func(t *centre.Topic) bool { return t.Name == a.Topic }) {
		s.Topic = r.text("topic", a.Topic, 100)
	}
	if a.Consent != inbox.GetConsent() {
		s.Consent = r.text("consent", a.Consent, 2000)
	}
	if a.Priority != "" {
		s.Priority = archivedWord(r, "priority", priorities, a.Priority)
	}
	if a.Origin != "" && r.supportsSince(identity.EnteredSince, "the origins of tickets") {
		s.ImportedOrigin = archivedWord(r, "origin", ticketOrigins, a.Origin)
	}
	if a.Channel != "" {
		if s.Channel = channel.Of(a.Channel).ID; channel.Name(s.Channel) != a.Channel {
			r.fail("channel", a.Channel)
		}
	}
	c := &conv.Import{Started: s, StartedAt: a.StartedAt}
	for i := range a.Events {
		e := &a.Events[i]
		if r.leavesOut(e) {
			continue
		}
		c.Events = append(c.Events, &conv.PastEvent{At: e.At, Position: e.Position(), By: r.author(e), Event: r.event(e, s)})
	}
	if !a.More {
		c.End = &conv.ImportEnd{
			Revision: Revision(a.Revision), EndedAt: a.EndedAt, Agent: r.optional(id.Agent, a.Agent),
			Labels: r.labels(a.Labels), Attributes: r.values(centre.Subject_CONVERSATION, a.Attributes),
		}
		if (a.Snoozed || a.SnoozedUntil != 0 || a.Muted || len(a.Skills) > 0) && r.supports("snoozes, mutes and skills") {
			c.End.Snoozed, c.End.SnoozedUntil, c.End.Muted, c.End.Skills = a.Snoozed || a.SnoozedUntil != 0, a.SnoozedUntil, a.Muted, r.skills(a)
		}
		if a.Rating != nil {
			c.End.Rated = r.rating(a.Rating.Score, a.Rating.Comment)
		}
	}
	return &Unarchived{Conversation: c, LeftOut: r.leftOut}, r.err
}

// archiveReader reads one conversation and keeps the first error.
type archiveReader struct {
	*ArchiveNames
	inbox   id.ID
	err     error
	leftOut []string
}

func (r *archiveReader) fail(field, value string) {
	r.err = cmp.Or(r.err, fmt.Errorf("unknown %s %.60q", field, value))
}

func (r *archiveReader) leaveOut(format string, args ...any) {
	r.leftOut = append(r.leftOut, fmt.Sprintf(format, args...))
}

// supports reports whether all nodes know what the imports of cluster version 5 have added. Otherwise it reports that as left out.
func (r *archiveReader) supports(what string) bool {
	return r.supportsSince(contact.IdentifiedSince, what)
}

func (r *archiveReader) supportsSince(version uint32, what string) bool {
	if r.clusterVersion < version {
		r.leaveOut("%s are left out, because they need cluster version %d", what, version)
	}
	return r.clusterVersion >= version
}

func archivedWord[E ~int32](r *archiveReader, field string, all words[E], word string) E {
	e, ok := all.parse(word)
	if !ok {
		r.fail(field, word)
	}
	return e
}

func (r *archiveReader) required(k id.Kind, name string) []byte {
	i := r.Find(k, name)
	if i.IsZero() {
		r.fail(k.String(), name)
	}
	return i.Bytes()
}

func (r *archiveReader) optional(k id.Kind, name string) []byte {
	if name == "" {
		return nil
	}
	return r.required(k, name)
}

// unknownBot stands for the bots that the centre does not have, so that their conversations do not count for agents.
var unknownBot = id.ID([]byte("bot of an import"))

func (r *archiveReader) bot(name string) []byte {
	return cmp.Or(r.Find(id.Bot, name), unknownBot).Bytes()
}

// text masks before it shortens, because a part of a card number would not be recognised.
func (r *archiveReader) text(field, text string, limit int) string {
	return r.clip(field, r.config.Masker(r.inbox).Mask(text), limit)
}

func (r *archiveReader) clip(field, text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	r.leaveOut("the %s is shortened to %d characters", field, limit)
	return string([]rune(text)[:limit])
}

// skills leaves out those for which an open conversation would wait for ever.
func (r *archiveReader) skills(a *protocol.ArchivedConversation) (all []*centre.Requirement) {
	for _, s := range a.Skills {
		one := ReadRequirements([]protocol.Requirement{s})
		if len(all) == centre.MaxRequirements || !centre.ValidRequirements(one) || a.EndedAt == 0 && s.Until == 0 && r.config.UnknownSkill(one, nil) != "" {
			r.leaveOut("the skill %.60q is left out, because it is not valid or no agent has it", s.Name)
			continue
		}
		one[0].Until = s.Until
		all = append(all, one...)
	}
	return all
}

// labels also takes archived labels, as values takes archived attributes and former choices: history has them.
func (r *archiveReader) labels(names []string) [][]byte {
	var all []id.ID
	for _, name := range names {
		if l := r.Find(id.Label, name); l.IsZero() || len(all) == centre.MaxLabels {
			r.leaveOut("the label %.60q is left out, because it is unknown or there are more than %d", name, centre.MaxLabels)
		} else if !slices.Contains(all, l) {
			all = append(all, l)
		}
	}
	return id.ListBytes(all)
}

func (r *archiveReader) values(of centre.Subject, from protocol.Values) (all []*centre.Value) {
	for _, key := range slices.Sorted(maps.Keys(from)) {
		a, v := r.config.Attribute(key), ReadValue(key, from[key])
		if v != nil {
			v = centre.Masked(r.config, r.inbox, v)
		}
		if a.GetType() == centre.AttributeType_CHOICE {
			a = &centre.Attribute{Subject: a.Subject, Type: centre.AttributeType_TEXT}
		}
		if a == nil || v == nil || a.Subject != of || !a.Allows(v) {
			r.leaveOut("the attribute %.60q is left out, because it is unknown or its value does not fit", key)
			continue
		}
		all = append(all, v)
	}
	return all
}

func (r *archiveReader) rating(score, comment string) *conv.Rated {
	return &conv.Rated{Score: archivedWord(r, "score", scores, score), Comment: r.text("rating's comment", comment, 2000)}
}

func (r *archiveReader) author(e *protocol.ArchivedEvent) *event.Actor {
	switch e.By {
	case "customer", "third_party":
		return &event.Actor{Kind: event.Actor_CUSTOMER}
	case "agent":
		return &event.Actor{Kind: event.Actor_AGENT, Id: r.required(id.Agent, e.Author)}
	case "bot":
		return &event.Actor{Kind: event.Actor_BOT, Id: r.bot(e.Author)}
	case "system":
	default:
		r.fail("by", e.By)
	}
	return &event.Actor{Kind: event.Actor_SYSTEM}
}

// pastReservation is in imported assignments. No agent has it, but reports count only assignments with a reservation.
var pastReservation = []byte("past reservation")

var parkedStatuses = words[conv.Status]{conv.Status_PENDING: "pending", conv.Status_ON_HOLD: "on_hold", conv.Status_SNOOZED: "snoozed"}

func (r *archiveReader) queued(e *protocol.ArchivedEvent, s *conv.Started) *conv.Queued {
	rank := &conv.Rank{SinceMs: e.At, Priority: s.Priority}
	queue := r.required(id.Queue, e.Queue)
	return &conv.Queued{Queue: queue, Rank: rank, Assigning: e.Value == "assigning"}
}

func (r *archiveReader) assigned(e *protocol.ArchivedEvent) *conv.Assigned {
	a := &conv.Assigned{Agent: r.required(id.Agent, e.Agent), How: conv.How_ACCEPTED}
	a.Queue = r.optional(id.Queue, e.Queue)
	if e.Value != "inactive" {
		a.R = pastReservation
	}
	return a
}

func (r *archiveReader) unassigned(e *protocol.ArchivedEvent) *conv.Unassigned {
	u := &conv.Unassigned{Agent: r.optional(id.Agent, e.Agent)}
	if e.Value == "agent_gone" {
		u.Why = conv.OfferEnd_AGENT_GONE
	}
	return u
}

func (r *archiveReader) transferred(e *protocol.ArchivedEvent) *conv.Transferred {
	return &conv.Transferred{Queue: r.required(id.Queue, e.Queue)}
}

func (r *archiveReader) botAssigned(e *protocol.ArchivedEvent) *conv.BotAssigned {
	return &conv.BotAssigned{Bot: r.bot(e.Bot), Returned: e.Value == "returned"}
}

func (r *archiveReader) handedOver(e *protocol.ArchivedEvent) *conv.HandedOver {
	return &conv.HandedOver{Bot: r.bot(e.Bot), Why: archivedWord(r, "reason", handovers, e.Value)}
}

func (r *archiveReader) kindSet(e *protocol.ArchivedEvent, s *conv.Started) *conv.KindSet {
	kind := archivedWord(r, "kind", kinds, e.Value)
	return &conv.KindSet{Kind: kind, Subject: s.Subject, Style: s.Style}
}

func (r *archiveReader) statusSet(e *protocol.ArchivedEvent) *conv.StatusSet {
	return &conv.StatusSet{Status: archivedWord(r, "status", parkedStatuses, e.Value)}
}

func (r *archiveReader) resolved(e *protocol.ArchivedEvent) *conv.Resolved {
	by := archivedWord(r, "reason", closeReasons, e.Value)
	resolved := &conv.Resolved{By: by, Survey: e.Survey}
	if e.UndoMS > 0 && r.supportsSince(conversation.UndoTimeSince, "the times for undoing resolutions") {
		resolved.UndoMs, resolved.Restored = e.UndoMS, e.Restored
	}
	return resolved
}

func (r *archiveReader) reopened(e *protocol.ArchivedEvent) *conv.Reopened {
	return &conv.Reopened{
		ByCustomer: e.Value == "customer",
		SideReply:  e.Value == "side_reply" && r.clusterVersion >= conversation.SidesSince,
		Unmerged:   e.Value == "unmerged" && r.supportsMerges(),
	}
}

func (r *archiveReader) closed(e *protocol.ArchivedEvent) *conv.Closed {
	if e.Value == "merged" && !r.supportsMerges() {
		return &conv.Closed{Reason: conv.CloseReason_BY_AGENT}
	}
	return &conv.Closed{Reason: archivedWord(r, "reason", closeReasons, e.Value)}
}

func (r *archiveReader) rated(e *protocol.ArchivedEvent) *conv.Rated {
	return r.rating(e.Value, e.Text)
}

func (r *archiveReader) posted(e *protocol.ArchivedEvent) *conv.Posted {
	p := &conv.Posted{Text: e.Text, Quoted: e.Quoted, Note: e.Type == "note", OriginalText: e.OriginalText, Via: e.Via, Doubt: e.Doubt}
	if channel.Of(e.Via).Via != e.Via {
		r.fail("via", e.Via)
	}
	if e.Doubt != "" && e.Doubt != conv.DoubtForged && e.Doubt != conv.DoubtOtherSender {
		r.fail("doubt", e.Doubt)
	}
	p.Failed = e.Failed && r.supports("the marks of failed replies")
	if e.MergedFrom != "" && r.supportsMerges() {
		p.MergedFrom = &conv.MergedFrom{}
		if source, err := id.Parse(id.Conversation, e.MergedFrom); err == nil {
			p.MergedFrom.Path = [][]byte{source.Bytes()}
		}
	}
	if len(e.Additions) > 0 && r.supports("the marks of what a channel has added to messages") {
		p.Additions = r.additions(e)
	}
	if p.Note {
		p.To = r.optional(id.Agent, e.Agent)
	}
	if e.By == "third_party" {
		p.People = &conv.MailPeople{From: r.clip("author", e.Author, 254), InCopy: true}
	}
	r.readSide(p, e)
	if p.Side != nil && len(p.MergedFrom.GetPath()) > 0 {
		p.Side.MergedFrom = p.MergedFrom.Path[0]
	}
	return p
}

// additions is the inverse of the function additions.
func (r *archiveReader) additions(e *protocol.ArchivedEvent) (all []*conv.Addition) {
	for _, a := range e.Additions {
		kind := conv.Addition_Kind(conv.Addition_Kind_value[strings.ToUpper(a.Kind)])
		all = append(all, &conv.Addition{Kind: kind, Start: a.Start, Content: a.Start, End: a.End, Excerpt: a.Excerpt})
	}
	if !conv.ValidAdditions(e.Text, all) {
		r.fail("additions", e.Additions[0].Kind)
		return nil
	}
	text := []rune(e.Text)
	for i, a := range all {
		whole := strings.TrimRightFunc(string(text[a.Start:a.End]), unicode.IsSpace)
		a.Content += uint32(max(0, utf8.RuneCountInString(whole)-utf8.RuneCountInString(e.Additions[i].Text)))
	}
	return all
}
