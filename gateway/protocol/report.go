package protocol

// Report asks for one figure. docs/reference/reports.md defines the figures.
type Report struct {
	Metric   string `json:"metric" enum:"volume,waiting,service_level,abandoned,first_response,ticket_first_reply,handling,resolution,messages,reopened,transfers,overflow_out,overflow_in,satisfaction,rating_response,merged,deflected,program_replies,bot_resolved,bot_handovers,bot_satisfaction,tool_calls,tool_failures,tool_rejections,tool_cancellations,first_reply_target,next_reply_target,resolution_target,sla_attainment,rule_runs,repeat_contacts,occupancy"`
	By       string `json:"by,omitempty" enum:"queue,agent,team,topic,label,style,hour,reason,inbox,channel,priority,policy,attribute,tool" doc:"one row for each; policy is the SLA policy, hour is that of the day, only the metrics tool_… have a tool, and only bot_resolved, bot_handovers, tool_calls, tool_rejections and tool_cancellations have a reason. volume has no agent and no team, deflected only queue and hour, repeat_contacts only these and inbox, and occupancy only queue, hour, agent and team"`
	Since    int64  `json:"since" doc:"what happened at that time or later"`
	Until    int64  `json:"until" doc:"what happened before that time"`
	Interval string `json:"interval,omitempty" enum:"15m,30m,hour,day,week,month" doc:"one row for each, by the clocks of the centre's time zone; left out: the whole time"`
	Queue    string `json:"queue,omitempty" doc:"left out: all queues whose conversations one sees"`
	Inbox    string `json:"inbox,omitempty" doc:"only its conversations; not with deflected and occupancy"`
	Agent    string `json:"agent,omitempty"`
	Team     string `json:"team,omitempty" doc:"only what counts for its present members"`
	WithinMS int64  `json:"within_ms,omitempty" doc:"threshold of service_level; left out: the one that the queue of each chat had at the time"`

	Attribute  string              `json:"attribute,omitempty" doc:"with by attribute: the key of a choice or checkbox attribute of conversations; the present value counts"`
	Attributes map[string][]string `json:"attributes,omitempty" doc:"by the key of a choice or checkbox attribute: only conversations that have one of these values now; a checkbox has true and false, and an empty text means not set. Not with deflected, repeat_contacts and occupancy"`

	ShortMS       int64 `json:"short_ms,omitempty" doc:"of service_level and abandoned: chats that were abandoned sooner do not count"`
	BusinessHours bool  `json:"business_hours,omitempty" doc:"of durations and service_level: only the time within the present business hours of the queue counts"`

	Key           *string `json:"key,omitempty" doc:"with by: only this group; empty: what belongs to none"`
	Conversations int     `json:"conversations,omitempty" doc:"0 to 50: name so many of the counted conversations too"`
	Missed        bool    `json:"missed,omitempty" doc:"of service_level, satisfaction, sla_attainment and the targets: name the conversations that are in of and not in count instead"`
	After         string  `json:"after,omitempty" doc:"next of the answer before: name the conversations that follow"`
}

// ReportOK is the answer to report.
type ReportOK struct {
	Definition ReportDefinition `json:"definition"`
	Rows       []ReportRow      `json:"rows" doc:"by time; with by, only groups that have something to count"`
	Partial    bool             `json:"partial,omitempty" doc:"part of the cluster did not answer, so figures may be too low"`

	Conversations []ReportConversation `json:"conversations,omitempty" doc:"longest durations first, then newest; once for each time that one is counted; without those that were deleted or that one may not read any more"`
	Next          string               `json:"next,omitempty" class:"plain" doc:"left out: no conversations follow"`
}

// Reports is the body of reports.
type Reports struct {
	Metrics  []string `json:"metrics" doc:"1 to 10 values of metric in report"`
	By       string   `json:"by,omitempty" enum:"queue,agent,team,topic,label,style,hour,reason,inbox,channel,priority,policy,attribute,tool" doc:"this field and those up to business_hours are as in report, and must fit each metric"`
	Since    int64    `json:"since"`
	Until    int64    `json:"until"`
	Interval string   `json:"interval,omitempty" enum:"15m,30m,hour,day,week,month"`
	Queue    string   `json:"queue,omitempty"`
	Inbox    string   `json:"inbox,omitempty"`
	Agent    string   `json:"agent,omitempty"`
	Team     string   `json:"team,omitempty"`
	WithinMS int64    `json:"within_ms,omitempty"`

	Attribute     string              `json:"attribute,omitempty"`
	Attributes    map[string][]string `json:"attributes,omitempty"`
	ShortMS       int64               `json:"short_ms,omitempty"`
	BusinessHours bool                `json:"business_hours,omitempty"`

	Previous *ReportPeriod `json:"previous,omitempty" doc:"a second time that is counted in the same way"`

	Limit     int    `json:"limit,omitempty" doc:"with by and without interval: the number of groups on a page; left out: all. An answer has at most 1,000 rows in all metrics and both times, or 10,000 with a limit"`
	Offset    int    `json:"offset,omitempty" doc:"the number of groups before the page"`
	Sort      string `json:"sort,omitempty" doc:"name, or one of the metrics: by its count, share or median, with groups that have none last; left out: by the count of the first metric"`
	Ascending bool   `json:"ascending,omitempty" doc:"the lowest value or the first name comes first"`
}

