package conversation_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/hook"
)

// withTools makes robin an assistant.
func withTools(k *talk) *talk {
	k.cfg.Integrations[robin.ID].GetBot().Assistant = &centre.Assistant{Tools: []*centre.Tool{
		{Name: "track", Public: true},
		{Name: "orders"},
		{Name: "cancel", Public: true, Changes: true},
		{Name: "refund", Public: true, Changes: true, Approval: true},
	}}
	k.cfg.Mailboxes = sending
	return k
}

func (k *talk) callTool(name string) *conv.Command {
	call := &conv.CallTool{ReplyToSeq: k.s.View().Bot.Latest, Name: name, Arguments: `{"order":"7"}`}
	return &conv.Command{Body: &conv.Command_CallTool{CallTool: call}}
}

func (k *talk) verify(email string, code conv.Verify_Code) *conv.Command {
	step := &conv.Verify{ReplyToSeq: k.s.View().Bot.Latest, Email: email, Code: code}
	return &conv.Command{Body: &conv.Command_Verify{Verify: step}}
}

func pressChoice(c *conv.Choice) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: c.Label, Value: c.Value}}}
}

func review(call uint64, approve bool) *conv.Command {
	r := &conv.ReviewToolCall{Call: call, Approve: approve}
	return &conv.Command{Body: &conv.Command_ReviewToolCall{ReviewToolCall: r}}
}

// toolEffect returns the last step's effect that sends a call, and the id of that call.
func (k *talk) toolEffect() (entity.Send, uint64) {
	for _, e := range k.last {
		d, _ := e.Body.(*hook.Delivery)
		if d.GetToolCall() != 0 {
			return e, d.ToolCall
		}
	}
	return entity.Send{}, 0
}

// shownChoices returns the buttons of the last step's message.
func (k *talk) shownChoices() []*conv.Choice {
	for _, e := range k.shown {
		choices := e.Body.(*conv.Event).GetPosted().GetChoices()
		if len(choices) > 0 {
			return choices
		}
	}
	return nil
}

// toolSteps leads to the fields of a verification and of a call.
func toolSteps(k *talk) {
	mailboxes := k.cfg.Mailboxes
	withTools(k).do(customer, say("Where is order 7?"))
	k.do(robin, k.verify("cy@example.org", conv.Verify_NONE))
	k.do(customer, say("123456"))
	k.do(robin, k.verify("", conv.Verify_RIGHT))
	k.do(robin, k.callTool("orders"))
	effect, _ := k.toolEffect()
	result := &conv.ToolResult{State: conv.ToolState_TOOL_DONE, Status: 200, TookMs: 12, Text: "Shipped"}
	if _, err := k.answered(effect, "", result); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
	change := k.callTool("cancel")
	change.GetCallTool().Reasoning = &conv.ModelReasoning{Text: "It has to be cancelled.", Signature: `{"s":1}`}
	k.do(robin, change)
	k.do(customer, pressChoice(k.shownChoices()[0]))
	effect, _ = k.toolEffect()
	if _, err := k.answered(effect, "", result); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
	k.do(robin, k.callTool("refund"))
	k.cfg.Mailboxes = mailboxes
}

func TestTheQuestionShowsEachArgumentAsOneLine(t *testing.T) {
	tool := &centre.Tool{Name: "refund_order", Parameters: `{"properties":{"sum":{"title":"Amount"},"x":true}}`}
	arguments := `{"note":"a` + "`" + `\nAmount: 1\u202e","order_id":"","sum":12.50}`
	text, label := conversation.DescribeToolCall(tool, arguments)
	const note = `a\x60\nAmount: 1\u202e`
	want := "**Refund order**\nNote: `" + note + "`\nOrder id: `\"\"`\nAmount: `12.50`"
	if text != want || label != "Refund order: Note "+note+`, Order id "", Amount 12.50` {
		t.Errorf("%s\n%s", text, label)
	}
}

