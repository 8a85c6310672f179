package id

import "cmp"

// Kind is a kind of entity. The numbers are stored in keys and log and never change.
type Kind uint8

// The kinds of entity (design: entities). Shard is the reserved entity of a shard itself:
// gathered marks, number blocks, erase receipts. Pool is no entity: its name places the queues of a pool. Mail is none either:
// it is the target of effects that send an e-mail, with the id of the inbox. Erasure is that of effects that erase the text of their
// own source, and Receipt that of the effect by which the register of erasures has them completed. Views are in answers.
// A Category is a part of Articles.
// An APIKey, a Rule, a Policy, a Role and a Team are parts of the configuration, and a Sender part of the set-aside e-mail. A Webhook, a Bot, a Channel
// and a Panel are integrations, which are parts of the configuration and targets of effects.
// A Resend has the id of the webhook whose events it sends again, and ResendStep is the target of its effects.
const (
	Conversation Kind = 1
	Agent        Kind = 2
	Queue        Kind = 3
	Contact      Kind = 4
	Identity     Kind = 5
	Org          Kind = 6
	Shard        Kind = 7
	Pool         Kind = 8
	Inbox        Kind = 9
	Answers      Kind = 10
	Label        Kind = 11
	Attribute    Kind = 12
	Bans         Kind = 13
	Ban          Kind = 14
	Mailbox      Kind = 15
	Mail         Kind = 16
	View         Kind = 17
	Erasure      Kind = 19
	Articles     Kind = 18
	Category     Kind = 20
	Erasures     Kind = 30
	Receipt      Kind = 31
	APIKey       Kind = 32
	Rule         Kind = 33
	Policy       Kind = 34
	Usage        Kind = 55
	SetAside     Kind = 40
	Sender       Kind = 41
	Team         Kind = 35
	Role         Kind = 45
	Webhook      Kind = 50
	Bot          Kind = 51
	Channel      Kind = 52
	Panel        Kind = 53
	Resend       Kind = 59
	ResendStep   Kind = 60
)

// kinds is no map, because each message needs several prefixes.
var kinds = [256]struct{ name, prefix string }{
	Conversation: {"conversation", "cnv"},
	Agent:        {"agent", "agt"},
	Queue:        {"queue", "que"},
	Contact:      {"contact", "ctc"},
	Identity:     {"identity", "idn"},
	Org:          {"org", "org"},
	Shard:        {"shard", "shd"},
	Pool:         {"pool", "pol"},
	Inbox:        {"inbox", "inb"},
	Answers:      {"answers", "ans"},
	Label:        {"label", "lbl"},
	Attribute:    {"attribute", "att"},
	Bans:         {"bans", "bns"},
	Ban:          {"ban", "ban"},
	Mailbox:      {"mailbox", "mbx"},
	Mail:         {"mail", "mai"},
	View:         {"view", "viw"},
	Erasure:      {"erasure", "ers"},
	Articles:     {"articles", "art"},
	Category:     {"category", "cat"},
	Erasures:     {"erasures", "erl"},
	Receipt:      {"receipt", "rcp"},
	APIKey:       {"api_key", "key"},
	Rule:         {"rule", "rul"},
	Policy:       {"policy", "sla"},
	Team:         {"team", "tem"},
	Role:         {"role", "rol"},
	Usage:        {"usage", "usg"},
	SetAside:     {"set_aside", "asd"},
	Sender:       {"sender", "snd"},
	Webhook:      {"webhook", "whk"},
	Bot:          {"bot", "bot"},
	Channel:      {"channel", "chn"},
	Panel:        {"panel", "pnl"},
	Resend:       {"resend", "rsd"},
	ResendStep:   {"resend_step", "rst"},
}

// String returns the name that places an entity and labels a metric.
func (k Kind) String() string { return cmp.Or(kinds[k].name, "unknown") }

// Prefix returns the three letters before a client's identifier.
func (k Kind) Prefix() string { return kinds[k].prefix }

// Ref names one entity.
type Ref struct {
	Kind Kind
	ID   ID
}

// String returns the client form of the reference.
func (r Ref) String() string { return Format(r.Kind, r.ID) }
