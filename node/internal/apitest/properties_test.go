package apitest_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// Agents label a conversation and its contact and set attributes of both; the page of the website sets those that it may. The
// customer never receives any of it.
func TestLabelsAndAttributes(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := "Bearer " + h.token(3)
		label := func(n byte, name string, website bool) string {
			l := protocol.Label{ID: id.Format(id.Label, id.ID{15: n}), Name: name, Color: "red", Website: website}
			must[protocol.VersionOK](t, h.rest("put_label", protocol.PutLabel{Label: l}, "", admin))
			return l.ID
		}
		attribute := func(n byte, key, kind, subject string) {
			a := protocol.Attribute{ID: id.Format(id.Attribute, id.ID{15: n}), Key: key, Name: key, Type: kind, Subject: subject, Website: subject == "contact"}
			must[protocol.VersionOK](t, h.rest("put_attribute", protocol.PutAttribute{Attribute: a}, "", admin))
		}
		refund, trial := label(1, "Marker refund", false), label(2, "Marker trial", true)
		attribute(1, "marker_order", "number", "conversation")
		attribute(2, "marker_plan", "text", "contact")

		p := newReader(h, 0)
		p.serves("Support")
		done[protocol.RowOK](p.page, "open", protocol.OfConv{Conv: p.conv})
		contact, conv := protocol.Described{Contact: p.contact}, protocol.Described{Conv: p.conv}
		done[protocol.Empty](p.page, "label", protocol.Relabel{Described: conv, Add: []string{refund, "Marker trial"}})
		done[protocol.Empty](p.page, "label", protocol.Relabel{Described: contact, Add: []string{refund}})
		done[protocol.Empty](p.page, "set_attributes", protocol.SetAttributes{Described: conv, Values: protocol.Values{"marker_order": 4711}})

		row := done[protocol.RowOK](p.page, "view", protocol.OfConv{Conv: p.conv}).Row
		if !slices.Equal(row.Labels, []string{refund, trial}) || !maps.Equal(row.Attributes, protocol.Values{"marker_order": 4711.0}) {
			t.Errorf("row: %v, %v", row.Labels, row.Attributes)
		}
		set := p.page.until(func(f frame) bool { return f.Ev == "attributes_set" })
		if !strings.Contains(string(set.Set), `"attributes":{"marker_order":4711}`) {
			t.Errorf("live frame: %s", set.Set)
		}

		visitor, talk := h.talk()
		done[protocol.Empty](visitor, "set_attributes", protocol.SetAttributes{Values: protocol.Values{"marker_plan": "gold"}})
		done[protocol.Empty](visitor, "label", protocol.Relabel{Conv: talk, Add: []string{trial}})
		for what, b := range map[string]protocol.Relabel{
			"a label of agents":    {Described: protocol.Described{Conv: talk}, Add: []string{refund}},
			"a label unknown":      {Described: protocol.Described{Conv: talk}, Add: []string{"none"}},
			"two subjects at once": {Described: protocol.Described{Conv: talk, Contact: p.contact}},
		} {
			if code := codeOf(visitor.call("label", b)); code != protocol.Invalid {
				t.Errorf("%s: %q", what, code)
			}
		}
		if code := codeOf(visitor.call("label", protocol.Relabel{Described: contact, Add: []string{trial}})); code != protocol.NotFound {
			t.Errorf("another contact: %q", code)
		}
		done[protocol.HistoryOK](visitor, "history", protocol.History{Conv: talk})
		received, _ := visitor.received()
		for _, f := range received {
			if raw, _ := json.Marshal(f); strings.Contains(strings.ToLower(string(raw)), "marker") || strings.Contains(string(raw), "lbl_") {
				t.Errorf("the customer receives %s", raw)
			}
		}

		stranger := newReader(h, 5) // an agent of another queue
		if code := codeOf(stranger.page.call("label", protocol.Relabel{Described: contact, Add: []string{refund}})); code != protocol.NotFound {
			t.Errorf("an agent who may not read the contact: %q", code)
		}
		card := done[protocol.CardOK](p.page, "card", protocol.OfContact{Contact: p.contact})
		if !slices.Equal(card.Contact.Labels, []string{refund}) {
			t.Errorf("card: %+v", card.Contact)
		}
	})
}
