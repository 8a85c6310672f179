package moving_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func chatwootMessage(second, kind int, text string, more ...object) object {
	m := object{"created_at": chatwootEpoch + second, "message_type": kind, "content": text}
	for _, fields := range more {
		maps.Copy(m, fields)
	}
	return m
}

func fromCustomer(second int, text string) object { return chatwootMessage(second, 0, text) }

func fromSender(second int, sender, text string) object {
	return chatwootMessage(second, 1, text, object{"sender": object{"id": 1, "type": sender, "name": "Robin"}})
}

// chat returns a resolved conversation with the second of its first reply, or 0.
func chat(firstReply int, messages ...object) object {
	if firstReply > 0 {
		firstReply += chatwootEpoch
	}
	return object{"inbox_id": 1, "status": "resolved", "created_at": chatwootEpoch, "last_activity_at": messages[len(messages)-1]["created_at"],
		"first_reply_created_at": firstReply, "all": messages, "meta": object{"channel": "Channel::WebWidget", "sender": object{}}}
}

func with(chat object, key string, value any) object {
	if meta := chat["meta"].(object); key == "channel" || key == "sender" || key == "assignee" {
		meta[key] = value
	} else {
		chat[key] = value
	}
	return chat
}

// chatwootChats returns an account with conversations.
func chatwootChats(chats ...object) answers {
	a := answers{
		"/inboxes": `{"payload":[{"id":1,"name":"Site"}]}`, "/inbox_members/1": `{"payload":[{"id":1}]}`,
		"/agents": `[{"id":1,"name":"Ida","email":"ida@shop.example"}]`, "/conversations": object{"data": object{"payload": chats}},
	}
	for n, c := range chats {
		for i, m := range c["all"].([]object) {
			m["id"] = i + 1
		}
		c["id"], a[fmt.Sprintf("/conversations/%d/messages", n+1)] = n+1, messageFinder(c["all"].([]object))
		delete(c, "all")
	}
	return a
}

// messageFinder selects messages by id and sorts them by time, as Chatwoot does.
func messageFinder(all []object) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		after, _ := strconv.Atoi(r.FormValue("after"))
		page, limit := all[min(after, len(all)):], 100
		if before, err := strconv.Atoi(r.FormValue("before")); err == nil {
			page, limit = all[after-1:before-1], 1000
		}
		page = slices.SortedStableFunc(slices.Values(page), func(a, b object) int { return a["created_at"].(int) - b["created_at"].(int) })
		_ = json.NewEncoder(w).Encode(object{"payload": page[:min(len(page), limit)]})
	}
}

// outcomes returns what reports and lists say of all chats.
func (r *rig) outcomes() string {
	r.t.Helper()
	row := func(metric string) protocol.ReportRow {
		return ask[protocol.ReportOK](r, "report", protocol.Report{Metric: metric, Since: time.Now().Add(-300 * day).UnixMilli(), Until: time.Now().UnixMilli()}).Rows[0]
	}
	listed := func(l protocol.List) int { return len(ask[protocol.ListOK](r, "list", l).Rows) }
	abandoned := int(row("abandoned").Count)
	equal(r.t, []int{listed(protocol.List{Abandoned: true}), listed(protocol.List{Figure: "abandoned"})}, []int{abandoned, abandoned})
	return fmt.Sprintf("abandoned %d, by a bot %d, handed over %d, waited %v", abandoned, row("bot_resolved").Count, row("bot_handovers").Count,
		time.Duration(row("waiting").MeanMS)*time.Millisecond)
}

