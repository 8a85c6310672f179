package bot_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	ot "parley/internal/openai/openaitest"
	"parley/service/backend"
)

func (r *toolRig) code(c string) string {
	v := r.Conversation(refOf(c).ID).Verification
	return conversation.VerificationCode(backend.SecretKey(r.Node), refOf(c).ID, v.Email, v.SentAt)
}

func TestWhatACustomerHasWrittenToAnAgentIsNoInputOfTheVerification(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is 7?", ot.Call("orders", order7))
		done[any](r.rig, r.customer, "request_agent", protocol.OfConv{Conv: c})
		r.Connect(gatewaytest.Ana)
		r.Assign(refOf(c).ID, gatewaytest.Ana)
		r.write(c, "Write to bo@example.org")
		r.Answer(gatewaytest.Ana, refOf(c).ID, "I have.")
		done[any](r.rig, r.ana, "set_status", protocol.SetStatus{Conv: c, Status: "bot"})
		r.write(c, "Thanks", ot.Say("[CHAT] Anything else?"))
		if history := r.history(r.customer, c); !strings.Contains(history, "Anything else?") {
			t.Errorf("the customer reads %s", history)
		}
	})
}

func TestACodeVerifiesTheCustomer(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is 7?", ot.Call("orders", order7))
		r.write(c, "It is Cy@Example.org.")
		code := r.code(c)
		r.write(c, string(code[0]^1)+code[1:])
		r.shopGot(0)
		if r.Keeps(refOf(c), code) {
			t.Error("the code is stored")
		}
		r.write(c, "Here: "+code[:3]+" "+code[3:]+", for order 654321", ot.Call("orders", order7), ot.Say("Shipped."))
		r.shows(c, "bot",
			"To confirm that it is you, we will send you a code. What is your e-mail address?",
			"Please enter the six-digit code that we have sent to c•••@example.org. For a new code, write your e-mail address.",
			"That code is wrong. Please try again.",
			"note: The customer has entered the code that was sent to c•••@example.org.",
			"note: Tool orders: running", "note: Tool orders: done", "Shipped.")
		if got := r.shopGot(1)[0].Customer; got.Email != "cy@example.org" || !got.EmailVerified || got.Verified {
			t.Errorf("the shop got %+v", got)
		}
		if !strings.HasPrefix(r.prompt(), "user: Where is 7?\nassistant: orders") {
			t.Errorf("the model got\n%s", r.prompt())
		}
	})
}

func TestACodeCountsBeforeAFurtherMessageAndReachesNoModel(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is 7?", ot.Call("orders", order7))
		r.write(c, "cy@example.org")
		code := r.code(c)
		r.write(c, "One moment", ot.Steps(ot.Pause(3*time.Second), ot.Say("[CHAT] Fine.")))
		for range 2 {
			done[any](r.rig, r.customer, "send", protocol.Send{Conv: c, Text: code})
		}
		r.write(c, "There it is", ot.Call("orders", order7), ot.Say("Shipped."), ot.Say("Asked for 7."))
		r.after(time.Minute)
		r.shopGot(1)
		done[any](r.rig, r.admin, "summarize", protocol.Summarize{Conv: c})
		if !strings.Contains(r.prompt(), "Tool: Orders") {
			t.Errorf("the summary is made of\n%s", r.prompt())
		}
		for _, request := range r.model.Requests() {
			if strings.Contains(request.Raw, code) || strings.Contains(request.Raw, "cy@") {
				t.Errorf("the model got %s", request.Raw)
			}
		}
	})
}

func TestAddressAndCodeCountAfterAQuestionInBetween(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is 7?", ot.Call("orders", order7))
		r.write(c, "Why do you need it?", ot.Say("[CHAT] To protect your order."))
		r.write(c, "邮箱：cy@example.com")
		for range 3 {
			r.write(c, "I got no code", ot.Say("[CHAT] Is the address right?"))
		}
		r.write(c, "Email:cy@example.org")
		r.write(c, "https://shop.example/?email=bo@example.org", ot.Say("[CHAT] Fine."))
		for range 3 {
			r.write(c, "Order 482113: no code after 5 minutes", ot.Say("[CHAT] Please wait."))
		}
		r.write(c, "Order 482113, the code is "+r.code(c), ot.Call("orders", order7), ot.Say("Shipped."))
		if got := r.shopGot(1)[0].Customer; got.Email != "cy@example.org" || strings.Contains(r.prompt(), "cy@") {
			t.Errorf("the shop got %+v, and the model\n%s", got, r.prompt())
		}
	})
}

func TestAnAddressIsForTheModelOnceTheCustomerHasGoneOnWithoutACode(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is 7?", ot.Call("orders", order7))
		r.write(c, "Just track it", ot.Call("track", order7), ot.Say("Shipped."))
		r.write(c, "Is there a blue one?", ot.Say("[CHAT] Not yet."))
		r.write(c, "Tell me when there is", ot.Say("[CHAT] At which address?"))
		r.write(c, "cy@example.org", ot.Say("[CHAT] Thank you."))
		if !strings.HasSuffix(r.prompt(), "cy@example.org") {
			t.Errorf("the model got\n%s", r.prompt())
		}
	})
}

