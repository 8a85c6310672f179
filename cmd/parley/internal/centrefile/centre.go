package centrefile

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"parley/client"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// API sends a command to a centre and decodes its answer into ok. Errors: *client.Error for a refusal.
type API func(ctx context.Context, command string, body, ok any) error

// attempts limits how often a request is sent, and how often a centre is read that keeps changing.
const attempts = 20

// call repeats a command while the server asks for that. This is safe although the key differs, because each write names the version
// that it expects.
func (api API) call(ctx context.Context, command string, body, ok any) error {
	for attempt := 1; ; attempt++ {
		err := api(ctx, command, body, ok)
		refusal, _ := errors.AsType[*client.Error](err)
		if refusal == nil || refusal.RetryAfterMS == 0 || attempt == attempts {
			return err
		}
		if !backoff.Sleep(ctx, time.Duration(refusal.RetryAfterMS)*time.Millisecond) {
			return ctx.Err()
		}
	}
}

// list returns the answer to a command that reads a part of the configuration.
func (api API) list(ctx context.Context, command string) (ok values, _ error) {
	var data json.RawMessage
	if err := api.call(ctx, command, protocol.Empty{}, &data); err != nil {
		return nil, err
	}
	if err := json.Unmarshal(data, &ok); err != nil || command != "bots" {
		return ok, err
	}
	return ok, keepSchemas(ok, data)
}

// object is an object of the configuration.
type object struct {
	kind   *kind
	id     string
	values values // without defaults
	order  int64  // of a rule or a policy
}

// name returns what identifies the object in files. For a part of an inbox it is the id of the inbox.
func (o *object) name() string {
	if o.kind.nameBy == nil {
		return ""
	}
	name, _ := o.values[o.kind.nameBy.name].(string)
	return name
}

// retired reports whether the object is archived or deactivated.
func (o *object) retired() bool { return o.values[o.kind.retire] == true }

// isSynthetic reports whether a load test or the probe has created the object. No file has it, and none removes it.
func (o *object) isSynthetic() bool {
	i, err := id.Parse(o.kind.id, o.id)
	return err == nil && i.OfLoadTest()
}

// snapshot is one version of a centre's configuration.
type snapshot struct {
	version uint64
	objects map[*kind][]*object // rules and policies are in their order
}

// names returns the names of the objects by their ids.
func (s *snapshot) names() map[string]string {
	names := map[string]string{}
	for k, all := range s.objects {
		for _, o := range all {
			if !k.ofInbox {
				names[o.id] = o.name()
			}
		}
	}
	return names
}

var errRole = errors.New("the API key cannot read the whole configuration: it needs the role administrator")

// read returns a version of the configuration that is not older than the given one. It takes several requests, between which the centre can
// change, and a node can be behind the others.
func read(ctx context.Context, api API, atLeast uint64) (*snapshot, error) {
	for range attempts {
		answers, same := values{}, true
		for _, command := range []string{"config", "bots", "embeddings", "rules", "policies"} {
			if command == "bots" && answers["bots"] == nil { // so that a key needs no permission for what the centre does not have
				continue
			}
			if command == "embeddings" && answers["search_by_meaning"] == nil {
				continue
			}
			ok, err := api.list(ctx, command)
			if err != nil {
				return nil, err
			}
			same = same && (command == "config" || command == "bots" || ok["version"] == answers["version"])
			maps.Copy(answers, ok)
		}
		if version, _ := answers["version"].(float64); same && uint64(version) >= atLeast {
			return snapshotOf(uint64(version), answers)
		}
		if !backoff.Sleep(ctx, 200*time.Millisecond) {
			return nil, ctx.Err()
		}
	}
	return nil, errors.New("the configuration keeps changing while it is read: try again later")
}

