package protocol

// Staffing asks how many agents a queue needs next week.
type Staffing struct {
	Queue        string   `json:"queue"`
	ServiceLevel *float64 `json:"service_level,omitempty" doc:"share of the chats that get an agent within the threshold, 0.5 to 0.99; left out: the goal of the queue, within these bounds"`
	WithinMS     int64    `json:"within_ms,omitempty" doc:"that threshold, up to 7 days; left out: that of the queue"`
}

// StaffingOK has the forecast for the week from next Monday on, and what it assumes.
type StaffingOK struct {
	Zone         string             `json:"zone" doc:"time zone of the centre"`
	ServiceLevel float64            `json:"service_level"`
	WithinMS     int64              `json:"within_ms"`
	HistoryDays  int                `json:"history_days" doc:"on how many past days the forecast is based, 1 to 28"`
	HandleMS     int64              `json:"handle_ms" doc:"mean time that agents spend on a chat"`
	Concurrency  int                `json:"concurrency" doc:"chats that an agent holds at once: the median of the members' limits"`
	Intervals    []StaffingInterval `json:"intervals" doc:"one for each half hour"`
}

// StaffingInterval is half an hour of a forecast.
type StaffingInterval struct {
	From     int64   `json:"from"`
	Arrivals float64 `json:"arrivals" doc:"expected chats"`
	Agents   int     `json:"agents" doc:"who accept chats of this queue only, without breaks"`
}
