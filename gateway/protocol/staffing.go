package protocol

// Staffing asks how many agents a queue needs in a week. docs/reference/simulate.md describes the method.
type Staffing struct {
	Queue        string   `json:"queue"`
	Week         string   `json:"week,omitempty" enum:"this,next" doc:"from Monday to Sunday; left out: next"`
	ServiceLevel *float64 `json:"service_level,omitempty" doc:"share of the chats that get an agent within the threshold, 0.5 to 0.99; left out: the goal of the queue, within these bounds"`
	WithinMS     int64    `json:"within_ms,omitempty" doc:"that threshold, up to 7 days; left out: that of the queue"`
	Shrinkage    float64  `json:"shrinkage,omitempty" doc:"share of the scheduled time that breaks, meetings and absences take, 0 to 0.95; 0.3 is usual"`
	MaxOccupancy float64  `json:"max_occupancy,omitempty" doc:"highest share of the agents' capacity that chats may use, 0.1 to 1; 0.85 is usual"`
	ExtraVolume  float64  `json:"extra_volume,omitempty" doc:"share by which more chats and tickets are expected than the history suggests, -0.9 to 10"`
	Slowdown     float64  `json:"slowdown,omitempty" doc:"share by which each further chat makes all chats of an agent longer, 0 to 1; with 0.13, four chats count as 2.9 agents"`
	TicketWorkMS int64    `json:"ticket_work_ms,omitempty" doc:"mean work on a ticket, with all its replies, up to 8 hours; left out: tickets are not planned"`
	Together     bool     `json:"together,omitempty" doc:"also plan the queues of group as one; this reads the history of each"`
}

// StaffingOK has the forecast for a week, and what it assumes.
type StaffingOK struct {
	Zone            string             `json:"zone" class:"plain" doc:"time zone of the centre"`
	ServiceLevel    float64            `json:"service_level"`
	WithinMS        int64              `json:"within_ms"`
	HistoryDays     int                `json:"history_days" doc:"on how many past days the forecast is based, 1 to 28"`
	HistorySince    int64              `json:"history_since" doc:"beginning of the first of these days"`
	HistoryUntil    int64              `json:"history_until" doc:"end of the last one; long ago if the queue has not been in use since, as after an import"`
	HandleMS        int64              `json:"handle_ms" doc:"mean time that agents spend on a chat; 0 if the queue has only tickets, which the history and the backtest then describe"`
	Concurrency     int                `json:"concurrency" doc:"chats that an agent holds at once: the median of the members' limits"`
	PastConcurrency float64            `json:"past_concurrency,omitempty" doc:"mean number of chats that the agent of a chat held at once; left out if it is unknown"`
	LeftOut         []LeftOutDay       `json:"left_out,omitempty" doc:"past days on which the forecast is not based, oldest first"`
	Change          *VolumeChange      `json:"change,omitempty" doc:"a lasting rise or fall, to which the days before it were scaled"`
	RecentFactor    float64            `json:"recent_factor,omitempty" doc:"by which the last seven days have scaled the forecast; left out if they have not"`
	Backtest        *Backtest          `json:"backtest,omitempty" doc:"left out: the history has less than two weeks, so the forecast is rough"`
	Intervals       []StaffingInterval `json:"intervals" doc:"one for each half hour"`
	Tickets         []StaffingTickets  `json:"tickets,omitempty" doc:"with ticket_work_ms, if the queue had tickets: one for each day"`
	Group           []string           `json:"group,omitempty" class:"plain" doc:"this queue and those that share most of their agents with it, among the queues that one sees; left out if there are no others"`
	Together        *SharedStaffing    `json:"together,omitempty" doc:"with together; left out if fewer than two queues of group have chats, or if the plan needs more agents than serve all of them while others serve only some"`
}

// SharedStaffing is the plan for queues that share their agents. It replaces the sum of their own plans.
type SharedStaffing struct {
	Queues    []string         `json:"queues" class:"plain" doc:"those of group that have a forecast of chats"`
	Intervals []SharedInterval `json:"intervals" doc:"one for each half hour"`
}

// SharedInterval is half an hour of a plan for several queues.
type SharedInterval struct {
	From      int64   `json:"from"`
	Agents    int     `json:"agents" doc:"who accept chats of all these queues, so that each meets its own service level; at least 1 while one is open"`
	Scheduled float64 `json:"scheduled" doc:"agents / (1 - shrinkage)"`
}

// StaffingInterval is half an hour of a forecast.
type StaffingInterval struct {
	From         int64   `json:"from"`
	Arrivals     float64 `json:"arrivals" doc:"expected chats that need an agent"`
	ArrivalsLow  int     `json:"arrivals_low" doc:"about 80 % of the half hours have from arrivals_low to arrivals_high chats"`
	ArrivalsHigh int     `json:"arrivals_high"`
	Agents       int     `json:"agents" doc:"who accept chats of this queue only, without breaks; at least 1 while it is open"`
	Scheduled    float64 `json:"scheduled" doc:"agents / (1 - shrinkage); it is not rounded up, so that the hours of a week add up"`
}

// StaffingTickets is the work on tickets on a day of a forecast.
type StaffingTickets struct {
	From           int64   `json:"from"`
	Tickets        float64 `json:"tickets" doc:"expected; those of a day on which the queue is closed count on the next open one"`
	Hours          float64 `json:"hours" doc:"of work"`
	ScheduledHours float64 `json:"scheduled_hours" doc:"hours / (1 - shrinkage)"`
}

// LeftOutDay is a past day that says nothing about the planned week.
type LeftOutDay struct {
	Date     string `json:"date" class:"plain" doc:"such as 2026-12-25"`
	Reason   string `json:"reason" class:"plain" enum:"holiday,unusual_chats,unusual_tickets"`
	Name     string `json:"name,omitempty" class:"mixed" doc:"of the holiday"`
	Arrivals int    `json:"arrivals,omitempty" doc:"of an unusual day"`
	Usual    int    `json:"usual,omitempty" doc:"arrivals of its weekday"`
}

// VolumeChange is a lasting rise or fall of the arrivals.
type VolumeChange struct {
	Date   string  `json:"date" class:"plain" doc:"first day at the new level"`
	Factor float64 `json:"factor" doc:"new level / old level"`
}

// Backtest is how well the method has predicted the last weeks of the history, each from the days before that week.
type Backtest struct {
	Weeks         int     `json:"weeks" doc:"1 to 4; the days of left_out are not tested"`
	IntervalError float64 `json:"interval_error" doc:"sum of the absolute errors of the half hours, as a share of all arrivals"`
	DayError      float64 `json:"day_error" doc:"the same for whole days"`
	InRange       float64 `json:"in_range" doc:"share of the half hours that were within their range"`
}