// ReportPeriod is the time of a report.
type ReportPeriod struct {
	Since int64 `json:"since"`
	Until int64 `json:"until"`
}

// ReportsOK is the answer to reports.
type ReportsOK struct {
	Reports  []ReportOK    `json:"reports" doc:"one for each metric, with the rows of the page's groups"`
	Previous []ReportOK    `json:"previous,omitempty" doc:"the same for the previous time"`
	Groups   []ReportGroup `json:"groups,omitempty" doc:"with by and without interval: those of the page, in order"`
	Total    int           `json:"total,omitempty" doc:"the number of groups on all pages"`
}

// ReportGroup is a group that has a row for one of the metrics, in one of the times.
type ReportGroup struct {
	Key  string `json:"key,omitempty" class:"plain" doc:"as in a row"`
	Name string `json:"name,omitempty" class:"mixed"`
}

// ReportConversation is a conversation that a report counts.
type ReportConversation struct {
	Conv   string `json:"conv" class:"plain"`
	Number uint64 `json:"number"`
	Name   string `json:"name" class:"mixed" doc:"of the customer; empty if anonymous, or without conversation.read"`
	Inbox  string `json:"inbox" class:"plain" required:"false"`
	At     int64  `json:"at" doc:"when it was counted"`
	TookMS int64  `json:"took_ms,omitempty" doc:"of a duration; the wait of a chat that missed the service level"`

	Messages  int64 `json:"messages,omitempty" doc:"of the figure messages"`
	Abandoned bool  `json:"abandoned,omitempty" doc:"it missed the service level because it ended without an agent"`

	Score   string `json:"score,omitempty" class:"plain" enum:"bad,fine,good" doc:"its present rating"`
	Comment string `json:"comment,omitempty" class:"plain" doc:"of the rating, shortened to 200 characters; left out without conversation.read"`
}

// ReportDefinition says what the rows count.
type ReportDefinition struct {
	Metric string `json:"metric" class:"plain"`
	Unit   string `json:"unit" class:"plain" enum:"count,duration,share,messages"`
	Text   string `json:"text" class:"text" doc:"for people, in English"`
	Zone   string `json:"zone" class:"plain" doc:"time zone of the intervals"`

	Goal     int32 `json:"goal,omitempty" doc:"of service_level: the present goal in percent; left out if the queues of the report have different ones"`
	WithinMS int64 `json:"within_ms,omitempty" doc:"of service_level: that of the request, or else the present threshold; left out if the queues of the report have different ones"`
}

// ReportRow is the figure of one interval and group.
type ReportRow struct {
	From       int64   `json:"from"`
	Incomplete bool    `json:"incomplete,omitempty" doc:"the interval is not over"`
	Key        string  `json:"key,omitempty" class:"plain" doc:"id of the queue, agent, team, label, inbox or policy; the topic, channel, priority or hour; the style or ticket; or the value of the attribute; left out: none"`
	Name       string  `json:"name,omitempty" class:"mixed" doc:"of what has that id"`
	Count      uint64  `json:"count" doc:"for occupancy, this field and the next are milliseconds"`
	Of         *uint64 `json:"of,omitempty" doc:"of a share: what the count is compared with"`
	MeanMS     int64   `json:"mean_ms,omitempty" doc:"of a duration"`
	MedianMS   int64   `json:"median_ms,omitempty" doc:"within 0.1 percent if the report counts up to 200,000 values, otherwise within 3 percent at worst"`
	P90MS      int64   `json:"p90_ms,omitempty" doc:"nine in ten took no longer; as exact as the median"`
	LongestMS  int64   `json:"longest_ms,omitempty"`
	Goal       int32   `json:"goal,omitempty" doc:"of service_level by queue: the present goal of the queue in percent"`
	WithinMS   int64   `json:"within_ms,omitempty" doc:"of service_level: the threshold against which the chats of the row were counted; left out if there are none, or several thresholds"`

	Messages *Lengths `json:"messages,omitempty" doc:"of the figure messages; left out if count is 0"`
}

// Lengths is how many messages some conversations have.
type Lengths struct {
	Mean    float64 `json:"mean"`
	Median  int64   `json:"median" doc:"exact below 32, otherwise as exact as median_ms"`
	P90     int64   `json:"p90" doc:"nine in ten have no more; as exact as the median"`
	Longest int64   `json:"longest"`
}
