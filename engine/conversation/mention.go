package conversation

import (
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// maxMentioned bounds the agents that one note mentions by their ids.
const maxMentioned = 64

// maxRemembered bounds the mentioned agents that the state remembers. It has room for several teams.
const maxRemembered = 256

// maxTeamMentions is how many agents one note can notify through teams.
const maxTeamMentions = 50

// idDigits is the length of an id in a text.
const idDigits = 32

// mentionMark begins a mention in the text of a note. The id of the agent or the team follows, so that a mention stays right when
// names change.
func mentionMark(k id.Kind) string { return "@" + k.Prefix() + "_" }

// MentionsInText returns the agents or the teams that the text of a note mentions, each once, in
// the order of the text.
func MentionsInText(p *conv.Posted, k id.Kind) []id.ID {
	if !p.Permits(conv.Mentioning) {
		return nil
	}
	var all []id.ID
	for text, mark := p.Text, mentionMark(k); len(all) < maxMentioned; {
		_, rest, found := strings.Cut(text, mark)
		if !found {
			break
		}
		text = rest
		if len(rest) < idDigits {
			break
		}
		if i, err := id.Parse(k, mark[1:]+rest[:idDigits]); err == nil && !i.IsZero() && !slices.Contains(all, i) {
			all = append(all, i)
		}
	}
	return all
}

// Mentions returns the agents whom a note mentions by their ids or through their teams, each once.
func Mentions(p *conv.Posted) []id.ID {
	all := MentionsInText(p, id.Agent)
	for _, member := range p.GetTeamMembers() {
		if agent := idOf(member); !slices.Contains(all, agent) {
			all = append(all, agent)
		}
	}
	return all
}

// mentionedMembers returns the active members of the active teams that a note mentions. Errors: ErrTooManyMentioned.
func mentionedMembers(p *conv.Posted, config *centre.Config) ([][]byte, error) {
	var all []id.ID
	for _, team := range MentionsInText(p, id.Team) {
		if !config.Teams[team].Active() {
			continue
		}
		for _, agent := range id.ListFromBytes(config.Teams[team].Members) {
			if config.Agent(agent).GetDeactivated() || slices.Contains(all, agent) {
				continue
			}
			if all = append(all, agent); len(all) > maxTeamMentions {
				return nil, ErrTooManyMentioned
			}
		}
	}
	return id.ListBytes(all), nil
}

// checkStaffPost is CheckPost for what staff write, which may mention teams. Errors: what CheckPost returns, ErrTooManyMentioned.
func checkStaffPost(p *conv.Post, config *centre.Config) error {
	err := CheckPost(p)
	if err == nil && p.Note {
		_, err = mentionedMembers(posted(p).GetPosted(), config)
	}
	return err
}

// recordTeamMembers stores in a note whom it mentions through teams, because their members change. The note of a rule or a canned response
// cannot be refused, so one with too many members mentions none of them.
func (d *draft) recordTeamMembers(p *conv.Posted) {
	if p.GetNote() && d.env.ClusterVersion >= 4 {
		p.TeamMembers, _ = mentionedMembers(p, d.env.Config)
	}
}

// notifyMentioned tells the agents who are mentioned in the note that was just written (F44), or the one to whom it is. Its author is not told.
func (d *draft) notifyMentioned(p *conv.Posted, author id.ID) {
	if d.env.ClusterVersion < 3 {
		return
	}
	told := Mentions(p)
	if len(p.GetTo()) > 0 {
		told = []id.ID{idOf(p.To)}
	}
	for _, agent := range told {
		d.notifyAgent(agent, author, "")
	}
}

// Reasons for which an agent is notified without being mentioned.
const (
	ReasonSideReply   = "side_reply"
	ReasonSideFailed  = "side_failed"
	ReasonMerged      = "merged"
	ReasonReplyFailed = "reply_failed"
)

// notifyAgent adds the last event to the mentions of an active agent, unless that is its author.
// It gives the agent no access. The reason is empty for a note that mentions the agent.
func (d *draft) notifyAgent(agent, author id.ID, reason string) {
	a := d.env.Config.Agent(agent)
	if a == nil || a.Deactivated || agent == author {
		return
	}
	d.send(id.Agent, agent, &agt.Command{Body: &agt.Command_Mention{Mention: &agt.Mention{
		Conversation: d.env.Self.ID.Bytes(), Number: d.number, Seq: d.seq, By: author.Bytes(),
		Reason: reason,
	}}})
}

// applyMentions remembers who was mentioned, because they may read the conversation and write notes in it.
func (c *core) applyMentions(p *conv.Posted) {
	for _, a := range Mentions(p) {
		if !slices.Contains(c.mentioned, a) {
			c.mentioned = append(slices.Clone(c.mentioned[max(0, len(c.mentioned)+1-maxRemembered):]), a)
		}
	}
}

// Participants returns the agents who become participants with an event: by getting the conversation, by writing in it, or because
// a note mentions them.
func Participants(e *event.Event) []id.ID {
	body, _ := e.Body.(*conv.Event)
	all := Mentions(body.GetPosted())
	if a := Participant(e); !a.IsZero() {
		all = append(all, a)
	}
	return all
}
