package contact

import "parley/engine/entity"

// Refusals of a contact. A start also returns the refusals of the conversation.
var (
	ErrOpen             = entity.Refuse("conversation_open", "a conversation of this contact is open in this inbox")
	ErrNameRequired     = entity.Refuse("name_required", "this inbox asks for a name")
	ErrEmailRequired    = entity.Refuse("email_required", "this inbox asks for an e-mail address")
	ErrEmailInvalid     = entity.Refuse("email_invalid", "not an e-mail address")
	ErrNameInvalid      = entity.Refuse("name_invalid", "a name has at most 200 characters and no control characters")
	ErrFormInvalid      = entity.Refuse("form_invalid", "a field of the form is missing or not allowed")
	ErrConsentRequired  = entity.Refuse("consent_required", "this inbox asks for a consent")
	ErrUnknownInbox     = entity.Refuse("unknown_inbox", "no such inbox, it is archived, or its queue is gone")
	ErrTokenUsed        = entity.Refuse("identity_used", "another browser has used this token")
	ErrSignedIn         = entity.Refuse("identity_joined", "the browser has signed in, and its former secret has expired")
	ErrSameContact      = entity.Refuse("same_contact", "a record cannot be merged with itself")
	ErrMerged           = entity.Refuse("contact_merged", "one of the records is merged already")
	ErrVerified         = entity.Refuse("contact_verified", "the site has signed who the other customer is")
	ErrMergeOver        = entity.Refuse("merge_over", "a merge can be undone for 30 days")
	ErrIdentityRequired = entity.Refuse("identity_required", "this inbox is for customers who are signed in on the site")
)
