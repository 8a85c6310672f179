// Package accounts has the commands about the accounts of agents and programs: sign-in, presence, notifications and API keys.
package accounts

import (
	"context"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/outgoing"
	"parley/service"
	"parley/service/sso"
)

// Options are the dependencies of the commands.
type Options struct {
	// Link derives the secret of a one-time link from the key of its command, so that a repeated command gets the same link.
	Link func(agent, key id.ID, invitation bool) (link string, hash []byte)
	// Password hashes a password. It computes for a while, so it may block. Errors: invalid, weak_password.
	Password func(ctx context.Context, owner *centre.Agent, key id.ID, password string) (encoded string, err *protocol.Error)
	// Confirm checks the current password before an agent replaces it by next. It computes too.
	// Errors: password_needed, wrong_password.
	Confirm func(ctx context.Context, agent id.ID, token []byte, present, next string) *protocol.Error
	Mail    service.Mail
	// Outgoing sends requests to the identity provider.
	Outgoing *outgoing.Client
	// Push is needed for notifications while no page is open; nil: there are none.
	Push *Push
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options

	keyUses      keyUses
	discovery    sso.Discovery
	provisioning fifoMutex // held by Provision
	signingIn    fifoMutex // held by provisionSignIn
}

// New returns a Service.
func New(env *service.Env, o Options) *Service {
	return &Service{Env: env, Options: o, keyUses: keyUses{of: map[id.ID]keyUse{}}, provisioning: make(fifoMutex, 1), signingIn: make(fifoMutex, 1)}
}

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewWrite[protocol.Exported, protocol.Empty](service.Command{Name: "exported", Needs: service.AccountUse,
			Summary: "Note in the audit log that one has saved data as a file."}, exported),
		service.NewWrite[protocol.SetPresence, protocol.Empty](service.Command{Name: "presence", Needs: service.AccountUse, Or: service.AgentSupervise, Scope: service.ByEntity,
			Also:    service.ForOthers(service.AgentSupervise),
			Summary: "Set one's own presence. Supervisors also set that of their agents."}, presence),
		service.NewWrite[protocol.SignOut, protocol.Empty](service.Command{Name: "sign_out", Needs: service.AccountUse, Or: service.AgentSupervise, Scope: service.ByEntity,
			Also:    service.ForOthers(service.AgentSupervise),
			Summary: "Sign out of this session, or of all one's sessions. Supervisors also sign out their agents."}, signOut),
		service.NewWrite[protocol.IssueLink, protocol.LinkOK](service.Command{Name: "issue_link", Needs: service.AgentManage, Scope: service.OnAccount,
			Summary: "Create a link that signs an agent in once."}, svc.issueLink),
		service.NewWrite[protocol.InviteAgent, protocol.Empty](service.Command{Name: "invite_agent", Needs: service.AgentManage, Within: inviteWithin + 5*time.Second, Scope: service.OnAccount,
			Summary: "Send an agent a link that signs in once within 7 days, by the e-mail account of the inbox in the setting `invitation_inbox`."}, svc.inviteAgent),
		service.NewWrite[protocol.SetPassword, protocol.Empty](service.Command{Name: "set_password", Needs: service.AccountUse, Or: service.AgentManage, Scope: service.OnAccount,
			BlocksIf: service.Always,
			Summary:  "Set one's own password."}, svc.setPassword),
		service.NewRead(service.Command{Name: "push_key", Needs: service.AccountUse, Summary: "Return the key with which a browser subscribes to notifications."}, svc.pushKey),
		service.NewWrite[protocol.SubscribePush, protocol.Empty](service.Command{Name: "subscribe_push", Needs: service.AccountUse,
			Summary: "Notify this browser while no page is open, until the session ends. A second call replaces the subscription."}, svc.subscribePush),
		service.NewWrite[protocol.Empty, protocol.Empty](service.Command{Name: "unsubscribe_push", Needs: service.AccountUse,
			Summary: "Stop notifying this browser."}, unsubscribePush),
		service.NewWrite[protocol.CreateAPIKey, protocol.CreateAPIKeyOK](service.Command{Name: "create_api_key", Needs: service.APIKeyManage, Scope: service.ByResult,
			Summary: "Create an API key for a program. Only this answer contains its token."}, createAPIKey),
		service.NewRead(service.Command{Name: "api_keys", Needs: service.APIKeyManage,
			Summary: "List the API keys that are not revoked, with their last use, and the permissions that a key can have."}, svc.listAPIKeys),
		service.NewWrite[protocol.OfAPIKey, protocol.Empty](service.Command{Name: "revoke_api_key", Needs: service.APIKeyManage,
			Summary: "Revoke an API key on all nodes."}, revokeAPIKey),
		service.NewRead(service.Command{Name: "sign_in_settings", Needs: service.SignInManage, Summary: "Return how agents sign in."}, signInSettings),
		service.NewRead(service.Command{Name: "put_sign_in", Needs: service.SignInManage, Within: ProviderWithin, Waits: true,
			Summary: "Replace the settings of single sign-on, groups and the second factor. The client secret cannot be read."}, svc.putSignIn),
		service.NewRead(service.Command{Name: "test_sso", Needs: service.SignInManage, Within: ProviderWithin, Waits: true,
			Summary: "Return the claims of a sign-in that `begin_sso` has begun, and change nothing."}, svc.testSSO),
		service.NewRead(service.Command{Name: "link_sso", Needs: service.AccountUse, Within: ProviderWithin, Waits: true,
			Summary: "Link one's own account to the identity of a sign-in that `begin_sso` has begun."}, svc.linkSSO),
		service.NewRead(service.Command{Name: "unlink_sso", Needs: service.SignInManage, Scope: service.OnAccount,
			Summary: "Remove the link between an account and its identity at the provider."}, svc.unlinkSSO),
		service.NewRead(service.Command{Name: "account", Needs: service.AccountUse, Or: service.SignInManage, Scope: service.OnAccount,
			Summary: "Return how an agent signs in, and the agent's sessions."}, readAccount),
		service.NewRead(service.Command{Name: "accounts", Needs: service.AgentManage, Query: true,
			Summary: "Return the last sign-in of some agents, and whether they use two-factor authentication."}, readAccounts),
		service.NewWrite[protocol.EndSession, protocol.Empty](service.Command{Name: "end_session", Needs: service.AccountUse,
			Summary: "End one of one's own sessions."}, endSession),
		service.NewRead(service.Command{Name: "begin_second_factor", Needs: service.AccountUse, Summary: "Return a new secret for an authenticator app."}, beginSecondFactor),
		service.NewWrite[protocol.SetSecondFactor, protocol.RecoveryCodesOK](service.Command{Name: "set_second_factor", Needs: service.AccountUse, BlocksIf: service.Always,
			Summary: "Confirm that secret with a code, in place of any earlier one. From then on, signing in with the password needs a code."}, svc.setSecondFactor),
		service.NewWrite[protocol.RemoveSecondFactor, protocol.Empty](service.Command{Name: "remove_second_factor", Needs: service.AccountUse, Or: service.SignInManage, Scope: service.OnAccount,
			BlocksIf: service.Always,
			Summary:  "Remove the second factor of an agent. If the role needs one, only somebody else can, and the agent's sessions end."}, svc.removeSecondFactor),
	}
}
