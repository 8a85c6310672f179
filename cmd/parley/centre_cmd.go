package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"uuid"

	"parley/client"
	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/node/ops"
)

// centreCmd is `parley centre`.
type centreCmd struct {
	Export centreExportCmd `cmd:"" help:"Print the configuration of a centre as YAML, without its secrets."`
	Diff   centreDiffCmd   `cmd:"" help:"Check files and show how a centre differs from them. The exit code is 3 if it does."`
	Apply  centreApplyCmd  `cmd:"" help:"Check files, show the changes, and write them to a centre."`
}

// errDiffers ends a command with exit code 3 and prints nothing. The command has run to its end, and has printed how
// the result differs from the one that was asked for.
var errDiffers = errors.New("differs")

// centreRequestWithin limits one request to the centre.
const centreRequestWithin = time.Minute

// centreFlags name the centre. The key has no flag, because other users of a machine can read command lines.
type centreFlags struct {
	URL string `help:"Address of the centre, such as https://chat.example.org. PARLEY_TOKEN must have an API key with the role administrator." required:"" env:"PARLEY_URL" placeholder:"URL"`

	Config string `help:"Configuration file of a node, for its proxy and its certificate authorities." placeholder:"FILE" env:"PARLEY_CONFIG"`
}

func (c centreFlags) api(within time.Duration) (centrefile.API, error) {
	token := strings.TrimSpace(os.Getenv("PARLEY_TOKEN"))
	if u, err := url.Parse(c.URL); err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, usageError{fmt.Errorf("--url must be an address such as https://chat.example.org, not %q", centrefile.RedactURL(c.URL))}
	}
	if token == "" {
		return nil, usageError{errors.New("set PARLEY_TOKEN to an API key with the role administrator (Settings, API keys)")}
	}
	if err := useNetwork(c.Config); err != nil {
		return nil, err
	}
	return func(ctx context.Context, command string, body, ok any) error {
		ctx, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		return client.REST(ctx, strings.TrimRight(c.URL, "/"), token, command, body, ok)
	}, nil
}

type centreExportCmd struct {
	centreFlags
	Skip []string `help:"Sections to leave out, such as agents." placeholder:"SECTION"`
}

func (c *centreExportCmd) Run(ctx context.Context, s streams) error {
	for _, section := range c.Skip {
		if !slices.Contains(centrefile.Sections(), section) {
			return usageError{fmt.Errorf("--skip: the sections are %s, not %q", strings.Join(centrefile.Sections(), ", "), section)}
		}
	}
	api, err := c.api(centreRequestWithin)
	if err != nil {
		return err
	}
	file, err := centrefile.Export(ctx, api, c.Skip...)
	if err == nil {
		_, err = s.Out.Write(file)
	}
	return err
}

type centreDiffCmd struct {
	centreFlags
	Files []string `arg:"" name:"file" help:"YAML files, or folders with files that end in .yaml or .yml."`
	Prune bool     `help:"Remove what the files lack, in the sections that they have."`
}

func (c *centreDiffCmd) Run(ctx context.Context, s streams) error {
	plan, err := c.showPlan(ctx, s)
	if err == nil && plan.Changes() > 0 {
		return errDiffers
	}
	return err
}

// showPlan prints the plan, or the faults of the files.
func (c *centreDiffCmd) showPlan(ctx context.Context, s streams) (*centrefile.Plan, error) {
	plan, err := c.plan(ctx)
	if faults, ok := errors.AsType[centrefile.Faults](err); ok {
		fmt.Fprintln(s.Err, faults)
		return nil, errors.New("the files cannot be applied, and nothing was changed")
	}
	if err != nil {
		return nil, err
	}
	return plan, plan.Print(s.Out)
}

func (c *centreDiffCmd) plan(ctx context.Context) (*centrefile.Plan, error) {
	api, err := c.api(centreRequestWithin)
	if err != nil {
		return nil, err
	}
	var all []centrefile.File
	for _, path := range c.Files {
		found, err := readYAMLFiles(path)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	files, err := centrefile.Parse(all...)
	if err != nil {
		return nil, err
	}
	newID := func() id.ID { return id.ID(uuid.NewV7()) }
	return files.Plan(ctx, api, centrefile.Options{Prune: c.Prune, Getenv: os.Getenv, NewID: newID})
}

// readYAMLFiles reads a file, or those of a folder and the folders in it in the order of their names. Hidden ones, such as the workflows
// in .github, are left out.
func readYAMLFiles(path string) (all []centrefile.File, _ error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		content, err := os.ReadFile(path)
		return []centrefile.File{{Name: path, Content: content}}, err
	}
	err := fs.WalkDir(os.DirFS(path), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		switch hidden, extension := strings.HasPrefix(entry.Name(), "."), strings.ToLower(filepath.Ext(name)); {
		case hidden && entry.IsDir():
			return fs.SkipDir
		case hidden || entry.IsDir() || extension != ".yaml" && extension != ".yml":
			return nil
		}
		name = filepath.Join(path, name)
		content, err := os.ReadFile(name)
		all = append(all, centrefile.File{Name: name, Content: content})
		return err
	})
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("%s has no file that ends in .yaml or .yml", path)
	}
	return all, err
}

type centreApplyCmd struct {
	Diff centreDiffCmd `embed:""`
	Yes  bool          `help:"Write without asking." short:"y"`
}

func (c *centreApplyCmd) Run(ctx context.Context, s streams) error {
	plan, err := c.Diff.showPlan(ctx, s)
	if err != nil || plan.Writes() == 0 {
		return err
	}
	if plan.Changes() == 0 {
		fmt.Fprintln(s.Out, "The secrets in the environment are sent, because they cannot be compared.")
	}
	if !c.Yes {
		if err := confirm(ctx, s, "Apply this to "+centrefile.RedactURL(c.Diff.URL)+"?"); err != nil {
			return err
		}
	}
	const reportEvery = 250 // writes; the API takes 50 a second
	written := 0
	err = plan.Apply(ctx, func(done int) {
		if written = done; done%reportEvery == 0 {
			fmt.Fprintf(s.Err, "%d of %d writes\n", done, plan.Writes())
		}
	})
	if ctx.Err() != nil && err != nil {
		err = errors.New("interrupted")
	}
	if err != nil {
		return fmt.Errorf("%w\n%d of %d writes are done. Run the command again to see and apply the rest", err, written, plan.Writes())
	}
	_, err = fmt.Fprintln(s.Out, "Applied.")
	return err
}

// confirm asks on the terminal.
func confirm(ctx context.Context, s streams, question string) error {
	const notConfirmed = "nothing was changed: confirm on a terminal, or add --yes"
	if !ops.IsTerminal(os.Stdin) {
		return errors.New(notConfirmed)
	}
	fmt.Fprintf(s.Err, "%s [y/N] ", question)
	answer := make(chan string, 1)
	go func() { // a read of the terminal cannot be cancelled, so this may last until the process ends
		line, _ := bufio.NewReader(os.Stdin).ReadString('\n')
		answer <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case word := <-answer:
		if word == "y" || word == "yes" {
			return nil
		}
	case <-ctx.Done():
	}
	return errors.New(notConfirmed)
}
