package articles

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/spelling"
)

// Bounds of the categories. Lengths are in code points.
const (
	MaxCategories  = 200
	maxName        = 100
	maxDescription = 300
)

// ErrTooManyCategories is returned when there are MaxCategories.
var ErrTooManyCategories = entity.Refuse("too_many_categories", "there is no room for another category")

// categoryIndex returns the place of a category in the order, or -1.
func (s *State) categoryIndex(category []byte) int {
	return slices.IndexFunc(s.categories, func(c *art.Category) bool { return bytes.Equal(c.Id, category) })
}

// categoryOf returns nil if the category of an article is deleted. The article
// keeps its id, so that a deletion need not write the rows of all its articles.
func (s *State) categoryOf(a *article) []byte {
	if len(a.Category) == 0 || s.categoryIndex(a.Category) < 0 {
		return nil
	}
	return a.Category
}

func (s *State) categoriesRow(id.ID) *art.Categories {
	if len(s.categories) == 0 {
		return nil
	}
	return &art.Categories{Categories: s.categories}
}

// mayChangeCategory requires that a supervisor manages all articles of a category.
func (s *State) mayChangeCategory(category []byte, by id.ID, env *entity.Env) error {
	if s.categoryIndex(category) < 0 {
		return entity.ErrUnknownEntity
	}
	for _, a := range s.all {
		if bytes.Equal(a.Category, category) && !ManagedBy(a.Article, env.Config, by) {
			return entity.ErrForbidden
		}
	}
	return nil
}

func (s *State) decidePutCategory(c *art.PutCategory, by id.ID, env *entity.Env) (entity.Outcome, error) {
	category := &art.Category{
		Id:          c.Category.GetId(),
		Name:        c.Category.GetName(),
		Description: c.Category.GetDescription(),
	}
	switch {
	case !isText(category.Name, maxName):
		return entity.Outcome{}, entity.Invalid("name")
	case !utf8.ValidString(category.Description), utf8.RuneCountInString(category.Description) > maxDescription:
		return entity.Outcome{}, entity.Invalid("description")
	case env.ClusterVersion < HelpCentreSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	}
	last := len(s.categories)
	position := s.categoryIndex(category.Id) + 1
	if len(category.Id) == 0 {
		if last >= MaxCategories {
			return entity.Outcome{}, ErrTooManyCategories
		}
		category.Id = env.NewID().Bytes()
		last++
		position = last
	} else if err := s.mayChangeCategory(category.Id, by, env); err != nil {
		return entity.Outcome{}, err
	}
	put := &art.CategoryPut{Category: category, Position: uint32(position)}
	if c.Position > 0 {
		put.Position = min(c.Position, uint32(last))
	}
	out := emit(&art.Event{Body: &art.Event_CategoryPut{CategoryPut: put}})
	out.Reply = &art.Reply{Id: category.Id}
	return out, nil
}

// isText reports whether a text is not blank and has at most so many code points.
func isText(text string, most int) bool {
	return utf8.ValidString(text) && !spelling.Blank(text) && utf8.RuneCountInString(text) <= most
}

func (s *State) decideRemoveCategory(c *art.Remove, by id.ID, env *entity.Env) (entity.Outcome, error) {
	if err := s.mayChangeCategory(c.Id, by, env); err != nil {
		return entity.Outcome{}, err
	}
	removed := &art.CategoryRemoved{Id: c.Id}
	return emit(&art.Event{Body: &art.Event_CategoryRemoved{CategoryRemoved: removed}}), nil
}

func (s *State) putCategory(e *art.CategoryPut) {
	s.removeCategory(e.Category.Id)
	s.categories = slices.Insert(s.categories, int(e.Position)-1, e.Category)
}

func (s *State) removeCategory(category []byte) {
	if at := s.categoryIndex(category); at >= 0 {
		s.categories = slices.Delete(s.categories, at, at+1)
	}
	s.Touch(rowCategories, id.ID{})
}

// countByCategory returns all categories in order, each with its number of the given articles.
func (s *State) countByCategory(articles []*article) []*art.CategoryCount {
	counts := map[id.ID]uint32{}
	for _, a := range articles {
		counts[id.FromBytes(a.Category)]++
	}
	all := make([]*art.CategoryCount, len(s.categories))
	for i, c := range s.categories {
		all[i] = &art.CategoryCount{Category: c, Articles: counts[id.FromBytes(c.Id)]}
	}
	return all
}
