package protocol

// PutRole creates or changes a custom role.
type PutRole struct {
	RoleConfig
	Expected
}

// RoleOptionsOK is the answer to role_options.
type RoleOptionsOK struct {
	Permissions []RolePermission `json:"permissions" doc:"without those that every role has"`
	Templates   []RoleConfig     `json:"templates" doc:"Auditor and Restricted agent, as bodies for put_role"`
}

// RolePermission is a permission that a custom role can have.
type RolePermission struct {
	Permission
	Unmasked bool     `json:"unmasked,omitempty" doc:"not for a role that masks contact details"`
	Queues   bool     `json:"queues,omitempty" doc:"only for the scopes queues and all"`
	Requires []string `json:"requires,omitempty" doc:"only together with these permissions"`
}

// OwnRole is the custom role of the person of a session.
type OwnRole struct {
	Name         string   `json:"name" class:"mixed"`
	Scope        string   `json:"scope" class:"plain" enum:"own,team,queues,all"`
	Permissions  []string `json:"permissions" class:"plain" doc:"with those that every role has"`
	MaskContacts bool     `json:"mask_contacts,omitempty"`
}

// RolePush has the roles of an agent after a change.
type RolePush struct {
	Role       string   `json:"role" class:"plain" enum:"agent,supervisor,administrator"`
	CustomRole *OwnRole `json:"custom_role,omitempty"`
}
