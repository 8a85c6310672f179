package apitest_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
	"parley/service/commands"
)

// allowed is a second, independent list of who may use each command: c customer, a agent, s supervisor, d administrator.
var allowed = map[string]string{
	"start": "c", "ticket": "casd", "live": "c", "send": "casd", "end": "c", "give_email": "c", "rate": "c", "note": "asd", "accept": "asd", "decline": "asd", "resolve": "asd", "reopen": "asd",
	"unassign": "asd", "transfer": "asd", "invite": "asd", "leave": "asd", "set_status": "asd", "set_priority": "asd", "set_skills": "asd", "why": "sd", "mute": "asd", "unmute": "asd", "pick": "asd", "assign": "asd", "presence": "asd", "sign_out": "asd", "history": "casd", "view": "asd", "find": "asd", "card": "asd", "list": "asd", "report": "sd", "states": "sd", "search": "asd",
	"reports": "sd", "what_if": "sd", "staffing": "sd", "intraday": "sd",
	"delete": "sd", "restore": "sd", "erase": "sd", "erasures": "sd",
	"open": "asd", "close": "asd", "watch": "asd", "unwatch": "asd", "subscribe": "asd", "unsubscribe": "asd", "marks": "casd", "typing": "casd", "peek": "c", "viewing": "asd", "visit": "c", "delete_message": "casd", "redact_message": "asd", "read_mention": "asd", "exported": "asd", "ping": "casd",
	"put_settings": "d", "put_pool": "d", "put_queue": "sd", "put_member": "sd", "shut_queue": "sd", "make_display": "sd", "displays": "sd", "end_display": "sd", "put_inbox": "d", "put_agent": "d", "config": "asd", "short_config": "asd", "agents": "asd", "audit": "d", "issue_link": "d", "set_password": "asd",
	"put_team": "d",

	"article_history": "sd", "deleted_articles": "sd", "restore_article": "sd",

	"put_role": "d", "role_options": "d",
	"invite_agent": "d", "accounts": "d",
	"answers": "asd", "put_answer": "asd", "import_answers": "asd", "delete_answer": "asd",
	"views": "asd", "put_view": "asd", "delete_view": "asd", "set_columns": "asd",
	"customer_questions": "sd", "approve_question": "sd", "dismiss_question": "sd",
	"upload_article_picture": "sd", "article_picture": "sd", "convert_article": "sd",
	"articles": "asd", "put_article": "sd", "delete_article": "sd", "suggest": "casd", "solved": "c",
	"article_categories": "asd", "put_article_category": "sd", "delete_article_category": "sd",
	"preview_article": "sd", "browse_articles": "c", "read_article": "c", "read_greeting": "c",
	"draft_reply": "asd", "summarize": "asd", "translate": "asd", "test_assistant": "d", "assistant_usage": "d",
	"label": "casd", "forward": "asd", "set_attributes": "casd", "put_label": "d", "put_attribute": "d", "put_identity_key": "d", "put_mail": "d", "test_mail": "d", "authorize_mail": "d", "connect_mail": "d", "preview_mail": "d", "transcript": "casd", "send_mail": "asd", "mailboxes": "sd", "test_identity": "d",
	"contacts": "asd", "edit_contact": "asd", "put_contact": "asd", "find_contact": "asd", "merge_contacts": "asd", "separate_contacts": "asd", "export_contact": "sd",
	"put_rule": "d", "delete_rule": "d", "try_rule": "d", "rules": "sd", "put_policy": "d", "delete_policy": "d", "policies": "sd",
	"put_panel": "d", "panels": "d", "test_panel": "d", "panel": "asd", "press_panel_button": "asd", "events": "sd", "resend_webhook": "d", "cancel_webhook_resend": "d",
	"create_api_key": "d", "api_keys": "d", "revoke_api_key": "d",
	"put_webhook": "d", "webhooks": "d", "test_webhook": "d", "attempts": "d", "outgoing_delays": "sd", "unseen_queues": "d",
	"rotate_secret": "d", "rotate_token": "d", "delete_integration": "d",
	"put_channel": "d", "channels": "d", "receive": "d", "report_delivery": "d", "resend": "asd",
	"export_conversations": "d", "import_conversations": "d", "import_file": "d", "export_customers": "d", "import_customers": "d", "lock_import": "d",
	"export_views": "d", "import_views": "d", "export_tables": "d", "lock_tables": "d", "record_tables": "d",
	"original_mail": "asd", "set_aside_mails": "sd", "set_aside_original": "sd", "accept_mail": "sd", "erase_set_aside_mails": "sd", "accepted_senders": "sd", "remove_accepted_senders": "sd",
	"test_channel": "d", "templates": "asd", "send_template": "asd",
	"pause_status": "d", "resume_outbound": "d",
	"stream": "asd", "announce": "asd",
	"put_bot": "d", "bots": "d", "handover": "asd", "review_tool_call": "asd", "request_agent": "c",
	"put_embeddings": "d", "embeddings": "d", "test_embeddings": "d",
	"end_wrap_up": "asd", "offers": "sd",
	"merge_conversations": "asd", "unmerge_conversation": "asd",
	"ban": "asd", "unban": "sd", "bans": "sd",
	"sign_in_settings": "d", "put_sign_in": "d", "test_sso": "d", "link_sso": "asd", "unlink_sso": "d",
	"account": "asd", "end_session": "asd", "begin_second_factor": "asd", "set_second_factor": "asd", "remove_second_factor": "asd",
	"push_key": "asd", "subscribe_push": "asd", "unsubscribe_push": "asd",
}

