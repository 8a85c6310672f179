package bot_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	ot "parley/internal/openai/openaitest"
)

// withPayment adds a change with an amount.
func (r *toolRig) withPayment(public bool) {
	const schema = `{"type":"object","title":"Pay back","properties":{"sum":{"type":"number","title":"Amount"}}}`
	r.put(func(b *protocol.Bot) {
		*b.Tools = append(*b.Tools, protocol.Tool{
			Name: "pay", Description: "Pays back.", URL: "http://shop.test/pay", Parameters: json.RawMessage(schema),
			Public: public, Changes: new(true), Approval: !public,
		})
	})
}

func pay(sum string) http.HandlerFunc { return ot.Call("pay", `{"sum":`+sum+`}`) }

// enterCode answers the question for an address and that for its code.
func (r *toolRig) enterCode(c string, script ...http.HandlerFunc) {
	r.write(c, "cy@example.org")
	r.write(c, r.code(c), script...)
}

// firstStep returns the first note of the first call.
func (r *toolRig) firstStep(c string) messageEvent {
	all := r.messages(r.admin, c)
	return all[slices.IndexFunc(all, func(m messageEvent) bool { return m.Tool != nil })]
}

func (r *toolRig) reads(who, c, want string) {
	r.t.Helper()
	if history := r.history(who, c); !strings.Contains(history, want) {
		r.t.Errorf("%q is not in %s", want, history)
	}
}

func TestARefundIsNotRepeatedInAnotherSpellingOrAfterMasking(t *testing.T) {
	withTools(t, func(r *toolRig) {
		r.withPayment(true)
		c := r.ask(1, "Refund 20", pay("20"))
		r.press(c, 0, ot.Say("It is paid."))
		repeat := func(sum string) {
			r.write(c, "Again", pay(sum), ot.Say("[CHAT] It was paid before."))
			all := r.messages(r.admin, c)
			if step := all[len(all)-2].Tool; step.Reason != "repeated" {
				t.Fatalf("%s is %+v", sum, step)
			}
		}
		repeat("20.0")
		part := []protocol.TextRange{{Field: "quoted", Start: 7, End: 9}}
		done[any](r.rig, r.admin, "redact_message", protocol.RedactMessage{Conv: c, Seq: r.firstStep(c).Seq, Ranges: part})
		repeat("20.00")
		r.write(c, "And 2", pay("2.0"))
		r.press(c, 0, ot.Say("That too."))
		if got := r.shopGot(2)[1].Arguments; string(got) != `{"sum":2.0}` {
			t.Errorf("the shop got %s", got)
		}
	})
}

func TestAnUnknownChangeIsNotRepeatedInANewChat(t *testing.T) {
	const askedBefore = "You have asked for this before"
	withTools(t, func(r *toolRig) {
		r.withPayment(true)
		r.shopAnswers(ot.JSON(500, ""))
		first := r.ask(1, "Refund 20", pay("20"))
		r.press(first, 0)
		r.after(10 * time.Second)
		done[any](r.rig, r.customer, "end", protocol.OfConv{Conv: first})
		r.after(time.Second)

		again := r.ask(1, "Refund 20", pay("20.0"))
		r.reads(r.customer, again, askedBefore)
		r.reads(r.admin, again, "unknown result in conversation #")
		if status := r.row(again).Status; again == first || status != "new" {
			t.Errorf("the second conversation is %s", status)
		}
		other := r.ask(2, "Refund 20", pay("20"))
		r.reads(r.customer, other, "Please confirm")
		r.shopGot(3)
	})
}

func TestAChangeIsSentOnceFromSeveralBrowsersWithOneAddress(t *testing.T) {
	withTools(t, func(r *toolRig) {
		r.withPayment(false)
		r.shopAnswers(ot.JSON(500, ""))
		propose := func(browser byte) (c, customer string) {
			c = r.ask(browser, "Refund 20", pay("20"))
			r.enterCode(c, pay("20"))
			return c, r.customer
		}
		first, customer := propose(1)
		second, _ := propose(2)
		r.press(second, 0)
		r.customer = customer
		r.press(first, 0)
		third, _ := propose(3)
		r.reads(r.customer, third, "You have asked for this before")

		for _, c := range []string{first, second} {
			r.approve(c)
			r.after(10 * time.Second)
		}
		r.shopGot(3) // the attempts of the first one
		r.reads(r.admin, second, `"state":"unknown","reason":"repeated"`)
	})
}

// confirmInTwoChats returns two chats of one customer in which the same change awaits approval.
func (r *toolRig) confirmInTwoChats() (chats []string) {
	r.withPayment(false)
	var customers []string
	for browser := range byte(2) {
		c := r.ask(browser+1, "Refund 20", pay("20"))
		r.enterCode(c, pay("20"))
		chats, customers = append(chats, c), append(customers, r.customer)
	}
	for i, c := range chats {
		r.customer = customers[i]
		r.press(c, 0)
	}
	return chats
}

