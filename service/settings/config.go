package settings

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/cfg"
	"parley/engine/redact"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/pixels"
	"parley/internal/zone"
	"parley/service"
	"parley/service/identitytoken"
	"parley/service/wire"
)

// put plans a change of one object. body points to the object in the protocol's format, and name to its id, which is set if it is
// empty; the centre's settings have none. body is read into object, an empty message that is part of c.
func put(x *service.Exec, settings *centre.Object, name *string, body any, expect uint64, object proto.Message, c *cfg.Command) (service.Plan, *protocol.Error) {
	if c.Create = name != nil && *name == ""; c.Create {
		*name = id.Format(settings.ID, x.Derive("new "+settings.Kind))
	}
	given, bad := wire.ReadObject(settings, body, object)
	if bad != "" {
		return service.Plan{}, service.Invalid(bad)
	}
	// The leader checks this too, but one of an older release would store a field that it does not know.
	newer := settings.NewerSetting(object, x.Backend.ClusterVersion())
	if newer != "" {
		return service.Plan{}, service.Fault(entity.ErrClusterVersion).With("field", newer)
	}
	c.Expect, c.Given = expect, given
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: c, OK: func(reply event.Message) any {
		ok := service.VersionOK(reply).(*protocol.VersionOK)
		if name != nil {
			ok.ID = *name
		}
		return ok
	}}, nil
}

func putIdentityKey(_ context.Context, _ *service.Exec, b *protocol.PutIdentityKey) (service.Plan, *protocol.Error) {
	var r service.Reader
	k := &centre.IdentityKey{Id: r.IDBytes(id.Inbox, "inbox", b.Inbox), Secret: b.Secret, Keys: b.Keys}
	switch {
	case b.Keys != "" && !identitytoken.UsableKeys(b.Keys):
		r.Fail("keys")
	case !k.Valid():
		r.Fail("secret")
	}
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: &cfg.Command{Body: &cfg.Command_PutIdentityKey{PutIdentityKey: k}, Expect: b.Expect}, OK: service.VersionOK}, r.Err
}

func testIdentity(_ context.Context, x *service.Exec, b *protocol.TestIdentity) (*protocol.TestIdentityOK, *protocol.Error) {
	var r service.Reader
	inbox := r.ID(id.Inbox, "inbox", b.Inbox)
	if r.Err != nil {
		return nil, r.Err
	}
	config := x.Backend.Config()
	who, why := identitytoken.Read(config.Inbox(inbox), config.Identities[inbox], strings.TrimSpace(b.Token), x.Now())
	return &protocol.TestIdentityOK{Accepted: why == "", Why: why, ID: who.Subject, Name: who.Name, Email: who.Email}, nil
}

// unknownZone refuses a time zone. For the name of a city it says which zone is meant.
func unknownZone(field, name string) *protocol.Error {
	if meant := zone.Suggest(name); meant != "" {
		return service.Invalid(field).Say("This time zone is not known. Use %s.", meant)
	}
	return service.Invalid(field)
}

func putSettings(_ context.Context, x *service.Exec, b *protocol.PutSettings) (service.Plan, *protocol.Error) {
	if b.Zone != nil {
		if _, err := zone.Find(*b.Zone); err != nil {
			return service.Plan{}, unknownZone("zone", *b.Zone)
		}
	}
	if err := guardInvitationInbox(x, &b.Settings); err != nil {
		return service.Plan{}, err
	}
	o := &centre.Settings{}
	return put(x, &centre.Centre, nil, &b.Settings, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: o}})
}

func putPool(_ context.Context, x *service.Exec, b *protocol.PutPool) (service.Plan, *protocol.Error) {
	o := &centre.Pool{}
	return put(x, &centre.Pools, &b.ID, &b.Pool, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutPool{PutPool: o}})
}

func putQueue(_ context.Context, x *service.Exec, b *protocol.PutQueue) (service.Plan, *protocol.Error) {
	if b.Hours != nil {
		if _, err := zone.Find(b.Hours.Zone); err != nil {
			return service.Plan{}, unknownZone("hours", b.Hours.Zone)
		}
	}
	o := &centre.Queue{}
	return put(x, &centre.Queues, &b.ID, &b.Queue, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: o}})
}

func putMember(_ context.Context, _ *service.Exec, b *protocol.PutMember) (service.Plan, *protocol.Error) {
	var r service.Reader
	m := &cfg.PutMember{Queue: r.IDBytes(id.Queue, "queue", b.Queue), Agent: r.IDBytes(id.Agent, "agent", b.Agent), Rank: b.Rank, Gone: b.Gone}
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: &cfg.Command{Body: &cfg.Command_PutMember{PutMember: m}}, OK: service.VersionOK}, r.Err
}

