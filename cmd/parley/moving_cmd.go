package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"

	"parley/cmd/parley/internal/moving"
	"parley/service/htmlconv"
)

// exportCmd is `parley export`.
type exportCmd struct {
	centreFlags
	Folder string `arg:"" help:"A new or empty folder."`
}

func (c *exportCmd) Run(ctx context.Context, s streams) error {
	api, err := c.api(moving.RequestWithin)
	if err != nil {
		return err
	}
	centre, summary := &moving.Centre{API: api, Log: s.Err, HTTP: http.DefaultClient, URL: c.URL, Token: trimmedEnv("PARLEY_TOKEN")}, moving.NewSummary(s.Err)
	if err := moving.Export(ctx, centre, moving.Folder(c.Folder), summary); err != nil && ctx.Err() != nil {
		return errors.New("the export was interrupted, and has to begin again")
	} else if err != nil {
		return fmt.Errorf("the export has failed: %w", err)
	}
	_, err = fmt.Fprintln(s.Out, summary)
	return cmp.Or(err, leftOut(summary))
}

// leftOut returns errDiffers if an export or an import has left something out or changed it.
func leftOut(summary *moving.Summary) error {
	if summary.Problems() > 0 {
		return errDiffers
	}
	return nil
}

// importCmd is `parley import`.
type importCmd struct {
	Parley   importParleyCmd   `cmd:"" help:"Import a folder that parley export has written."`
	Articles importArticlesCmd `cmd:"" help:"Import a folder of Markdown or HTML files as articles, with their pictures."`
	Chatwoot importChatwootCmd `cmd:"" help:"Import an account of Chatwoot. CHATWOOT_TOKEN must have the access token of an administrator."`
	Zendesk  importZendeskCmd  `cmd:"" help:"Import an account of Zendesk Support. ZENDESK_CLIENT_ID and ZENDESK_CLIENT_SECRET must have an OAuth client."`
}

type importFlags struct {
	centreFlags
	DryRun    bool   `help:"Count what would be imported, and write nothing."`
	PublicURL string `help:"Address of the centre for links between articles, if it differs from --url." placeholder:"URL"`
}

// publicURL returns the address at which customers reach the centre.
func (c importFlags) publicURL() (string, error) {
	public, err := url.Parse(cmp.Or(c.PublicURL, c.URL))
	if err != nil || !htmlconv.IsWebURL(public.String()) {
		return "", usageError{errors.New("--url and --public-url take an address such as https://chat.example.org")}
	}
	public.User = nil // customers read these links
	return public.String(), nil
}

func (c importFlags) importFrom(ctx context.Context, s streams, from moving.Source, o moving.Options) error {
	public, err := c.publicURL()
	if err != nil {
		return err
	}
	o.PublicURL = public
	o.DryRun, o.Getenv, o.Plan = c.DryRun, os.Getenv, s.Out
	return c.runImport(ctx, s, func(to *moving.Centre, summary *moving.Summary) error {
		return moving.Import(ctx, from, to, o, summary)
	})
}

// runImport runs an import and prints its summary.
func (c importFlags) runImport(ctx context.Context, s streams, write func(*moving.Centre, *moving.Summary) error) error {
	api, err := c.api(moving.RequestWithin)
	if err != nil {
		return err
	}
	summary := moving.NewSummary(s.Err)
	err = write(&moving.Centre{API: api, Log: s.Err}, summary)
	if err != nil && ctx.Err() != nil {
		err = errors.New("interrupted")
	}
	if err != nil && summary.Empty() {
		return err
	}
	if fmt.Fprintln(s.Out, summary); c.DryRun {
		fmt.Fprintln(s.Out, "This was a dry run: nothing was written.")
	}
	if err != nil && !c.DryRun {
		return fmt.Errorf("%w\nThe import is not complete. The next run continues it", err)
	}
	return cmp.Or(err, leftOut(summary))
}

type importParleyCmd struct {
	importFlags
	Folder       string `arg:"" help:"The folder of the export."`
	SkipSettings bool   `help:"Do not apply the settings of the export."`
}

func (c *importParleyCmd) Run(ctx context.Context, s streams) error {
	return c.importFrom(ctx, s, moving.Folder(c.Folder), moving.Options{SkipSettings: c.SkipSettings})
}

type importChatwootCmd struct {
	importFlags
	From    string `help:"Address of Chatwoot, such as https://app.chatwoot.com." required:"" placeholder:"URL"`
	Account int    `help:"Number of the account, as in /app/accounts/1/dashboard." required:"" placeholder:"N"`
}

func (c *importChatwootCmd) Run(ctx context.Context, s streams) error {
	token := trimmedEnv("CHATWOOT_TOKEN")
	if token == "" {
		return usageError{errors.New("set CHATWOOT_TOKEN to the access token of an administrator (Profile settings in Chatwoot)")}
	}
	if err := checkSource(c.From); err != nil {
		return err
	}
	return c.importFrom(ctx, s, moving.Chatwoot(http.DefaultClient, c.From, c.Account, token), moving.Options{})
}

type importZendeskCmd struct {
	importFlags
	From string `help:"Address of the account, such as https://acme.zendesk.com." required:"" placeholder:"URL"`
}

func (c *importZendeskCmd) Run(ctx context.Context, s streams) error {
	a := moving.ZendeskAccess{ClientID: trimmedEnv("ZENDESK_CLIENT_ID"), ClientSecret: trimmedEnv("ZENDESK_CLIENT_SECRET"), Token: trimmedEnv("ZENDESK_TOKEN")}
	if a.ClientID+a.Token == "" || a.ClientID != "" && a.ClientSecret == "" {
		return usageError{errors.New("set ZENDESK_CLIENT_ID and ZENDESK_CLIENT_SECRET to a confidential OAuth client, or ZENDESK_TOKEN to an OAuth access token")}
	}
	if err := checkSource(c.From); err != nil {
		return err
	}
	return c.importFrom(ctx, s, moving.Zendesk(http.DefaultClient, c.From, a), moving.Options{})
}

func trimmedEnv(name string) string { return strings.TrimSpace(os.Getenv(name)) }

func checkSource(address string) error {
	if u, err := url.Parse(address); err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" || strings.TrimRight(address, "/") != u.Scheme+"://"+u.Host {
		return usageError{errors.New("--from must be an address without a path, such as https://support.example.org")}
	}
	return nil
}
