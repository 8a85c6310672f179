package moving

import (
	"cmp"
	"context"
	"slices"

	"parley/gateway/protocol"
)

// readViews returns all views, in an order that does not depend on ids.
func readViews(ctx context.Context, c *Centre, s *Summary) (all []Record, _ error) {
	for after := ""; ; {
		var page protocol.ExportViewsOK
		if err := c.call(ctx, "export_views", protocol.ExportPage{After: after}, &page); tooOld(err) {
			s.problem("views are left out, because they need cluster version 5")
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		for _, v := range page.Views {
			all = append(all, Record{View: &v})
		}
		if after = page.Next; after == "" {
			break
		}
	}
	slices.SortFunc(all, func(a, b Record) int {
		return cmp.Or(cmp.Compare(a.View.Agent, b.View.Agent), cmp.Compare(a.View.Name, b.View.Name), cmp.Compare(a.View.Query, b.View.Query))
	})
	s.count("views", "exported", len(all))
	return all, nil
}

func (w *writer) view(ctx context.Context, v protocol.ArchivedView) error {
	var ok protocol.ImportOK
	err := w.centre.call(ctx, "import_views", protocol.ImportViews{Views: []protocol.ArchivedView{v}, Check: w.DryRun, Version: w.version}, &ok)
	if tooOld(err) {
		ok.Results, err = []protocol.ImportResult{{Outcome: protocol.ImportRefused, Problems: []string{"it needs cluster version 5"}}}, nil
	}
	for _, r := range ok.Results {
		w.summary.count("views", r.Outcome, 1)
		for _, p := range r.Problems {
			w.summary.problem("view %.60q of %s: %s", v.Name, cmp.Or(v.Agent, "everybody"), p)
		}
	}
	return err
}
