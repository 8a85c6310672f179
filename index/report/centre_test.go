package report_test

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// madeCentre generates the events of a centre, as far as reports read them.
type madeCentre struct {
	*rand.Rand
	config          *centre.Config
	queues, agents  int
	teamLead        id.ID // sees the first queue, and supervises the first team
	reasons, topics []string
	mergePercent    int // of the conversations; the index then needs Options.Events
}

// The first bytes of the ids of a madeCentre.
const (
	madeQueue = 0x10 + iota
	madeAgent
	madeTeam
	madeInbox
	madeLabel
	madePolicy
	madeAttribute
	madeConversation
	madeContact
)

const madeInboxes, madeLabels, madePolicies, teamSize = 5, 20, 3, 10

func madeID(kind byte, n int) id.ID {
	i := id.ID{0: kind}
	binary.BigEndian.PutUint32(i[1:], uint32(n))
	binary.BigEndian.PutUint64(i[8:], uint64(n)*0x9e3779b97f4a7c15) // as hard to compress as a random id
	return i
}

func newMadeCentre(seed uint64, queues, agents int) *madeCentre {
	m := &madeCentre{
		Rand: rand.New(rand.NewPCG(seed, 1)), queues: queues, agents: agents,
		teamLead: id.ID{0: 2, 15: 8}, topics: []string{"", "order", "return"},
	}
	for n := range 30 {
		m.reasons = append(m.reasons, fmt.Sprintf("Reason=%d", n))
	}
	firstQueue := []*centre.Member{{Queue: madeID(madeQueue, 0).Bytes()}}
	const subject = centre.Subject_CONVERSATION
	c := &centre.Config{
		Version: 1,
		Queues:  map[id.ID]*centre.Queue{}, Teams: map[id.ID]*centre.Team{}, Inboxes: map[id.ID]*centre.Inbox{},
		Agents: map[id.ID]*centre.Agent{
			supervisor: {Role: centre.Role_SUPERVISOR},
			m.teamLead: {Role: centre.Role_SUPERVISOR, Access: "own_queues", Queues: firstQueue},
		},
		Attributes: map[id.ID]*centre.Attribute{
			madeID(madeAttribute, 0): {
				Key: "reason", Type: centre.AttributeType_CHOICE, Subject: subject,
				Choices: m.reasons[2:],
			},
			madeID(madeAttribute, 1): {Key: "refund", Type: centre.AttributeType_CHECKBOX, Subject: subject},
			madeID(madeAttribute, 2): {Key: "order", Type: centre.AttributeType_TEXT, Subject: subject},
		},
	}
	for n := range queues {
		c.Queues[madeID(madeQueue, n)] = &centre.Queue{ReplyMs: int64(20_000 + n%2*10_000)}
	}
	for n := range madeInboxes {
		c.Inboxes[madeID(madeInbox, n)] = &centre.Inbox{Queue: madeID(madeQueue, n%queues).Bytes()}
	}
	for n := range agents {
		agent, team := madeID(madeAgent, n), madeID(madeTeam, n/teamSize)
		c.Agents[agent] = &centre.Agent{Queues: []*centre.Member{{Queue: madeID(madeQueue, n%queues).Bytes()}}}
		if c.Teams[team] == nil {
			c.Teams[team] = &centre.Team{Id: team.Bytes()}
		}
		c.Teams[team].Members = append(c.Teams[team].Members, agent.Bytes())
	}
	c.Teams[madeID(madeTeam, 0)].Supervisors = [][]byte{m.teamLead.Bytes()}
	m.config = c.Index()
	return m
}

func (m *madeCentre) percent(n int) bool { return m.IntN(100) < n }

// madeLog is the events of one entity.
type madeLog struct {
	ref    id.Ref
	now    time.Time
	events []event.Event
}

func (l *madeLog) write(by event.Author, body event.Message) {
	l.events = append(l.events, event.Event{Seq: uint64(len(l.events) + 1), At: l.now, By: by, Body: body})
}

// change returns some of the events as the feed has them.
func (l *madeLog) change(from, before int) feed.Change {
	c := feed.Change{Entity: l.ref}
	for n := from; n < before; n++ {
		data, err := event.Encode(&l.events[n])
		if err != nil {
			panic(err)
		}
		c.Events = append(c.Events, journal.Event{Seq: l.events[n].Seq, Data: data})
	}
	return c
}

func (m *madeCentre) wait(l *madeLog, mean time.Duration) {
	l.now = l.now.Add(time.Duration(m.ExpFloat64() * float64(mean))).Truncate(time.Millisecond)
}

