package protocol

// SignInSettings say how agents sign in.
type SignInSettings struct {
	Issuer                 string         `json:"issuer,omitempty" doc:"of the OpenID Connect provider, exactly as in its tokens"`
	ClientID               string         `json:"client_id,omitempty"`
	Scopes                 string         `json:"scopes,omitempty" doc:"requested beside openid, profile and email; separated by spaces"`
	Domain                 string         `json:"domain,omitempty" doc:"Google Workspace domains, separated by commas; the claim hd must be one of them"`
	GroupsClaim            string         `json:"groups_claim,omitempty" doc:"name or dotted path of the claim with the groups; without one, the groups of SCIM are mapped"`
	Enabled                bool           `json:"enabled,omitempty" doc:"agents can use single sign-on; a test works without it"`
	Required               bool           `json:"required,omitempty" doc:"only the emergency administrator can sign in with a password"`
	CreateAccounts         bool           `json:"create_accounts,omitempty" doc:"the first sign-in creates an account"`
	LinkByUserName         *bool          `json:"link_by_user_name,omitempty" doc:"an account for which SCIM has sent no externalId is linked if its userName equals the claim preferred_username; left out: it stays"`
	MaxSessionMS           *int64         `json:"max_session_ms,omitempty" doc:"sessions of linked accounts end so long after the sign-in: 1 hour to 30 days, or 0 for no such limit; left out: it stays"`
	EmergencyAdministrator string         `json:"emergency_administrator,omitempty" doc:"an active administrator with a password, whom no mapping changes"`
	Mappings               []GroupMapping `json:"mappings,omitempty" doc:"up to 500, each with a group of 1 to 256 characters"`
	SecondFactorRoles      []string       `json:"second_factor_roles,omitempty" doc:"the roles that need a second factor beside the password"`
}

// GroupMapping is what the members of a group of the identity provider get.
type GroupMapping struct {
	Group      string   `json:"group" doc:"a value of the groups claim, or displayName or externalId of a SCIM group"`
	Role       string   `json:"role,omitempty" doc:"agent, supervisor or administrator"`
	CustomRole string   `json:"custom_role,omitempty" doc:"the id of a custom role, in place of role"`
	Teams      []string `json:"teams,omitempty"`
	Queues     []string `json:"queues,omitempty"`
}

// PutSignIn replaces the sign-in settings.
type PutSignIn struct {
	SignInSettings
	ClientSecret *string `json:"client_secret,omitempty" doc:"left out: it stays, unless the issuer changes"`
}

// SignInSettingsOK is the answer to sign_in_settings.
type SignInSettingsOK struct {
	Settings        SignInSettings `json:"settings"`
	HasClientSecret bool           `json:"has_client_secret"`
	RedirectURI     string         `json:"redirect_uri" doc:"to be registered at the provider"`
	SCIMURL         string         `json:"scim_url"`
	Groups          []string       `json:"groups" doc:"the names of the groups that SCIM has sent"`
}

// SignInMethods tells the sign-in page what to offer.
type SignInMethods struct {
	SSO           bool `json:"sso"`
	SSORequired   bool `json:"sso_required"`
	PasswordReset bool `json:"password_reset"`
}

// BeginSSOOK is the beginning of a single sign-on.
type BeginSSOOK struct {
	URL         string `json:"url" doc:"where the browser signs in"`
	RedirectURI string `json:"redirect_uri" doc:"where it returns with code and state"`
	State       string `json:"state" doc:"the page must ignore a return with another state"`
	Attempt     string `json:"attempt" doc:"a secret that the page keeps meanwhile; valid for 10 minutes"`
}

// FinishSSO is the return from the provider.
type FinishSSO struct {
	Attempt string `json:"attempt"`
	Code    string `json:"code"`
}

// LinkSSO links the caller's account to the identity that has signed in.
type LinkSSO struct {
	FinishSSO
	Present string `json:"present,omitempty" doc:"as in set_password"`
}

