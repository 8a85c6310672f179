package moving

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"parley/cmd/parley/internal/centrefile"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// exporter is an export in progress.
type exporter struct {
	centre  *Centre
	files   *remote
	folder  Folder
	summary *Summary
	out     *json.Encoder
	written Trailer
}

// Export writes a centre into a folder that is new or empty. The last record is written only if all else was. After an error it removes
// what it has written, which has personal data and cannot be imported.
func Export(ctx context.Context, c *Centre, to Folder, s *Summary) error {
	switch entries, err := os.ReadDir(filepath.Clean(string(to))); {
	case len(entries) > 0:
		return fmt.Errorf("the folder %s is not empty", to)
	case err != nil && !errors.Is(err, os.ErrNotExist):
		return err
	}
	defer s.showProgress()()
	head, err := readHead(ctx, c, s)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(string(to), 0o700); err != nil {
		return err
	}
	file, err := os.OpenFile(to.records(), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	buffer := bufio.NewWriter(file)
	x := &exporter{centre: c, files: newRemote(c.HTTP, c.URL, "Authorization", "Bearer "+c.Token), folder: to, summary: s, out: json.NewEncoder(buffer)}
	x.out.SetEscapeHTML(false)
	if err = x.head(ctx, head); err == nil {
		err = x.conversations(ctx)
	}
	if err == nil {
		err = x.customers(ctx)
	}
	if err == nil {
		err = x.write(Record{End: &x.written})
	}
	if err = cmp.Or(err, buffer.Flush(), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.RemoveAll(to.files()), os.Remove(to.records()))
	}
	return nil
}

// readHead returns the records before the conversations, in an order that does not depend on ids.
func readHead(ctx context.Context, c *Centre, s *Summary) ([]Record, error) {
	all, err := c.contents(ctx)
	if err != nil {
		return nil, err
	}
	head, err := readSettings(ctx, c, all.names)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(all.responses, func(a, b CannedResponse) int {
		return cmp.Or(cmp.Compare(a.Short, b.Short), cmp.Compare(a.Queue, b.Queue))
	})
	all.addLinkedPaths()
	slices.SortFunc(all.articles, func(a, b Article) int {
		return cmp.Or(cmp.Compare(articleKey(&a.Article), articleKey(&b.Article)),
			cmp.Compare(a.Text, b.Text), cmp.Compare(a.State, b.State))
	})
	for _, r := range all.responses {
		r.Text = centrefile.MentionsByName(r.Text, all.names)
		head = append(head, Record{CannedResponse: &r})
	}
	for _, c := range all.categories {
		head = append(head, Record{Category: &c})
	}
	s.count("categories", "exported", len(all.categories))
	for _, a := range all.articles {
		head = append(head, articleRecord(a))
	}
	s.count("canned responses", "exported", len(all.responses))
	s.count("articles", "exported", len(all.articles))
	views, err := readViews(ctx, c, s)
	return append(head, views...), err
}

func readSettings(ctx context.Context, c *Centre, names map[string]string) ([]Record, error) {
	settings, err := centrefile.ExportAll(ctx, c.API)
	if err != nil {
		return nil, err
	}
	integrations, err := c.integrations(ctx)
	if err != nil {
		return nil, err
	}
	integrations.useNames(names)
	head := []Record{{Export: &Header{Format: format}}, {Settings: string(settings)}, {Integrations: &integrations}}
	signIn, err := c.signIn(ctx)
	if signIn != nil {
		replaceReferences(signIn, func(_ id.Kind, object string) string { return names[object] })
		head = append(head, Record{SignIn: signIn})
	}
	return head, err
}

func (x *exporter) write(all ...Record) error {
	for _, r := range all {
		if err := x.out.Encode(r); err != nil {
			return err
		}
		x.written.Records++
	}
	return nil
}

func (x *exporter) customers(ctx context.Context) error {
	for after := ""; ; {
		var page protocol.ExportCustomersOK
		if err := x.centre.call(ctx, "export_customers", protocol.ExportPage{After: after}, &page); err != nil {
			return err
		}
		for _, c := range page.Customers {
			if err := x.write(Record{Customer: &c}); err != nil {
				return err
			}
		}
		x.summary.count("customers", "exported", len(page.Customers))
		if after = page.Next; after == "" {
			return nil
		}
	}
}

func (x *exporter) conversations(ctx context.Context) error {
	var begun protocol.ArchivedConversation // on earlier pages. It is dropped if it was deleted before its last page
	for after := ""; ; {
		var page protocol.ExportConversationsOK
		if err := x.centre.call(ctx, "export_conversations", protocol.ExportPage{After: after}, &page); err != nil {
			return err
		}
		for _, c := range page.Conversations {
			if c.ID == begun.ID {
				c.Queue, c.Kind, c.Style, c.Consent = begun.Queue, begun.Kind, begun.Style, begun.Consent
				c.Origin, c.Events = begun.Origin, append(begun.Events, c.Events...)
			}
			if c.More {
				begun = c
			} else if err := x.conversation(ctx, c); err != nil {
				return fmt.Errorf("conversation %d: %w", c.Number, err)
			}
		}
		if after = page.Next; after == "" {
			return nil
		}
	}
}

func (x *exporter) conversation(ctx context.Context, c protocol.ArchivedConversation) error {
	for _, e := range c.Events {
		for _, f := range e.Files {
			if err := x.file(ctx, c.ID, f.Hash); errors.Is(err, ErrGone) {
				x.summary.problem("conversation %d: the file %q is left out: %v", c.Number, f.Name, err)
			} else if err != nil {
				return err
			}
		}
	}
	x.summary.count("conversations", "exported", 1)
	return x.write(Record{Conversation: &Conversation{ArchivedConversation: c}})
}

func (x *exporter) file(ctx context.Context, conversation, hash string) error {
	path, err := x.folder.file(hash)
	if err != nil {
		return err
	}
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	content, err := x.files.get(ctx, x.files.base+"/api/v1/files/"+conversation+"/"+hash)
	if err != nil {
		return err
	}
	x.summary.count("files", "exported", 1)
	return x.writeFile(hash, content)
}

// writeFile adds a file that the folder does not have yet.
func (x *exporter) writeFile(hash string, content []byte) error {
	path, err := x.folder.file(hash)
	if err != nil {
		return err
	}
	x.written.Files++
	return cmp.Or(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, content, 0o600))
}
