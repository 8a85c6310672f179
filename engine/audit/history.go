package audit

import (
	"google.golang.org/protobuf/proto"

	"parley/engine/msg/cfg"
)

// The histories that are not named by the id of an object.
const (
	CentreHistory   = "settings"
	SignInHistory   = "sign_in"
	DeletedRules    = "deleted_rules"
	DeletedPolicies = "deleted_policies"
	DeletedArticles = "deleted_articles"
)

// Histories returns the names of the histories to which the entry belongs, which are usually the bytes of one id. now is the whole
// object after a change of the configuration, and nil for other entries. The mailbox and the identity key of an inbox have its id.
func (x *Entry) Histories(now *cfg.Event) []string {
	if x.DeletesArticle() {
		return []string{string(x.Entity), DeletedArticles}
	}
	if x.Content != nil {
		return []string{string(x.Entity)}
	}
	if now.GetSettingsPut() != nil {
		return []string{CentreHistory}
	}
	if now.GetSignInPut() != nil {
		return []string{SignInHistory}
	}
	object := Object(now)
	if object == nil || object.Descriptor().Fields().ByName("id") == nil {
		return nil
	}
	own := string(object.Get(object.Descriptor().Fields().ByName("id")).Bytes())
	switch rule := now.GetRulePut(); {
	case !rule.GetDeleted():
		return []string{own}
	case rule.IsPolicy():
		return []string{own, DeletedPolicies}
	}
	return []string{own, DeletedRules}
}

// WithoutSecrets returns a copy of an object of the configuration that has neither secrets nor their hashes.
func WithoutSecrets(e *cfg.Event) *cfg.Event {
	e = proto.CloneOf(e)
	takeSecrets(e)
	return e
}