func (r *toolRig) approve(c string) {
	review := protocol.ReviewToolCall{Conv: c, Call: r.firstStep(c).Seq, Approve: true}
	done[any](r.rig, r.admin, "review_tool_call", review)
}

func TestAChangeThatWasProposedInTwoChatsIsDoneOnce(t *testing.T) {
	withTools(t, func(r *toolRig) {
		chats := r.confirmInTwoChats()
		for _, c := range chats {
			r.approve(c)
			r.after(10 * time.Second)
		}
		r.shopGot(1)
		r.reads(r.admin, chats[1], `"state":"unknown","reason":"repeated"`)
	})
}

func TestOfTwoChangesThatRunAtOnceTheEarlierOneIsSent(t *testing.T) {
	for first := range 2 { // which one looks for the other first
		withTools(t, func(r *toolRig) {
			chats := r.confirmInTwoChats()
			var release []func()
			for _, c := range chats {
				release = append(release, r.hold(c))
				r.approve(c)
				r.after(10 * time.Millisecond)
			}
			release[first]()
			r.after(time.Second)
			release[1-first]()
			r.after(time.Second)
			r.shopGot(1)
			r.reads(r.admin, chats[0], `"state":"done"`)
			r.reads(r.admin, chats[1], `"state":"unknown","reason":"repeated"`)
		})
	}
}

// Within one millisecond, the change that is approved second counts as the earlier one if its
// conversation has the lower id. Clocks that differ have the same effect.
func TestAnEarlierChangeYieldsToALaterOneThatIsSent(t *testing.T) {
	withTools(t, func(r *toolRig) {
		chats := r.confirmInTwoChats()
		slices.SortFunc(chats, func(a, b string) int { return bytes.Compare(refOf(b).ID.Bytes(), refOf(a).ID.Bytes()) })
		r.shopAnswers(func(http.ResponseWriter, *http.Request) { time.Sleep(time.Second) })
		began := time.Now()
		for _, c := range chats {
			r.approve(c)
			synctest.Wait()
			r.shopGot(1)
		}
		if time.Since(began) > 0 {
			t.Fatal("the approvals have different times")
		}
		r.after(10 * time.Second)
		r.shopGot(1)
		r.reads(r.admin, chats[0], `"state":"done"`)
	})
}

func TestTheCustomerIsToldOfAConfirmedChangeThatIsCancelled(t *testing.T) {
	const notMade = "This change was not made."
	for _, tt := range []struct {
		name, reason, told string
		meanwhile          func(r *toolRig, c string)
	}{
		{"the button that withdraws", "declined", notMade, func(r *toolRig, c string) { r.press(c, 0) }},
		{"a typed no", "declined", notMade, func(r *toolRig, c string) { r.write(c, "No, thanks!") }},
		{"the question's button after an agent has written", "declined", notMade, func(r *toolRig, c string) {
			r.Connect(gatewaytest.Ana)
			r.Assign(refOf(c).ID, gatewaytest.Ana)
			r.Answer(gatewaytest.Ana, refOf(c).ID, "Is anything broken?")
			r.write(c, "No")
			if r.Conversation(refOf(c).ID).ToolCall == nil {
				r.t.Error("an answer to the agent has withdrawn the change")
			}
			all := r.messages(r.customer, c)
			question := all[slices.IndexFunc(all, func(m messageEvent) bool { return len(m.Choices) == 2 })]
			no := &protocol.Chosen{Seq: question.Seq, Value: question.Choices[1].Value}
			done[any](r.rig, r.customer, "send", protocol.Send{Conv: c, Choice: no})
		}},
		{"a corrected address", "customer_changed", "Your e-mail address or sign-in has changed", func(r *toolRig, c string) {
			done[any](r.rig, r.admin, "edit_contact", map[string]string{"contact": r.row(c).Contact, "email": "cyd@example.org"})
			r.after(time.Second)
		}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			withTools(t, func(r *toolRig) {
				r.withPayment(false)
				c := r.ask(1, "Refund 20", pay("20"))
				r.enterCode(c, pay("20"))
				r.press(c, 0)
				tt.meanwhile(r, c)
				review := protocol.ReviewToolCall{Conv: c, Call: r.firstStep(c).Seq, Approve: true}
				r.refused(r.admin, "review_tool_call", review, "no_tool_call")
				r.reads(r.admin, c, `"state":"cancelled","reason":"`+tt.reason)
				r.reads(r.customer, c, tt.told)
				r.shopGot(0)
			})
		})
	}
}

func TestASchemaThatOpenAIRefusesIsSavedWithAWarning(t *testing.T) {
	withTools(t, func(r *toolRig) {
		b := r.settings()
		b.Tools = &[]protocol.Tool{
			{Name: "root", Parameters: json.RawMessage(`{"type":"object","anyOf":[{"required":["a"]}]}`)},
			{Name: "inside", Parameters: json.RawMessage(`{"type":"object","properties":{"a":{"anyOf":[true]}}}`)},
		}
		for i := range *b.Tools {
			(*b.Tools)[i].Description, (*b.Tools)[i].URL = "Finds.", "http://shop.test/find"
			(*b.Tools)[i].Changes = new(false)
		}
		got := done[protocol.Credentials](r.rig, r.admin, "put_bot", b).Warnings
		if len(got) != 1 || !strings.Contains(got[0], "schema of root") {
			t.Errorf("the warnings are %q", got)
		}
	})
}

