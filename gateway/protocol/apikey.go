package protocol

// CreateAPIKey creates the key of a program.
type CreateAPIKey struct {
	Name        string   `json:"name" doc:"of the program, up to 100 characters; agents and customers see it as the author of its messages"`
	Role        string   `json:"role" enum:"agent,supervisor,administrator"`
	Permissions []string `json:"permissions,omitempty" doc:"some of those of the role; default: all of them"`
	Queues      []string `json:"queues,omitempty" doc:"the queues whose conversations it can use; default: all"`
	Until       int64    `json:"until,omitempty" doc:"when it expires, in unix milliseconds; default: never"`
}

// CreateAPIKeyOK has the token of a new API key. The server stores only its hash.
type CreateAPIKeyOK struct {
	ID    string `json:"id" doc:"key_…"`
	Token string `json:"token" doc:"pak_…, for the header Authorization: Bearer"`
}

// OfAPIKey names an API key.
type OfAPIKey struct {
	ID string `json:"id" doc:"key_…"`
}

// APIKeysOK lists the API keys that are not revoked, the newest first.
type APIKeysOK struct {
	Keys        []APIKey     `json:"keys"`
	Permissions []Permission `json:"permissions" doc:"all that a key can have"`
}

// APIKey is an API key without its token.
type APIKey struct {
	ID string `json:"id"`
	CreateAPIKey
	CreatedBy  Named `json:"created_by"`
	CreatedAt  int64 `json:"created_at"`
	LastUsedAt int64 `json:"last_used_at,omitempty" doc:"left out: never; a use on another node can be 5 minutes late"`
}

// Permission allows a group of commands.
type Permission struct {
	Name    string `json:"name"`
	Role    string `json:"role" enum:"agent,supervisor,administrator" doc:"the lowest role that has it"`
	Summary string `json:"summary"`
}
