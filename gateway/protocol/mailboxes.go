package protocol

// MailboxesOK is the answer to mailboxes.
type MailboxesOK struct {
	Mailboxes []Mailbox `json:"mailboxes" doc:"those that are read by IMAP; supervisors get those of the inboxes whose queues they see"`
	Partial   bool      `json:"partial,omitempty" doc:"part of the cluster did not answer, so mailboxes are missing"`
}

// Mailbox is the state of the mailbox that an inbox reads.
type Mailbox struct {
	Inbox        Named         `json:"inbox"`
	Queue        string        `json:"queue" doc:"of the inbox"`
	FailingSince int64         `json:"failing_since,omitempty" doc:"since when it cannot be read"`
	Why          string        `json:"why,omitempty" doc:"to administrators: the error of the last attempt"`
	Held         []UntakenMail `json:"held,omitempty" doc:"tried again for five days, oldest first"`
	LeftOut      []UntakenMail `json:"left_out,omitempty" doc:"the last 20 that were refused, oldest first"`
}

// UntakenMail is a message of a mailbox that is in no conversation.
type UntakenMail struct {
	UID uint32 `json:"uid" doc:"its number in the folder"`
	At  int64  `json:"at" doc:"when it was first read"`
	Why string `json:"why,omitempty" doc:"to administrators"`
}
