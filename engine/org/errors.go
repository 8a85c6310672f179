package org

import "parley/engine/entity"

// Refusals of the configuration, in addition to entity.ErrInvalid (with the field) and entity.ErrForbidden.
var (
	ErrLoginTaken          = entity.Refuse("login_taken", "another agent has this login name")
	ErrIdentityTaken       = entity.Refuse("identity_taken", "another agent has this identity of the provider")
	ErrEmergencyAccount    = entity.Refuse("emergency_administrator", "the emergency administrator must stay an administrator")
	ErrGroupNameTaken      = entity.Refuse("group_name_taken", "another group has this name")
	ErrTooManyGroups       = entity.Refuse("too_many_groups", "the centre has as many groups as it may have")
	ErrTeamFull            = entity.Refuse("team_full", "a group maps to a team that would have too many members")
	ErrQueueNameTaken      = entity.Refuse("queue_name_taken", "another queue has this name")
	ErrInboxArchived       = entity.Refuse("inbox_archived", "an archived inbox has no incoming e-mail and no channel")
	ErrQueueArchived       = entity.Refuse("queue_archived", "an archived queue has no members, and nothing leads to it")
	ErrPoolFixed           = entity.Refuse("pool_fixed", "a queue's pool never changes")
	ErrTeamNameTaken       = entity.Refuse("team_name_taken", "another team has this name")
	ErrNotSupervisor       = entity.Refuse("not_supervisor", "a supervisor of a team needs the role supervisor or administrator")
	ErrRoleNameTaken       = entity.Refuse("role_name_taken", "another role has this name")
	ErrRoleBase            = entity.Refuse("role_base", "the role of an agent must be the base of the agent's custom role")
	ErrRoleScope           = entity.Refuse("role_scope", "a role that is based on administrator needs the scope all")
	ErrLabelNameTaken      = entity.Refuse("label_name_taken", "another label has this name")
	ErrAttributeKeyTaken   = entity.Refuse("attribute_key_taken", "another attribute has this key")
	ErrAttributeFixed      = entity.Refuse("attribute_fixed", "the key, the type and the subject of an attribute never change")
	ErrUnknownReference    = entity.Refuse("unknown_reference", "the pool, queue, agent or attribute named does not exist")
	ErrOverflowCycle       = entity.Refuse("overflow_cycle", "the overflow of a queue leads back to it")
	ErrChanged             = entity.Refuse("config_changed", "the configuration has changed since the version the sender has read")
	ErrIDTaken             = entity.Refuse("key_reused", "an object was created with this key before")
	ErrTooManyRules        = entity.Refuse("too_many_rules", "the centre has as many rules as it may have")
	ErrTooManyAPIKeys      = entity.Refuse("too_many_api_keys", "the centre has as many API keys as it may have")
	ErrTooManyIntegrations = entity.Refuse("too_many_integrations", "the centre has as many integrations of this kind as it may have")
	ErrLastAdministrator   = entity.Refuse("last_administrator", "the centre would be left without an administrator")
)