func TestAKeyCannotOfferParleysOwnButtons(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Cancel 7", ot.Call("cancel", order7))
		for _, value := range []string{r.messages(r.customer, c)[1].Choices[0].Value, "parley:rate:" + c + ":good"} {
			offer := protocol.Send{Conv: c, Text: "Newsletter?", Choices: []protocol.Choice{{Label: "No thanks", Value: value}}}
			w := r.Post(r.admin, "send", offer)
			if w.Code != http.StatusUnprocessableEntity || !strings.Contains(w.Body.String(), "reserved") {
				t.Errorf("%s: %d %s", value, w.Code, w.Body)
			}
		}
	})
}

func TestATypedYesGetsTheButtonAgain(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Cancel 7", ot.Call("cancel", order7))
		r.write(c, "Yes, please!")
		r.shows(c, "bot", "note: Tool cancel: proposed", confirm7, "To confirm, please press the button.\n\n**Cancel**")
		r.shopGot(0)
		r.press(c, 0, ot.Say("It is cancelled."))
		r.shopGot(1)
		if len(r.model.Requests()) != 2 || strings.Contains(r.prompt(), "button") {
			t.Errorf("the model got\n%s", r.prompt())
		}
	})
}

func TestTheApproverSeesTitleLabelsAndProofAndIsAudited(t *testing.T) {
	for did, approve := range map[string]bool{"approved": true, "declined": false} {
		withTools(t, func(r *toolRig) {
			r.withPayment(false)
			c := r.ask(1, "Refund 20", pay("20"))
			r.enterCode(c, pay("20"))
			r.press(c, 0)
			step := r.firstStep(c).Tool
			if step.Title != "Pay back" || !slices.Equal(step.Labels, []protocol.ToolLabel{{Name: "sum", Title: "Amount"}}) ||
				step.Proof != "code" || step.Email != "cy@example.org" {
				t.Errorf("the first step is %+v", step)
			}
			if row := r.row(c); !row.EnteredCode || !strings.Contains(row.Summary, "proven their address with a code") {
				t.Errorf("the row is %+v", row)
			}
			done[any](r.rig, r.admin, "review_tool_call", protocol.ReviewToolCall{Conv: c, Call: step.Call, Approve: approve})
			r.after(5 * time.Second)
			log := done[protocol.AuditOK](r.rig, r.admin, "audit", protocol.Audit{Kind: "approval"}).Entries
			if len(log) != 1 || log[0].Did != did || log[0].Tool != "pay" || log[0].Conv != c || log[0].By.Name == "" {
				t.Errorf("the audit log has %+v", log)
			}
		})
	}
}

func TestAModelGetsItsReasoningBackAndNobodyElseDoes(t *testing.T) {
	const signature = `{"google":{"thought_signature":"c2lnbmVk"}}`
	signed := ot.Raw(`data: {"choices":[{"delta":{"tool_calls":[{"index":0,"extra_content":` + signature + `}]}}]}` + "\n\n")
	for _, removal := range []string{"redact_message", "delete_message", "erase"} {
		withTools(t, func(r *toolRig) {
			c := r.ask(1, "Where is 7?", ot.Steps(ot.Reasoning("Pondering 7."), ot.CallDeltas("track", order7), signed, ot.Finish("tool_calls")),
				ot.NoReasoningContent, ot.Say("Shipped."))
			lastCall := func() string { return r.model.Requests()[len(r.model.Requests())-1].Raw }
			if !strings.Contains(lastCall(), `"extra_content":`+signature) || !strings.Contains(lastCall(), `"reasoning_content":"Pondering 7."`) {
				t.Errorf("the model got %s", lastCall())
			}
			if read := r.history(r.customer, c) + r.history(r.admin, c); strings.Contains(read, "Pondering") || strings.Contains(read, "c2lnbmVk") {
				t.Errorf("people read %s", read)
			}

			seq := r.messages(r.admin, c)[0].Seq
			done[any](r.rig, r.admin, removal, map[string]any{
				"redact_message": protocol.RedactMessage{Conv: c, Seq: seq, Ranges: []protocol.TextRange{{Start: 9, End: 10}}},
				"delete_message": protocol.OfMessage{Conv: c, Seq: seq},
				"erase":          protocol.OfConv{Conv: c},
			}[removal])
			r.after(5 * time.Second)
			kept := r.Keeps(refOf(c), "Pondering") || r.Keeps(refOf(c), "c2lnbmVk")
			if removal == "delete_message" { // the log keeps a deleted text for supervisors
				r.write(c, "Thanks", ot.Say("[CHAT] Fine."))
				kept = strings.Contains(lastCall(), "Pondering") || strings.Contains(lastCall(), "c2lnbmVk")
			}
			if kept {
				t.Errorf("the reasoning outlasts %s", removal)
			}
		})
	}
}