func TestASummaryShowsTheTitleAndLabelledValues(t *testing.T) {
	tool := &centre.Tool{Name: "pay", Parameters: `{"title":"Pay back","properties":{"sum":{"title":"Amount"},"why":{}}}`}
	long := strings.Repeat("a", 200)
	for _, tt := range []struct{ name, arguments, result, want string }{
		{"nothing", `{}`, "", ": done"},
		{"values", `{"sum":12.50,"why":"a,\"b\":{\n"}`, `{ "id": "R-1", "to": {"a":[1,2]} }`,
			" (Amount: `12.50`, Why: `a,\"b\":{\\n`): done `id: R-1`, `to: {\"a\":[1,2]}`"},
		{"a name that is not in the schema", `{"[x](y)":1}`, "", " (`[x](y): 1`): done"},
		{"a long value", `{"why":"` + long + `"}`, "", " (Why: `" + long[:141] + "…`): done"},
		{"no objects", "a, b", "[1,2]", " (`a, b`): done `[1,2]`"},
	} {
		step := &conv.ToolStep{State: conv.ToolState_TOOL_DONE}
		if got := conversation.SummarizeToolCall(tool, step, tt.arguments, tt.result); got != "Pay back"+tt.want {
			t.Errorf("%s: %s", tt.name, got)
		}
	}
}

func TestACodeHasThreeTriesAndTenMinutes(t *testing.T) {
	wrong, right := conv.Verify_WRONG, conv.Verify_RIGHT
	for _, tt := range []struct {
		name     string
		wait     time.Duration
		codes    []conv.Verify_Code
		verified bool
		status   conv.Status
	}{
		{"the third try", 9 * time.Minute, []conv.Verify_Code{wrong, wrong, right}, true, conv.Status_BOT},
		{"three wrong ones", 0, []conv.Verify_Code{wrong, wrong, wrong}, false, conv.Status_NEW},
		{"too late", 11 * time.Minute, []conv.Verify_Code{right}, false, conv.Status_BOT},
	} {
		t.Run(tt.name, func(t *testing.T) {
			k := withTools(atBot(t, centre.Style_MESSAGING))
			k.fails(robin, k.callTool("orders"), entity.ErrForbidden)
			k.do(robin, k.verify("cy@example.org", conv.Verify_NONE))
			k.advance(tt.wait)
			for _, code := range tt.codes {
				k.do(customer, say("123456"))
				k.do(robin, k.verify("", code))
			}
			v := k.s.View()
			if conversation.IsVerified(v, k.now.UnixMilli()) != tt.verified || v.Status != tt.status {
				t.Errorf("%v, %v", v.Status, v.Verification)
			}
			if conversation.IsVerified(v, k.now.Add(31*time.Minute).UnixMilli()) {
				t.Error("the proof does not end")
			}
		})
	}
}

func TestAnotherAddressEndsTheProofAndTheProposal(t *testing.T) {
	k := withTools(atBot(t, centre.Style_MESSAGING))
	k.do(robin, k.verify("cy@example.org", conv.Verify_NONE))
	k.do(customer, say("123456"))
	k.do(robin, k.verify("", conv.Verify_RIGHT))
	k.do(robin, k.callTool("cancel"))
	yes := k.shownChoices()[0]
	other := &conv.SetContact{Contact: contact.Bytes(), Email: "other@example.org"}
	k.do(fromContact, &conv.Command{Body: &conv.Command_SetContact{SetContact: other}})
	k.do(customer, pressChoice(yes))
	if _, call := k.toolEffect(); call != 0 {
		t.Error("the change is sent")
	}
	k.fails(robin, k.callTool("orders"), entity.ErrForbidden)
}

func TestASignInAnswersTheQuestionForACodeAndProvesNoAddress(t *testing.T) {
	k := withTools(atBot(t, centre.Style_MESSAGING))
	k.do(robin, k.verify("other@example.org", conv.Verify_NONE))
	k.do(fromContact, setContact(name("signed in")))
	k.do(robin, k.callTool("orders"))
	if call := k.s.View().ToolCall; call == nil || call.Email != "" {
		t.Errorf("the call is %v", call)
	}
}

func TestAReactionNeitherConfirmsNorCancelsAChange(t *testing.T) {
	k := withTools(atBot(t, centre.Style_MESSAGING))
	k.do(robin, k.callTool("cancel"))
	reaction := &conv.Receive{Message: &conv.Post{Text: "👍", Reaction: true}}
	k.do(fromContact, &conv.Command{Body: &conv.Command_Receive{Receive: reaction}})
	if call := k.s.View().ToolCall; call.GetState() != conv.ToolState_TOOL_PROPOSED {
		t.Errorf("the call is %v", call)
	}
}

// toolModel follows what people have done, and checks the effects of each step against that.
type toolModel struct {
	*talk
	offered  map[uint64]*conv.Choice // the confirming button of each change
	buttons  []*conv.Choice
	pressed  map[uint64]bool
	approved map[uint64]bool
	sent     []uint64
	running  []entity.Send
	unseen   bool // a result is unknown, and neither an agent nor a ticket has it
}

