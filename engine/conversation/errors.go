package conversation

import "parley/engine/entity"

// The refusals of a conversation.
var (
	ErrTextEmpty          = entity.Refuse("text_empty", "a message needs text or an attachment")
	ErrTextTooLong        = entity.Refuse("text_too_long", "more than 10,000 characters")
	ErrTextInvalid        = entity.Refuse("text_invalid", "not valid UTF-8")
	ErrTooManyMentioned   = entity.Refuse("too_many_mentioned", "the teams that a note mentions have more than 50 members")
	ErrTooManyAttachments = entity.Refuse("too_many_attachments", "more than 10 attachments")
	ErrAttachment         = entity.Refuse("attachment_invalid", "an attachment without hash, size or a usable name")

	ErrEnded     = entity.Refuse("conversation_ended", "the conversation is resolved or closed")
	ErrAnswered  = entity.Refuse("agent_answers", "an agent has the conversation, which therefore stays live or a ticket")
	ErrNotOwner  = entity.Refuse("not_owner", "only who the conversation is assigned to, or a supervisor, may do this")
	ErrNotMember = entity.Refuse("not_member", "the agent does not serve the conversation's queue")

	ErrTicketInternal = entity.Refuse("ticket_internal", "the customer does not know of the ticket")
	ErrCannotReply    = entity.Refuse("cannot_reply", "the agent's role does not allow answering customers")
	ErrNotAuthor      = entity.Refuse("not_author", "only its author or a supervisor may delete a message")
	ErrDeleteOver     = entity.Refuse("delete_over", "a message can be deleted by its author for 15 minutes")
	ErrTooManyDeleted = entity.Refuse("too_many_deleted", "more than 1,000 deleted messages in one conversation")

	ErrNoBot     = entity.Refuse("no_bot", "the inbox has no active bot, or the conversation is a ticket")
	ErrBotDone   = entity.Refuse("not_with_bot", "the conversation was handed over or has ended")
	ErrOvertaken = entity.Refuse("overtaken", "the conversation has a newer message than the one that is answered")
	ErrBotFloods = entity.Refuse("too_many_bot_messages", "20 messages of a bot since the customer last wrote")

	ErrSnooze = entity.Refuse("snooze_invalid", "a conversation is snoozed until a time in the future, at most a year ahead")

	ErrMerged        = entity.Refuse("conversation_merged", "it is merged into another conversation")
	ErrMerging       = entity.Refuse("merge_in_progress", "it is being merged at this moment")
	ErrNotMerged     = entity.Refuse("not_merged", "it is not merged into another conversation")
	ErrMuted         = entity.Refuse("conversation_muted", "a muted conversation cannot be merged")
	ErrTargetClosed  = entity.Refuse("target_closed", "the target of the merge is closed")
	ErrUnreachable   = entity.Refuse("target_unreachable", "replies in the target do not reach the customer")
	ErrTooManyMerged = entity.Refuse("too_many_merged", "50 conversations are merged into it")

	ErrTaken        = entity.Refuse("taken", "somebody else has the conversation")
	ErrOwnerChanged = entity.Refuse("owner_changed", "another agent than the expected one has the conversation")
	ErrLapsed       = entity.Refuse("offer_lapsed", "the offer has lapsed or ended")
	ErrVoid         = entity.Refuse("offer_void", "the conversation takes no offer of this reservation")
	ErrAssigning    = entity.Refuse("assigning", "the conversation is being assigned to somebody else at this moment")

	ErrOneself        = entity.Refuse("to_oneself", "a conversation is transferred to another agent, and another agent is invited")
	ErrInvited        = entity.Refuse("already_invited", "the agent takes part already, or has been asked")
	ErrNotInvited     = entity.Refuse("not_invited", "the agent does not take part and has not been asked")
	ErrTooManyInvited = entity.Refuse("too_many_invited", "at most 5 agents take part beside the owner or are asked")
	ErrTooManyReplies = entity.Refuse("too_many_replies", "rules have replied too often since an agent last wrote")
	ErrNoReplyAddress = entity.Refuse("no_reply_address", "rules do not reply to an address such as no-reply@")
	ErrLoop           = entity.Refuse("transfer_loop", "the conversation was transferred to this agent or queue before")

	ErrUnknownAgent = entity.Refuse("unknown_agent", "no such agent, or deactivated")
	ErrUnknownInbox = entity.Refuse("unknown_inbox", "no such inbox, or its queue is gone")

	ErrAttributesRequired = entity.Refuse("attributes_required", "the queue requires attributes that the conversation lacks")

	ErrNotAsked   = entity.Refuse("rating_not_asked", "this conversation asks for no rating")
	ErrRatingOver = entity.Refuse("rating_over", "the time to rate is over")
	ErrScore      = entity.Refuse("rating_invalid", "a score is 1, 2 or 3, a comment has at most 2,000 characters")

	ErrChannelGone  = entity.Refuse(DeliveryChannelGone, "the messaging channel was deleted")
	ErrWindowClosed = entity.Refuse("reply_window_closed", "the channel takes no reply until the customer writes again")
	ErrFileTooLarge = entity.Refuse("too_large", "a file is larger than the channel allows")
	ErrFileType     = entity.Refuse("file_refused", "the channel does not take files of this type")
	ErrNotFailed    = entity.Refuse("not_failed", "only a reply that has failed, or whose fate is unknown, is sent again")
	ErrBanned       = entity.Refuse("banned", "the customer was banned")

	ErrNoToolCall = entity.Refuse("no_tool_call", "this call does not wait for approval")

	ErrMailOff            = entity.Refuse(MailOff, "the inbox sends no e-mail")
	ErrNoAddress          = entity.Refuse("address_missing", "no e-mail address of the recipient is known")
	ErrAddress            = entity.Refuse("email_invalid", "not an e-mail address")
	ErrRecipientOwn       = entity.Refuse("recipient_own", "the address is that of an inbox")
	ErrRecipientCustomer  = entity.Refuse("recipient_customer", "the address is that of the customer")
	ErrRecipientDomain    = entity.Refuse("recipient_domain", "the inbox does not allow the domain")
	ErrTooManySides       = entity.Refuse("too_many_sides", "too many side conversations")
	ErrTooManyTranscripts = entity.Refuse("too_many_transcripts", "5 transcripts of one conversation in an hour")
	ErrTranscriptOver     = entity.Refuse("transcript_over", "customers get a transcript until 24 h after the end")

	ErrTooManySessions = entity.Refuse("too_many_sessions", "more than 16 live sessions of one customer")
)
