package protocol

// Condition is a test of a conversation.
type Condition struct {
	Field string `json:"field" class:"plain" doc:"text, addition, addition_text, subject, inbox, channel, kind, queue, topic, status, priority, style, label, customer_label, language, page, email, verified, agent, score, last_from, open_hours, target, or attribute.KEY for an attribute of the conversation or the customer"`
	Op    string `json:"op" class:"plain" enum:"is,is_not,contains,not_contains,has_word,matches,less,more,present"`
	Value string `json:"value,omitempty" class:"condition" doc:"at most 500 characters; of present: false for the opposite"`
}

// Rule acts on conversations when something happens to them.
type Rule struct {
	ID      string      `json:"id,omitempty" class:"plain" doc:"rul_…; left out: a new rule"`
	Name    string      `json:"name" class:"name" doc:"at most 100 characters; agents see it in the timeline"`
	On      string      `json:"on" class:"plain" enum:"started,customer_message,agent_message,assigned,status,label,attribute,rated,target_near,target_missed,visit" doc:"a rule on visit is a proactive message: it tests inbox, page, language and open_hours, and its one action is reply"`
	AfterMS int64       `json:"after_ms,omitempty" doc:"it acts so much later if its conditions still hold, 1 s to 28 d; at most 100 rules have a delay. On visit: the time on the page, at most 10 min"`
	All     []Condition `json:"all,omitempty" doc:"each must hold; at most 20"`
	Any     []Condition `json:"any,omitempty" doc:"one must hold; at most 50"`
	Actions []Action    `json:"actions" doc:"1 to 10"`
	Author  string      `json:"author,omitempty" class:"plain" doc:"only on visit: the agent in whose name the message is shown; left out: the centre"`
	Order   int32       `json:"order,omitempty" doc:"lower ones run first; left out: a new rule is the last, and another keeps its place"`
	Off     bool        `json:"off,omitempty"`
}

// PutRule creates or replaces a rule.
type PutRule struct {
	Rule
	Expect       uint64 `json:"expect,omitempty" doc:"refuse if the configuration has another version"`
	RefuseCostly bool   `json:"refuse_costly,omitempty" doc:"refuse instead of giving the warning costly"`
}

// PutRuleOK answers the saving of a rule or a policy.
type PutRuleOK struct {
	VersionOK
	Warnings []RuleProblem `json:"warnings,omitempty"`
}

// RuleProblem is why a rule or a policy may not work as intended.
type RuleProblem struct {
	Code    string `json:"code" class:"plain" enum:"archived,deactivated,no_members,unknown_skill,skill_not_in_queue,undoes,costly,skipped,never_matches,contradiction,slashes"`
	Name    string `json:"name" class:"mixed" doc:"of the label, attribute, agent, queue, skill or other rule; for costly the estimated CPU time; for skipped how often in the last 30 days; for never_matches, contradiction and slashes the field of the condition"`
	Message string `json:"message" class:"plain" doc:"in English"`
}

// The codes of the problems of patterns.
const (
	CostlyRule  = "costly"  // they can take too much CPU time
	SkippedRule = "skipped" // they have exceeded their budget
)

// OfRule names a rule or a policy.
type OfRule struct {
	ID string `json:"id"`
	Expected
}

// RulesOK lists the rules in their order.
type RulesOK struct {
	Version uint64       `json:"version" doc:"of the configuration"`
	Rules   []ListedRule `json:"rules"`
	Fields  []RuleField  `json:"fields" doc:"what conditions can test, without the attributes"`
	Partial bool         `json:"partial,omitempty" doc:"part of the cluster did not answer, so acted and shown may be too low"`
}

// ListedRule is a rule with its use.
type ListedRule struct {
	Rule
	Acted    uint64        `json:"acted" doc:"how often in the last 30 days, in the queues that the caller sees; on visit: how often the message was answered"`
	Shown    uint64        `json:"shown,omitempty" doc:"on visit: how often the message was shown in that time"`
	Problems []RuleProblem `json:"problems,omitempty"`
}

