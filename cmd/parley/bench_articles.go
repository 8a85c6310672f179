package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/language"

	"parley/bench/measure"
	"parley/cmd/parley/internal/articlebench"
	"parley/internal/openai"
	"parley/internal/outgoing"
	"parley/service/meaning"
)

type benchArticlesCmd struct {
	Questions string `required:"" help:"CSV with the columns question and article (its title or id; empty if no article answers), or JSON, which can have the articles too. It may be gzipped." placeholder:"FILE"`
	Articles  string `xor:"source" help:"Take the articles from this file: CSV with the columns title and text, or JSON." placeholder:"FILE"`
	URL       string `xor:"source" help:"Take the published articles of this centre, which is only read. PARLEY_TOKEN must have an API key. Default: PARLEY_URL, if no file has articles." placeholder:"URL"`
	Inbox     string `help:"Name or id of the centre's inbox whose customers ask. It is needed if the inboxes have different articles." placeholder:"NAME"`
	Language  string `help:"Language of the customers' browsers, such as de. Default: articles in all languages are searched." placeholder:"TAG"`
	Missed    bool   `help:"List the questions that do not find their article, and what is suggested instead."`
	Config    string `help:"Configuration file of a node, for its proxy and its certificate authorities." placeholder:"FILE" env:"PARLEY_CONFIG"`

	Embeddings string `and:"embeddings" help:"Also measure the ranking by meaning, with this server of OpenAI's embeddings API. It gets the articles and the questions, unmasked. PARLEY_EMBEDDINGS_KEY has its key, if it needs one." placeholder:"URL"`
	Model      string `and:"embeddings" help:"Model of the embeddings server." placeholder:"NAME"`
	fileFlags
}

func (c *benchArticlesCmd) Run(ctx context.Context, s streams) error {
	if err := c.measure(ctx, s); err != nil {
		return fmt.Errorf("bench articles: %w", err)
	}
	return nil
}

func (c *benchArticlesCmd) measure(ctx context.Context, s streams) error {
	tag, err := languageFlag(c.Language)
	if err != nil {
		return err
	}
	c.Language = tag
	if err := c.files().Check(); err != nil {
		return err
	}
	sets, err := articlebench.ReadQuestions(c.Questions)
	if err != nil {
		return err
	}
	source, articles, err := c.otherArticles(ctx, !slices.ContainsFunc(sets, func(s articlebench.Set) bool { return len(s.Articles) == 0 }))
	if err != nil {
		return err
	}
	embeddings, err := c.embeddings(ctx)
	if err != nil {
		return err
	}
	options := articlebench.Options{Language: c.Language, Embeddings: embeddings, Progress: measure.ProgressOn(s.Err)}
	report := &articlebench.Report{
		Scenario: "articles", Commit: benchCommit(), Language: c.Language, Model: c.Model, ListMissed: c.Missed,
	}
	for _, set := range sets {
		if articles != nil {
			set.Use(source, articles)
		}
		result, err := articlebench.Measure(ctx, set, options)
		if err != nil {
			return err
		}
		report.Sets = append(report.Sets, result)
	}
	return c.files().Write(s.Out, s.Err, report)
}

// languageFlag returns the usual form of the tag in --language, which may be empty.
func languageFlag(given string) (string, error) {
	if given == "" {
		return "", nil
	}
	tag, err := language.Parse(given)
	if err != nil {
		return "", usageError{fmt.Errorf("--language must be a tag such as de or pt-BR, not %q", given)}
	}
	return tag.String(), nil
}

// embeddings returns the server that the flags name after trying it, or nil.
func (c *benchArticlesCmd) embeddings(ctx context.Context) (*articlebench.Embeddings, error) {
	if c.Embeddings == "" {
		return nil, nil
	}
	if err := useNetwork(c.Config); err != nil {
		return nil, err
	}
	client := outgoing.New(outgoing.Options{Trusted: true, Transport: http.DefaultTransport})
	if err := client.Check(ctx, c.Embeddings); err != nil {
		return nil, usageError{fmt.Errorf("--embeddings: %w", err)}
	}
	key := strings.TrimSpace(os.Getenv("PARLEY_EMBEDDINGS_KEY"))
	server := openai.Model{URL: c.Embeddings, Name: c.Model, Key: key}
	if failure := meaning.Try(ctx, client, server, meaning.TryTimeout, time.Now).Failure; failure != "" {
		return nil, fmt.Errorf("embeddings: %s", failure)
	}
	return &articlebench.Embeddings{Server: server, Client: client}, nil
}

// otherArticles returns the articles that the flags name, or none if those in the file of the questions are meant.
func (c *benchArticlesCmd) otherArticles(ctx context.Context, included bool) (source string, _ []articlebench.Article, _ error) {
	if c.Articles == "" && !included {
		if c.URL = cmp.Or(c.URL, os.Getenv("PARLEY_URL")); c.URL == "" {
			return "", nil, usageError{fmt.Errorf("%s has no articles: name a centre with --url, or a file with --articles", c.Questions)}
		}
	}
	switch {
	case c.URL != "":
		api, err := centreFlags{URL: c.URL, Config: c.Config}.api(centreRequestWithin)
		if err != nil {
			return "", nil, err
		}
		return articlebench.FromCentre(ctx, api, c.Inbox)
	case c.Inbox != "":
		return "", nil, usageError{errors.New("--inbox is for the articles of a centre; give its address with --url")}
	case c.Articles != "":
		articles, err := articlebench.ReadArticles(c.Articles)
		return "the articles of " + c.Articles, articles, err
	}
	return "", nil, nil
}
