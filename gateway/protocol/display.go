package protocol

// Team is the title and the queues of a wall display. The type has its name from a time before teams; a team of agents is a TeamConfig.
type Team struct {
	Name   string   `json:"name" required:"false"`
	Queues []string `json:"queues"`
}

// Display asks for the figures of a wall display.
type Display struct {
	Link   string   `json:"link" doc:"of make_display, for the same name and queues"`
	Name   string   `json:"name" required:"false"`
	Queues []string `json:"queues"`
}

// DisplayOK is what a wall display shows: figures, and nothing about single conversations or people.
type DisplayOK struct {
	At           int64          `json:"at" doc:"time of the server"`
	Queues       []DisplayQueue `json:"queues"`
	Accepting    int            `json:"accepting" doc:"agents of these queues who take new conversations"`
	Free         int            `json:"free" doc:"conversations that they can take now"`
	Today        Share          `json:"today" doc:"service level since midnight in the centre's time zone"`
	Lately       Share          `json:"lately" doc:"service level of the last 30 minutes"`
	Satisfaction Share          `json:"satisfaction" doc:"good ratings since midnight"`
	LastHour     Share          `json:"last_hour" doc:"good ratings of the last hour"`
	Partial      bool           `json:"partial,omitempty" doc:"part of the cluster did not answer, so breached may be too low"`
}

// DisplayQueue is a queue on a wall display.
type DisplayQueue struct {
	Name        string `json:"name"`
	Waiting     int    `json:"waiting"`
	OldestSince int64  `json:"oldest_since,omitempty"`
	ReplyMS     int64  `json:"reply_ms" doc:"who waits for longer is late"`
	Accepting   int    `json:"accepting"`
	Closed      bool   `json:"closed,omitempty"`

	Tickets          int   `json:"tickets,omitempty" doc:"that wait"`
	Breached         int   `json:"breached,omitempty" doc:"conversations of any status whose reply_due or resolve_due has come"`
	ServiceLevelGoal int32 `json:"service_level_goal,omitempty" doc:"in percent"`
	ServiceLevelMS   int64 `json:"service_level_ms,omitempty" doc:"the threshold of the service level"`
}

// Share is a part of a number.
type Share struct {
	Count uint64 `json:"count"`
	Of    uint64 `json:"of"`
}

// DisplaysOK lists the links for wall displays that somebody has made.
type DisplaysOK struct {
	Displays []DisplayLink `json:"displays"`
}

// DisplayLink is a link for a wall display, without its secret.
type DisplayLink struct {
	ID    string `json:"id" class:"plain"`
	Name  string `json:"name,omitempty" class:"name" doc:"the title of the display; links from before cluster version 3 have none"`
	Since int64  `json:"since"`
	Until int64  `json:"until"`
}

// EndDisplay ends one of these links.
type EndDisplay struct {
	ID string `json:"id"`
}
