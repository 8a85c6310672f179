package cloudapi

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"
)

// Limits of messages. Lengths are in characters.
const (
	maxText        = 4096
	maxBody        = 1024 // of a caption, and of the text above buttons
	maxButtons     = 3
	maxButtonTitle = 20
	maxRowTitle    = 24
	maxRowDetail   = 72
)

type object = map[string]any

// Content is what one WhatsApp message shows.
type Content struct {
	kind   string
	fields object
}

// Text returns the messages for a text: none if it is empty, and several if it is too long for one.
func Text(text string) []Content {
	var all []Content
	for text = strings.TrimSpace(text); text != ""; {
		part := cut(text, maxText)
		if at := strings.LastIndexAny(part, " \n"); len(part) < len(text) && at > len(part)/2 {
			part = part[:at]
		}
		all = append(all, Content{"text", object{"body": part, "preview_url": true}})
		text = strings.TrimSpace(text[len(part):])
	}
	return all
}

// Caption puts a text below a file that Upload has returned, and reports whether WhatsApp allows that.
func (c Content) Caption(text string) bool {
	ok := c.kind != "audio" && strings.TrimSpace(text) != "" && length(text) <= maxBody
	if ok {
		c.fields["caption"] = text
	}
	return ok
}

// Choice is an answer that the customer can tap.
type Choice struct {
	ID    string // returns in Message.Choice; unique, and at most 200 characters
	Label string
}

// Choices returns the messages for a text with up to ten choices. Up to three short ones are buttons. Others are the rows of a list,
// which opens by a button with the label menu. Of a text that is too long for their message, only the last line stays with them.
func Choices(text string, choices []Choice, menu string) []Content {
	var before []Content
	if text = strings.TrimSpace(text); text == "" || length(text) > maxBody {
		at := strings.LastIndexByte(text, '\n')
		if at >= 0 && length(text[at+1:]) <= maxBody {
			before, text = Text(text[:at]), text[at+1:]
		} else {
			before, text = Text(text), menu
		}
	}
	kind, action := "button", buttons(choices)
	if action == nil {
		kind, action = "list", list(choices, menu)
	}
	return append(before, Content{"interactive", object{"type": kind, "body": object{"text": text}, "action": action}})
}

// buttons returns nil if the choices cannot be buttons.
func buttons(choices []Choice) object {
	var all []object
	for i, c := range choices {
		if i == maxButtons || length(c.Label) > maxButtonTitle || strings.TrimSpace(c.ID) != c.ID || slices.ContainsFunc(choices[:i], func(d Choice) bool { return d.Label == c.Label }) {
			return nil
		}
		all = append(all, object{"type": "reply", "reply": object{"id": c.ID, "title": c.Label}})
	}
	return object{"buttons": all}
}

func list(choices []Choice, menu string) object {
	var rows []object
	for _, c := range choices {
		row := object{"id": c.ID, "title": shorten(c.Label, maxRowTitle)}
		if length(c.Label) > maxRowTitle {
			row["description"] = shorten(c.Label, maxRowDetail)
		}
		rows = append(rows, row)
	}
	return object{"button": shorten(menu, maxButtonTitle), "sections": []object{{"rows": rows}}}
}

func length(s string) int { return utf8.RuneCountInString(s) }

// cut returns the first n characters.
func cut(s string, n int) string { return fmt.Sprintf("%.*s", n, s) }

func shorten(s string, n int) string {
	if length(s) <= n {
		return s
	}
	return cut(s, n-1) + "…"
}

// Send sends one message to a phone number or a user id, and returns its id. Each status of the message has the reference, which
// may have 512 characters. Only this method has errors with the outcome Unknown.
func (c *Client) Send(ctx context.Context, to string, content Content, reference string) (string, error) {
	m := object{"messaging_product": "whatsapp", "recipient_type": "individual", "type": content.kind, content.kind: content.fields, "biz_opaque_callback_data": reference}
	if strings.Contains(to, ".") { // a user id, such as DE.1349120865
		m["recipient"] = to
	} else {
		m["to"] = "+" + strings.TrimPrefix(to, "+") // without the plus, Meta may put the country code of the business in front
	}
	var accepted struct{ Messages []struct{ ID string } }
	body, _ := json.Marshal(m) // it has only strings, flags, maps and slices
	if err := c.call(ctx, http.MethodPost, c.PhoneNumberID+"/messages", "application/json", body, &accepted); err != nil {
		return "", err
	}
	if len(accepted.Messages) == 0 {
		return "", errNotGraph
	}
	return accepted.Messages[0].ID, nil
}
