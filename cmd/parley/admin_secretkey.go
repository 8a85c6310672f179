package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/node/admin"
)

// secretKeyCmd is `parley admin secret-key`.
type secretKeyCmd struct {
	Status     secretKeyStatusCmd `cmd:"" help:"Show the version of the key for secrets, and who still has to act."`
	Rotate     secretKeyRotateCmd `cmd:"" help:"Raise the version: make a new key, and keep the previous one valid for an overlap."`
	EndOverlap endOverlapCmd      `cmd:"" help:"Stop accepting the previous key now."`
}

type secretKeyStatusCmd struct {
	folderClient
	JSON bool `name:"json" help:"Print one JSON object."`
}

func (c *secretKeyStatusCmd) Run(ctx context.Context, s streams) error {
	var status admin.SecretKeyStatus
	if err := c.call(ctx, "/admin/secret-key", admin.OperatorRequest{}, &status); err != nil {
		return err
	}
	var incomplete error
	if status.Unread > 0 {
		incomplete = errSilent
	}
	if c.JSON {
		return errors.Join(writeJSON(s.Out, status), incomplete)
	}
	printSecretKey(s.Out, status)
	return incomplete
}

// secretKeyChange has the flags of the commands that change the key.
type secretKeyChange struct {
	folderClient
	DryRun bool `xor:"confirm" help:"Only say who would have to act, and by when."`
	Yes    bool `xor:"confirm" short:"y" help:"Do not ask."`
	JSON   bool `name:"json" help:"Print one JSON object. It needs --dry-run or --yes."`
}

// change shows what a request would do, asks, and then sends it for the version that was shown. raise is what it adds to the version.
func (c *secretKeyChange) change(ctx context.Context, s streams, path string, r admin.OperatorRequest, raise uint32, question string) error {
	if c.JSON && !c.DryRun && !c.Yes {
		return usageError{errors.New("--json asks nothing: add --dry-run or --yes")}
	}
	var status admin.SecretKeyStatus
	r.DryRun = true
	if err := c.call(ctx, path, r, &status); err != nil {
		return err
	}
	if !c.JSON {
		printSecretKey(s.Out, status)
	}
	acts := status.DryRun && !c.DryRun // without DryRun the answer says that there is nothing to do
	if acts && !c.Yes {
		if err := confirm(ctx, s, question); err != nil {
			return err
		}
	}
	if acts {
		r.DryRun, r.Version = false, status.Version-raise
		status = admin.SecretKeyStatus{}
		if err := c.call(ctx, path, r, &status); err != nil {
			return err
		}
	}
	switch {
	case c.JSON:
		return writeJSON(s.Out, status)
	case acts:
		fmt.Fprintf(s.Out, "\nDone. %s Make a backup now, because a restore of an earlier one undoes this.\n", secretKeyLine(status))
	default:
		fmt.Fprintln(s.Out, "\nNothing was changed.")
	}
	return nil
}

type secretKeyRotateCmd struct {
	secretKeyChange
	Overlap time.Duration `default:"168h" help:"How long the previous key stays valid, at most 720h. With 0 it ends at once."`
}

func (c *secretKeyRotateCmd) Run(ctx context.Context, s streams) error {
	if c.Overlap < 0 || c.Overlap > centre.MaxOverlap {
		return usageError{errors.New("--overlap is between 0 and 720h (30 days)")}
	}
	return c.change(ctx, s, "/admin/secret-key/rotate", admin.OperatorRequest{Overlap: c.Overlap}, 1, "Replace the key? This cannot be undone.")
}

type endOverlapCmd struct{ secretKeyChange }

func (c *endOverlapCmd) Run(ctx context.Context, s streams) error {
	return c.change(ctx, s, "/admin/secret-key/end-overlap", admin.OperatorRequest{}, 0, "End the overlap now? This cannot be undone.")
}

// credentialHeadings say who has to do what.
var credentialHeadings = map[string]string{
	admin.SecondFactor: "Agents who have to set up their authenticator app again, in My settings. The console tells them. After the end their password does not\n" +
		"sign them in: they need a sign-in link from an administrator, or from parley admin link",
	admin.SigningSecret: "Webhooks, bots, channels and sidebar apps whose receivers need a new secret. Choose \"Replace the secret\" on the page of each. The old\n" +
		"secret ends 24 hours later, or with the overlap if that is earlier",
	admin.DisplayLink:    "Wall displays that need a new link. The same person creates it on the live dashboard, with the same name",
	admin.APIToken:       "Tokens of API keys, bots and channels",
	admin.IdentitySecret: "Inboxes whose sites sign identities with a shared secret",
	admin.MailAccount:    "Inboxes with e-mail accounts",
	admin.ProviderSecret: "Secrets at other providers",
}

func secretKeyLine(s admin.SecretKeyStatus) string {
	has, is := "has", "is"
	if s.DryRun {
		has, is = "would have", "would be"
	}
	line := fmt.Sprintf("The key for secrets %s version %d.", has, s.Version)
	switch {
	case s.Version == 1:
		return line + " It has never been replaced."
	case s.OverlapUntil.IsZero():
		return fmt.Sprintf("%s No earlier version %s valid.", line, is)
	}
	return fmt.Sprintf("%s Version %d %s valid until %s.", line, s.Version-1, is, s.OverlapUntil.Format(time.RFC3339))
}

func printSecretKey(w io.Writer, s admin.SecretKeyStatus) {
	fmt.Fprintln(w, secretKeyLine(s))
	printCredentials(w, s.Pending, func(c admin.Credential) string {
		switch {
		case !c.Until.IsZero():
			return "by " + c.Until.Format(time.RFC3339)
		case s.DryRun:
			return "would not work any more"
		}
		return "does not work any more"
	})
	if s.Unread > 0 {
		fmt.Fprintf(w, "\nThe list may be incomplete. Agents who could not be read: %d. Check parley cluster status.\n", s.Unread)
	} else if len(s.Pending) == 0 && s.Version > 1 {
		fmt.Fprintln(w, "No second factor, signing secret or wall display depends on an earlier version.")
	}
	if s.DryRun || !s.OverlapUntil.IsZero() {
		fmt.Fprintln(w, "\nUnused invitations and sign-in links end with their key. Browsers subscribe to Web Push again when the console is opened. Sessions stay.")
	}
	if len(s.Stored) > 0 {
		fmt.Fprintln(w, "\nA rotation does not change the following. After a leak, replace them by hand.")
		printCredentials(w, s.Stored, func(admin.Credential) string { return "" })
	}
}

// printCredentials prints a list that is sorted by kind.
func printCredentials(w io.Writer, all []admin.Credential, note func(admin.Credential) string) {
	for i, c := range all {
		if i == 0 || all[i-1].Kind != c.Kind {
			fmt.Fprintf(w, "\n%s:\n", credentialHeadings[c.Kind])
		}
		fmt.Fprintln(w, strings.TrimRight(fmt.Sprintf("  %-30q  %s  %s", c.Name, c.ID, note(c)), " "))
	}
}
