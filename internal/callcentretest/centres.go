package callcentretest

import "slices"

// Team returns some agents with the same shift.
func Team(n int, from, to float64, limit int, queues ...int) []Agent {
	return slices.Repeat([]Agent{{From: from, To: to, Limit: limit, Queues: queues}}, n)
}

// Bank has the daily curve and the talk times of the "Anonymous Bank" (Technion, February 1999). Its shifts are chosen so that about 12 %
// of the callers leave, as 12.7 % did there.
func Bank() Centre {
	return Centre{
		Opens: 7, PerHour: []float64{40, 95, 109, 125, 113, 94, 120, 115, 113, 116, 94, 84, 67, 59, 62, 53, 41},
		Queues: []Queue{{Share: 1}},
		Agents: slices.Concat(Team(4, 7, 15, 1, 0), Team(4, 8, 17, 1, 0), Team(2, 9, 19, 1, 0), Team(5, 15, 24.1, 1, 0)),
		Talk:   LogNormal{107, 1.02}, AfterCall: LogNormal{70, 0.7}, Break: LogNormal{600, 0.6}, BreakEvery: 5400, Patience: 400,
	}
}

// Departments has three queues with different priorities, which share some of their agents. Telephones ring for a few seconds.
func Departments() Centre {
	return Centre{
		Opens: 8, PerHour: []float64{60, 100, 120, 110, 80, 100, 110, 90, 60},
		Queues: []Queue{{Share: 0.5}, {Share: 0.3, Priority: 10}, {Share: 0.2}},
		Agents: slices.Concat(Team(3, 8, 17.1, 1, 0), Team(4, 8, 17.1, 1, 0, 1), Team(1, 9, 16, 1, 1), Team(3, 8, 17.1, 1, 2), Team(1, 9, 16, 1, 1, 2)),
		Talk:   LogNormal{180, 0.7}, AfterCall: LogNormal{40, 0.6}, Ring: LogNormal{4, 0.4}, Break: LogNormal{600, 0.5}, BreakEvery: 7200, Patience: 500,
	}
}

// Chat has agents who take two, three or four chats at once.
func Chat() Centre {
	return Centre{
		Opens: 9, PerHour: []float64{50, 80, 95, 85, 75, 90, 85, 70, 50},
		Queues: []Queue{{Share: 1}},
		Agents: slices.Concat(Team(2, 9, 18.1, 2, 0), Team(3, 9, 18.1, 3, 0), Team(2, 10, 17, 4, 0)),
		Talk:   LogNormal{480, 0.6}, AfterCall: LogNormal{45, 0.6}, Ring: LogNormal{6, 0.4}, Break: LogNormal{700, 0.5}, BreakEvery: 9000, Patience: 600,
	}
}

// Quiet has three agents who are idle most of the time.
func Quiet() Centre {
	return Centre{
		Opens: 9, PerHour: []float64{5, 8, 9, 6, 7, 9, 7, 4},
		Queues: []Queue{{Share: 1}},
		Agents: slices.Concat(Team(2, 9, 17.2, 1, 0), Team(1, 10, 14, 1, 0)),
		Talk:   LogNormal{240, 0.8}, AfterCall: LogNormal{60, 0.6}, Ring: LogNormal{4, 0.4}, Break: LogNormal{900, 0.6}, BreakEvery: 7200, Patience: 500,
	}
}

// Inbox is a shared inbox without routing: the agents have no limit that matters, take a while to notice a chat, and nobody leaves.
func Inbox() Centre {
	return Centre{
		Opens: 9, PerHour: []float64{20, 35, 40, 30, 30, 40, 35, 20},
		Queues: []Queue{{Share: 1}},
		Agents: Team(4, 9, 18, 8, 0),
		Talk:   LogNormal{400, 0.7}, Ring: LogNormal{45, 0.9}, Break: LogNormal{900, 0.5}, BreakEvery: 7200,
	}
}
