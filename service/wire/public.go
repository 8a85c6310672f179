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
	m, _ := e.Body.(*conv.Event)
	switch b := m.GetBody().(type) {
	case *conv.Event_Started:
		return "started", started(s, b.Started)
	case *conv.Event_Posted:
		if b.Posted.Note { // a note never has a public number; this is an additional safeguard
			return "other", protocol.PublicNothing{}
		}
		m := message(s, e, b.Posted)
		if e.By.IsAutomatic() { // the name of a rule is internal
			m.From = protocol.Who{Kind: "system", Name: s.publicName()}
		}
		return "message", m
	case *conv.Event_Assigned:
		return "assigned", protocol.PublicAssigned{Agent: s.agent(b.Assigned.Agent), How: publicHow(b.Assigned.How)}
	case *conv.Event_Unassigned:
		return "unassigned", unassigned(b.Unassigned)
	case *conv.Event_BotAssigned:
		return "bot_assigned", protocol.PublicBot{Bot: botNamed(b.BotAssigned.Bot, s.Config)}
	case *conv.Event_HandedOver:
		return "handed_over", protocol.PublicBot{Bot: botNamed(b.HandedOver.Bot, s.Config)}
	case *conv.Event_Resolved:
		r := b.Resolved
		body := protocol.PublicResolved{By: closeReasons.at(r.By), Survey: r.Survey, CloseAt: r.CloseAt, Program: Author(s, e.By).Program}
		body.Unmerged = r.Unmerged
		if e.By.IsRule() {
			body.Program = &protocol.Named{Name: s.publicName()}
		}
		return "resolved", body
	case *conv.Event_Reopened:
		return "reopened", protocol.PublicReopened{ByCustomer: b.Reopened.ByCustomer}
	case *conv.Event_Closed:
		return "closed", protocol.PublicClosed{
			Reason:      closeReason(e, b.Closed),
			Survey:      b.Closed.Survey,
			ContinuesIn: id.Format(id.Conversation, id.FromBytes(b.Closed.ContinuesIn)),
			ByEmail:     b.Closed.ByEmail,
		}
	case *conv.Event_Rated:
		return "rated", protocol.PublicRated{Score: scores.at(b.Rated.Score), Comment: b.Rated.Comment}
	case *conv.Event_Joined:
		return "joined", protocol.PublicJoined{Agent: s.agent(b.Joined.Agent)}
	case *conv.Event_KindSet:
		return "kind_set", protocol.PublicKindSet{Kind: kinds.at(b.KindSet.Kind), Subject: b.KindSet.Subject}
	case *conv.Event_Left:
		return "left", protocol.PublicLeft{Agent: s.agent(b.Left.Agent)}
	case *conv.Event_Mail:
		return "mail", mail(b.Mail)
	case *conv.Event_MessageDeleted:
		return "message_deleted", protocol.PublicDeleted{Seq: b.MessageDeleted.Pub}
	case *conv.Event_MessageRedacted:
		return "message_redacted", redacted(b.MessageRedacted, true)
	default:
		return "other", protocol.PublicNothing{}
	}
}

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

func mail(m *conv.Mail) protocol.PublicMail {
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

func unassigned(b *conv.Unassigned) protocol.PublicUnassigned {
	return protocol.PublicUnassigned{Transferred: b.Why == conv.OfferEnd_OFFER_END_UNSET}
}

func started(s *Scope, b *conv.Started) protocol.PublicStarted {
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
