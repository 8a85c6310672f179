package history

import (
	"fmt"
	"time"

	"parley/demo"
	"parley/engine/answers"
	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/ans"
	"parley/engine/msg/art"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

// The people who set up the centre.
var (
	supervisor    = event.Agent(demo.People[2].ID)
	administrator = event.Agent(demo.People[3].ID)
)

// configuration runs the org entity. It is not part of the script, which needs its result to begin.
type configuration struct {
	*org.Machine
	log Log
	end entity.Position
	err error // of the first refused command; later ones are skipped
}

func newConfiguration() *configuration {
	return &configuration{Machine: org.New(), log: Log{Ref: demo.Org}}
}

func (c *configuration) change(now time.Time, by event.Author, commands ...*cfg.Command) {
	for _, command := range commands {
		if c.err != nil {
			return
		}
		in := entity.Input{By: by, Body: command}
		out, err := c.Decide(in, &entity.Env{Self: demo.Org, Now: now, ClusterVersion: entity.Version})
		if err != nil {
			c.err = fmt.Errorf("configure the centre of the history: %w", err)
		}
		for i := range out.Events {
			var e event.Event
			c.end.Next(&e, &out.Events[i], &in, now)
			c.Evolve(&e)
			c.log.Events = append(c.log.Events, e)
		}
	}
}

// addContent adds the categories of articles and the canned responses.
func (g *generator) addContent() {
	for _, c := range demo.ArticleCategories() {
		put := &art.PutCategory{Category: c}
		g.Send(articles.Base, supervisor, &art.Command{Body: &art.Command_PutCategory{PutCategory: put}})
	}
	put := &ans.Put{Answers: demo.CannedResponses()}
	g.Send(answers.Shared, administrator, &ans.Command{Body: &ans.Command_Put{Put: put}})
}

// addArticles adds the articles of a category that has just got its id.
func (g *generator) addArticles(category *art.Category) {
	for _, a := range demo.Articles(category) {
		put := &art.Put{Article: a}
		g.Send(articles.Base, supervisor, &art.Command{Body: &art.Command_Put{Put: put}})
	}
}