// A user of the site who types the phone number of somebody else is merged with that contact, but Chatwoot shows them only their chats.
func TestSigningInShowsNoOtherChannelOfAChatwootContact(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, merged := newRig(t), object{"id": 5, "identifier": "u-17", "phone_number": "+4915550101"}
		in := func(channel, text string) object {
			return with(with(chat(0, fromCustomer(0, text)), "sender", merged), "channel", channel)
		}
		source := chatwootChats(in("Channel::WebWidget", "On the site"), in("Channel::Whatsapp", "By WhatsApp"), in("Channel::Sms", "By SMS"))
		r.imports(source.chatwoot(), "conversations: 3 created", "problems: 0")
		user, phone := r.signsIn("Site", "u-17"), r.rowWith("By WhatsApp").Contact
		equal(t, r.rowWith("On the site").Contact, user)
		differ(t, phone, user)
		equal(t, []string{r.rowWith("By SMS").Contact, r.writesByWhatsApp("Site", "", "4915550101", "Again").Contact}, []string{phone, phone})
	})
}

func TestChatwootChatsAreAbandonedOnlyIfNobodyAnswered(t *testing.T) {
	ask := func() object { return fromCustomer(0, "Hello") }
	anonymous := func(attributes object) object {
		return chatwootMessage(60, 1, "Welcome", object{"content_attributes": attributes})
	}
	const answered, abandoned, solved = "abandoned 0, by a bot 0, handed over 0, waited 1m0s", "abandoned 1, by a bot 0, handed over 0, waited 0s", "abandoned 0, by a bot 1, handed over 0, waited 0s"
	for _, c := range []struct {
		name string
		chat object
		want string
	}{
		{"nobody", chat(0, ask()), abandoned},
		{"only a rule", chat(0, ask(), anonymous(object{"automation_rule_id": 1})), abandoned},
		{"only a campaign", chat(0, fromSender(0, "user", "Need help?"), fromCustomer(5, "Yes")), abandoned},
		{"a deleted agent", chat(60, ask(), anonymous(nil)), answered},
		{"the app of the channel", chat(0, ask(), anonymous(object{"external_echo": true})), answered},
		{"the app of Facebook in an older version", with(chat(0, ask(), anonymous(nil)), "channel", "Channel::FacebookPage"), answered},
		{"an agent after a campaign", chat(605, fromSender(0, "user", "Need help?"), fromCustomer(5, "Yes"), fromSender(605, "user", "Welcome")), "abandoned 0, by a bot 0, handed over 0, waited 10m0s"},
		{"a bot", chat(0, ask(), fromSender(1, "agent_bot", "At nine"), fromCustomer(9, "Thanks")), solved},
		{"Captain", chat(0, ask(), fromSender(1, "captain_assistant", "At nine")), solved},
		{"a deleted bot", chat(0, ask(), anonymous(nil)), solved},
		{"a bot beside an assignee", with(chat(0, ask(), fromSender(1, "agent_bot", "At nine")), "assignee", object{"id": 1, "email": "ida@shop.example"}), solved},
		{"an agent after a bot", chat(90, ask(), fromSender(30, "agent_bot", "One moment"), fromCustomer(40, "Well?"), fromSender(90, "user", "Welcome")),
			"abandoned 0, by a bot 0, handed over 1, waited 1m0s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newRig(t)
				r.imports(chatwootChats(c.chat).chatwoot(), "conversations: 1 created", "problems: 0")
				equal(t, r.outcomes(), c.want)
			})
		})
	}
}

func TestAChatwootChatWithABotGoesOnBetweenRuns(t *testing.T) {
	messages := func() []object {
		return []object{fromCustomer(0, "Hello"), fromSender(0, "agent_bot", "At nine"), chatwootMessage(0, 3, "We are away"),
			fromCustomer(9000, "And tomorrow?"), fromSender(9000, "agent_bot", "At ten"), fromSender(9060, "user", "At eleven")}
	}
	for _, c := range []struct {
		name, status  string
		first, second int // messages
		want          string
	}{
		{"before the bot's answer", "pending", 1, 3, "abandoned 0, by a bot 1, handed over 0, waited 0s"},
		{"with the bot", "pending", 3, 3, "abandoned 0, by a bot 1, handed over 0, waited 0s"},
		{"solved twice", "resolved", 3, 5, "abandoned 0, by a bot 2, handed over 0, waited 0s"},
		{"handed over", "open", 5, 6, "abandoned 0, by a bot 0, handed over 1, waited 1m0s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newRig(t)
				r.imports(chatwootChats(with(chat(0, messages()[:c.first]...), "status", c.status)).chatwoot(), "conversations: 1 created")
				r.imports(chatwootChats(chat(9060, messages()[:c.second]...)).chatwoot(), "conversations: 1 updated")
				equal(t, strings.Count(r.exported(), `"type":"message"`), c.second)
				equal(t, r.outcomes(), c.want)
			})
		})
	}
}

