package protocol

// WallQuery selects the agents of a wall. Team and Queues are its scope; the other fields select only the page.
type WallQuery struct {
	Team     string   `json:"team,omitempty" class:"plain" doc:"only the members of this team, also later ones"`
	Queues   []string `json:"queues,omitempty" class:"plain" doc:"only the members of these queues; not together with team"`
	Presence string   `json:"presence,omitempty" class:"plain" enum:"accepting,not_accepting,break,call,offline" doc:"of the page; an agent without a connection is offline"`
	Text     string   `json:"text,omitempty" class:"text" doc:"of the page: the beginning of a word of the name"`
	Offset   int      `json:"offset,omitempty" doc:"the number of matching agents before the page"`
	Export   bool     `json:"export,omitempty" doc:"also send every agent of the scope"`
}

// WallSummary has the sums of the agents in a wall's scope, and the ids of those whom the wall shows.
type WallSummary struct {
	Query      WallQuery      `json:"query" doc:"what this is the answer to"`
	Counts     map[string]int `json:"counts" doc:"agents by presence; an agent without a connection is offline"`
	Slots      int            `json:"slots" doc:"the sum of the limits of accepting agents"`
	Free       int            `json:"free" doc:"of these slots"`
	InHand     int            `json:"in_hand" doc:"the workload of all agents, without offers"`
	Matches    int            `json:"matches" doc:"the number of agents on all pages"`
	Page       *[]string      `json:"page,omitempty" class:"plain" doc:"up to 60: first those who missed offers or lost the connection, then by presence, occupancy and name. Left out if unchanged"`
	Appended   bool           `json:"appended,omitempty" doc:"page has only the agents who follow those of the earlier page who are not gone"`
	Alerts     *[]string      `json:"alerts,omitempty" class:"plain" doc:"up to 60 who missed offers, have an unreported call, or have conversations and no connection. Left out if unchanged"`
	MoreAlerts int            `json:"more_alerts,omitempty" doc:"the number of further such agents"`
	Export     []string       `json:"export,omitempty" class:"plain" doc:"every agent of the scope, if the query asks for them"`
}

// WallTeam is the team of a wall.
type WallTeam struct {
	ID       string   `json:"id" class:"plain"`
	Name     string   `json:"name" class:"name"`
	Archived bool     `json:"archived,omitempty"`
	Members  []string `json:"members,omitempty" class:"plain" doc:"none if the team is archived"`
	Queues   []string `json:"queues,omitempty" class:"plain" doc:"that the members serve"`
}
