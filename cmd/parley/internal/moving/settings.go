package moving

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"parley/client"
	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// settings applies the settings of an export to a centre without conversations. In any other centre they could undo what administrators
// have decided since, such as a retention period or a deactivation.
func (w *writer) settings(ctx context.Context, yaml string) error {
	files, err := centrefile.Parse(centrefile.File{Name: "settings", Content: []byte(yaml)})
	if err != nil {
		return err
	}
	options := centrefile.Options{Getenv: w.Getenv, NewID: newID, WholeValues: true, RedactedURLs: true}
	switch used, err := w.centre.hasConversations(ctx); {
	case err != nil:
		return err
	case used:
		return w.keepSettings(ctx, files, options)
	}
	plan, err := files.Plan(ctx, w.sendSetting, options)
	if err == nil {
		err = plan.Print(w.Plan)
	}
	if err == nil && !w.DryRun {
		err = plan.Apply(ctx, func(int) { w.summary.count("settings", "written", 1) })
	}
	if _, faults := errors.AsType[centrefile.Faults](err); faults || refusedContent(err) != "" {
		return fmt.Errorf("%w\ncorrect this, or apply the settings with parley centre apply and import with --skip-settings", err)
	} else if err != nil {
		return err
	}
	plan.EachNew(func(section, object, name string) {
		w.summary.count(strings.ReplaceAll(section, "_", " "), protocol.ImportCreated, 1)
		w.remember(object, name)
	})
	w.checkMentions("a rule", yaml)
	if w.takesSettings = true; w.DryRun {
		w.summary.count("settings", "written", plan.Writes())
		return nil
	}
	return w.readCentre(ctx)
}

// keepSettings ends the import if history needs settings that the centre lacks. Otherwise agents would become deactivated accounts, inboxes
// would have no retention period, and the values of attributes would be left out for good.
func (w *writer) keepSettings(ctx context.Context, files *centrefile.Files, o centrefile.Options) error {
	missing, err := files.Missing(ctx, w.centre.API, o, "agents", "inboxes", "attributes")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(w.Plan, "The settings are not applied, because the centre already has conversations.")
	if len(missing) > 0 {
		return fmt.Errorf("the centre lacks %d of the export's agents, inboxes and attributes, such as the %s\n"+
			"apply the settings with parley centre apply, or import without them with --skip-settings", len(missing), missing[0])
	}
	return err
}

// hasConversations waits for the lists of all shards, which are not ready when a centre has just started.
func (c *Centre) hasConversations(ctx context.Context) (bool, error) {
	for attempt := range attempts {
		var list protocol.ListOK
		if err := c.call(ctx, "list", protocol.List{Limit: new(1), CountLimit: 1}, &list); err != nil || len(list.Rows) > 0 || !list.Partial {
			return len(list.Rows) > 0, err
		}
		if !backoff.Sleep(ctx, retryDelay(attempt)) {
			return false, ctx.Err()
		}
	}
	return false, errors.New("a part of the cluster does not answer")
}

// noAddress leads nowhere (RFC 6761).
const noAddress = "https://bot.invalid/"

// sendSetting sends a command of a plan, and keeps the version of the configuration that it has made. A bot whose address this centre does
// not allow is stored as disabled and with noAddress, because inboxes and conversations name the bot. One whose password the export
// lacks is disabled too.
func (w *writer) sendSetting(ctx context.Context, command string, body, ok any) error {
	var bot protocol.PutBot
	data, _ := body.(json.RawMessage)
	isBot := command == "put_bot" && json.Unmarshal(data, &bot) == nil
	if redacted := centrefile.HasRedactedURL(string(data)); redacted && isBot {
		w.summary.problem("bots: %q %s", bot.Name, needsPassword)
		bot.Disabled = true
		body = bot
	} else if redacted && command == "put_mail" {
		w.summary.problem("mail accounts: one %s", needsPassword)
	} else if redacted && command == "put_embeddings" {
		w.summary.problem("the embeddings server %s", needsPassword)
	}
	err := w.centre.API(ctx, command, body, ok)
	for isBot {
		url, of := refusedAddress(&bot.Bot, refusedField(err))
		if url == nil || *url == noAddress {
			break
		}
		w.summary.problem("bots: %q is disabled until you enter another address%s: %s",
			bot.Name, of, refusedContent(err))
		*url, bot.Disabled = noAddress, true
		err = w.centre.callOnce(ctx, command, bot, ok)
	}
	if command == "put_embeddings" && refusedField(err) == "url" {
		w.summary.problem("search by meaning is off until you enter another address: %s", refusedContent(err))
		err = w.centre.callOnce(ctx, command, protocol.PutEmbeddings{}, ok)
	}
	if v, is := ok.(*protocol.VersionOK); is {
		w.version = cmp.Or(v.Version, w.version)
	}
	return err
}

// refusedAddress returns the address that the field of a refusal names, or nil, and the words that
// say whose it is.
func refusedAddress(bot *protocol.Bot, field string) (url *string, of string) {
	switch {
	case field == "url":
		return &bot.URL, ""
	case field == "model.url" && bot.Model != nil:
		return &bot.Model.URL, " for its model"
	case bot.Tools == nil:
		return nil, ""
	}
	for i := range *bot.Tools {
		tool := &(*bot.Tools)[i]
		if field == fmt.Sprintf("tools[%d].url", i) {
			return &tool.URL, " for its tool " + tool.Name
		}
	}
	return nil, ""
}

// refusedField returns the field that a refusal names, or "".
func refusedField(err error) string {
	var details struct{ Field string }
	if e, refused := errors.AsType[*client.Error](err); refused {
		_ = json.Unmarshal(e.Details, &details) // most have no details
	}
	return details.Field
}

// signIn returns the settings of sign-in, or nil if the centre has none.
func (c *Centre) signIn(ctx context.Context) (*protocol.SignInSettings, error) {
	var ok protocol.SignInSettingsOK
	if err := c.call(ctx, "sign_in_settings", protocol.Empty{}, &ok); err != nil || reflect.ValueOf(ok.Settings).IsZero() {
		return nil, err
	}
	return &ok.Settings, nil
}

// replaceReferences turns the ids in the settings of sign-in into names, or back.
func replaceReferences(s *protocol.SignInSettings, replace func(id.Kind, string) string) {
	each := func(k id.Kind, all []string) []string {
		return slices.Sorted(slices.Values(idsOf(all, func(one string) string { return replace(k, one) })))
	}
	s.EmergencyAdministrator = replace(id.Agent, s.EmergencyAdministrator)
	for i := range s.Mappings {
		m := &s.Mappings[i]
		m.CustomRole, m.Teams, m.Queues = replace(id.Role, m.CustomRole), each(id.Team, m.Teams), each(id.Queue, m.Queues)
	}
}

// signIn leaves single sign-on turned off: without the client secret, and before the provider knows this centre, it would lock everybody out.
func (o *objects) signIn(s *protocol.SignInSettings) {
	var present *protocol.SignInSettings
	if present, o.err = o.centre.signIn(o.ctx); present != nil {
		o.summary.count("sign-in settings", protocol.ImportUnchanged, 1)
		return
	}
	enabled := s.Enabled
	s.Enabled, s.Required = false, false
	replaceReferences(s, o.existing)
	if o.put("sign-in settings", s.Issuer, "put_sign_in", protocol.PutSignIn{SignInSettings: *s}) && enabled {
		o.summary.problem("single sign-on is turned off: enter the client secret, test it, and turn it on")
	}
}