// conversation generates the conversation with a number.
func (m *madeCentre) conversation(n int, at time.Time) *madeLog {
	l := &madeLog{ref: id.Ref{Kind: id.Conversation, ID: madeID(madeConversation, n)}, now: at}
	queue := m.IntN(m.queues)
	start := &conv.Started{
		Queue: madeID(madeQueue, queue).Bytes(), Inbox: madeID(madeInbox, queue%madeInboxes).Bytes(),
		Topic: m.topics[m.IntN(len(m.topics))],
	}
	if m.percent(15) {
		start.Kind = conv.Kind_KIND_TICKET
	}
	l.write(customer, &conv.Event{Body: &conv.Event_Started{Started: start}})
	if m.percent(80) {
		m.meetTarget(l, conv.Target_FIRST_REPLY, false)
	}
	if m.percent(5) {
		bot := id.ID{0: 9}.Bytes()
		l.write(event.System, &conv.Event{Body: &conv.Event_BotAssigned{BotAssigned: &conv.BotAssigned{Bot: bot}}})
		m.callTool(l, event.Bot(id.FromBytes(bot)))
		handedOver := &conv.HandedOver{Bot: bot, Why: conv.Handover(m.IntN(4))}
		l.write(event.System, &conv.Event{Body: &conv.Event_HandedOver{HandedOver: handedOver}})
	}
	l.write(event.System, &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: start.Queue}}})
	m.wait(l, 25*time.Second)
	if m.percent(95) {
		m.serve(l, queue)
	}
	l.write(event.System, &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}})
	if m.percent(50) {
		l.write(event.System, ratingRequest(conv.RatingRequest_ASKED))
		if m.percent(5) {
			l.write(event.System, ratingRequest(conv.RatingRequest_FAILED))
		}
	}
	if m.percent(m.mergePercent) {
		l.write(event.System, closedAsMerged)
		if m.percent(30) {
			l.write(event.System, &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{Unmerged: true}}})
		}
	}
	for _, share := range []int{30, 3} { // a few change their rating
		if m.percent(share) {
			m.wait(l, 10*time.Minute)
			l.write(customer, &conv.Event{Body: &conv.Event_Rated{Rated: &conv.Rated{Score: 1 + m.Int32N(3)}}})
		}
	}
	if m.percent(2) {
		l.write(event.System, &conv.Event{Body: &conv.Event_Erased{Erased: &conv.Erase{}}})
	}
	return l
}

// callTool generates a call with any end. An agent ends those that are cancelled.
func (m *madeCentre) callTool(l *madeLog, bot event.Author) {
	call, name := uint64(len(l.events)+1), oneOf(m.Rand, "order", "refund")
	write := func(by event.Author, state conv.ToolState, reason string) {
		step := &conv.ToolStep{Call: call, Name: name, State: state, Reason: reason}
		l.write(by, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Note: true, Tool: step}}})
	}
	switch m.IntN(4) {
	case 0:
		write(bot, conv.ToolState_TOOL_REJECTED, oneOf(m.Rand, "invalid_arguments", "repeated"))
	case 1:
		agent := event.Agent(madeID(madeAgent, 0))
		l.write(agent, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}})
		call++
		write(bot, conv.ToolState_TOOL_PROPOSED, "")
		write(agent, conv.ToolState_TOOL_CANCELLED, "not_approved")
	default:
		write(bot, conv.ToolState_TOOL_RUNNING, "")
		ends := []conv.ToolState{conv.ToolState_TOOL_DONE, conv.ToolState_TOOL_FAILED, conv.ToolState_TOOL_UNKNOWN}
		write(bot, oneOf(m.Rand, ends...), "")
	}
}

var closedAsMerged = &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{Reason: conv.CloseReason_MERGED}}}

func ratingRequest(state conv.RatingRequest_State) *conv.Event {
	return &conv.Event{Body: &conv.Event_RatingRequest{RatingRequest: &conv.RatingRequest{State: state, Via: "email"}}}
}

// serve generates the work of one agent, and of those to whom the conversation is transferred.
func (m *madeCentre) serve(l *madeLog, queue int) {
	agent := madeID(madeAgent, queue+m.queues*m.IntN(m.agents/m.queues))
	by := event.Agent(agent)
	assigned := &conv.Assigned{R: []byte{1}, Agent: agent.Bytes()}
	l.write(event.System, &conv.Event{Body: &conv.Event_Assigned{Assigned: assigned}})
	m.wait(l, 20*time.Second)
	l.write(by, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}})
	m.meetTarget(l, conv.Target_FIRST_REPLY, true)
	m.wait(l, 7*time.Minute)
	m.meetTarget(l, conv.Target_NEXT_REPLY, true)
	m.tag(l, by)
	if m.percent(90) {
		m.meetTarget(l, conv.Target_RESOLUTION, true)
		return
	}
	queue = m.IntN(m.queues)
	to := madeID(madeQueue, queue).Bytes()
	l.write(by, &conv.Event{Body: &conv.Event_Transferred{Transferred: &conv.Transferred{Queue: to}}})
	l.write(by, &conv.Event{Body: &conv.Event_Unassigned{Unassigned: &conv.Unassigned{}}})
	l.write(by, &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: to}}})
	m.wait(l, 25*time.Second)
	m.serve(l, queue)
}