var letters = map[service.Role]string{service.Nobody: "-", service.Customer: "c", service.Agent: "a", service.Supervisor: "s", service.Administrator: "d"}

// bodyOf returns a valid body for the command.
func bodyOf(cmd, conv, contact string) any {
	ana := id.Format(id.Agent, gatewaytest.Ana)
	switch cmd {
	case "start":
		return protocol.Start{Text: "Hello"}
	case "ticket":
		return protocol.Ticket{Conv: conv, Email: "cy@example.org", Subject: "Invoice", Text: "Again, please"}
	case "send", "note":
		return protocol.Send{Conv: conv, Text: "Hello"}
	case "forward":
		return protocol.Forward{Conv: conv, To: []string{"desk@carrier.example"}, Subject: "Parcel", Text: "Hello"}
	case "review_tool_call":
		return protocol.ReviewToolCall{Conv: conv, Call: 1}
	case "announce":
		return protocol.Announce{Convs: []string{conv}, Text: "Hello"}
	case "stream":
		return protocol.Stream{Conv: conv, Text: "Hel"}
	case "translate":
		return protocol.Translate{Conv: conv, Seq: 2}
	case "test_assistant":
		return protocol.TestAssistant{ID: id.Format(id.Bot, id.ID{1: 1}), Inbox: inbox, Text: "Hello"}
	case "assistant_usage":
		return protocol.OfIntegration{ID: id.Format(id.Bot, id.ID{1: 1})}
	case "give_email":
		return protocol.GiveEmail{Email: "cy@example.org"}
	case "rate":
		return protocol.Rate{Conv: conv, Score: "good"}
	case "accept", "decline":
		return protocol.OfOffer{Conv: conv, Offer: protocol.FormatOffer(id.ID{1: 1})}
	case "assign":
		return protocol.Assign{Conv: conv, Agent: ana}
	case "set_status":
		return protocol.SetStatus{Conv: conv, Status: "pending"}
	case "ban":
		return protocol.PutBan{Contact: contact, Reason: "spam", Range: "last"} // everybody is at one address, so nobody is banned
	case "unban":
		return protocol.Unban{Contact: contact}
	case "contacts":
		return protocol.FindContacts{}
	case "edit_contact":
		return protocol.EditContact{Contact: contact, Name: "Anna"}
	case "put_contact", "find_contact":
		return protocol.OfSiteID{Inbox: inbox} // without a user id, so that none is created
	case "merge_contacts":
		return protocol.MergeContacts{Contact: contact, With: contact}
	case "merge_conversations":
		return protocol.MergeConversations{Conv: conv, Into: conv}
	case "separate_contacts":
		return protocol.SeparateContacts{Contact: contact, From: contact}
	case "export_contact":
		return protocol.ExportContact{Contact: contact}
	case "export_conversations", "export_customers", "export_views", "export_tables":
		return protocol.ExportPage{After: "none"} // the rig has no lists
	case "import_conversations", "import_customers", "import_file", "import_views",
		"lock_import", "lock_tables", "record_tables":
		return protocol.Empty{}
	case "original_mail":
		return protocol.OriginalMail{Conv: conv, Seq: 2, Format: "eml"}
	case "set_aside_original":
		return protocol.SetAsideOriginal{ID: id.Format(id.SetAside, id.ID{1: 1}), Format: "eml"}
	case "accept_mail":
		return protocol.AcceptMail{ID: id.Format(id.SetAside, id.ID{1: 1})}
	case "erase_set_aside_mails":
		return protocol.OfIDs{IDs: []string{id.Format(id.SetAside, id.ID{1: 1})}}
	case "remove_accepted_senders":
		return protocol.OfIDs{IDs: []string{id.Format(id.Sender, id.ID{1: 1})}}
	case "bans", "set_aside_mails", "accepted_senders":
		return protocol.Page{}
	case "put_rule", "try_rule":
		return protocol.Rule{Name: "Note", On: "rated", Actions: []protocol.Action{{Do: "note", Value: "Rated"}}}
	case "rules", "policies":
		return protocol.Empty{}
	case "put_policy":
		return protocol.Policy{Name: "Gold", ResolveMS: 60_000, Off: true}
	case "delete_rule":
		return protocol.OfRule{ID: id.Format(id.Rule, id.ID{1: 1})}
	case "delete_policy":
		return protocol.OfRule{ID: id.Format(id.Policy, id.ID{1: 1})}
	case "events":
		return protocol.ReadEvents{Limit: -1} // the rig has no feed
	case "resend_webhook", "cancel_webhook_resend":
		return protocol.OfIntegration{ID: id.Format(id.Webhook, id.ID{1: 1})}
	case "put_panel":
		return protocol.Panel{Name: "Shop"}
	case "panels":
		return protocol.Empty{}
	case "test_panel":
		return protocol.TestPanel{ID: id.Format(id.Panel, id.ID{1: 1})}
	case "panel", "press_panel_button":
		return protocol.OfPanel{ID: id.Format(id.Panel, id.ID{1: 1}), Conv: conv}
	case "put_bot":
		return protocol.Bot{Name: "Robin"} // without a URL, so that none is created
	case "bots", "embeddings", "put_embeddings", "test_embeddings":
		return protocol.Empty{}
	case "set_skills":
		return protocol.SetSkills{Conv: conv, Skills: []protocol.Requirement{}}
	case "test_channel":
		return protocol.TestChannel{}
	case "send_template":
		return protocol.SendTemplate{Conv: conv}
	case "set_priority":
		return protocol.SetPriority{Conv: conv, Priority: "high"}
	case "put_channel":
		return protocol.PutChannel{Kind: "api"}
	case "channels":
		return protocol.Empty{}
	case "receive":
		return protocol.Receive{Inbox: id.Format(id.Inbox, gatewaytest.Inbox)}
	case "report_delivery":
		return protocol.ReportDelivery{Status: "read"}
	case "delete_message", "resend":
		return protocol.OfMessage{Conv: conv, Seq: 2}
	case "redact_message":
		return protocol.RedactMessage{Conv: conv, Seq: 2, Ranges: []protocol.TextRange{{End: 1}}}
	case "viewing":
		return protocol.Viewing{Conv: conv, On: true}
	case "transfer":
		return protocol.Transfer{Conv: conv, Queue: id.Format(id.Queue, gatewaytest.Queue), Anyway: true}
	case "invite":
		return protocol.Invite{Conv: conv, Agent: ana}
	case "presence":
		return protocol.SetPresence{State: "accepting"}
	case "sign_out":
		return protocol.SignOut{}
	case "history":
		return protocol.History{Conv: conv}
	case "find":
		return protocol.Find{Number: 1}
	case "list":
		return protocol.List{}
	case "report":
		return protocol.Report{Metric: "volume", Until: time.Now().UnixMilli()}
	case "reports":
		return protocol.Reports{Metrics: []string{"volume"}, Until: time.Now().UnixMilli()}
	case "customer_questions":
		return protocol.CustomerQuestions{Kind: protocol.QuestionsProposed}
	case "approve_question":
		return protocol.ApproveQuestion{Question: "AQAAAAAAAAAAAAAAAAAAAA", Article: id.Format(id.Articles, id.ID{1: 1}), Text: "Why?"}
	case "dismiss_question":
		return protocol.DismissQuestion{Question: "AQAAAAAAAAAAAAAAAAAAAA"}
	case "search":
		return protocol.Search{Query: "hello"}
	case "states":
		return protocol.States{Until: 1}
	case "what_if":
		return protocol.WhatIf{} // the rig has no indexes, so both are refused as invalid
	case "staffing":
		return protocol.Staffing{}
	case "intraday":
		return protocol.Intraday{}
	case "offers":
		return protocol.Offers{Agent: ana, Until: 1}
	case "card":
		return protocol.OfContact{Contact: contact}
	case "watch", "unwatch":
		return protocol.Watch{View: "queues"}
	case "subscribe":
		return protocol.Subscribe{Sub: 1, Cmd: "list"}
	case "unsubscribe":
		return protocol.Unsubscribe{Sub: 1}
	case "marks":
		return protocol.Marks{Conv: conv, Seen: 1}
	case "typing":
		return protocol.Typing{Conv: conv, On: true}
	case "peek":
		return protocol.Peek{Conv: conv, Text: "He"}
	case "visit":
		return protocol.Visit{Conv: conv, Page: "https://shop.example/tents"}
	case "put_settings":
		return protocol.PutSettings{Name: "Acme", Expect: 1}
	case "put_pool":
		return protocol.PutPool{ID: id.Format(id.Pool, gatewaytest.Pool), Name: "All", Expect: 1}
	case "put_queue":
		return protocol.PutQueue{ID: id.Format(id.Queue, gatewaytest.Queue), Name: "Support",
			Pool: id.Format(id.Pool, gatewaytest.Pool), Expect: 1}
	case "make_display":
		return protocol.Team{Name: "Team", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}}
	case "end_display":
		return protocol.EndDisplay{ID: strings.Repeat("ab", 24)}
	case "put_member":
		return protocol.PutMember{Queue: id.Format(id.Queue, gatewaytest.Queue), Agent: ana, Rank: 2}
	case "shut_queue":
		return protocol.ShutQueue{Queue: id.Format(id.Queue, gatewaytest.Queue), State: "hours"}
	case "put_inbox":
		return protocol.PutInbox{ID: inbox, Name: "Shop", Style: "live",
			Queue: id.Format(id.Queue, gatewaytest.Queue), Expect: 1}
	case "put_agent":
		return protocol.PutAgent{ID: ana, Name: "Ana", Login: "ana", Role: "agent", Expect: 1}
	case "answers":
		return protocol.FindAnswers{Query: "he"}
	case "put_answer":
		return protocol.PutAnswer{Short: "hello", Text: "Hello", Scope: "own"}
	case "import_answers":
		return protocol.ImportAnswers{Answers: []protocol.CannedText{{Short: "hello", Text: "Hello there"}},
			Scope: "own"}
	case "delete_answer":
		return protocol.OfAnswer{Answer: id.Format(id.Answers, id.ID{1: 1})}
	case "put_view":
		return protocol.PutView{Name: "Late", Query: "status=open"}
	case "delete_view":
		return protocol.OfView{View: id.Format(id.View, id.ID{1: 1, 6: 0x80})} // an own one
	case "read_greeting":
		return protocol.ReadGreeting{Language: "fr_FR"}
	case "set_columns":
		return protocol.SetColumns{Columns: []string{"name"}}
	case "articles":
		return protocol.FindArticles{Query: "he"}
	case "put_article":
		return protocol.PutArticle{Title: "Hello", Text: "Hello"}
	case "preview_article":
		return protocol.PreviewArticle{Text: "Hello"}
	case "article_categories", "browse_articles":
		return protocol.Empty{}
	case "put_article_category":
		return protocol.PutCategory{Name: "Orders"}
	case "delete_article_category":
		return protocol.OfCategory{Category: id.Format(id.Category, id.ID{1: 1})}
	case "upload_article_picture":
		return protocol.UploadArticlePicture{Content: gatewaytest.Picture(1)}
	case "article_picture":
		return protocol.OfPicture{Picture: "00000000000000000000000000000001"}
	case "convert_article":
		return protocol.ConvertArticle{HTML: "<p>Hello</p>"}
	case "delete_article", "read_article", "solved":
		return protocol.OfArticle{Article: id.Format(id.Articles, id.ID{1: 1})}
	case "suggest":
		return protocol.Suggest{Text: "Hello"}
	case "put_team":
		return protocol.PutTeam{ID: id.Format(id.Team, id.ID{1: 1}), Name: "Early shift", Expect: 1}
	case "put_role":
		return protocol.PutRole{Name: "Trainee", Base: "agent", Scope: "own", Expect: 1}
	case "role_options":
		return protocol.Empty{}
	case "put_label":
		return protocol.PutLabel{ID: id.Format(id.Label, id.ID{1: 1}), Name: "VIP", Expect: 1}
	case "put_attribute":
		return protocol.PutAttribute{ID: id.Format(id.Attribute, id.ID{1: 1}), Key: "plan", Name: "Plan",
			Type: "text", Subject: "contact", Expect: 1}
	case "put_identity_key":
		return protocol.PutIdentityKey{Inbox: inbox, Secret: strings.Repeat("s", 32), Expect: 1}
	case "put_mail":
		return protocol.PutMail{Inbox: inbox, Expect: 1}
	case "authorize_mail":
		return protocol.AuthorizeMail{Inbox: inbox}
	case "connect_mail":
		return protocol.ConnectMail{}
	case "test_mail":
		return protocol.TestMail{Inbox: inbox, To: "boss@shop.example"}
	case "preview_mail":
		return protocol.PreviewMail{Inbox: inbox}
	case "test_identity":
		return protocol.TestIdentity{Inbox: inbox, Token: "x"}
	case "label":
		return protocol.Relabel{Conv: conv}
	case "set_attributes":
		return protocol.SetAttributes{Conv: conv}
	case "subscribe_push":
		return protocol.SubscribePush{}
	case "exported":
		return protocol.Exported{File: "volume.csv"}
	case "erasures":
		return protocol.Erasures{}
	case "pause_status", "resume_outbound":
		return protocol.Empty{}
	case "create_api_key":
		return protocol.CreateAPIKey{Name: "Script", Role: "agent"}
	case "revoke_api_key":
		return protocol.OfAPIKey{ID: id.Format(id.APIKey, id.ID{1: 1})}
	case "put_webhook":
		return protocol.PutWebhook{URL: "ftp://crm.test", Events: []string{"*"}}
	case "rotate_secret", "rotate_token", "delete_integration", "test_webhook", "attempts":
		return protocol.OfIntegration{ID: id.Format(id.Bot, id.ID{1: 1})}
	case "article_history", "restore_article":
		return protocol.OfArticle{Article: id.Format(id.Articles, id.ID{1: 1})}
	case "audit", "deleted_articles":
		return protocol.Audit{}
	case "api_keys", "config", "short_config", "agents", "mailboxes", "outgoing_delays", "unseen_queues", "views", "ping", "push_key", "unsubscribe_push":
		return protocol.Empty{}
	case "accounts":
		return protocol.Accounts{Agents: []string{ana}}
	case "issue_link", "invite_agent":
		return protocol.IssueLink{Agent: ana}
	case "sign_in_settings", "put_sign_in", "test_sso", "link_sso", "end_session", "begin_second_factor", "set_second_factor":
		return protocol.Empty{}
	case "account", "unlink_sso", "remove_second_factor":
		return protocol.OfAccount{}
	case "set_password":
		return protocol.SetPassword{Password: "a long enough password"}
	default:
		return protocol.OfConv{Conv: conv}
	}
}