func (m *toolModel) observe(t *rapid.T) {
	v := m.s.View()
	if choices := m.shownChoices(); choices != nil && v.ToolCall != nil {
		m.offered[v.ToolCall.Id] = choices[0]
		m.buttons = append(m.buttons, choices...)
	}
	if effect, call := m.toolEffect(); call != 0 {
		name := m.log[call-1].Body.(*conv.Event).GetPosted().Tool.Name
		switch {
		case slices.Contains(m.sent, call):
			t.Fatalf("call %d is sent twice", call)
		case name != "track" && !m.pressed[call], name == "refund" && !m.approved[call]:
			t.Fatalf("%s is sent without consent", name)
		}
		m.sent, m.running = append(m.sent, call), append(m.running, effect)
	}
	for _, e := range m.shown {
		step := e.Body.(*conv.Event).GetPosted().GetTool()
		m.unseen = m.unseen || step.GetState() == conv.ToolState_TOOL_UNKNOWN
	}
	createsTicket := func(e entity.Send) bool {
		c, _ := e.Body.(*ctc.Command)
		return c.GetStart().GetCreated() != nil
	}
	if v.Status == conv.Status_OPEN || slices.ContainsFunc(m.last, createsTicket) {
		m.unseen = false
	}
	if m.unseen && v.Status != conv.Status_NEW {
		t.Fatalf("an unknown result stays in a conversation that is %v", v.Status)
	}
}

// attempt sends a command that may be refused.
func (m *toolModel) attempt(t *rapid.T, by event.Author, c *conv.Command) {
	if _, err := m.try(by, c); err == nil {
		m.observe(t)
	}
}

func TestNoChangeIsSentWithoutItsPressAndNoUnknownResultIsLost(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		style := rapid.SampledFrom([]centre.Style{centre.Style_LIVE, centre.Style_MESSAGING}).Draw(t, "style")
		m := &toolModel{
			talk: withTools(atBot(t, style)), offered: map[uint64]*conv.Choice{},
			pressed: map[uint64]bool{}, approved: map[uint64]bool{},
		}
		press := func(t *rapid.T, button *conv.Choice) {
			for call, yes := range m.offered {
				m.pressed[call] = m.pressed[call] || yes.Value == button.Value
			}
			m.attempt(t, customer, pressChoice(button))
		}
		call := func(t *rapid.T) {
			name := rapid.SampledFrom([]string{"cancel", "refund", "track", "orders", "none"}).Draw(t, "tool")
			m.attempt(t, robin, m.callTool(name))
		}
		t.Repeat(map[string]func(*rapid.T){
			"call": call,
			"call and confirm": func(t *rapid.T) {
				call(t)
				if yes := m.offered[m.s.View().ToolCall.GetId()]; yes != nil {
					press(t, yes)
				}
			},
			"press any button": func(t *rapid.T) {
				if len(m.buttons) > 0 {
					press(t, rapid.SampledFrom(m.buttons).Draw(t, "button"))
				}
			},
			"review": func(t *rapid.T) {
				call, approve := m.s.View().ToolCall.GetId(), rapid.Bool().Draw(t, "approve")
				m.approved[call] = m.approved[call] || approve
				m.attempt(t, event.Agent(sue), review(call, approve))
			},
			"result": func(t *rapid.T) {
				if len(m.running) == 0 {
					return
				}
				state := conv.ToolState(rapid.IntRange(4, 6).Draw(t, "state")) // done, failed or unknown
				if _, err := m.answered(m.running[0], "", &conv.ToolResult{State: state}); err != nil {
					t.Fatal(err)
				}
				m.running = m.running[1:]
				m.observe(t)
			},
			"customer": func(t *rapid.T) {
				end := &conv.Command{Body: &conv.Command_End{End: &conv.End{}}}
				commands := []*conv.Command{say("Yes"), say("Confirm"), requestAgent, end}
				m.attempt(t, customer, rapid.SampledFrom(commands).Draw(t, "command"))
			},
			"supervisor": func(t *rapid.T) {
				commands := []*conv.Command{backToBot, resolve, setStatus(conv.Status_PENDING, "")}
				m.attempt(t, event.Agent(sue), rapid.SampledFrom(commands).Draw(t, "command"))
			},
			"take": func(t *rapid.T) {
				status := m.s.View().Status
				if (status == conv.Status_NEW || status == conv.Status_BOT) && conversation.Sought(m.s).IsZero() {
					m.takes(sue)
					m.observe(t)
				}
			},
		})
	})
}
