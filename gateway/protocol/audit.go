package protocol

// Audit asks for a page of the audit log, the newest entries first.
type Audit struct {
	Since   int64  `json:"since,omitempty" doc:"what happened at that time or later"`
	Until   int64  `json:"until,omitempty" doc:"what happened before that time"`
	Who     string `json:"who,omitempty" doc:"agent who did it; left out: anybody"`
	Kind    string `json:"kind,omitempty" enum:"settings,rights,state,export,observed,take_over,intervention,removal,display,content,sign_in,ban,panel,approval" doc:"left out: everything"`
	History string `json:"history,omitempty" doc:"only the changes of one object, with its versions: its id, settings for the centre, or sign_in; deleted_rules and deleted_policies list the deletions. Not with kind. Needs cluster version 5"`
	After   string `json:"after,omitempty" doc:"cursor of the last entry of the page before"`
	Limit   int    `json:"limit,omitempty" doc:"1 to 200; left out: 50"`
}

// AuditOK is a page of the audit log.
type AuditOK struct {
	Entries []AuditEntry `json:"entries"`
	More    bool         `json:"more"`
	Partial bool         `json:"partial,omitempty" doc:"part of the cluster did not answer, so entries may be missing"`
}

// AuditEntry says who did what, and when.
type AuditEntry struct {
	Cursor string   `json:"cursor" class:"plain"`
	At     int64    `json:"at"`
	By     AuditWho `json:"by"`
	Kind   string   `json:"kind" class:"plain" enum:"settings,rights,state,export,observed,take_over,intervention,removal,display,content,sign_in,ban,panel,approval" doc:"rights: agents that were added, or whose login, role, queues, access or account has changed, and API keys; settings: all else of the configuration; state: an agent accepts conversations, has a break and so on; export: something was saved as a file, or sent to a third party; observed, take_over: the conversation of another agent was opened or taken; intervention: somebody resolved, transferred or assigned a conversation that was not theirs, accepted a set-aside e-mail, or changed the accepted senders; removal: something was deleted, restored or erased, also a message by a supervisor; display: a link for wall displays was made or ended; content: an article, a category of articles, a shared view or a shared canned response was created, changed or deleted; sign_in: sign-ins, failed ones, passwords and sign-in links; ban: a customer was banned, or the ban was lifted; panel: a button of a panel was pressed; approval: a change that an assistant has proposed was approved or declined"`

	Object   *AuditObject  `json:"object,omitempty" doc:"of the configuration, or the content with its name at that time; of a state or a sign-in: the agent, left out if nobody has the name that was tried"`
	State    *AgentState   `json:"state,omitempty"`
	File     string        `json:"file,omitempty" class:"text" doc:"name of an export"`
	Domains  []string      `json:"domains,omitempty" class:"plain" doc:"of the third parties who got an e-mail"`
	Did      string        `json:"did,omitempty" class:"plain" enum:"deleted,restored,erased,made,ended,changed,resolved,transferred,assigned,merged,unmerged,deleted_message,redacted_message,signed_in,signed_in_by_link,signed_in_by_sso,set_second_factor,removed_second_factor,sign_in_failed,set_password,issued_link,forwarded,added_copies,banned,lifted_ban,accepted_mail,erased_mail,accepted_sender,removed_sender,approved,declined" doc:"of an e-mail to a third party, an intervention, a removal, a display, content, a sign-in, a ban or an approval"`
	Contact  string        `json:"contact,omitempty" class:"plain" doc:"the customer who was erased or banned"`
	Team     string        `json:"team,omitempty" class:"plain" doc:"name of a link for wall displays"`
	Button   string        `json:"button,omitempty" class:"plain" doc:"id of the button of a panel, which is the object"`
	Tool     string        `json:"tool,omitempty" class:"plain" doc:"of an approval: the name of the tool, whose assistant is the object"`
	Conv     string        `json:"conv,omitempty" class:"plain"`
	Number   uint64        `json:"number,omitempty" doc:"of the conversation, as people see it; left out for accepted_mail"`
	Owner    *Named        `json:"owner,omitempty" doc:"who had the conversation; of a deleted message its author, left out for the customer"`
	To       *Named        `json:"to,omitempty" doc:"the queue to which it was transferred, or the agent to whom it was assigned"`
	Address  string        `json:"address,omitempty" class:"contact" doc:"from which somebody signed in, or made the last attempt; left out for the server's own machine"`
	Attempts int           `json:"attempts,omitempty" doc:"failed sign-ins that this entry stands for"`
	Count    int           `json:"count,omitempty" doc:"set-aside e-mails or accepted senders that this entry stands for"`
	Until    int64         `json:"until,omitempty" doc:"end of a ban; left out: it has none"`
	New      bool          `json:"new,omitempty" doc:"the object was created"`
	Changes  []AuditChange `json:"changes,omitempty" doc:"fields of the object"`
	Version  any           `json:"version,omitempty" class:"hidden" doc:"only in a history: the whole object after the change, without secrets. Left out for deletions, content, mailboxes, channels and keys, and for roles that mask contact details"`
	Article  *Article      `json:"article,omitempty" doc:"only in article_history: the article after the change, without its example questions. Left out for deletions"`

	Into *MergedConversation `json:"into,omitempty" doc:"the target of a merge that was made or undone"`
}

// AuditWho is who did something.
type AuditWho struct {
	Kind    string `json:"kind" class:"plain" enum:"agent,operator,system" doc:"operator: on the server, with the program itself"`
	ID      string `json:"id,omitempty" class:"plain" doc:"of an agent"`
	Name    string `json:"name,omitempty" class:"name"`
	Program *Named `json:"program,omitempty" doc:"the API key, if a program did it; the kind is then system"`
}

// AuditObject is an object of the configuration with its present name.
type AuditObject struct {
	Kind string `json:"kind" class:"plain" enum:"settings,pool,queue,inbox,agent,team,role,label,attribute,identity_key,secret_key,embeddings,sign_in,external_account,group,mail,api_key,webhook,bot,channel,panel,rule,policy,article,article_category,view,answer"`
	ID   string `json:"id,omitempty" class:"plain" doc:"of the inbox for identity_key and mail; left out for settings, secret_key and embeddings"`
	Name string `json:"name,omitempty" class:"name"`
}

// AuditChange is a field before and after a change, as in the command that sets it. Long texts are cut.
// The text and the questions of an article have no values, and its category is given by name.
type AuditChange struct {
	Field  string `json:"field" class:"plain"`
	From   any    `json:"from,omitempty" class:"plain" doc:"left out: it had no value"`
	To     any    `json:"to,omitempty" class:"plain" doc:"left out: it has no value"`
	Secret bool   `json:"secret,omitempty" doc:"a secret was changed, which cannot be read"`
}

// Exported reports that the caller has saved data as a file.
type Exported struct {
	File string `json:"file" doc:"its name, up to 200 characters"`
}