func shutQueue(_ context.Context, _ *service.Exec, b *protocol.ShutQueue) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &cfg.ShutQueue{Queue: r.IDBytes(id.Queue, "queue", b.Queue)}
	switch b.State {
	case "", "closed", "open":
		c.Override = &centre.Override{Open: b.State == "open", Until: b.Until, Say: b.Say}
	case "hours":
		if b.Until != 0 {
			r.Fail("until")
		}
	default:
		r.Fail("state")
	}
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: &cfg.Command{Body: &cfg.Command_ShutQueue{ShutQueue: c}}, OK: service.VersionOK}, r.Err
}

func putInbox(ctx context.Context, x *service.Exec, b *protocol.PutInbox) (service.Plan, *protocol.Error) {
	o := &centre.Inbox{}
	p, err := put(x, &centre.Inboxes, &b.ID, &b.InboxConfig, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: o}})
	ok, version := &protocol.PutInboxOK{}, p.OK
	for _, t := range o.Topics {
		if centre.ValidRequirements(t.Skills) {
			ok.Warnings = service.AppendSkillWarnings(ok.Warnings, x.Backend.Config(), id.FromBytes(t.Queue), t.Skills)
		}
	}
	p.OK = func(reply event.Message) any {
		ok.VersionOK = *version(reply).(*protocol.VersionOK)
		return ok
	}
	if err == nil && b.Archived != nil && *b.Archived {
		err = mayArchive(ctx, x, id.FromBytes(o.Id))
	}
	return p, cmp.Or(err, checkSites(x, o), checkPatterns(o.RedactPatterns), checkLogo(o.Logo))
}

// mayArchive refuses to archive an inbox with open conversations, whose customers would no longer see the answers.
func mayArchive(ctx context.Context, x *service.Exec, inbox id.ID) *protocol.Error {
	if x.IsDraft() || !x.Backend.Config().Inbox(inbox).ServesCustomers() {
		return nil
	}
	page, partial := index.List.Ask(ctx, x.Backend, &listing.Query{All: true, Inbox: inbox.Bytes(), Ended: new(false), Limit: 1})
	switch {
	case len(page.Rows) > 0:
		return protocol.NewError("inbox_archived")
	case partial:
		return protocol.NewError(protocol.Busy)
	}
	return nil
}

// checkLogo refuses a logo that has too many pixels for the browsers of customers.
func checkLogo(logo string) *protocol.Error {
	_, data, _ := strings.Cut(logo, ";base64,")
	_, _, err := pixels.Size(base64.NewDecoder(base64.StdEncoding, strings.NewReader(data)))
	if errors.Is(err, pixels.ErrTooLarge) {
		return service.Invalid("logo").Say("A picture can have up to %d megapixels.", pixels.Max/1_000_000)
	}
	return nil
}

func putAgent(_ context.Context, x *service.Exec, b *protocol.PutAgent) (service.Plan, *protocol.Error) {
	o := &centre.Agent{}
	p, err := put(x, &centre.Agents, &b.ID, &b.AgentConfig, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: o}})
	if err != nil {
		return p, err
	}
	return p, mayPutAgent(x, o, b.CustomRole == nil)
}

func putLabel(_ context.Context, x *service.Exec, b *protocol.PutLabel) (service.Plan, *protocol.Error) {
	o := &centre.Label{}
	return put(x, &centre.Labels, &b.ID, &b.Label, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutLabel{PutLabel: o}})
}

func putAttribute(_ context.Context, x *service.Exec, b *protocol.PutAttribute) (service.Plan, *protocol.Error) {
	o := &centre.Attribute{}
	return put(x, &centre.Attributes, &b.ID, &b.Attribute, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutAttribute{PutAttribute: o}})
}

var patternProblems = map[redact.PatternProblem]string{
	redact.BadSyntax:    "The pattern %[1]s is not valid: %[2]s. Patterns have RE2 syntax, without lookahead, lookbehind and backreferences.",
	redact.TooComplex:   "The pattern %[1]s is too complex. Use fewer repetitions.",
	redact.MatchesEmpty: "The pattern %[1]s matches the empty text. It must need at least one character.",
}

// checkPatterns says which pattern of an inbox is wrong, and why. The configuration would name only the field.
func checkPatterns(patterns []string) *protocol.Error {
	for i, p := range patterns {
		if i == redact.MaxPatterns || utf8.RuneCountInString(p) > redact.MaxPatternLength {
			return service.Invalid("redact_patterns").Say("An inbox can have %d patterns of up to %d characters.", redact.MaxPatterns, redact.MaxPatternLength)
		}
		if problem, detail := redact.CheckPattern(p); problem != "" {
			return service.Invalid("redact_patterns").With("problem", string(problem)).With("value", p).With("detail", detail).Say(patternProblems[problem], p, detail)
		}
	}
	return nil
}

func putTeam(_ context.Context, x *service.Exec, b *protocol.PutTeam) (service.Plan, *protocol.Error) {
	o := &centre.Team{}
	return put(x, &centre.Teams, &b.ID, &b.TeamConfig, b.Expect, o, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: o}})
}
