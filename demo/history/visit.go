package history

import (
	"time"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

const (
	meanPatience = 5 * time.Minute
	maxPatience  = 8 * time.Minute
)

// visit is one conversation.
type visit struct {
	*generator
	*customer
	subject      *subject
	carrier      demo.Carrier
	conversation id.ID
	original     *visit // the ticket that this one repeats, or nil

	ticket      bool
	byEmail     bool
	resolved    bool // at least once
	botSolves   bool // the bot can answer the question
	misdirected bool // the agent has to transfer it to Returns
	curt        bool // the agent has ended it after one short answer
	reopened    bool

	agent   id.ID    // zero while no agent has it
	lines   []string // that are still to be written; agent and customer take turns
	arrived time.Time
	leaves  time.Time // if no agent has accepted by then
	waited  time.Duration
	step    int // counts the planned steps; only the last one is taken
}

// react plans the next step after an event of the conversation.
func (v *visit) react(e *conv.Event) {
	switch b := e.Body.(type) {
	case *conv.Event_Started:
		if v.ticket && v.original == nil && v.subject == lateDelivery {
			v.send(event.Program(demo.OrderSystem), post("Your parcel was last scanned in a depot of "+v.carrier.Name+"."))
		}
	case *conv.Event_BotAssigned:
		v.answerAsBot()
	case *conv.Event_Queued, *conv.Event_OfferEnded:
		v.after(v.leaves.Sub(v.Now()), func() {
			v.send(event.Customer(v.id), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		})
	case *conv.Event_Offered:
		v.after(v.dice.between(2*time.Second, 18*time.Second), func() {
			accept := &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: b.Offered.R}}}
			v.send(event.Agent(id.FromBytes(b.Offered.Agent)), accept)
		})
	case *conv.Event_Assigned:
		v.agent = id.FromBytes(b.Assigned.Agent)
		v.waited += v.Now().Sub(v.arrived)
		v.after(v.firstReplyTime(), v.begin)
	case *conv.Event_Resolved:
		v.agent, v.resolved = id.ID{}, true
		v.afterResolution(b.Resolved.Survey && !v.byEmail)
	case *conv.Event_RatingRequest:
		if b.RatingRequest.State == conv.RatingRequest_ASKED {
			v.afterRatingMail()
		}
	case *conv.Event_Closed:
		if v.original == nil {
			v.open = false
		}
		v.step++
	}
}

// beginWait decides how long the customer waits for an agent from now on.
func (v *visit) beginWait() {
	patience := 20*time.Second + time.Duration(v.dice.ExpFloat64()*float64(meanPatience))
	v.arrived = v.Now()
	v.leaves = v.arrived.Add(min(patience, maxPatience))
	if v.ticket {
		v.leaves = v.Until.Add(-lastShift)
	}
}

// firstReplyTime returns how long the agent takes to begin. A ticket may lie until the end of the shift.
func (v *visit) firstReplyTime() time.Duration {
	if v.ticket && v.original == nil {
		return min(v.dice.between(5*time.Minute, 140*time.Minute), max(v.shiftEnds[v.agent].Sub(v.Now()), time.Minute))
	}
	return v.dice.between(10*time.Second, 50*time.Second)
}

// begin is the first step of an agent.
func (v *visit) begin() {
	if v.mergeDuplicate() {
		return
	}
	if v.misdirected && v.takesArrivals() {
		v.misdirected = false
		v.beginWait()
		transfer := &conv.Transfer{Queue: demo.ReturnsQueue.Bytes(), Note: "This is about a return."}
		v.send(event.Agent(v.agent), &conv.Command{Body: &conv.Command_Transfer{Transfer: transfer}})
		v.agent = id.ID{}
		return
	}
	if v.agent == curtAgent && !v.ticket && !v.reopened && v.dice.chance(curtPercent) {
		v.curt, v.lines = true, []string{pick(v.dice, curtAnswers)}
	}
	v.talk()
}

// talk writes the next line and plans the one after it, or the resolution. The agent writes the last line.
func (v *visit) talk() {
	by := event.Agent(v.agent)
	if len(v.lines)%2 == 0 {
		by = event.Customer(v.id)
	}
	v.send(by, post(v.nextLine()))
	switch {
	case len(v.lines) > 0:
		v.after(v.dice.between(60*time.Second, 170*time.Second), v.talk)
	case v.curt || v.ticket:
		v.after(v.dice.between(5*time.Second, 20*time.Second), v.resolve)
	default:
		v.after(v.dice.between(3*time.Minute, 8*time.Minute), v.resolve)
	}
}

// resolve ends the agent's work. Even a careful agent sometimes enters no reason.
func (v *visit) resolve() {
	if !v.curt && !v.reopened && v.dice.chance(96) {
		v.classify()
	}
	v.send(event.Agent(v.agent), resolve)
}

// classify sets the attributes and the label.
func (v *visit) classify() {
	s, agent := v.subject, event.Agent(v.agent)
	values := []*centre.Value{{Key: demo.Reason, Value: &centre.Value_Text{Text: s.reason}}}
	if s.voucher > 0 {
		given := &centre.Value_Checked{Checked: v.dice.chance(s.voucher)}
		values = append(values, &centre.Value{Key: demo.Voucher, Value: given})
	}
	v.send(agent, &conv.Command{Body: &conv.Command_SetAttributes{SetAttributes: &centre.ValueChange{Values: values}}})
	label := s.label
	if s == lateDelivery {
		label = v.carrier.Label
	}
	if !label.IsZero() {
		v.send(agent, &conv.Command{Body: &conv.Command_Label{Label: &centre.LabelChange{Add: [][]byte{label.Bytes()}}}})
	}
}

// answerAsBot plans the bot's answer, or the handover that the bot or the customer asks for.
func (v *visit) answerAsBot() {
	bot := event.Bot(demo.Bot)
	v.after(time.Second, func() {
		switch {
		case v.botSolves:
			v.send(bot, post(v.nextLine()))
			v.after(v.dice.between(10*time.Second, 40*time.Second), func() { v.send(bot, resolve) })
		case v.dice.chance(70):
			v.send(bot, handOver("The bot has no answer to this question."))
		default:
			v.send(event.Customer(v.id), handOver(""))
		}
	})
}

func (v *visit) nextLine() string {
	line := v.lines[0]
	v.lines = v.lines[1:]
	return line
}

// after plans a step in place of the one that was planned before.
func (v *visit) after(d time.Duration, step func()) {
	v.step++
	planned := v.step
	v.At(v.Now().Add(d), func() {
		if v.step == planned {
			step()
		}
	})
}

func (v *visit) send(by event.Author, c *conv.Command) {
	v.Send(id.Ref{Kind: id.Conversation, ID: v.conversation}, by, c)
}

var resolve = &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}

func post(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}}
}

func handOver(summary string) *conv.Command {
	return &conv.Command{Body: &conv.Command_HandOver{HandOver: &conv.HandOver{Summary: summary}}}
}
