package whatsapptest

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"strconv"
	"time"
)

// Customer writes to the business. Phone or UserID may be empty.
type Customer struct {
	Phone, UserID, Name string
}

// Message returns the value of a change with one message, which is sent now. content is the JSON of the field that kind names.
func (c Customer) Message(id, kind, content string) Object {
	return c.MessageAt(time.Now(), id, kind, content)
}

// MessageAt is Message with another time.
func (c Customer) MessageAt(at time.Time, id, kind, content string) Object {
	contact := Object{"profile": Object{"name": c.Name}}
	m := Object{"id": id, "timestamp": strconv.FormatInt(at.Unix(), 10), "type": kind, kind: json.RawMessage(content)}
	if c.Phone != "" {
		contact["wa_id"], m["from"] = c.Phone, c.Phone
	}
	if c.UserID != "" {
		contact["user_id"], m["from_user_id"] = c.UserID, c.UserID
	}
	if kind == "system" {
		return Object{"messages": []Object{m}}
	}
	return Object{"contacts": []Object{contact}, "messages": []Object{m}}
}

// Text returns the value of a change with one text.
func (c Customer) Text(id, text string) Object {
	content, _ := json.Marshal(Object{"body": text}) // a string cannot fail
	return c.Message(id, "text", string(content))
}

// Status returns the value of a change with the status of a message. codes are the errors of the status failed.
func Status(reference, status string, codes ...int) Object {
	s := Object{"id": "wamid.out", "status": status, "timestamp": strconv.FormatInt(time.Now().Unix(), 10), "biz_opaque_callback_data": reference}
	var all []Object
	for _, code := range codes {
		all = append(all, Object{"code": code, "title": "Not delivered", "error_data": Object{"details": "The message was not delivered."}})
		s["errors"] = all
	}
	return Object{"statuses": []Object{s}}
}

// Body returns a webhook with one entry for each value. A value without metadata is for the server's phone number.
func Body(values ...Object) []byte {
	var entries []Object
	for _, v := range values {
		if v["messaging_product"] = "whatsapp"; v["metadata"] == nil {
			v["metadata"] = Object{"display_phone_number": "49305550100", "phone_number_id": PhoneNumberID}
		}
		entries = append(entries, Object{"id": AccountID, "changes": []Object{{"field": "messages", "value": v}}})
	}
	body, err := json.Marshal(Object{"object": "whatsapp_business_account", "entry": entries})
	if err != nil {
		panic(err)
	}
	return body
}

// Webhook returns the request that delivers a body, signed with an app secret.
func Webhook(callbackURL, appSecret string, body []byte) *http.Request {
	req, err := http.NewRequest(http.MethodPost, callbackURL, bytes.NewReader(body))
	if err != nil {
		panic(err)
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("X-Hub-Signature-256", "sha256="+sign(body, appSecret))
	return req
}

func sign(data []byte, appSecret string) string {
	mac := hmac.New(sha256.New, []byte(appSecret))
	mac.Write(data)
	return hex.EncodeToString(mac.Sum(nil))
}
