package wire

import (
	"encoding/hex"
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// Public returns an event for customers. It returns false if customers may not see the event, which depends only on whether
// it has a public number. A public event that was erased, or whose kind is unknown, becomes "other" and keeps its number.
func Public(s *Scope, e *event.Event) (protocol.PublicEvent, bool) {
	if e.Pub == 0 {
		return protocol.PublicEvent{}, false
	}
	ev, body := publicBody(s, e)
	body = Project(centre.CustomerReader, s.Config, body)
	return protocol.PublicEvent{Ev: ev, Conv: id.Format(id.Conversation, s.Conv), Seq: e.Pub, At: e.At.UnixMilli(), Body: body}, true
}

func publicBody(s *Scope, e *event.Event) (string, protocol.PublicBody) {
	body, _ := e.Body.(*conv.Event)
	if body.GetPosted().GetNote() { // a note never has a public number; this is a further safeguard
		return "other", protocol.PublicNothing{}
	}
	return customerEvent(s, e, body)
}

func publicMessage(s *Scope, e *event.Event, b *conv.Posted) protocol.PublicMessage {
	m := message(s, e, b)
	if e.By.IsAutomatic() { // the name of a rule is internal
		m.From = protocol.Who{Kind: "system", Name: s.publicName()}
	}
	return m
}

func publicAssigned(s *Scope, b *conv.Assigned) protocol.PublicAssigned {
	return protocol.PublicAssigned{Agent: s.agent(b.Agent), How: publicHow(b.How)}
}

func publicBotAssigned(s *Scope, b *conv.BotAssigned) protocol.PublicBot {
	return protocol.PublicBot{Bot: botNamed(b.Bot, s.Config)}
}

func publicHandedOver(s *Scope, b *conv.HandedOver) protocol.PublicBot {
	return protocol.PublicBot{Bot: botNamed(b.Bot, s.Config)}
}

func publicResolved(s *Scope, e *event.Event, b *conv.Resolved) protocol.PublicResolved {
	body := protocol.PublicResolved{
		By: closeReasons.at(b.By), Survey: b.Survey, CloseAt: b.CloseAt,
		Program: Author(s, e.By).Program, Unmerged: b.Unmerged,
	}
	if e.By.IsRule() {
		body.Program = &protocol.Named{Name: s.publicName()}
	}
	if e.By.Kind == event.Actor_AGENT {
		body.AgentID = id.Format(id.Agent, e.By.ID)
	}
	return body
}

func publicReopened(b *conv.Reopened) protocol.PublicReopened {
	return protocol.PublicReopened{ByCustomer: b.ByCustomer}
}

func publicClosed(e *event.Event, b *conv.Closed) protocol.PublicClosed {
	return protocol.PublicClosed{
		Reason: closeReason(e, b), Survey: b.Survey, ByEmail: b.ByEmail,
		ContinuesIn: conversationID(b.ContinuesIn),
	}
}

func publicRated(b *conv.Rated) protocol.PublicRated {
	return protocol.PublicRated{Score: scores.at(b.Score), Comment: b.Comment}
}

func publicJoined(s *Scope, b *conv.Joined) protocol.PublicJoined {
	return protocol.PublicJoined{Agent: s.agent(b.Agent)}
}

func publicKindSet(b *conv.KindSet) protocol.PublicKindSet {
	return protocol.PublicKindSet{Kind: kinds.at(b.Kind), Subject: b.Subject}
}

func publicLeft(s *Scope, b *conv.Left) protocol.PublicLeft {
	return protocol.PublicLeft{Agent: s.agent(b.Agent)}
}

func publicMessageDeleted(b *conv.MessageRef) protocol.PublicDeleted {
	return protocol.PublicDeleted{Seq: b.Pub}
}

func publicMessageRedacted(b *conv.Redaction) protocol.PublicRedacted { return redacted(b, true) }

var (
	mailKinds = map[conv.MailKind]string{
		conv.MailKind_MAIL_KIND_UNSET: "returned", conv.MailKind_UNREAD: "unread", conv.MailKind_TRANSCRIPT: "transcript",
		conv.MailKind_SIDE: "side", conv.MailKind_RATING: "rating", conv.MailKind_CODE: "code",
	}
	mailStates = map[conv.MailState]string{
		conv.MailState_MAIL_REQUESTED: "requested", conv.MailState_MAIL_SENT: "sent", conv.MailState_MAIL_FAILED: "failed", conv.MailState_MAIL_NEEDLESS: "needless",
		conv.MailState_MAIL_DELAYED: "delayed",
	}
)

func publicMail(m *conv.Mail) protocol.PublicMail {
	return protocol.PublicMail{Kind: mailKinds[m.Kind], State: mailStates[m.State], Why: m.Why}
}

// closeReason returns the reason that is shown to customers. If a waiting customer ends the conversation, it is recorded as
// abandoned, but the customer is not told so.
func closeReason(e *event.Event, b *conv.Closed) string {
	if b.Reason == conv.CloseReason_ABANDONED && e.By.IsCustomer() {
		return closeReasons.at(conv.CloseReason_BY_CUSTOMER)
	}
	return closeReasons.at(b.Reason)
}

func publicUnassigned(b *conv.Unassigned) protocol.PublicUnassigned {
	return protocol.PublicUnassigned{Transferred: b.Why == conv.OfferEnd_OFFER_END_UNSET}
}

func publicStarted(s *Scope, b *conv.Started) protocol.PublicStarted {
	return protocol.PublicStarted{
		Number: b.Number, Queue: s.queue(b.Queue), Name: b.Name, Greeting: b.Greeting,
		Previous: id.Format(id.Conversation, id.FromBytes(b.Previous)), Proactive: b.Proactive, ProactiveAgent: s.agentOrNone(b.ProactiveAgent), AskEmail: b.AskEmail,
	}
}

func message(s *Scope, e *event.Event, b *conv.Posted) protocol.PublicMessage {
	m := protocol.PublicMessage{From: Author(s, e.By), Key: protocol.FormatKey(e.Key), Deleted: slices.Contains(s.View.GetDeleted(), e.Seq)}
	if e.By == event.System && b.Kind() != conv.SideMessage && b.Kind() != conv.Reference {
		m.From.Name = s.publicName()
	}
	if !m.Deleted {
		m.Files, m.Article = files(b.Attachments), articleCard(b.Article)
	}
	if !m.Deleted || s.Original {
		m.Text, m.Choices, m.Value = b.Text, choices(b.Choices), b.Value
	}
	return m
}

// Author returns the person, the program, the bot or the rule that caused an event.
func Author(s *Scope, w event.Author) protocol.Who {
	switch w.Kind {
	case event.Actor_CUSTOMER:
		return protocol.Who{Kind: "customer", ID: id.Format(id.Contact, w.ID), Name: s.Customer}
	case event.Actor_AGENT:
		return protocol.Who{Kind: "agent", ID: id.Format(id.Agent, w.ID), Name: s.agentName(w.ID)}
	case event.Actor_PROGRAM:
		program := protocol.Named{ID: id.Format(id.APIKey, w.ID), Name: s.Config.APIKeys[w.ID].GetName()}
		return protocol.Who{Kind: "system", ID: program.ID, Name: program.Name, Program: &program}
	case event.Actor_BOT:
		return protocol.Who{Kind: "bot", ID: id.Format(id.Bot, w.ID), Name: s.Config.Integrations[w.ID].GetName()}
	case event.Actor_RULE:
		rule := ruleNamed(w.ID, s.Config)
		return protocol.Who{Kind: "system", ID: rule.ID, Name: rule.Name, Rule: &rule}
	case event.Actor_ENTITY: // a start by the contact's entity, carried out by the conversation, is the customer's own message
		return protocol.Who{Kind: "customer", ID: id.Format(id.Contact, s.Contact), Name: s.Customer}
	default:
		return protocol.Who{Kind: "system"}
	}
}

func articleCard(c *conv.ArticleCard) *protocol.ArticleCard {
	if c == nil {
		return nil
	}
	name := id.Format(id.Articles, id.FromBytes(c.Id))
	return &protocol.ArticleCard{Article: name, Title: c.Title, URL: c.Url}
}

func files(as []*conv.Attachment) []protocol.File {
	var out []protocol.File
	for _, a := range as {
		out = append(out, protocol.File{Hash: hex.EncodeToString(a.Hash), Name: a.Name, Size: a.Size, Type: a.Type, Width: a.Width, Height: a.Height})
	}
	return out
}

func choices(all []*conv.Choice) []protocol.Choice {
	var out []protocol.Choice
	for _, c := range all {
		out = append(out, protocol.Choice{Label: c.Label, Value: c.Value})
	}
	return out
}
