package entity

// Code is the stable name of a refusal. One table in the gateway says what a client does about it.
type Code string

// CodeParked is the verdict on an effect that was not delivered for a minute: its target had an internal error, was
// quarantined, or has a newer format.
const CodeParked Code = "parked"

// Refusal is a decision that changes nothing. Each package declares one for each decision that a caller can make.
type Refusal struct {
	Code   Code
	Detail string // for people and tests; may name the obstacle, never text of a conversation
	Reply  Replier
}

// Replier is the entity's Reply that comes with a refusal, such as who accepted an offer.
type Replier interface {
	MarshalVT() ([]byte, error)
}

// Refuse declares a refusal.
func Refuse(code Code, detail string) *Refusal { return &Refusal{Code: code, Detail: detail} }

// Error returns code and detail.
func (r *Refusal) Error() string { return string(r.Code) + ": " + r.Detail }

// Is compares codes, so that a refusal with more detail still matches the sentinel.
func (r *Refusal) Is(target error) bool {
	t, ok := target.(*Refusal)
	return ok && t.Code == r.Code
}

// With returns the refusal with a reply for its caller.
func (r *Refusal) With(reply Replier) *Refusal {
	c := *r
	c.Reply = reply
	return &c
}

// The refusals that all entities share.
var (
	ErrUnknownEntity  = Refuse("not_found", "no such entity")
	ErrUnknownCommand = Refuse("unknown_command", "the entity does not know this command")
	ErrForbidden      = Refuse("forbidden", "not allowed for this participant")
	ErrInvalid        = Refuse("invalid", "a field is missing or out of range")
	ErrClusterVersion = Refuse("cluster_version", "the cluster's version is older than this command")
	ErrUnknownSkill   = Refuse("unknown_skill", "no agent has this skill")
)

// Invalid returns ErrInvalid with the field that is wrong.
func Invalid(field string) *Refusal { return Refuse(ErrInvalid.Code, field) }

// UnknownSkill returns ErrUnknownSkill with the name of the skill.
func UnknownSkill(name string) *Refusal { return Refuse(ErrUnknownSkill.Code, name) }
