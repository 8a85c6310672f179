package wire

import (
	"fmt"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/routing"
	"parley/gateway/protocol"
)

// Decision returns an offer with the distributor's record of it, which may be nil.
func Decision(at int64, agent id.ID, outcome string, r *routing.Record, c *centre.Config) protocol.Decision {
	d := protocol.Decision{
		At: at, Agent: Named(agent, c), Criterion: "unknown", Members: int(r.GetMembers()), Candidates: int(r.GetCandidates()),
		Passed: []protocol.Passed{}, Outcome: outcome, Raised: r.GetRaised(),
	}
	if word := protocol.Word(r.GetRule().String()); criteria[word] != "" {
		d.Criterion = word
	}
	for _, e := range r.GetExcluded() {
		d.Passed = append(d.Passed, Passed(id.FromBytes(e.Agent), e.Reason, c))
	}
	return d
}

// Passed returns a member who could not take a conversation.
func Passed(agent id.ID, why routing.Reason, c *centre.Config) protocol.Passed {
	return protocol.Passed{Agent: Named(agent, c), Reason: protocol.Word(why.String())}
}

var (
	criteria = map[string]string{
		"only_one": "the only member who could take it", "preferred": "who had it before", "rank": "who had the best rank",
		"least_loaded": "who had the fewest conversations", "most_room": "who had the most free slots",
		"longest_idle": "who had been idle longest", "by_id": "who was equal to the next agent",
		"last_agent": "who had the customer's previous conversation",
	}
	outcomeTexts = map[string]string{
		"open": "is open", "accepted": "was accepted", "declined": "was declined", "lapsed": "lapsed", "withdrawn": "was withdrawn",
	}
	waitTexts = map[string]string{
		"pull_only":      "It waits until an agent picks it, because it is offered to nobody.",
		"no_members":     "It waits because its queue has no members.",
		"lacks_skills":   "It waits because no member of its queue has the required skills.",
		"nobody_accepts": "It waits because no member who could take it accepts conversations.",
		"no_room":        "It waits because no member who could take it has a free slot.",
		"its_turn":       "It waits for its turn, or until an agent who has declined or missed it is asked again.",
		"last_agent":     "It waits for {agent}, who had the customer's previous conversation.",
		"better_rank":    "It waits for {agent}, who has a better rank and a free slot, but has not answered another offer yet.",
	}
	overflowTexts = map[string]string{
		"": "it had waited there for too long", "full": "that queue was full", "closed": "that queue was closed", "unstaffed": "no agent served that queue",
	}
)

// WhyText returns the explanation of a conversation's routing in English.
func WhyText(why *protocol.WhyOK, v *conv.View, c *centre.Config) string {
	var text []string
	for _, o := range why.Overflows {
		text = append(text, fmt.Sprintf("It overflowed from %s to %s, because %s.", o.From.Name, o.To.Name, overflowTexts[o.When]))
	}
	for _, d := range why.Decisions {
		offer := "It was offered to " + d.Agent.Name
		if criterion := criteria[d.Criterion]; criterion != "" {
			offer += ", " + criterion
		}
		if d.Candidates > 1 {
			offer += fmt.Sprintf(" (%d members could take it)", d.Candidates)
		}
		if d.Raised {
			offer += ". Its priority had been raised after a long wait"
		}
		outcome := outcomeTexts[d.Outcome]
		if d.Automatic {
			outcome += " automatically"
		}
		text = append(text, offer+". The offer "+outcome+".")
	}
	if len(why.Decisions) == 0 {
		text = append(text, "It has not been offered to anybody.")
	}
	if owner := id.FromBytes(listing.Owner(v)); v.Route == conv.Route_ASSIGNED {
		text = append(text, Named(owner, c).Name+" has it.")
	}
	if why.Inactive {
		text = append(text, "It is pending and uses no slot because its customer was silent.")
	}
	if why.WaitsFor != nil {
		text = append(text, strings.Replace(waitTexts[why.Waits], "{agent}", why.WaitsFor.Name, 1))
	} else if why.Waits != "" {
		text = append(text, waitTexts[why.Waits])
	}
	if why.Raised {
		text = append(text, "Its priority has been raised after a long wait.")
	}
	if why.Blocked {
		text = append(text, "It does not overflow, because the queues of the overflow are closed or full, or no agent serves them.")
	}
	var lacks []string
	for _, r := range why.Lacks {
		if lacks = append(lacks, r.Name); r.Level > 1 {
			lacks[len(lacks)-1] += fmt.Sprintf(" at level %d", r.Level)
		}
	}
	if len(lacks) > 0 {
		text = append(text, "It lacks an agent with "+strings.Join(lacks, " and ")+".")
	}
	var acted []string
	for _, r := range why.Rules {
		if name := "“" + r.Rule.Name + "”"; !slices.Contains(acted, name) {
			acted = append(acted, name)
		}
	}
	if len(acted) > 0 {
		text = append(text, "These rules have acted: "+strings.Join(acted, ", ")+".")
	}
	return strings.Join(text, " ")
}