func TestAMergeOfRecordsDoesNotChangeWhomAToolGets(t *testing.T) {
	withTools(t, func(r *toolRig) {
		other := r.row(r.ask(1, "Hello", ot.Say("[CHAT] Hello."))).Contact
		c := r.ask(2, "Hello", ot.Say("[CHAT] Hello."))
		own := r.row(c).Contact
		done[any](r.rig, r.admin, "merge_contacts", map[string]string{"contact": other, "with": own})
		r.after(time.Second)
		r.write(c, "Where is 7?", ot.Call("track", order7), ot.Say("Shipped."))
		if got := r.shopGot(1)[0].Customer.ID; got != own || r.row(c).Contact != other {
			t.Errorf("the shop got %s of %s, which was %s", got, r.row(c).Contact, own)
		}
	})
}

func TestAChangeThatAwaitsApprovalAtTheEndMakesATicketForTheVerifiedAddress(t *testing.T) {
	withTools(t, func(r *toolRig) {
		r.model.Script(ot.Call("orders", order7))
		c := done[protocol.StartOK](r.rig, r.customer, "start", protocol.Start{Text: "7?", Email: "bo@example.org"}).Conv
		r.after(time.Second)
		r.write(c, "cy@example.org")
		r.write(c, r.code(c), ot.Call("refund", order7))
		r.press(c, 0)
		r.Connect(gatewaytest.Ana)
		r.Assign(refOf(c).ID, gatewaytest.Ana)
		done[any](r.rig, r.customer, "end", protocol.OfConv{Conv: c})
		r.after(time.Minute)
		links, history := r.row(c).Linked, r.history(r.admin, c)
		if len(links) != 1 || r.Conversation(refOf(links[0].Conv).ID).Email != "cy@example.org" ||
			!strings.Contains(history, "proven another address") {
			t.Errorf("the links are %+v, and the team reads %s", links, history)
		}
	})
}

func TestAfterARefusedLookupTheCustomerVerifiesAnotherAddress(t *testing.T) {
	withTools(t, func(r *toolRig) {
		r.shopAnswers(ot.JSON(http.StatusNotFound, "No such order"), ot.JSON(http.StatusOK, "Shipped"))
		c := r.ask(1, "Hello", ot.Call("orders", order7))
		r.write(c, "work@example.org")
		r.write(c, r.code(c), ot.Say("[CHAT] Which order?"))
		r.write(c, "7, a gift for bo@example.org", ot.Call("orders", order7), ot.Say("I cannot find it."))
		r.write(c, "I ordered with cy@example.org")
		r.write(c, r.code(c), ot.Call("orders", order7), ot.Say("It is shipped."))
		if !strings.HasSuffix(r.prompt(), "bo@example.org\nassistant: orders"+order7+"\ntool: Shipped") {
			t.Errorf("the model got\n%s", r.prompt())
		}
		r.write(c, "My friend is bo@example.org", ot.Say("[CHAT] I see."))
		r.write(c, "And 8?", ot.Call("orders", `{"order":"8"}`), ot.Say("That too."))
		var addresses []string
		for _, got := range r.shopGot(3) {
			addresses = append(addresses, got.Customer.Email)
		}
		kept := r.Conversation(refOf(c).ID).Email
		if strings.Join(addresses, " ") != "work@example.org cy@example.org cy@example.org" || kept != addresses[0] {
			t.Errorf("the shop got %v, and the conversation has %s", addresses, kept)
		}
	})
}

func TestAnOrderNumberIsNoCodeOnceThatHasExpired(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is it?", ot.Call("orders", order7))
		r.write(c, "cy@example.org")
		r.write(c, "Just track it", ot.Say("[CHAT] Which number?"))
		r.after(11 * time.Minute)
		r.write(c, "482913", ot.Call("track", `{"order":"482913"}`), ot.Say("Shipped."))
		r.shopGot(1)
	})
}

func TestAMailboxGetsFiveCodesFromAllConversations(t *testing.T) {
	withTools(t, func(r *toolRig) {
		var statuses []string
		for n := range byte(6) {
			c := r.ask(n+1, "Where is 7?", ot.Call("orders", order7))
			r.write(c, "cy+"+string('a'+rune(n))+"@example.org")
			statuses = append(statuses, r.row(c).Status)
		}
		if got := strings.Join(statuses, " "); got != "bot bot bot bot bot new" {
			t.Errorf("the conversations are %s", got)
		}
	})
}

func TestACustomerWhoseCodeIsMaskedGoesToAgents(t *testing.T) {
	withTools(t, func(r *toolRig) {
		i := r.inbox()
		i.RedactPatterns = &[]string{`\d{6,}`}
		done[any](r.rig, r.admin, "put_inbox", i)
		c := r.ask(1, "Where is 7?", ot.Call("orders", order7))
		r.write(c, "cy@example.org")
		r.write(c, r.code(c), ot.Call("orders", order7))
		if history := r.history(r.admin, c); r.row(c).Status != "new" || !strings.Contains(history, "has masked") {
			t.Errorf("the team reads %s", history)
		}
	})
}
