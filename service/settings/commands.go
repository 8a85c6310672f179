// Package settings has the commands that read and change the configuration of a centre.
package settings

import (
	"context"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// Options are the dependencies of the commands.
type Options struct {
	Mail service.Mail
	// PausedMail returns how many e-mails of the cluster wait for the end of the pause. It may block; nil: none.
	PausedMail func(context.Context) int
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options

	// impressions counts how often proactive messages are shown.
	impressions   impressions
	directories   directories
	configChanges configChanges
}

// New returns a Service.
func New(env *service.Env, o Options) *Service { return &Service{Env: env, Options: o} }

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewRead(service.Command{Name: "mailboxes", Needs: service.QueueManage, Scope: service.ByResult,
			Privileges: service.Privileges{service.ReadMailAccounts: service.Administrator},
			Summary:    "Return which e-mail accounts cannot send or be read, and their messages that are held or were left out."}, mailboxes),
		service.NewRead(service.Command{Name: "unseen_queues", Needs: service.ConfigEdit, Scope: service.ByResult,
			Summary: "List the queues that have open conversations although nobody has access to them."}, unseenQueues),
		service.NewWrite[protocol.PutSettings, protocol.VersionOK](service.Command{Name: "put_settings", Needs: service.ConfigEdit,
			Summary: "Change the settings of the centre."}, putSettings),
		service.NewWrite[protocol.PutPool, protocol.VersionOK](service.Command{Name: "put_pool", Needs: service.ConfigEdit, Summary: "Create or change a pool."}, putPool),
		service.NewWrite[protocol.PutQueue, protocol.VersionOK](service.Command{Name: "put_queue", Needs: service.QueueManage, Scope: service.ByEntity,
			Summary: "Create or change a queue. Supervisors change those that they manage."}, putQueue),
		service.NewWrite[protocol.PutMember, protocol.VersionOK](service.Command{Name: "put_member", Needs: service.QueueManage, Scope: service.ByEntity,
			Summary: "Add an agent to a queue, change the rank, or remove the agent. Supervisors do so in the queues that they manage."}, putMember),
		service.NewWrite[protocol.ShutQueue, protocol.VersionOK](service.Command{Name: "shut_queue", Needs: service.QueueManage, Scope: service.ByEntity,
			Summary: "Close or open a queue at once, whatever its business hours are, and tell the customers who wait."}, shutQueue),
		service.NewWrite[protocol.PutInbox, protocol.PutInboxOK](service.Command{Name: "put_inbox", Needs: service.ConfigEdit, Summary: "Create or change an inbox."}, putInbox),
		service.NewWrite[protocol.PutAgent, protocol.VersionOK](service.Command{Name: "put_agent", Needs: service.AgentManage, Summary: "Create or change an agent."}, putAgent),
		service.NewWrite[protocol.PutTeam, protocol.VersionOK](service.Command{Name: "put_team", Needs: service.AgentManage, Summary: "Create or change a team."}, putTeam),
		service.NewWrite[protocol.PutRole, protocol.VersionOK](service.Command{Name: "put_role", Needs: service.AgentManage, Summary: "Create or change a custom role."}, putRole),
		service.NewWrite[protocol.PutLabel, protocol.VersionOK](service.Command{Name: "put_label", Needs: service.ConfigEdit, Summary: "Create or change a label."}, putLabel),
		service.NewWrite[protocol.PutAttribute, protocol.VersionOK](service.Command{Name: "put_attribute", Needs: service.ConfigEdit,
			Summary: "Create or change a custom attribute."}, putAttribute),
		service.NewWrite[protocol.PutIdentityKey, protocol.VersionOK](service.Command{Name: "put_identity_key", Needs: service.ConfigEdit,
			Summary: "Set the key with which the site of an inbox signs who its visitor is. It cannot be read."}, putIdentityKey),
		service.NewWrite[protocol.PutMail, protocol.VersionOK](service.Command{Name: "put_mail", Needs: service.ConfigEdit,
			Summary: "Set the e-mail account of an inbox. Its secrets cannot be read."}, putMail),
		service.NewRead(service.Command{Name: "authorize_mail", Needs: service.ConfigEdit,
			Summary: "Return the address at which an administrator signs in to the Microsoft or Google account of an inbox."}, svc.authorizeMail),
		service.NewWrite[protocol.ConnectMail, protocol.VersionOK](service.Command{Name: "connect_mail", Needs: service.ConfigEdit, Within: 30 * time.Second, BlocksIf: service.Always,
			Summary: "Complete the sign-in that `authorize_mail` has begun. The inbox then sends and receives by that account."}, svc.connectMail),
		service.NewRead(service.Command{Name: "test_mail", Needs: service.ConfigEdit,
			Summary: "Send a test e-mail by the account of an inbox, or without `to` check the mailbox that it reads, and explain what is wrong."}, svc.testMail),
		service.NewRead(service.Command{Name: "preview_mail", Needs: service.ConfigEdit, Summary: "Show an e-mail of an inbox with an example."}, svc.previewMail),
		service.NewRead(service.Command{Name: "test_identity", Needs: service.ConfigEdit, Summary: "Check whether an inbox accepts a signed token."}, testIdentity),
		service.NewRead(service.Command{Name: "pause_status", Needs: service.ConfigEdit,
			Summary: "Return whether a restored centre is paused, and how many e-mails wait."}, svc.pauseStatus),
		service.NewWrite[protocol.ResumeOutbound, protocol.VersionOK](service.Command{Name: "resume_outbound", Needs: service.ConfigEdit,
			Summary: "End the pause of e-mail and Web Push in a centre that was restored from a backup."}, resumeOutbound),
		service.NewRead(service.Command{Name: "config", Needs: service.ConfigRead, Query: true,
			Privileges: service.Privileges{service.ReadLogins: service.Supervisor, service.ReadMailAccounts: service.Administrator},
			Summary:    "Return the whole configuration, or only some agents or the changes."}, svc.config),
		service.NewWrite[protocol.PutRule, protocol.PutRuleOK](service.Command{Name: "put_rule", Needs: service.ConfigEdit, Summary: "Create or replace a rule."}, putRule),
		service.NewWrite[protocol.OfRule, protocol.VersionOK](service.Command{Name: "delete_rule", Needs: service.ConfigEdit,
			Summary: "Delete a rule. Timelines keep its name."}, deleteRule(id.Rule)),
		service.NewRead(service.Command{Name: "rules", Needs: service.ReportRead, Query: true,
			Summary: "List the rules in their order, with how often each has acted."}, svc.listRules),
		service.NewRead(service.Command{Name: "try_rule", Needs: service.ConfigEdit, Scope: service.ByResult, Query: true,
			Summary: "Find the conversations among the last 1,000 in which a rule would have acted. Nothing is saved or changed."}, tryRule),
		service.NewWrite[protocol.PutPolicy, protocol.PutRuleOK](service.Command{Name: "put_policy", Needs: service.ConfigEdit,
			Summary: "Create or replace a service level policy."}, putPolicy),
		service.NewWrite[protocol.OfRule, protocol.VersionOK](service.Command{Name: "delete_policy", Needs: service.ConfigEdit,
			Summary: "Delete a service level policy."}, deleteRule(id.Policy)),
		service.NewRead(service.Command{Name: "policies", Needs: service.ReportRead, Query: true,
			Summary: "List the service level policies in their order."}, listPolicies),
		service.NewRead(service.Command{Name: "short_config", Needs: service.ConfigRead,
			Summary: "Return the names, labels and attributes that a console shows. Unlike `config` it has at most 200 agents."}, svc.shortConfig),
		service.NewRead(service.Command{Name: "agents", Needs: service.ConfigRead, Query: true,
			Summary: "Find agents by name, queue, team or id, a page at a time."}, svc.findAgents),
	}
}