func TestChatwootContentArrives(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(normalAccount(t, "Chatwoot").chatwoot(), "files: 3 created\n")
		records := r.exported()
		has(t, records, `"by":"customer","text":"Your street: Mühlenweg 3"`, `"by":"customer","text":"typed@example.org"`, `"text":"@Ida B please look"`,
			`"text":"See the hole.","quoted":"On Monday, Shop wrote:\n`, `"name":"hole.png"`, `"name":"seam.png"`, `"failed":true`, "name: Ida B", "name: Olaf O", "name: Unknown agent",
			`[Location]\nThe station\nhttps://www.openstreetmap.org/?mlat=52.52`, `[Contact] Tove Vos\n+49 30 300`, `"company":"Holm AB"`, `"basket":"Two tents"`)
		lacks(t, records, "Bergström", "mention:", "t.gif")
	})
}

func TestChatwootCustomersAreTheSameCustomers(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(normalAccount(t, "Chatwoot").chatwoot(), "customers: 1 created\n")
		rows := r.rows() // by WhatsApp, by e-mail, on the website
		equal(t, r.writesByWhatsApp("By phone", "", "4915550101", "Again by WhatsApp").Contact, rows[0].Contact)
		equal(t, r.mails("Post box", "mia@example.org", "Again by e-mail").Contact, rows[1].Contact)
		equal(t, r.signsIn("Web shop", "user-17"), rows[2].Contact)
		equal(t, r.signsIn("Second shop", "user-17"), rows[2].Contact)
		differ(t, rows[1].Contact, rows[2].Contact) // nobody has verified her address
		equal(t, r.mails("Post box", "sam@example.org", "Cheap pills").Conv, "")
	})
}

func TestAChatwootCustomerOfWhatsAppIsFoundByThePhoneNumber(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c := newRig(t), with(chat(0, fromCustomer(10, "Hello")), "sender", object{"id": 5, "name": "Mia Holm", "phone_number": "+4915550101"})
		r.imports(chatwootChats(with(c, "channel", "Channel::Whatsapp")).chatwoot(), "problems: 0")
		mia := r.rows()[0].Contact
		equal(t, r.writesByWhatsApp("Site", "", "4915550101", "Again").Contact, mia)
		has(t, r.exported(), `"id":"4915550101"`)
	})
}

func TestASecondRunGivesAChatwootVisitorTheAddress(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		for _, visitor := range []object{{"id": 5}, {"id": 5, "name": "Ivy", "email": "ivy@example.org"}} {
			r.imports(chatwootChats(with(with(chat(0, fromCustomer(10, "Hello")), "status", "open"), "sender", visitor)).chatwoot(), "problems: 0")
		}
		equal(t, r.rows()[0].Email, "ivy@example.org")
	})
}

