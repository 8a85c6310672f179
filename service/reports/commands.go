// Package reports has the commands that explain and plan the work of a centre: figures, wall displays, the audit log and simulations.
package reports

import (
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// Options are the dependencies of the commands.
type Options struct {
	// Link derives the secret of a one-time link from the key of its command, so that a repeated command gets the same link.
	Link func(agent, key id.ID, invitation bool) (link string, hash []byte)
	// DraftTable runs the changes of what_if. It is set by commands.New.
	DraftTable *service.Table
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	Options

	simulator simulator
}

// New returns a Service.
func New(o Options) *Service { return &Service{Options: o, simulator: make(simulator, 1)} }

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewRead(service.Command{Name: "why", Needs: service.ReportRead, Scope: service.OnConversation,
			Summary: "Explain to whom a conversation was offered, why not to others, and why it still waits."}, why),
		service.NewRead(service.Command{Name: "report", Needs: service.ReportRead, Scope: service.ByResult, Query: true,
			Summary: "Count a figure over time, or by queue, inbox, channel, priority, policy, agent, team, topic, label, attribute, style or tool."}, reportOn),
		service.NewRead(service.Command{Name: "reports", Needs: service.ReportRead, Scope: service.ByResult, Query: true,
			Summary: "Count several figures as report does, also for a previous time, and page their groups."}, reportsOn),
		service.NewRead(service.Command{Name: "states", Needs: service.ReportRead, Scope: service.ByResult, Query: true,
			Summary: "Return when agents accepted conversations, were on a break, on a call or offline."}, states),
		service.NewRead(service.Command{Name: "offers", Needs: service.ReportRead, Scope: service.OnSupervised, Query: true,
			Summary: "Return the offers that an agent got in a period with their outcomes, and why the agent was passed over for others."}, offersOfAgent),
		service.NewRead(service.Command{Name: "what_if", Needs: service.ReportRead, Within: simulateWithin + time.Second, Scope: service.OnQueues, Query: true,
			Summary: "Replay the chats of a past time with changes of the configuration that are not saved, and compare the result with what happened."}, svc.whatIf),
		service.NewRead(service.Command{Name: "staffing", Needs: service.ReportRead, Within: simulateWithin + time.Second, Scope: service.OnQueues, Query: true,
			Summary: "Return the expected chats of a queue for each half hour of this or next week, the agents that a service level needs, and the hours for tickets."}, svc.staffing),
		service.NewRead(service.Command{Name: "intraday", Needs: service.ReportRead, Scope: service.ByResult, Query: true,
			Summary: "Return the chats of a day by half hour, with their forecast, agents online, handle time, service level and the changes of settings."}, intraday),
		service.NewRead(service.Command{Name: "audit", Needs: service.AuditRead, Query: true,
			Summary: "Return who did what, and when: changes of the configuration, sign-ins, bans, states of agents, exports, and conversations of others that were opened or taken over."}, auditLog),
		service.NewRead(service.Command{Name: "article_history", Needs: service.ArticleEdit, Query: true,
			Summary: "Return the versions of an article that the caller may edit."}, articleHistory),
		service.NewRead(service.Command{Name: "deleted_articles", Needs: service.ArticleEdit, Query: true,
			Summary: "List the deleted articles that the caller may restore."}, deletedArticles),
		service.NewWrite[protocol.OfArticle, protocol.Empty](service.Command{Name: "restore_article",
			Needs: service.ArticleEdit, BlocksIf: service.Always,
			Summary: "Restore a deleted article as a draft, with its id. An article that exists stays as it is."}, restoreArticle),
		service.NewWrite[protocol.Team, protocol.LinkOK](service.Command{Name: "make_display", Needs: service.DisplayManage, Scope: service.ByResult, BlocksIf: service.Always,
			Summary: "Create a link that shows the figures of some queues without signing in, for a year."}, svc.makeDisplay),
		service.NewRead(service.Command{Name: "displays", Needs: service.DisplayManage, Summary: "List one's own links for wall displays."}, listDisplays),
		service.NewWrite[protocol.EndDisplay, protocol.Empty](service.Command{Name: "end_display", Needs: service.DisplayManage,
			Summary: "End a link for wall displays."}, endDisplay),
	}
}
