// Package conversations has the commands of customers and agents about conversations, contacts and canned responses.
package conversations

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/limit"
)

// Options are the dependencies of the commands.
type Options struct {
	Files service.Files
	// StartsHour is how many conversations a browser may start in an hour, half of them at once; 0 = any number.
	StartsHour int
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options

	// starts limits how many conversations a browser begins.
	starts limit.Buckets[id.ID]
	// recipients limits the third parties to whom a caller writes.
	recipients limit.Buckets[mailSender]
	// chunks limits the streams of each conversation.
	chunks limit.Buckets[id.ID]
}

// New returns a Service.
func New(env *service.Env, o Options) *Service {
	svc := &Service{Env: env, Options: o}
	svc.starts.Rate, svc.starts.Burst = float64(o.StartsHour)/3600, max(1, o.StartsHour/2)
	svc.recipients.Rate, svc.recipients.Burst = 1.0/3600, 1 // every bucket is full after an hour
	return svc
}

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewWrite[protocol.Start, protocol.StartOK](service.Command{Name: "start", Customers: true, Starts: true, BlocksIf: readsLastAgent,
			Summary: "Start a conversation with its first message."}, svc.start),
		service.NewWrite[protocol.Ticket, protocol.StartOK](service.Command{Name: "ticket", Customers: true, Needs: service.ConversationCreate, Scope: service.ByEntity,
			Starts: true, BlocksIf: byStaff,
			Unmasks: func(b any) bool { return b.(*protocol.Ticket).Email != "" },
			Summary: "Send a message that is answered by e-mail, or turn a waiting conversation into one. If that has ended, a new one begins. Agents create a ticket from a conversation, or for a customer who has telephoned, for example."}, svc.ticket),
		service.NewWrite[protocol.Send, protocol.SendOK](service.Command{Name: "send", Customers: true, Bots: true, Needs: service.ConversationReply, Scope: service.ByEntity, Unmasks: hasCopies,
			BlocksIf: messageBlocks,
			Summary:  "Send a message. A message to a closed conversation starts a new one that is linked to it."}, svc.send),
		service.NewWrite[protocol.ReviewToolCall, protocol.Empty](service.Command{
			Name: "review_tool_call", Needs: service.ConversationReply, Scope: service.ByEntity, Since: centre.ToolsSince,
			Summary: "Approve or decline a change that a customer has confirmed to an assistant."}, reviewToolCall),
		service.NewWrite[protocol.Forward, protocol.ForwardOK](service.Command{Name: "forward", Needs: service.ConversationForward, Scope: service.OnConversation,
			Since: conversation.SidesSince, Also: needsForForward,
			Summary: "Send an e-mail to a third party in a side conversation, which the customer never sees."}, svc.forward),
		service.NewRead(service.Command{Name: "read_greeting", Customers: true,
			Summary: "Return the greeting of an inbox without a form in a language."}, readGreeting),
		service.NewRead(service.Command{Name: "announce", Needs: service.ConversationReply, Scope: service.ByResult, Within: announceWithin,
			Summary: "Send an automatic message to several conversations, as a supervisor or a program. It counts as no answer, and each customer gets the same text once in 24 hours, in the first of their conversations that accepts it."}, announce),
		service.NewWrite[protocol.OfMessage, protocol.Empty](service.Command{Name: "delete_message", Customers: true, Needs: service.MessageDelete, Scope: service.OnConversation,
			Summary: "Delete a message for both sides: one's own for 15 minutes, supervisors any."}, deleteMessage),
		service.NewWrite[protocol.RedactMessage, protocol.Empty](service.Command{Name: "redact_message", Needs: service.MessageRedact, Scope: service.OnConversation,
			Summary: "Mask parts of a message for both sides, and erase them from the files of all nodes. The original of its e-mail is erased too."}, redactMessage),
		service.NewWrite[protocol.GiveEmail, protocol.Empty](service.Command{Name: "give_email", Customers: true,
			Summary: "Answer the question for the e-mail address. It is stored with the customer, and proves nothing."}, giveEmail),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "end", Customers: true, Scope: service.ByEntity,
			Summary: "End the conversation."},
			plain(&conv.Command{Body: &conv.Command_End{End: &conv.End{}}})),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "live", Customers: true, Scope: service.OnConversation,
			Summary: "Chat instead of waiting for an e-mail: a ticket that no agent has becomes a live conversation, at the end of the line."}, live),
		service.NewWrite[protocol.Transcript, protocol.Empty](service.Command{Name: "transcript", Customers: true, Needs: service.ConversationReply, Scope: service.ByEntity, Also: needsForTranscript,
			Unmasks: func(b any) bool { return !slices.Contains([]string{"", "customer"}, b.(*protocol.Transcript).To) },
			Summary: "Send a conversation by e-mail, without notes. The event mail has the result."}, transcript),
		service.NewWrite[protocol.Rate, protocol.Empty](service.Command{Name: "rate", Customers: true, Needs: service.ConversationLabel, NoAgents: true, Scope: service.ByEntity,
			Summary: "Rate a conversation after its end. A program submits the result of its own survey."}, rate),
		service.NewWrite[protocol.Send, protocol.SendOK](service.Command{Name: "note", Needs: service.ConversationNote, Scope: service.ByEntity, Unmasks: hasCopies,
			BlocksIf: messageBlocks,
			Summary:  "Write an internal note. Customers never see it."}, svc.note),
		service.NewWrite[protocol.OfOffer, protocol.SeqOK](service.Command{Name: "accept", Needs: service.AccountUse, Scope: service.ByEntity, Also: needsReply,
			Summary: "Accept an offered conversation."}, accept),
		service.NewWrite[protocol.Decline, protocol.Empty](service.Command{Name: "decline", Needs: service.AccountUse, Scope: service.ByEntity,
			Summary: "Decline an offered conversation."}, decline),
		service.NewWrite[protocol.Resolve, protocol.ResolveOK](service.Command{Name: "resolve", Bots: true, Needs: service.ConversationResolve, Scope: service.ByEntity,
			Summary: "Resolve a conversation."}, resolve),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "reopen", Needs: service.ConversationResolve, Scope: service.ByEntity,
			Summary: "Reopen a resolved conversation."},
			plain(&conv.Command{Body: &conv.Command_Reopen{Reopen: &conv.Reopen{}}})),
		service.NewWrite[protocol.Unassign, protocol.Empty](service.Command{Name: "unassign", Needs: service.ConversationAssign, Scope: service.ByEntity,
			Summary: "Return a conversation to its queue."}, unassign),
		service.NewWrite[protocol.SetStatus, protocol.Empty](service.Command{Name: "set_status", Needs: service.ConversationResolve, Scope: service.ByEntity,
			Summary: "Set the status by hand: pending, on hold and snoozed conversations use no slot."}, setStatus),
		service.NewWrite[protocol.SetPriority, protocol.Empty](service.Command{Name: "set_priority", Needs: service.ConversationLabel, Scope: service.ByEntity,
			Summary: "Set which conversations of a queue come first."}, setPriority),
		service.NewWrite[protocol.SetSkills, protocol.SetSkillsOK](service.Command{Name: "set_skills", Needs: service.ConversationLabel, Scope: service.ByEntity,
			Summary: "Set the skills that an agent needs to be offered a conversation."}, setSkills),
		service.NewWrite[protocol.MergeConversations, protocol.Empty](service.Command{
			Name: "merge_conversations", Needs: service.ConversationResolve, Scope: service.OnConversation,
			Since:   conversation.MergeSince,
			Also:    forMergedContact,
			Summary: "End a conversation as a duplicate of another one of the same customer, which shows its later messages.",
		}, mergeConversations),
		service.NewWrite[protocol.OfConv, protocol.UnmergeOK](service.Command{
			Name: "unmerge_conversation", Needs: service.ConversationResolve, Scope: service.OnConversation,
			Since:   conversation.MergeSince,
			Summary: "Undo the merge of a conversation, unless its target is closed.",
		}, unmergeConversation),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "mute", Needs: service.ConversationResolve, Scope: service.ByEntity,
			Summary: "Resolve a conversation that the customer's messages do not reopen. The customer is not told."},
			plain(&conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{}}})),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "unmute", Needs: service.ConversationResolve, Scope: service.ByEntity,
			Summary: "Let the customer's messages reopen the conversation again."},
			plain(&conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{Off: true}}})),
		service.NewWrite[protocol.Delete, protocol.Empty](service.Command{Name: "delete", Needs: service.ConversationDelete, Scope: service.ByEntity,
			Summary: "Delete a conversation. One that is open ends. Supervisors can restore it for 30 days."},
			deleteConversation),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "restore", Needs: service.ConversationDelete, Scope: service.ByEntity,
			Summary: "Restore a deleted conversation. It stays closed."},
			plain(&conv.Command{Body: &conv.Command_Restore{Restore: &conv.Restore{}}})),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "send_mail", Needs: service.ConversationReply, Scope: service.ByEntity,
			Summary: "Send the e-mails of a conversation now that are late, and again the replies whose e-mail has failed."},
			plain(&conv.Command{Body: &conv.Command_SendMail{SendMail: &conv.SendMail{}}})),
		service.NewWrite[protocol.Transfer, protocol.Empty](service.Command{Name: "transfer", Needs: service.ConversationAssign, Scope: service.ByEntity, BlocksIf: service.Always,
			Summary: "Move a conversation to another queue, or ask another agent to take it over."}, transfer),
		service.NewWrite[protocol.Invite, protocol.Empty](service.Command{Name: "invite", Needs: service.ConversationAssign, Scope: service.ByEntity,
			Summary: "Ask another agent to take part in a conversation."}, invite),
		service.NewWrite[protocol.Leave, protocol.Empty](service.Command{Name: "leave", Needs: service.AccountUse, Scope: service.ByEntity,
			Also:    service.ForOthers(service.ConversationAssign),
			Summary: "Stop taking part in a conversation, or take back an invitation or an open transfer."}, leave),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "pick", Needs: service.AccountUse, Scope: service.ByEntity, Also: needsReply,
			Summary: "Take a waiting conversation from its queue."}, pick),
		service.NewWrite[protocol.Assign, protocol.Empty](service.Command{Name: "assign", Needs: service.ConversationAssign, Scope: service.ByEntity,
			Summary: "Assign a conversation to an agent."}, assign),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "end_wrap_up", Needs: service.AccountUse, Scope: service.ByEntity,
			Summary: "End one's wrap-up after a chat, which frees its slot."}, endWrapUp),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "read_mention", Needs: service.AccountUse, Scope: service.ByEntity,
			Summary: "Mark the mention of oneself in a conversation as read."}, readMention),
		service.NewWrite[protocol.PutBan, protocol.BanOK](service.Command{Name: "ban", Needs: service.ContactBan, Scope: service.OnContact,
			Privileges: service.Privileges{service.BanUnserved: service.Supervisor},
			Summary:    "Refuse a customer, and on request the browser and addresses, and close the customer's conversations. Agents ban customers whom they have served."}, banContact),
		service.NewWrite[protocol.Unban, protocol.Empty](service.Command{Name: "unban", Needs: service.BanManage, Scope: service.ByEntity,
			Summary: "Lift a ban."}, unban),
		service.NewRead(service.Command{Name: "bans", Needs: service.BanManage, Scope: service.ByResult,
			Summary: "List the bans of the customers of one's queues, the newest first."}, listBans),
		service.NewRead(service.Command{Name: "contacts", Needs: service.ContactRead, Scope: service.ByResult, Query: true,
			Summary: "Search the customers whose conversations one may read, the most recent first."}, findContacts),
		service.NewWrite[protocol.EditContact, protocol.Empty](service.Command{Name: "edit_contact", Needs: service.ContactEdit, Scope: service.OnContact,
			Summary: "Change a customer's name and e-mail address."}, editContact),
		service.NewWrite[protocol.PutContact, protocol.PutContactOK](service.Command{Name: "put_contact", Needs: service.ContactEdit, Scope: service.ByResult,
			Since: contact.IdentifiedSince, Unmasks: func(any) bool { return true }, BlocksIf: func(*service.Exec, any) bool { return true },
			Summary: "Create or change a customer by the user id of an inbox's site."}, putContact),
		service.NewRead(service.Command{Name: "find_contact", Needs: service.ContactRead, Scope: service.ByResult, Unmasks: func(any) bool { return true },
			Summary: "Return a customer's contact details and conversations, by the user id of an inbox's site."}, findContact),
		service.NewWrite[protocol.MergeContacts, protocol.Empty](service.Command{Name: "merge_contacts", Needs: service.ContactEdit, Scope: service.OnContact,
			Summary: "Merge two records of one customer, for agents only. It can be undone for 30 days."}, mergeContacts),
		service.NewWrite[protocol.SeparateContacts, protocol.Empty](service.Command{Name: "separate_contacts", Needs: service.ContactEdit, Scope: service.OnContact,
			Summary: "Undo a merge. Both records are as they were, and keep what was written to them since."}, separateContacts),
		service.NewWrite[protocol.Relabel, protocol.Empty](service.Command{Name: "label", Customers: true, Bots: true, Needs: service.ConversationLabel, Or: service.ContactEdit, Scope: service.OnContact,
			Also:    service.ForContact(service.ContactEdit, service.ConversationLabel),
			Summary: "Add and remove labels of a conversation or a contact. Customers set those that websites may set."}, label),
		service.NewWrite[protocol.SetAttributes, protocol.Empty](service.Command{Name: "set_attributes", Customers: true, Bots: true, Needs: service.ConversationLabel, Or: service.ContactEdit, Scope: service.OnContact,
			Also:    service.ForContact(service.ContactEdit, service.ConversationLabel),
			Summary: "Set custom attributes of a conversation or a contact. Customers set those that websites may set."}, setAttributes),
		service.NewRead(service.Command{Name: "history", Customers: true, Bots: true, Needs: service.ConversationRead, Scope: service.OnConversation,
			Privileges: service.Privileges{service.ReadDeletedText: service.Supervisor},
			Summary:    "Return a page of a conversation's events in ascending order."}, history),
		service.NewRead(service.Command{Name: "view", Bots: true, Needs: service.ConversationRead, Scope: service.OnConversation,
			Summary: "Return the current state of a conversation."}, view),
		service.NewRead(service.Command{Name: "find", Needs: service.ConversationRead, Scope: service.ByResult,
			Summary: "Return a conversation by its number, as people see it."}, find),
		service.NewRead(service.Command{Name: "list", Needs: service.ConversationRead, Scope: service.ByResult, Query: true,
			Unmasks: func(b any) bool { return b.(*protocol.List).Column == "email" },
			Summary: "List the conversations of one's queues and those in which one took part."}, list),
		service.NewRead(service.Command{Name: "search", Needs: service.ConversationRead, Scope: service.ByResult, Query: true,
			Summary: "Find the conversations that one may read by their messages, notes, names, addresses, numbers, labels and files."}, search),
		service.NewRead(service.Command{Name: "card", Needs: service.ContactRead, Scope: service.ByResult,
			Summary: "Return a customer's contact details and conversations."}, card),
		service.NewRead(service.Command{Name: "answers", Needs: service.ResponseRead, Scope: service.ByEntity, Query: true,
			Summary: "Search the canned responses that one may use."}, findAnswers),
		service.NewWrite[protocol.PutAnswer, protocol.OfAnswer](service.Command{Name: "put_answer", Needs: service.ResponseEdit, Scope: service.ByEntity,
			Summary: "Create or change a canned response: one's own, as a supervisor one of a queue, as an administrator one for everyone."}, putAnswer),
		service.NewWrite[protocol.ImportAnswers, protocol.ImportedOK](service.Command{Name: "import_answers", Needs: service.ResponseEdit, Scope: service.ByEntity,
			Summary: "Create or change several canned responses, all or none."}, importAnswers),
		service.NewWrite[protocol.OfAnswer, protocol.Empty](service.Command{Name: "delete_answer", Needs: service.ResponseEdit, Scope: service.ByEntity,
			Summary: "Delete a canned response."}, deleteAnswer),
		service.NewRead(service.Command{Name: "views", Needs: service.AccountUse,
			Summary: "Return the saved views that one has, and the columns of one's lists."}, readSavedViews),
		service.NewWrite[protocol.PutView, protocol.OfView](service.Command{Name: "put_view", Needs: service.AccountUse, Also: needsForView,
			Summary: "Save or change a view: one's own, or as a supervisor one for everybody."}, putView),
		service.NewWrite[protocol.OfView, protocol.Empty](service.Command{Name: "delete_view", Needs: service.AccountUse, Also: needsForView,
			Summary: "Delete a saved view."}, deleteView),
		service.NewWrite[protocol.SetColumns, protocol.Empty](service.Command{Name: "set_columns", Needs: service.AccountUse,
			Summary: "Choose the columns of one's lists."}, setColumns),
		service.NewSession[protocol.OfConv, protocol.RowOK](service.Command{Name: "open", Needs: service.AccountUse, Scope: service.BySession,
			Summary: "Follow a conversation that one does not have."}),
		service.NewSession[protocol.OfConv, protocol.Empty](service.Command{Name: "close", Needs: service.AccountUse, Scope: service.BySession,
			Summary: "Stop following it."}),
		service.NewSession[protocol.Watch, protocol.Empty](service.Command{Name: "watch", Needs: service.AccountUse,
			Summary: "Subscribe to pushes about the queues or the agents."}),
		service.NewSession[protocol.Watch, protocol.Empty](service.Command{Name: "unwatch", Needs: service.AccountUse, Summary: "End these pushes."}),
		service.NewSession[protocol.Subscribe, protocol.Empty](service.Command{Name: "subscribe", Needs: service.AccountUse,
			Summary: "Get the answer to a read command, and then its changes, as pushes `result`."}),
		service.NewSession[protocol.Unsubscribe, protocol.Empty](service.Command{Name: "unsubscribe", Needs: service.AccountUse, Summary: "End a subscription."}),
		service.NewVolatile(service.Command{Name: "marks", Customers: true, Needs: service.AccountUse, Scope: service.OnFollowed, BlocksIf: readsLog,
			Summary: "Report how far one has received and read."}, marks),
		service.NewVolatile(service.Command{Name: "typing", Customers: true, Needs: service.AccountUse, Scope: service.OnFollowed,
			Summary: "Report that one is typing."}, typing),
		service.NewVolatile(service.Command{Name: "stream", Bots: true, Needs: service.ConversationReply, Scope: service.OnConversation, Streams: true,
			Summary: "Show both sides a message while it is being written, at most 10 times a second. Nothing is stored; `send` finishes it."}, svc.stream),
		service.NewVolatile(service.Command{Name: "viewing", Needs: service.AccountUse, Scope: service.OnFollowed,
			Summary: "Report that one has a conversation on the screen. Repeat it every 25 s."}, viewing),
		service.NewVolatile(service.Command{Name: "peek", Customers: true, Scope: service.OnFollowed,
			Summary: "Show the agent the whole text that one is typing. An empty text clears it."}, peek),
		service.NewVolatile(service.Command{Name: "visit", Customers: true, Scope: service.OnFollowed,
			Summary: "Report the page that one looks at. Agents who answer see the last ten."}, visit),
		service.NewVolatile(service.Command{Name: "ping", Customers: true, Needs: service.AccountUse, Summary: "Check the connection. The server only answers."}, ping),
		service.NewRead(service.Command{Name: "role_options", Needs: service.AgentManage,
			Summary: "List the permissions that a custom role can have, and the ready-made roles."}, service.RoleOptions),
		service.NewWrite[protocol.Handover, protocol.Empty](service.Command{Name: "handover", Bots: true, Needs: service.ConversationAssign, Scope: service.ByEntity,
			Summary: "Move a conversation from its bot to a queue."}, handover),
		service.NewWrite[protocol.OfConv, protocol.Empty](service.Command{Name: "request_agent", Customers: true, Scope: service.ByEntity,
			Summary: "Ask for a person instead of the bot. The bot cannot prevent it."},
			plain(&conv.Command{Body: &conv.Command_HandOver{HandOver: &conv.HandOver{}}})),
	}
}
