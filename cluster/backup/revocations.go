package backup

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/centre"
	"parley/engine/id"
)

// RevocationsName is the file of a restored data folder that has the revocations which the node repeats
// before it serves. Operators may remove lines from it.
const RevocationsName = "revocations.ndjson"

// maxRevocations bounds the size of that file in bytes.
const maxRevocations = 64 << 20

// Revocation is an API key that was revoked, or an account that was deactivated, after the restored moment.
// Exactly one of the ids is set.
type Revocation struct {
	APIKey string `json:"api_key,omitempty"`
	Agent  string `json:"agent,omitempty"`
	Name   string `json:"name"` // the name of the key, or the sign-in name, at the restored moment
}

// ID returns the id of the key or the agent.
func (r Revocation) ID() (id.ID, error) {
	switch {
	case (r.APIKey == "") == (r.Agent == ""):
		return id.ID{}, errors.New(`it needs either "api_key" or "agent"`)
	case r.APIKey != "":
		return id.Parse(id.APIKey, r.APIKey)
	}
	return id.Parse(id.Agent, r.Agent)
}

func (r Revocation) String() string {
	if r.APIKey != "" {
		return fmt.Sprintf("API key %q (%s)", r.Name, r.APIKey)
	}
	return fmt.Sprintf("account %q (%s)", r.Name, r.Agent)
}

// revocationsBetween returns the keys and accounts that have access in the restored configuration and none
// in one of the later ones. The warnings name those whose access a node cannot end.
func revocationsBetween(restored *centre.Config, later ...*centre.Config) (all []Revocation, warnings []string) {
	keys, keyWarnings := revokedKeys(restored, later)
	accounts, accountWarnings := deactivatedAccounts(restored, later)
	return slices.Concat(keys, accounts), slices.Concat(keyWarnings, accountWarnings)
}

func revokedKeys(restored *centre.Config, later []*centre.Config) (all []Revocation, warnings []string) {
	for i, key := range restored.APIKeys {
		revoked := func(c *centre.Config) bool {
			now := c.APIKeys[i]
			return now != nil && (!now.Valid() || now.TokenHash != key.TokenHash)
		}
		switch {
		case !key.Valid() || !slices.ContainsFunc(later, revoked):
		case key.Use == centre.KeyUse_PROGRAM:
			all = append(all, Revocation{APIKey: id.Format(id.APIKey, i), Name: key.Name})
		default: // it ends only with its integration, whose deletion the restore may be meant to undo
			warnings = append(warnings, fmt.Sprintf(
				"the token of the bot or channel %q was revoked or replaced later, and is valid again. Replace it",
				key.Name))
		}
	}
	slices.SortFunc(all, compareRevocations)
	slices.Sort(warnings)
	return all, warnings
}

func deactivatedAccounts(restored *centre.Config, later []*centre.Config) (all []Revocation, warnings []string) {
	var administrators []Revocation
	administered := false // an administrator stays active
	for i, agent := range restored.Agents {
		r := Revocation{Agent: id.Format(id.Agent, i), Name: agent.Login}
		deactivated := func(c *centre.Config) bool { return c.Agents[i].GetDeactivated() }
		switch {
		case agent.Deactivated:
		case !slices.ContainsFunc(later, deactivated):
			administered = administered || agent.FullAdministrator()
		case restored.SignIn.GetRequired() && bytes.Equal(agent.Id, restored.SignIn.EmergencyAdministrator):
			administered = true
			warnings = append(warnings, staysActive(r, "the emergency administrator"))
		case agent.FullAdministrator():
			administrators = append(administrators, r)
		default:
			all = append(all, r)
		}
	}
	slices.SortFunc(administrators, compareRevocations)
	if !administered && len(administrators) > 0 {
		warnings = append(warnings, staysActive(administrators[0], "the last administrator"))
		administrators = administrators[1:]
	}
	all = append(all, administrators...)
	slices.SortFunc(all, compareRevocations)
	return all, warnings
}

func staysActive(r Revocation, role string) string {
	return fmt.Sprintf("the %s was deactivated later, but stays active as %s. Appoint another one, and deactivate it",
		r, role)
}

func compareRevocations(a, b Revocation) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.APIKey, b.APIKey))
}

func writeRevocations(ctx context.Context, d Folder, all []Revocation) error {
	var text bytes.Buffer
	for _, r := range all {
		_ = json.NewEncoder(&text).Encode(r) // it has only strings
	}
	return d.Put(ctx, RevocationsName, text.Bytes())
}

// ReadRevocations reads the list of a data folder. Errors: those of the file system, and one that names a
// line that cannot be read.
func ReadRevocations(fs vfs.FS, name string) (all []Revocation, err error) {
	text, err := readSmall(fs, name, maxRevocations)
	if err != nil {
		return nil, err
	}
	for n, line := range bytes.Split(bytes.TrimPrefix(text, []byte("\ufeff")), []byte("\n")) {
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		var r Revocation
		if err = json.Unmarshal(line, &r); err == nil {
			_, err = r.ID()
		}
		if err != nil {
			return nil, fmt.Errorf("%s: line %d is not a revocation; correct or remove it: %w", name, n+1, err)
		}
		all = append(all, r)
	}
	return all, nil
}
