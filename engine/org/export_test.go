package org

// TouchAll makes Dirty return every row.
func (m *Machine) TouchAll() {
	if m.stored.Settings != nil {
		m.dirty[string(rowSettings)] = struct{}{}
	}
	for _, p := range m.stored.Pools {
		m.touch(rowPool, p.Id)
	}
	for _, q := range m.stored.Queues {
		m.touch(rowQueue, q.Id)
	}
	for _, i := range m.stored.Inboxes {
		m.touch(rowInbox, i.Id)
	}
	for _, a := range m.stored.Agents {
		m.touch(rowAgent, a.Id)
	}
	for _, r := range m.stored.Roles {
		m.touch(rowRole, r.Id)
	}
	for _, t := range m.stored.Teams {
		m.touch(rowTeam, t.Id)
	}
	for _, r := range m.stored.Rules {
		m.touch(rowRule, r.Id)
	}
	for _, i := range m.stored.Integrations {
		m.touch(rowIntegration, i.Id)
	}
	for _, l := range m.stored.Labels {
		m.touch(rowLabel, l.Id)
	}
	for _, a := range m.stored.Attributes {
		m.touch(rowAttribute, a.Id)
	}
	for _, k := range m.stored.Identities {
		m.touch(rowIdentity, k.Id)
	}
	if m.stored.SecretKeys != nil {
		m.touch(rowSecretKeys, nil)
	}
	if m.stored.Embeddings != nil {
		m.touch(rowEmbeddings, nil)
	}
	if m.stored.SignIn != nil {
		m.touch(rowSignIn, nil)
	}
	for _, a := range m.stored.Accounts {
		m.touch(rowAccount, a.Id)
	}
	for _, g := range m.stored.Groups {
		m.touch(rowGroup, g.Id)
	}
	for _, b := range m.stored.Mailboxes {
		m.touch(rowMailbox, b.Id)
	}
	for _, k := range m.stored.APIKeys {
		m.touch(rowAPIKey, k.Id)
	}
}
