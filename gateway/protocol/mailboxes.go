package protocol

// MailboxesOK is the answer to mailboxes.
type MailboxesOK struct {
	Mailboxes []Mailbox `json:"mailboxes" doc:"those that are read by IMAP, cannot send, were tested or lack checked_by; supervisors get those of the inboxes whose queues they see"`
	Partial   bool      `json:"partial,omitempty" doc:"part of the cluster did not answer, so mailboxes are missing"`
}

// Mailbox is the state of the e-mail account of an inbox.
type Mailbox struct {
	Inbox        Named         `json:"inbox"`
	Queue        string        `json:"queue" doc:"of the inbox"`
	FailingSince int64         `json:"failing_since,omitempty" doc:"since when it cannot be read"`
	Why          string        `json:"why,omitempty" doc:"to administrators: the error of the last attempt"`
	Held         []UntakenMail `json:"held,omitempty" doc:"tried again later, oldest first"`
	LeftOut      []UntakenMail `json:"left_out,omitempty" doc:"the last 20 that were refused, oldest first"`

	Unchecked bool `json:"unchecked,omitempty" doc:"to administrators: it receives e-mail, and checked_by is neither set nor known"`

	NotSendingSince int64      `json:"not_sending_since,omitempty" doc:"since when the server refuses the account that sends; its e-mails wait"`
	NotSendingWhy   string     `json:"not_sending_why,omitempty" doc:"to administrators: the answer of the server"`
	ReplyTest       *ReplyTest `json:"reply_test,omitempty" doc:"to administrators: the last e-mail that test_mail has sent to the reply address"`
}

// ReplyTest is an e-mail to the address to which customers reply. It is on its way while it has neither arrived nor failed.
type ReplyTest struct {
	SentAt  int64  `json:"sent_at"`
	Arrived bool   `json:"arrived,omitempty"`
	Failure string `json:"failure,omitempty" doc:"why it was refused or came back"`
}

// UntakenMail is a message of a mailbox that is in no conversation.
type UntakenMail struct {
	UID uint32 `json:"uid" doc:"its number in the folder"`
	At  int64  `json:"at" doc:"when it was first read"`
	Why string `json:"why,omitempty" doc:"to administrators"`
}