func TestChatwootNamesStayDistinct(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		c := with(chat(0, fromCustomer(10, "Hello"), chatwootMessage(11, 1, "What would you like?", object{"content_type": "input_select",
			"content_attributes": object{"submitted_values": []object{{"title": "A refund", "value": "r"}}}})), "custom_attributes", object{"order_id": "A-1", "order-id": "C-3"})
		r, a := newRig(t), chatwootChats(with(c, "sender", object{"id": 5, "phone_number": "+49301",
			"custom_attributes": object{"город": "Казань", "тариф": "Плюс", "order_id": "B-2", "phone": "Nokia"}}))
		a["/inboxes"], a["/inbox_members/2"] = `{"payload":[{"id":2,"name":"site"},{"id":1,"name":"Site"}]}`, `{"payload":[{"id":2}]}`
		a["/agents"] = `[{"id":1,"email":"ida@shop.example"},{"id":2,"email":"rui@shop.example"}]`
		a["/custom_attribute_definitions"] = `[{"attribute_key":"город","attribute_display_name":"Город","attribute_model":"contact_attribute"},
			{"attribute_key":"тариф","attribute_display_name":"Тариф","attribute_model":"contact_attribute"},
			{"attribute_key":"order_id","attribute_display_name":"Last order","attribute_model":"contact_attribute"},
			{"attribute_key":"order_id","attribute_display_name":"Order","attribute_model":"conversation_attribute"}]`
		a["/canned_responses"] = `[{"short_code":"Shipping::International::Customs::Parcel is held at the border::German","content":"Beim Zoll."},
			{"short_code":"Shipping::International::Customs::Parcel is held at the border::French","content":"En douane."},
			{"short_code":"hi!","content":"Hi!"},{"short_code":"hi?","content":"Hi?"}]`
		r.imports(a.chatwoot(), "inboxes: 2 created", "queues: 2 created", "canned responses: 4 created", "problems: 0")
		records := r.exported()
		has(t, records, "Казань", "Плюс", `"order_id":"B-2"`, `"order_id_2":"A-1"`, `"order_id_3":"C-3"`, `"phone":"+49301","phone_2":"Nokia"`, "queues: [Site]", "queues: [site (2)]",
			`border-german","text":"Beim Zoll."`, `border-french","text":"En douane."`, `"short":"hi-2","text":"Hi?"`, `"by":"customer","text":"A refund"`)
		r.imports(a.chatwoot(), "canned responses: 4 unchanged", "problems: 0")
		equal(t, r.exported(), records)
	})
}

func TestChatwootArticles(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		newRig(t).imports(answers{
			"/portals":              `{"payload":[{"slug":"old","archived":true},{"slug":"new"}]}`,
			"/portals/old/articles": `{"payload":[{"id":1,"title":"Old prices","content":"Cheap","status":"published"}]}`,
			"/portals/new/articles": `{"payload":[{"id":2,"title":"Map","content":"![](https://chatwoot.test/map.png)","status":"published"}]}`,
		}.chatwoot(), `"Old prices" is left out`, `"Map" has a link in place of a picture`, "articles: 1 created")
	})
}

func TestChatwootMessagesWithEarlierTimesAreNotSkipped(t *testing.T) {
	for _, n := range []int{150, 1200} {
		var messages []object
		for i := range n {
			messages = append(messages, fromCustomer(10+i, "More"))
		}
		messages[n-1]["created_at"] = chatwootEpoch
		equal(t, strings.Count(recordsOf(t, chatwootChats(chat(0, messages...)).chatwoot()), `"More"`), n)
	}
}

func TestAFileWithAnExpiredAddressIsReported(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		const storage = "/rails/active_storage/"
		var files []object
		for _, name := range []string{"401.png", "403.png", "page.png", "../../api/v1/accounts/7/inboxes"} {
			files = append(files, object{"data_url": "https://chatwoot.test" + storage + name})
		}
		r, a := newRig(t), chatwootChats(chat(0, chatwootMessage(0, 0, "Look", object{"attachments": files})))
		status := func(code int) http.HandlerFunc {
			return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
		}
		a[storage+"401.png"], a[storage+"403.png"], a["/sign-in"] = status(401), status(403), "<html>Sign in</html>"
		a[storage+"page.png"] = http.HandlerFunc(http.RedirectHandler("/sign-in", http.StatusFound).ServeHTTP)
		r.imports(a.chatwoot(), "conversations: 1 created", "files: 4 left out\n", "(status 401)", "(status 403)", "redirects to a web page")
		has(t, r.exported(), `Look\n(File not imported: 401.png)`)

		// An expired token ends the run, so that the next one fetches the file.
		a["/labels"] = status(401)
		_, err := a.chatwoot().File(t.Context(), "https://chatwoot.test"+storage+"401.png")
		has(t, fmt.Sprint(err), "check the token")
	})
}
