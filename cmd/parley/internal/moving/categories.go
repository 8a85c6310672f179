package moving

import (
	"cmp"
	"context"

	"parley/engine/spelling"
	"parley/gateway/protocol"
)

const maxCategoryName = 100 // characters

// Category is a category of articles. Its place among the records is its position.
type Category struct {
	Name        string `json:"name"`
	Description string `json:"description,omitempty"`
	// Key is what articles call the category, if an earlier one has the same name.
	Key string `json:"key,omitempty"`

	id string // in the centre from which it was read
}

func (c Category) key() string { return cmp.Or(c.Key, c.Name) }

// categories returns the categories in order. An older release has none.
func (c *Centre) categories(ctx context.Context) ([]Category, error) {
	var ok protocol.CategoriesOK
	if err := c.call(ctx, "article_categories", protocol.Empty{}, &ok); err != nil && !tooOld(err) {
		return nil, err
	}
	var all []Category
	keys := distinctNames{}
	for _, row := range ok.Categories {
		category := Category{Name: row.Name, Description: row.Description, id: row.ID}
		if key := keys.name(row.Name, maxCategoryName); key != row.Name {
			category.Key = key
		}
		all = append(all, category)
	}
	return all, nil
}

// category creates a category after all others, unless the centre has it.
func (o *objects) category(c Category) string {
	key := spelling.Login(c.key())
	if known, tried := o.categories[key]; tried || o.err != nil {
		return known
	}
	var ok protocol.OfCategory
	var err error
	if !o.DryRun {
		body := protocol.PutCategory{Name: c.Name, Description: c.Description}
		err = o.centre.callOnce(o.ctx, "put_article_category", body, &ok)
	}
	switch why := refusedOrTooOld(err); {
	case why != "":
		o.summary.count("categories", protocol.ImportRefused, 1)
		o.summary.problem("categories: %.60q: %s", c.Name, why)
	case err != nil:
		o.err = err
	default:
		o.summary.count("categories", protocol.ImportCreated, 1)
	}
	o.categories[key] = ok.Category
	return ok.Category
}

// categoryID returns the id for the category of an article's record, or nil.
func (o *objects) categoryID(name *string) *string {
	if name == nil || *name == "" {
		return nil
	}
	if category := o.category(Category{Name: *name}); category != "" {
		return &category
	}
	return nil
}