// meetTarget sets a policy, which stays the same in a conversation, and perhaps the result of a target.
func (m *madeCentre) meetTarget(l *madeLog, target conv.Target, hasResult bool) {
	set := &conv.TargetsSet{Targets: &conv.Targets{Policy: madeID(madePolicy, int(l.ref.ID[4])%madePolicies).Bytes()}}
	if hasResult {
		set.Results = []*conv.Clock{{Target: target, Result: conv.Result_MET}}
		if m.percent(15) {
			set.Results[0].Result = conv.Result_MISSED
		}
	}
	l.write(event.System, &conv.Event{Body: &conv.Event_TargetsSet{TargetsSet: set}})
}

func (m *madeCentre) tag(l *madeLog, by event.Author) {
	if m.percent(60) {
		change := &centre.LabelChange{Add: [][]byte{madeID(madeLabel, m.IntN(madeLabels)).Bytes()}}
		l.write(by, &conv.Event{Body: &conv.Event_Labelled{Labelled: change}})
	}
	values := []*centre.Value{{Key: "reason"}, {Key: "order", Value: &centre.Value_Text{Text: "order of Anna"}}}
	if m.percent(85) {
		values[0].Value = &centre.Value_Text{Text: m.reasons[m.IntN(len(m.reasons))]}
	}
	if m.percent(30) {
		values = append(values, &centre.Value{Key: "refund", Value: &centre.Value_Checked{Checked: m.percent(50)}})
	}
	l.write(by, &conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: &centre.ValueChange{Values: values}}})
}

// contact generates a customer with up to five conversations in some time, in any order as an import has them.
func (m *madeCentre) contact(n int, from time.Time, within time.Duration) *madeLog {
	l := &madeLog{ref: id.Ref{Kind: id.Contact, ID: madeID(madeContact, n)}}
	for visit := range 1 + m.IntN(5) {
		l.now = from.Add(time.Duration(m.Int64N(int64(within)))).Truncate(time.Hour)
		conversation := madeID(madeConversation, n*5+visit).Bytes()
		starting := &ctc.Starting{Conversation: conversation, Inbox: madeID(madeInbox, m.IntN(madeInboxes)).Bytes()}
		starting.Internal = m.percent(5)
		l.write(customer, &ctc.Event{Body: &ctc.Event_Starting{Starting: starting}})
		if m.percent(10) {
			refused := &ctc.StartRefused{Conversation: conversation}
			l.write(event.System, &ctc.Event{Body: &ctc.Event_StartRefused{StartRefused: refused}})
		}
		earlier := madeID(madeConversation, n*5+m.IntN(visit+1)).Bytes()
		ended := &ctc.ConversationEnded{Conversation: earlier, Merged: m.percent(3 * m.mergePercent)}
		l.write(event.System, &ctc.Event{Body: &ctc.Event_ConversationEnded{ConversationEnded: ended}})
		if m.percent(3 * m.mergePercent) {
			l.write(event.System, &ctc.Event{Body: &ctc.Event_Resumed{Resumed: &ctc.Resumed{Conversation: earlier}}})
		}
	}
	return l
}

// shifts generates the days of an agent who has 40 chats in each, and is idle between them.
func (m *madeCentre) shifts(days int) *madeLog {
	l, r := &madeLog{}, id.ID{1}.Bytes()
	for day := range days {
		l.now = firstDay.AddDate(0, 0, day).Add(time.Duration(6+m.IntN(8)) * time.Hour)
		l.write(event.System, presenceSet(agt.Presence_ACCEPTING))
		for range 40 {
			m.wait(l, 2*time.Minute)
			l.write(event.System, &agt.Event{Body: &agt.Event_Reserved{Reserved: &agt.Reserved{R: r}}})
			l.write(event.System, &agt.Event{Body: &agt.Event_Confirmed{Confirmed: &agt.Confirmed{R: r}}})
			m.wait(l, 8*time.Minute)
			l.write(event.System, &agt.Event{Body: &agt.Event_Released{Released: &agt.Released{R: r}}})
		}
		l.write(event.System, presenceSet(agt.Presence_BREAK))
	}
	return l
}