// TestSSOOK shows what a sign-in would do.
type TestSSOOK struct {
	Claims       map[string]any `json:"claims"`
	Groups       []string       `json:"groups" doc:"read from the groups claim"`
	MappedGroups []string       `json:"mapped_groups" doc:"those that have a mapping"`
	Login        string         `json:"login,omitempty" doc:"of the account"`
	New          bool           `json:"new,omitempty" doc:"the account would be created"`
	Refused      string         `json:"refused,omitempty" doc:"why the person could not sign in"`
}

// OfAccount names an account.
type OfAccount struct {
	Agent string `json:"agent,omitempty" doc:"left out: one's own"`
}

// AccountOK shows how an agent signs in, and where.
type AccountOK struct {
	SSO                  bool             `json:"sso" doc:"single sign-on is enabled"`
	Linked               bool             `json:"linked" doc:"to an identity of the provider"`
	Password             bool             `json:"password" doc:"the agent has a password and may use it"`
	SecondFactor         bool             `json:"second_factor"`
	SecondFactorRequired bool             `json:"second_factor_required" doc:"by the agent's role"`
	SecondFactorUntil    int64            `json:"second_factor_until,omitempty" doc:"the second factor has to be set up again, because its codes are not accepted from this time on, which may have passed"`
	RecoveryCodes        int              `json:"recovery_codes" doc:"how many are left"`
	Sessions             []AccountSession `json:"sessions" doc:"the newest first"`
}

// AccountSession is one sign-in that is still valid.
type AccountSession struct {
	ID      string `json:"id" class:"plain"`
	Since   int64  `json:"since,omitempty"`
	Address string `json:"address,omitempty" class:"plain" doc:"from which the agent has signed in"`
	Current bool   `json:"current,omitempty"`
}

// Accounts asks for the state of the accounts of some agents.
type Accounts struct {
	Agents []string `json:"agents" doc:"at most 200; unknown ones are left out"`
}

// AccountsOK answers accounts.
type AccountsOK struct {
	Accounts []AccountSummary `json:"accounts" doc:"in the order of the request"`
}

// AccountSummary says when an agent has signed in, and whether the account is protected by a code.
type AccountSummary struct {
	Agent        string `json:"agent"`
	LastSignInAt int64  `json:"last_sign_in_at,omitempty" doc:"left out: none is known. For a session that began before cluster version 5 and has ended, the last change of presence"`
	SecondFactor bool   `json:"second_factor"`
	Required     bool   `json:"second_factor_required" doc:"by the agent's role"`
	Linked       bool   `json:"linked" doc:"to an identity of the provider of single sign-on"`

	SecondFactorUntil int64 `json:"second_factor_until,omitempty" doc:"as in account"`
}

// EndSession ends one of the caller's sessions.
type EndSession struct {
	ID string `json:"id"`
}

// SecondFactorSetup is a secret for an authenticator app. It has no effect until a code confirms it.
type SecondFactorSetup struct {
	Setup  string `json:"setup" class:"plain" doc:"to be sent with the first code"`
	Secret string `json:"secret" class:"plain" doc:"Base32"`
	QR     string `json:"qr" class:"plain" doc:"data URL of a QR code"`
}

// SetSecondFactor confirms a SecondFactorSetup.
type SetSecondFactor struct {
	Setup   string `json:"setup"`
	Code    string `json:"code"`
	Present string `json:"present,omitempty" doc:"as in set_password"`
}

// RecoveryCodesOK has the codes that each replace the authenticator app once. They cannot be read again.
type RecoveryCodesOK struct {
	RecoveryCodes []string `json:"recovery_codes" class:"plain"`
}

// RemoveSecondFactor removes the second factor of an account.
type RemoveSecondFactor struct {
	OfAccount
	Present string `json:"present,omitempty" doc:"as in set_password"`
}

// ForgotPassword asks for an e-mail with a link that sets a new password.
type ForgotPassword struct {
	Login    string `json:"login"`
	Language string `json:"language,omitempty" doc:"of the e-mail"`
}

// ResetPassword sets a password with the secret of that link.
type ResetPassword struct {
	Link     string `json:"link"`
	Password string `json:"password"`
}