// RuleField is a field of conditions.
type RuleField struct {
	Field  string   `json:"field" class:"plain"`
	Ops    []string `json:"ops" class:"plain"`
	Values []string `json:"values,omitempty" class:"plain" doc:"all that it can have; left out: a text or an id"`
}

// TryRuleOK says in which of the newest conversations a rule would have acted.
type TryRuleOK struct {
	Tried    int           `json:"tried" doc:"conversations, at most 1,000"`
	Matched  int           `json:"matched"`
	Examples []RuleExample `json:"examples" doc:"the newest 20 of those; empty without the permission conversation.read"`
	Warnings []RuleProblem `json:"warnings,omitempty"`
	Partial  bool          `json:"partial,omitempty" doc:"some conversations could not be read or tested in time"`
}

// RuleExample is a conversation in which a rule would have acted.
type RuleExample struct {
	Conv   string `json:"conv"`
	Number uint64 `json:"number"`
	Name   string `json:"name" doc:"of the customer"`
	At     int64  `json:"at" doc:"when it would have acted first"`
}

// RuleBody names a rule that has acted, or that will act later.
type RuleBody struct {
	Rule  Named `json:"rule"`
	Until int64 `json:"until,omitempty" doc:"of rule_scheduled: when; left out: not any more"`
}

// RuleRun is a rule that has acted on a conversation.
type RuleRun struct {
	At   int64 `json:"at"`
	Rule Named `json:"rule"`
}

// Policy sets the service level targets of the conversations that meet its conditions. The first policy that matches applies.
type Policy struct {
	ID            string      `json:"id,omitempty" class:"plain" doc:"sla_…; left out: a new policy"`
	Name          string      `json:"name" class:"name" doc:"at most 100 characters"`
	All           []Condition `json:"all,omitempty" doc:"as in a rule, without text, addition, addition_text, status, last_from and open_hours"`
	Any           []Condition `json:"any,omitempty"`
	FirstReplyMS  int64       `json:"first_reply_ms,omitempty" doc:"from the customer's first message, 10 s to 28 d; left out: that of the queue"`
	NextReplyMS   int64       `json:"next_reply_ms,omitempty" doc:"from the oldest message without a reply"`
	ResolveMS     int64       `json:"resolve_ms,omitempty" doc:"from the start or the last reopening, without the time in the status pending"`
	CalendarHours bool        `json:"calendar_hours,omitempty" doc:"all time counts, and not only the business hours of the queue"`
	Order         int32       `json:"order,omitempty" doc:"as in a rule"`
	Off           bool        `json:"off,omitempty"`
}

// PutPolicy creates or replaces a policy.
type PutPolicy struct {
	Policy
	Expect       uint64 `json:"expect,omitempty" doc:"refuse if the configuration has another version"`
	RefuseCostly bool   `json:"refuse_costly,omitempty" doc:"refuse instead of giving the warning costly"`
}

// PoliciesOK lists the policies in their order.
type PoliciesOK struct {
	Version  uint64         `json:"version" doc:"of the configuration"`
	Policies []ListedPolicy `json:"policies"`
	Fields   []RuleField    `json:"fields" doc:"what conditions can test, without the attributes"`
}

// ListedPolicy is a policy with what may keep it from working.
type ListedPolicy struct {
	Policy
	Problems []RuleProblem `json:"problems,omitempty"`
}

// PolicyBody names the policy of an event.
type PolicyBody struct {
	Policy Named `json:"policy"`
}

// TargetsBody reports that the service level targets of a conversation have changed.
type TargetsBody struct {
	Policy  *Named         `json:"policy,omitempty" doc:"left out: those of the queue apply"`
	Results []TargetResult `json:"results,omitempty"`
}

// TargetResult is what has become of a target.
type TargetResult struct {
	Target string `json:"target" class:"plain" enum:"first_reply,next_reply,resolution"`
	Result string `json:"result" class:"plain" enum:"near,met,missed"`
}
