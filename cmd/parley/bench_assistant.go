package main

import (
	"context"
	"errors"
	"fmt"

	"parley/bench/measure"
	"parley/cmd/parley/internal/articlebench"
	"parley/cmd/parley/internal/assistantbench"
	"parley/engine/centre"
)

type benchAssistantCmd struct {
	Questions string `required:"" help:"The questions, as for bench articles. In place of an article, one can have handover (yes), or tool and arguments (JSON)." placeholder:"FILE"`
	centreFlags
	Assistant string `help:"Name or id of the assistant, if the centre has several. The questions use its tokens for the day." placeholder:"NAME"`
	Inbox     string `help:"Name or id of the inbox whose articles it uses, if the centre has several." placeholder:"NAME"`
	Language  string `help:"Of articles with the same title, a question means that in this language, such as de." placeholder:"TAG"`
	Email     string `help:"Verified address of the sample customer. Lookups are sent to the tools, and changes never. Default: customer@example.org." placeholder:"ADDRESS"`
	SiteID    string `help:"User id with which the sample customer is signed in." placeholder:"ID"`
	Missed    bool   `help:"List the questions that were missed, and what the assistant did instead."`
	fileFlags
}

var errPartialReport = errors.New("interrupted, so the report is incomplete")

func (c *benchAssistantCmd) Run(ctx context.Context, s streams) error {
	if err := c.measure(ctx, s); err != nil {
		return fmt.Errorf("bench assistant: %w", err)
	}
	return nil
}

func (c *benchAssistantCmd) measure(ctx context.Context, s streams) error {
	language, err := languageFlag(c.Language)
	if err != nil {
		return err
	}
	if err := c.files().Check(); err != nil {
		return err
	}
	sets, err := articlebench.ReadQuestions(c.Questions)
	if err != nil {
		return err
	}
	api, err := c.api(centre.MaxModelTime + centreRequestWithin)
	if err != nil {
		return err
	}
	report, err := assistantbench.Measure(ctx, api, sets, assistantbench.Options{
		Assistant: c.Assistant, Inbox: c.Inbox, Language: language, Email: c.Email, SiteID: c.SiteID,
		Progress: measure.ProgressOn(s.Err),
	})
	if report == nil {
		return err
	}
	report.Commit, report.ListMissed = benchCommit(), c.Missed
	if ctx.Err() != nil {
		err = errPartialReport
	}
	return errors.Join(err, c.files().Write(s.Out, s.Err, report))
}
