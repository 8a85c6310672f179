package protocol

// Intraday asks how a day went. docs/reference/simulate.md defines the figures.
type Intraday struct {
	Date  string `json:"date,omitempty" doc:"such as 2026-12-24, in the centre's time zone; left out: today"`
	Queue string `json:"queue,omitempty" doc:"left out: all queues whose conversations one sees"`
}

// IntradayOK has the chats of a day by half hour, and the changes of settings on that day.
type IntradayOK struct {
	Zone        string             `json:"zone" class:"plain" doc:"time zone of the centre"`
	Goal        int32              `json:"goal,omitempty" doc:"present goal of the service level in percent; left out if the queues have different ones"`
	Intervals   []IntradayInterval `json:"intervals" doc:"one for each half hour"`
	Changes     []IntradayChange   `json:"changes" doc:"that can affect the queues, oldest first; at most the last 100"`
	MoreChanges bool               `json:"more_changes,omitempty" doc:"there may have been earlier ones"`
	Partial     bool               `json:"partial,omitempty" doc:"part of the cluster did not answer, so figures may be too low, and the forecast or changes missing"`
}

// IntradayInterval is half an hour of a day.
type IntradayInterval struct {
	From     int64             `json:"from"`
	Arrivals uint64            `json:"arrivals" doc:"chats that began to wait for an agent"`
	Expected *ExpectedArrivals `json:"expected,omitempty" doc:"forecast from the four weeks before the day; left out if their chats do not cover this time of day"`
	Agents   float64           `json:"agents" doc:"mean number of the present members who accepted chats or had one"`
	Handled  uint64            `json:"handled" doc:"how often an agent's work on a chat ended"`
	HandleMS int64             `json:"handle_ms" doc:"mean time of that work"`
	Waits    uint64            `json:"waits" doc:"chats that count for the service level, because their wait ended"`
	InTime   uint64            `json:"in_time" doc:"those of them that met it"`
	Earlier  uint64            `json:"earlier,omitempty" doc:"those of waits that began before this half hour, and so are not among its arrivals; left out on a day with 5,000 answered or 5,000 missed chats"`
}

// ExpectedArrivals is the forecast for half an hour.
type ExpectedArrivals struct {
	Mean float64 `json:"mean"`
	Low  int     `json:"low" doc:"about 80 % of the half hours have from low to high chats"`
	High int     `json:"high"`
}

// IntradayChange is a part of an entry of the audit log.
type IntradayChange struct {
	At      int64         `json:"at"`
	By      *AuditWho     `json:"by,omitempty" doc:"only with the permission audit.read"`
	Object  AuditObject   `json:"object"`
	New     bool          `json:"new,omitempty" doc:"the object was created"`
	Changes []AuditChange `json:"changes,omitempty" doc:"only numbers and flags have from and to"`
	Joined  []Named       `json:"joined,omitempty" doc:"queues of which an agent became a member"`
	Left    []Named       `json:"left,omitempty" doc:"queues from which an agent was removed"`
}
