package articles

import (
	"bytes"
	"regexp"
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
)

// Bounds of the knowledge base. Lengths are in code points.
const (
	MaxArticles  = 5000
	maxTitle     = 200
	MaxText      = 20_000
	MaxQuestions = 50 // of an article
	MaxQuestion  = 300
)

// The refusals of the knowledge base.
var (
	ErrTooMany = entity.Refuse("too_many_articles", "there is no room for another article")
	ErrChanged = entity.Refuse("article_changed", "the article has another version than the expected one")
)

// Decide handles a change, a search, and what gateways have counted. Gateways ask for customers, as the system.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid (its detail is the field), entity.ErrUnknownEntity, entity.ErrClusterVersion, ErrTooMany, ErrChanged.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake {
		return s.expirePictures(env), nil
	}
	if in.Answered != nil {
		return entity.Outcome{}, nil
	}
	cmd, ok := in.Body.(*art.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	who := env.Config.Staff(in.By)
	if who == nil && in.By.Kind != event.Actor_SYSTEM {
		return entity.Outcome{}, entity.ErrForbidden
	}
	switch c := cmd.Body.(type) {
	case *art.Command_Find:
		return entity.Outcome{Reply: s.find(c.Find, env.Config)}, nil
	case *art.Command_Suggest:
		return entity.Outcome{Reply: s.suggest(c.Suggest, env.Config)}, nil
	case *art.Command_Get:
		a := s.all[id.FromBytes(c.Get.Id)]
		if a == nil || a.Visibility > c.Get.UpTo {
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
		return entity.Outcome{Reply: &art.Reply{Found: []*art.Found{s.result(a)}}}, nil
	case *art.Command_GetPicture:
		return s.getPicture(c.GetPicture)
	case *art.Command_Count:
		if who != nil {
			return entity.Outcome{}, entity.ErrForbidden
		}
		return s.count(c.Count, env), nil
	case *art.Command_CountImpressions:
		if who != nil {
			return entity.Outcome{}, entity.ErrForbidden
		}
		if env.ClusterVersion < 4 {
			return entity.Outcome{}, entity.ErrClusterVersion
		}
		return emit(&art.Event{Body: &art.Event_ImpressionsCounted{ImpressionsCounted: c.CountImpressions}}), nil
	}
	if !who.Leads() {
		return entity.Outcome{}, entity.ErrForbidden
	}
	switch c := cmd.Body.(type) {
	case *art.Command_Put:
		if c.Put.GetRestore() {
			return s.decideRestore(c.Put.Article, in.By.ID, env)
		}
		return s.decidePut(c.Put, in.By.ID, env)
	case *art.Command_PutCategory:
		return s.decidePutCategory(c.PutCategory, in.By.ID, env)
	case *art.Command_RemoveCategory:
		return s.decideRemoveCategory(c.RemoveCategory, in.By.ID, env)
	case *art.Command_ReviewQuestion:
		return s.decideReview(c.ReviewQuestion, in.By.ID, env)
	case *art.Command_FilterQuestions:
		return entity.Outcome{Reply: s.filterQuestions(c.FilterQuestions, in.By.ID, env.Config)}, nil
	case *art.Command_AddPicture:
		return s.addPicture(c.AddPicture, env)
	case *art.Command_Remove:
		switch old := s.all[id.FromBytes(c.Remove.Id)]; {
		case old == nil:
			return entity.Outcome{}, entity.ErrUnknownEntity
		case !ManagedBy(old.Article, env.Config, in.By.ID):
			return entity.Outcome{}, entity.ErrForbidden
		}
		return emit(&art.Event{Body: &art.Event_ArticleRemoved{ArticleRemoved: &art.ArticleRemoved{Id: c.Remove.Id}}}), nil
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

func emit(e *art.Event) entity.Outcome { return entity.Outcome{Events: []entity.New{{Body: e}}} }

// ManagedBy reports whether a supervisor may change an article: the supervisor manages the queue of each inbox that shows it.
func ManagedBy(a *art.Article, config *centre.Config, who id.ID) bool {
	if config.ManagesAll(who) {
		return true
	}
	for i, inbox := range config.Inboxes {
		shows := len(a.Inbox) == 0 && inbox.ServesCustomers() || id.FromBytes(a.Inbox) == i
		if shows && !config.Manages(who, id.FromBytes(inbox.Queue)) {
			return false
		}
	}
	return true
}

func (s *State) decidePut(c *art.Put, by id.ID, env *entity.Env) (entity.Outcome, error) {
	a, expect := c.GetArticle(), c.GetExpect()
	a = &art.Article{
		Id: a.GetId(), Title: a.GetTitle(), Text: a.GetText(), Language: a.GetLanguage(),
		Inbox: a.GetInbox(), Visibility: a.GetVisibility(), Category: a.GetCategory(), Questions: a.GetQuestions(),
	}
	if len(a.Category) > 0 && s.categoryIndex(a.Category) < 0 {
		return entity.Outcome{}, entity.Invalid("category")
	}
	if err := check(a, env); err != nil {
		return entity.Outcome{}, err
	}
	old := s.all[id.FromBytes(a.Id)]
	if old != nil && c.KeepVisibility {
		a.Visibility = old.Visibility
	}
	if old != nil && !c.SetCategory {
		a.Category = old.Category
	}
	if old != nil && !c.SetQuestions {
		a.Questions = old.Questions
	}
	switch {
	case len(a.Id) > 0 && old == nil:
		return entity.Outcome{}, entity.ErrUnknownEntity
	case !ManagedBy(a, env.Config, by), old != nil && !ManagedBy(old.Article, env.Config, by):
		return entity.Outcome{}, entity.ErrForbidden
	case old != nil && bytes.Equal(entity.EncodeRow(old.Article), entity.EncodeRow(a)):
		return entity.Outcome{Reply: &art.Reply{Id: a.Id}}, nil
	case old == nil && expect != "":
		return entity.Outcome{}, entity.Invalid("expect")
	case expect != "" && expect != old.version:
		return entity.Outcome{}, ErrChanged
	case env.ClusterVersion < 3, a.Visibility != art.Visibility_PUBLISHED && env.ClusterVersion < VisibilitySince,
		len(a.Questions) > 0 && env.ClusterVersion < HelpCentreSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case !s.hasPictures(a.Text):
		return entity.Outcome{}, ErrPictureUnknown
	case old == nil && len(s.all) >= MaxArticles:
		return entity.Outcome{}, ErrTooMany
	case old == nil:
		a.Id = env.NewID().Bytes()
	}
	out := emit(&art.Event{Body: &art.Event_ArticlePut{ArticlePut: &art.ArticlePut{Article: a}}})
	out.Reply = &art.Reply{Id: a.Id}
	return out, nil
}

// languages are the tags that the pages send: de, pt-BR.
var languages = regexp.MustCompile(`^([a-z]{2,3}(-[A-Za-z0-9]{2,8})*)?$`)

func check(a *art.Article, env *entity.Env) error {
	switch {
	case !isText(a.Title, maxTitle):
		return entity.Invalid("title")
	case !isText(a.Text, MaxText):
		return entity.Invalid("text")
	case len(a.Questions) > MaxQuestions,
		slices.ContainsFunc(a.Questions, func(q string) bool { return !isText(q, MaxQuestion) }):
		return entity.Invalid("questions")
	case !languages.MatchString(a.Language):
		return entity.Invalid("language")
	case len(a.Inbox) > 0 && env.Config.Inbox(id.FromBytes(a.Inbox)) == nil:
		return entity.Invalid("inbox")
	case a.Visibility < art.Visibility_PUBLISHED, a.Visibility > art.Visibility_DRAFT:
		return entity.Invalid("state")
	}
	return nil
}

// count adds what gateways have counted for articles that are still published. A cluster of the previous version has no articles.
func (s *State) count(c *art.Count, env *entity.Env) entity.Outcome {
	counted := &art.ArticlesCounted{}
	for _, n := range c.Counts {
		if env.ClusterVersion < HelpCentreSince { // an older node would drop the votes from its row
			n = &art.Counts{Id: n.Id, Suggested: n.Suggested, Solved: n.Solved, Queue: n.Queue}
		}
		if a := s.all[id.FromBytes(n.Id)]; a != nil && a.Visibility == art.Visibility_PUBLISHED && hasCounts(n) {
			counted.Counts = append(counted.Counts, n)
		}
	}
	if len(counted.Counts) == 0 || env.ClusterVersion < 3 {
		return entity.Outcome{}
	}
	return emit(&art.Event{Body: &art.Event_ArticlesCounted{ArticlesCounted: counted}})
}