// Every command is sent over REST with every role, and customers' commands also to a conversation of another customer.
func TestWhoMayDoWhatOverREST(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		own := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "mine"})).Conv
		foreign := must[protocol.StartOK](t, r.call(visitor(2), "start", protocol.Start{Text: "theirs"})).Conv
		caller := r.Node.Derive("visitor", append(gatewaytest.Inbox[:], append(make([]byte, 31), 1)...))
		contact := id.Format(id.Contact, caller)
		for _, c := range commands.Reference.All {
			time.Sleep(time.Second) // stays below the limit of commands
			want, ok := allowed[c.Name]
			if !ok {
				t.Errorf("%s is in no column of the matrix", c.Name)
				continue
			}
			for role, letter := range letters {
				a := r.call(r.as(role), c.Name, bodyOf(c.Name, own, contact))
				may := strings.Contains(want, letter)
				switch {
				case c.Kind == service.Session:
					if a.code() != protocol.OnlySocket {
						t.Errorf("%s as %s: %d %s", c.Name, role, a.status, a.body)
					}
				case role == service.Nobody:
					if a.status != http.StatusUnauthorized || a.code() != protocol.NotSignedIn {
						t.Errorf("%s as nobody: %d %s", c.Name, a.status, a.body)
					}
				case !may && (a.status != http.StatusForbidden || a.code() != protocol.Forbidden):
					t.Errorf("%s as %s is not refused: %d %s", c.Name, role, a.status, a.body)
				case may && (a.code() == protocol.Forbidden || a.code() == protocol.NotSignedIn || a.status >= 500):
					t.Errorf("%s as %s is refused: %d %s", c.Name, role, a.status, a.body)
				}
			}
			if strings.Contains(want, "c") && !slices.Contains([]string{"start", "give_email", "ping", "suggest", "solved", "browse_articles", "read_article", "read_greeting"}, c.Name) { // they name no conversation
				for what, other := range map[string]string{"foreign": foreign, "unknown": id.Format(id.Conversation, id.ID{1: 99})} {
					if a := r.call(visitor(1), c.Name, bodyOf(c.Name, other, contact)); a.code() != protocol.NotFound {
						t.Errorf("%s to a %s conversation: %d %s", c.Name, what, a.status, a.body)
					}
				}
			}
		}
		for name := range allowed {
			if commands.Reference.Find(name) == nil {
				t.Errorf("%s of the matrix is no command", name)
			}
		}
	})
}

// An agent can set only their own password, whatever the body contains.
func TestAnObjectIsCheckedToo(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		a := r.call(r.as(service.Agent), "set_password", protocol.SetPassword{Agent: id.Format(id.Agent, gatewaytest.Bo), Password: "a long enough password"})
		if a.code() != protocol.Forbidden {
			t.Errorf("an agent set another one's password: %s", a.body)
		}
		a = r.call(r.as(service.Administrator), "set_password", protocol.SetPassword{Agent: id.Format(id.Agent, gatewaytest.Bo), Password: "a long enough password"})
		if a.status != http.StatusOK {
			t.Errorf("an administrator may not: %s", a.body)
		}
	})
}
