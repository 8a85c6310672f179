package moving_test

import (
	"encoding/json"
	"testing"

	"parley/node/nodetest"
)

const parcelNumber = json.Number("340434161094042557")

func TestChatwootNumbersKeepTheirDigits(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		answer := object{"submitted_values": []object{{"name": "Parcel", "value": parcelNumber}}}
		form := chatwootMessage(11, 1, "Which one?", object{"content_type": "form", "content_attributes": answer})
		c := chat(0, fromCustomer(10, "Hello"), form)
		with(c, "custom_attributes", object{"parcel": parcelNumber, "weight": json.Number("2.0")})
		with(c, "sender", object{"id": 5, "custom_attributes": object{"parcels": []any{parcelNumber, 7}}})
		r := newRig(t)
		r.imports(chatwootChats(c).chatwoot(), "conversations: 1 created", "problems: 0")
		has(t, r.exported(), `"parcel":"340434161094042557"`, `"weight":"2"`,
			`"parcels":"[340434161094042557,7]"`, "Parcel: 340434161094042557")
	})
}

func TestZendeskNumbersKeepTheirDigits(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, a := newRig(t), normalAccount(t, "Zendesk")
		ticket := a["/incremental/tickets/cursor"].(object)["tickets"].([]any)[0].(object)
		ticket["custom_fields"] = []object{{"id": 9, "value": parcelNumber}}
		r.imports(a.zendesk(), "problems: 0")
		has(t, r.exported(), `"zendesk_9":"340434161094042557"`)
	})
}
