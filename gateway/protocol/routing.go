package protocol

// Skill is something that an agent can do, such as speaking a language. Names are compared without regard to case.
type Skill struct {
	Name  string `json:"name" class:"mixed" doc:"at most 50 characters"`
	Level int32  `json:"level" doc:"1 to 5, the highest"`
}

// Requirement is a skill that an agent must have to be offered a conversation.
type Requirement struct {
	Name  string `json:"name" class:"mixed"`
	Level int32  `json:"level,omitempty" doc:"at least this level, 1 to 5; left out: any"`
	ForMS int64  `json:"for_ms,omitempty" doc:"it is dropped after this time, 1 s to 7 d; left out: never"`
	Until int64  `json:"until,omitempty" doc:"of a conversation: when for_ms is over. Commands ignore it"`
}

// SetSkills replaces the skills that a conversation requires.
type SetSkills struct {
	Conv   string        `json:"conv"`
	Skills []Requirement `json:"skills" doc:"at most 10; an empty list removes all"`
}

// SetSkillsOK answers set_skills.
type SetSkillsOK struct {
	Warnings []SkillWarning `json:"warnings,omitempty"`
}

// PutInboxOK answers the saving of an inbox.
type PutInboxOK struct {
	VersionOK
	Warnings []SkillWarning `json:"warnings,omitempty" doc:"about the skills of the topics in the request"`
}

// SkillWarning is why conversations that require skills would be offered to nobody. The change is saved nevertheless.
type SkillWarning struct {
	Code    string `json:"code" class:"plain" enum:"no_members,skill_not_in_queue"`
	Name    string `json:"name" class:"mixed" doc:"of the queue that has no members, or of the skill"`
	Message string `json:"message" class:"plain" doc:"in English"`
}

// SkillsSetBody has the skills that a conversation requires from now on.
type SkillsSetBody struct {
	Skills []Requirement `json:"skills,omitempty"`
}

// Lack counts the waiting conversations that require a set of skills which no accepting member of the queue has.
type Lack struct {
	Skills  []Requirement `json:"skills"`
	Waiting int           `json:"waiting"`
}

// WhyOK explains the routing of a conversation.
type WhyOK struct {
	Text      string        `json:"text" class:"text" doc:"the explanation in English"`
	Decisions []Decision    `json:"decisions" doc:"the last 10 offers of its queues, oldest first"`
	Rules     []RuleRun     `json:"rules,omitempty" doc:"the last 50 rules that have acted, oldest first"`
	Waits     string        `json:"waits,omitempty" class:"plain" enum:"pull_only,no_members,lacks_skills,nobody_accepts,no_room,last_agent,better_rank,its_turn" doc:"why it waits without an offer; left out if the node that routes its queue does not answer, or may be of an older release"`
	Passed    []Passed      `json:"passed,omitempty" doc:"while it waits: up to 20 members who have its skills and cannot take it now"`
	Lacks     []Requirement `json:"lacks,omitempty" doc:"while it waits: the skills for which no member accepts conversations"`
	Inactive  bool          `json:"inactive,omitempty" doc:"it is pending and uses no slot because its customer was silent"`

	Overflows []Overflowed `json:"overflows,omitempty" doc:"its last 10 moves by an overflow, oldest first"`
	WaitsFor  *Named       `json:"waits_for,omitempty" doc:"of last_agent and better_rank: the agent"`
	Until     int64        `json:"until,omitempty" doc:"of last_agent and better_rank: when others are asked at the latest"`
	Raised    bool         `json:"raised,omitempty" doc:"while it waits: it has the highest priority, because it has waited for raise_after_ms"`
	Blocked   bool         `json:"overflow_blocked,omitempty" doc:"while it waits: a step of the overflow applies, but its queue is closed, full or unstaffed"`
}

// Decision is an offer that the distributor has made.
type Decision struct {
	At         int64    `json:"at"`
	Agent      Named    `json:"agent"`
	Criterion  string   `json:"criterion" class:"plain" enum:"only_one,preferred,last_agent,rank,least_loaded,most_room,longest_idle,by_id,unknown" doc:"what put the agent before the next one; unknown if the record cannot be read"`
	Members    int      `json:"members" doc:"of the queue"`
	Candidates int      `json:"candidates" doc:"members who could take it"`
	Passed     []Passed `json:"passed" doc:"up to 20 members who could not"`
	Outcome    string   `json:"outcome" class:"plain" enum:"open,accepted,declined,lapsed,withdrawn"`
	Automatic  bool     `json:"automatic,omitempty" doc:"the queue has accepted the offer for the agent"`
	Raised     bool     `json:"raised,omitempty" doc:"the conversation had the highest priority, because it had waited for raise_after_ms"`
}

// Passed is a member of the queue who could not take a conversation.
type Passed struct {
	Agent  Named  `json:"agent"`
	Reason string `json:"reason" class:"plain" enum:"not_connected,not_accepting,no_room,no_queue_room,wrap_up,lacks_skill,passed_over,unanswered" doc:"no_room: at the limit, or another offer is open; wrap_up: at a limit, and a slot is in wrap-up; passed_over: has declined or missed its last offer; unanswered: the agent's node did not answer in time"`
}