// snapshotOf takes the objects from the fields of the answers.
func snapshotOf(version uint64, answers values) (*snapshot, error) {
	if err := listSecrets(answers); err != nil {
		return nil, err
	}
	s := &snapshot{version: version, objects: map[*kind][]*object{}}
	for _, k := range kinds {
		all, _ := answers[k.section].([]any)
		if k.id == 0 {
			all = []any{answers[k.section]}
		}
		for _, one := range all {
			v, _ := one.(values)
			o := &object{kind: k, values: k.shape.clean(v).(values)}
			o.id, _ = v["id"].(string)
			order, _ := v["order"].(float64)
			if o.order = int64(order); k.ofInbox {
				o.id = o.name()
			}
			if k.nameBy != nil && o.name() == "" {
				return nil, errRole
			}
			if !o.isSynthetic() {
				s.objects[k] = append(s.objects[k], o)
			}
		}
	}
	s.dropDeletedBots()
	return s, nil
}

// dropDeletedBots removes the id that an inbox keeps of a deleted bot. It has no effect, and a file cannot name it.
func (s *snapshot) dropDeletedBots() {
	for _, inbox := range s.objects[kindOf(id.Inbox)] {
		isItsBot := func(bot *object) bool { return bot.id == inbox.values["bot"] }
		if !slices.ContainsFunc(s.objects[kindOf(id.Bot)], isItsBot) {
			delete(inbox.values, "bot")
		}
	}
}

// listSecrets adds the sections of the parts of inboxes to the answers, and a variable for each secret that the centre has.
func listSecrets(answers values) error {
	mark := func(in any, name, ifSet string) {
		if v, ok := in.(values); ok && (ifSet == "" || v[ifSet] != nil) {
			v[name] = variable{}
		}
	}
	var accounts, keys []any
	mail, _ := answers["mail"].(values)
	for _, inbox := range slices.Sorted(maps.Keys(mail)) {
		account, _ := mail[inbox].(values)
		if account["smtp"] == nil && account["imap"] == nil && account["push"] == nil {
			return errRole
		}
		for _, part := range []string{"smtp", "imap"} {
			server, _ := account[part].(values)
			if server["oauth"] == nil {
				mark(server, "password", "user")
			}
			mark(server, "dkim_key", "dkim_selector")
			mark(server["oauth"], "client_secret", "")
			mark(server["oauth"], "refresh_token", "")
		}
		mark(account["push"], "secret", "")
		account["inbox"] = inbox
		accounts = append(accounts, account)
	}
	identities, _ := answers["identities"].(values)
	for _, inbox := range slices.Sorted(maps.Keys(identities)) {
		keys = append(keys, values{"inbox": inbox, fmt.Sprint(identities[inbox]): variable{}})
	}
	bots, _ := answers["bots"].([]any)
	for _, bot := range bots {
		v, _ := bot.(values)
		mark(v["model"], "key", "has_key")
	}
	mark(answers["embeddings"], "key", "has_key")
	answers["mail_accounts"], answers["identity_keys"] = accounts, keys
	return nil
}

// body returns the body of the command that stores the object in place of old, which may be nil.
func (o *object) body(old *object) values {
	body := o.kind.shape.forAPI(o.values).(values)
	for _, f := range o.kind.shape.fields {
		// A command leaves some fields as they are unless it has them. A variable that is not set leaves its secret as it is.
		sticks := f.sticks || o.kind.ofInbox && f.form == record
		if sticks && old != nil && old.values[f.name] != nil && o.values[f.name] == nil {
			body[f.name] = f.unset()
		} else if part, ok := body[f.name].(values); ok && o.kind.ofInbox && len(part) == 0 {
			delete(body, f.name)
		}
	}
	if o.id != "" && !o.kind.ofInbox {
		body["id"] = o.id
	}
	if o.kind.ordered {
		body["order"] = o.order
	}
	return body
}

// forAPI returns a value with the values of its variables, and with the defaults that commands do not have.
func (s *shape) forAPI(v any) any {
	switch v := v.(type) {
	case values:
		out := values{}
		for _, f := range s.fields {
			if one := f.forAPI(v[f.name]); one != nil {
				out[f.name] = one
			} else if s.short && f.form == number && f.byDefault != nil {
				out[f.name] = f.byDefault
			}
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = s.elem.forAPI(v[i])
		}
		return out
	case variable:
		if v.value == "" {
			return nil
		}
		return v.value
	}
	return v
}

func marshal(body values) json.RawMessage {
	data, err := json.Marshal(body)
	if err != nil {
		panic(err) // it has only maps, lists, texts, numbers and flags
	}
	return data
}
