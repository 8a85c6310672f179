package search

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/contactmask"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// dialogue is a conversation as its log has it: its state, and the messages that are not deleted.
type dialogue struct {
	id       id.ID
	state    *conversation.State
	view     *conv.View
	joined   []id.ID // the readers who stay readers whatever happens next
	readers  []id.ID // agents who may read it because they took part, were mentioned or are asked
	agents   []id.ID // agents who had it or wrote in it
	mentions []id.ID // agents whom notes mention
	articles []id.ID // that agents have sent as cards
	messages []message
	lostText bool // a message was deleted, erased or redacted

	masked bool // it is read for a viewer from whom contact details are hidden
	// onMessage is called for each of messages. It may be nil.
	onMessage func(event.Event, *conv.Posted)
}

type message struct {
	seq   uint64
	at    int64
	text  string // as it is shown
	words string // what is found of the text: an agent who is mentioned is found by the present name
	files []string
	note  bool
}

// mention is how the text of a note contains an agent.
var mention = regexp.MustCompile(`@` + id.Agent.Prefix() + `_[0-9a-f]{32}`)

func newDialogue(c id.ID) *dialogue { return &dialogue{id: c, state: conversation.New()} }

// read reads a conversation from all its events. Errors: those of follow.
func read(c id.ID, events []journal.Event, config *centre.Config) (*dialogue, error) {
	d := newDialogue(c)
	return d, d.follow(events, config)
}

// follow reads the next events of a conversation. Events that cannot be decoded are ignored, and so is the text of erased ones. Errors: a panic of the
// rules, because of which the conversation is also in quarantine.
func (d *dialogue) follow(events []journal.Event, config *centre.Config) error {
	return guarded(func() error {
		d.replay(events, config)
		return nil
	})
}

func decode(raw journal.Event) (event.Event, error) {
	return event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
}

func (d *dialogue) replay(events []journal.Event, config *centre.Config) {
	all := make([]event.Event, 0, len(events))
	for _, raw := range events {
		e, err := decode(raw)
		if err != nil {
			continue
		}
		d.state.Evolve(&e)
		all, d.lostText = append(all, e), d.lostText || e.Erased != ""
	}
	d.view = d.state.View()
	d.view.Id, d.lostText = d.id.Bytes(), d.lostText || len(d.view.Deleted) > 0
	if d.masked {
		d.hideContact()
	}
	for _, e := range all {
		d.joined = add(d.joined, conversation.Participants(&e)...)
		d.agents = add(d.agents, conversation.Participant(&e))
		body, _ := e.Body.(*conv.Event)
		p := body.GetPosted()
		if !p.Permits(conv.Searching) || e.IsTombstone() || slices.Contains(d.view.Deleted, e.Seq) {
			continue
		}
		if p.Article != nil && e.By.IsAgent() {
			d.articles = add(d.articles, id.FromBytes(p.Article.Id))
		}
		if d.onMessage != nil {
			d.onMessage(e, p)
		}
		if d.masked {
			p.Quoted = contactmask.Text(p.Quoted)
		}
		text := p.Text
		if p.Kind() == conv.ToolNote { // a search for "running" must not find every call
			text, p.Quoted = p.Tool.Name, jsonBreaks.Replace(p.Quoted)
		}
		if p.Quoted != "" { // agents can unfold what an e-mail repeats, and a forwarded one has nothing else
			text += "\n" + p.Quoted
		}
		if p.Kind() == conv.SideMessage {
			text += d.sideHeaders(p)
		}
		m := message{seq: e.Seq, at: e.At.UnixMilli(), text: text, words: text, note: p.Note}
		if p.Permits(conv.Mentioning) {
			m.text, m.words = named(text, config), mention.ReplaceAllString(text, " ")
			d.mentions = add(d.mentions, conversation.Mentions(p)...)
		}
		for _, a := range p.Attachments {
			m.files = append(m.files, norm.NFC.String(a.Name)) // macOS writes the marks of letters apart
		}
		d.messages = append(d.messages, m)
	}
	d.readers = slices.Clone(d.joined)
	for _, i := range d.view.Invitations {
		d.readers = add(d.readers, id.FromBytes(i.Agent))
	}
	d.readers = add(d.readers, id.FromBytes(d.view.OfferedTo), id.FromBytes(d.view.Agent), id.FromBytes(d.view.LastAgent))
}

// sideHeaders returns the subject and the addresses of a side message. They are searched as a part
// of its text, so they are hidden whenever the note is.
func (d *dialogue) sideHeaders(p *conv.Posted) string {
	if d.masked {
		return "\n" + contactmask.Text(p.Side.Subject)
	}
	addresses := slices.Concat(p.People.GetTo(), p.People.GetCc(), p.People.GetBcc())
	if p.Side.Incoming {
		addresses = []string{p.People.GetFrom()}
	}
	return "\n" + p.Side.Subject + "\n" + strings.Join(addresses, ", ")
}

func add(all []id.ID, more ...id.ID) []id.ID {
	for _, i := range more {
		if !i.IsZero() && !slices.Contains(all, i) {
			all = append(all, i)
		}
	}
	return all
}

// named replaces the ids of mentioned agents by their names.
func named(text string, config *centre.Config) string {
	return mention.ReplaceAllStringFunc(text, func(m string) string {
		agent, err := id.Parse(id.Agent, m[1:])
		if a := config.Agent(agent); err == nil && a != nil {
			return "@" + a.Name
		}
		return m
	})
}

// findable reports whether the conversation has begun and is not deleted.
func (d *dialogue) findable() bool { return d.view.DeletedAt == 0 && d.view.StartedAt != 0 }

// mayRead decides who finds the conversation. Nobody finds one that was deleted: supervisors have a list of those.
func (d *dialogue) mayRead(config *centre.Config, agent id.ID) bool {
	return d.view.DeletedAt == 0 && (slices.Contains(d.readers, agent) || conversation.SeenBy(d.view, config, agent))
}

// hideNotes removes the notes that an agent reads only after accepting an invitation, and reports whether the agent has such an invitation.
func (d *dialogue) hideNotes(config *centre.Config, agent id.ID) bool {
	if !conversation.OnlyInvited(d.view, config, agent) {
		return false
	}
	own := conversation.Invited(d.view, agent).NoteSeq
	d.messages = slices.DeleteFunc(d.messages, func(m message) bool { return m.note && m.seq != own })
	return true
}

// names returns what the customer is called.
func (d *dialogue) names() []string {
	v := d.view
	all := []string{v.Name, v.Email, v.GetRecord().GetName(), v.GetRecord().GetEmail()}
	if to := v.Messaging.GetCustomer(); to != nil {
		all = append(all, to.Id, to.Alias)
	}
	return all
}

// details returns the texts beside messages and names by which the conversation is found.
func (d *dialogue) details() []string {
	all := slices.Concat([]string{d.view.Subject, d.view.Comment}, d.view.Copied, d.view.BlindCopied)
	for _, a := range d.view.Attributes {
		switch v := a.Value.(type) {
		case *centre.Value_Text:
			all = append(all, v.Text)
		case *centre.Value_Number:
			all = append(all, strconv.FormatFloat(v.Number, 'f', -1, 64))
		}
	}
	return all
}

// active is when the last message was written.
func (d *dialogue) active() int64 { return max(d.view.StartedAt, d.view.LastAt) }

// jsonBreaks replaces the escapes in a tool's data that would become a part of the next word.
var jsonBreaks = strings.NewReplacer(`\\`, " ", `\n`, " ", `\r`, " ", `\t`, " ")
