package moving_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"reflect"
	"testing"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// withTools has an assistant in the inbox Shop, whose tools have two addresses.
func withTools(refundURL, orderURL string) recordList {
	return recordList{{Settings: fmt.Sprintf(`
inboxes: [{name: Shop, style: live_return, queue: Support, anonymous: true, bot: Aida}]
bots:
  - name: Aida
    model: {name: small, url: "https://model.test/v1"}
    tools:
      - name: refund
        description: Refunds an order.
        url: %q
        parameters: {type: object, properties: {order: {type: string, maxLength: 9}}}
        public: true
        changes: true
      - {name: order, description: Finds an order., url: %q, changes: false}
`, refundURL, orderURL)}}
}

func TestToolsMoveAndTheirCallsBecomePlainNotes(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		a.imports(withTools("https://shop.test/refund", "https://shop.test/order"), "problems: 0")
		before := ask[protocol.BotsOK](a, "bots", object{}).Bots[0]
		bot, err := id.Parse(id.Bot, before.ID)
		must(t, err)
		c := a.node.Begin(id.ID{7}, "Mia", "Please refund my order")
		a.node.Converse(event.Bot(bot), c, &conv.Command{Body: &conv.Command_CallTool{CallTool: &conv.CallTool{
			ReplyToSeq: a.node.Conversation(c).GetBot().GetLatest(), Name: "refund", Arguments: `{"order":"A-17"}`,
		}}})
		equal(t, a.node.Conversation(c).GetToolCall().GetState(), conv.ToolState_TOOL_PROPOSED)
		a.rows()

		folder, _ := a.export()
		b.imports(folder, "signs the calls of its tools", "problems: 0")
		if after := ask[protocol.BotsOK](b, "bots", object{}).Bots[0]; !reflect.DeepEqual(after.Tools, before.Tools) {
			t.Errorf("the tools are %+v, want %+v", after.Tools, before.Tools)
		}
		has(t, b.exported(), `"text":"Tool refund: proposed","quoted":"{\"order\":\"A-17\"}"`)
		moved, err := id.Parse(id.Conversation, b.rows()[0].Conv)
		must(t, err)
		if call := b.node.Conversation(moved).ToolCall; call != nil {
			t.Errorf("the import has opened the call %v", call)
		}
	})
}

func TestAnAssistantWhoseToolsCannotWorkHereIsDisabled(t *testing.T) {
	shop := httptest.NewServer(http.NotFoundHandler()) // on loopback, which the centre does not allow
	defer shop.Close()
	nodetest.Bubble(t, func(t *testing.T) {
		refused, redacted := newRig(t), newRig(t)
		refused.imports(withTools(shop.URL, shop.URL), "for its tool refund", "for its tool order", "problems: 2")
		redacted.imports(withTools("https://REDACTED@shop.test/", "https://shop.test/"), `"Aida" does not work`)
		for _, r := range []*rig{refused, redacted} {
			bot := ask[protocol.BotsOK](r, "bots", object{}).Bots[0]
			if !bot.Disabled || len(*bot.Tools) != 2 {
				t.Errorf("%+v", bot)
			}
		}
	})
}
