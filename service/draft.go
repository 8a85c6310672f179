package service

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"math"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// Draft is a configuration in memory, for a program that has read a centre through the API. The commands that change the configuration
// run on it with the checks of a server, except for permissions and for where a server may send requests. It is not safe for concurrent use.
type Draft struct {
	env      *Env
	backend  *offline
	commands int
}

// NewDraft returns an empty draft. t is commands.Reference.
func NewDraft(t *Table) *Draft {
	b := &offline{org: org.New(), env: entity.Env{Self: org.Self, Zone: zone.OrUTC, ClusterVersion: math.MaxUint32}}
	return &Draft{backend: b, env: &Env{Backend: b, Now: func() time.Time { return time.Time{} }, Table: t}}
}

// Load adds an object that the centre has, given as the body of the command that stores it. It is not checked, because a saved object
// stays valid when what it needs has gone, such as the last agent with a skill. Secrets, which cannot be read, get a placeholder.
func (d *Draft) Load(ctx context.Context, command string, body json.RawMessage) *protocol.Error {
	if command == "put_bot" { // which replaces only a bot that exists
		var b protocol.Bot
		if err := protocol.Decode(body, &b); err != nil {
			return Unreadable(err)
		}
		var r Reader
		bot := &centre.Integration{Id: r.IDBytes(id.Bot, "id", b.ID), Name: b.Name, Kind: &centre.Integration_Bot{Bot: &centre.Bot{}}}
		d.backend.evolve(&cfg.Event{Body: &cfg.Event_IntegrationPut{IntegrationPut: bot}})
		return r.Err
	}
	d.backend.loading = true
	defer func() { d.backend.loading = false }()
	_, _, err := d.Run(ctx, command, body)
	return err
}

// Config returns the present configuration. Later commands do not change the result.
func (d *Draft) Config() *centre.Config { return d.backend.Config() }

// Run executes a command that changes the configuration. It returns the answer, and by how much the version has grown, which is 0 if
// the command has no effect.
func (d *Draft) Run(ctx context.Context, command string, body json.RawMessage) (ok any, versions uint64, _ *protocol.Error) {
	d.commands++
	x := &Exec{Env: d.env, Caller: &Caller{Role: Administrator}, Key: HashedKey([]byte(strconv.Itoa(d.commands))), Loading: d.backend.loading}
	c, before := d.env.Table.Find(command), d.backend.env.Seq
	admitted, err := c.Admit(x, body)
	if err == nil {
		ok, err = c.Await(context.WithoutCancel(ctx), x, admitted)
	}
	return ok, d.backend.env.Seq - before, err
}

// offline is the backend of a Draft.
type offline struct {
	draftConfig
	loading bool
}

// Derive implements backend.Backend.
func (*offline) Derive(purpose string, value []byte) id.ID {
	sum := sha256.Sum256(append([]byte(purpose), value...))
	return id.FromBytes(sum[:len(id.ID{})])
}

// Ask implements backend.Backend. It answers before it returns.
func (o *offline) Ask(a actors.Ask) {
	if a.By = (event.Author{Kind: event.Actor_OPERATOR}); !o.loading {
		o.draftConfig.Ask(a)
		return
	}
	command, e := a.Body.(*cfg.Command).ProtoReflect(), &cfg.Event{}
	put := command.WhichOneof(command.Descriptor().Oneofs().ByName("body"))
	name := protoreflect.Name(strings.TrimPrefix(string(put.Name()), "put_") + "_put") // the event of put_queue is queue_put
	e.ProtoReflect().Set(e.ProtoReflect().Descriptor().Fields().ByName(name), command.Get(put))
	addPlaceholders(e)
	o.evolve(e)
	a.Done(actors.Answer{Reply: &cfg.Reply{}})
}

func (o *offline) evolve(e *cfg.Event) {
	o.env.Seq++
	o.org.Evolve(&event.Event{Seq: o.env.Seq, Body: e})
}

// addPlaceholders gives an identity key or an e-mail account the secrets without which it would not have been saved.
func addPlaceholders(e *cfg.Event) {
	const placeholder = "a secret that cannot be read"
	if k := e.GetIdentityKeyPut(); k != nil {
		k.Secret = placeholder
	}
	m := e.GetMailboxPut()
	for _, s := range []*centre.MailServer{m.GetSmtp().GetServer(), m.GetImap().GetServer()} {
		if s.GetOauth() != nil {
			s.Oauth.RefreshToken = placeholder
		} else if s.GetUser() != "" {
			s.Password = placeholder
		}
	}
	if m.GetSmtp().GetDkimSelector() != "" {
		m.Smtp.DkimKey = placeholder
	}
	if m.GetPush() != nil {
		m.Push.Secret = placeholder
	}
}

// IsDraft reports whether the command runs in a Draft, which has no conversations.
func (x *Exec) IsDraft() bool {
	_, is := x.Backend.(*offline)
	return is
}
