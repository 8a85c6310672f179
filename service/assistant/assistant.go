// Package assistant is the built-in assistant: its prompts, its turns with customers, its tools, and its help
// for agents.
package assistant

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/centre"
	"parley/engine/redact"
	"parley/internal/openai"
)

// Assistant is one assistant at work for the customers of one inbox.
type Assistant struct {
	Name         string
	Instructions string // of the administrator
	MaxLength    int    // of a message, in code points
	MaxTokens    int    // of one answer of the model, with its reasoning
	Company      string // the public name of the inbox; may be empty
	Messaging    bool   // the customer writes in a messaging channel
	Locale       string // the language of the customer's browser; may be empty

	Tools  []*centre.Tool
	Masker *redact.Masker // of the inbox; may be nil
	// History is the whole conversation, also before an agent has returned it. No change in it is repeated.
	History []Line

	// Complete asks the model. The methods of Assistant return its errors and those of Search.
	Complete func(context.Context, openai.Request) (openai.Completion, error)
	// Search returns the articles that may answer a question, the best one first.
	Search func(context.Context, Query) ([]Article, error)
}

// Outcome is what the assistant does with a customer's turn.
type Outcome string

// The outcomes.
const (
	Answered   Outcome = "answer"
	Resolved   Outcome = "resolve"  // the customer needs nothing more, and the text says goodbye
	HandedOver Outcome = "handover" // the text is a summary for agents, and may be empty
	Called     Outcome = "call"     // the turn goes on when the call has ended
)

// Reply is the result of a turn or of a draft.
type Reply struct {
	Outcome  Outcome
	Text     string    // with the links to its sources
	Farewell string    // of a handover: for the customer in a messaging channel; may be empty
	Call     *Call     // of Called
	Articles []Article // which the model got
	Sources  []Article // those of them that the text links
}

// Limits of what a model writes.
const (
	maxSmallTalk = 300  // code points
	maxSummary   = 1000 // code points
)

// resultTurns is in how many turns a result is a source: its own, and one further question.
const resultTurns = 2

// Answer decides about the newest messages of a customer. progress gets the text that the customer may see so far, whenever the model is
// active; that text may be empty.
func (a *Assistant) Answer(ctx context.Context, all []Line, progress func(text string)) (Reply, error) {
	lines := recent(all)
	articles, err := a.Retrieve(ctx, "", lines)
	if err != nil {
		return Reply{}, err
	}
	strong, err := a.strongMatch(ctx, questions(lines, 3), articles)
	if err != nil {
		return Reply{}, err
	}
	known := addressesIn(a.knowledge(articles) + resultAddresses(lines))
	sourced := len(strong) > 0 || hasResult(lines, resultTurns)
	var visible string
	var parsed int // bytes
	request := openai.Request{
		Messages: a.dialogue(a.answerPrompt(articles), lines), Tools: a.functions(), MaxTokens: a.MaxTokens,
	}
	request.Progress = func(raw string) {
		// Without a source or a citation, only the whole text shows whether the customer may read it.
		// Parsing a long text for each token would take seconds.
		if !a.Messaging && (len(raw) < parsed || len(raw) > parsed+parsed/50) {
			visible, parsed = "", len(raw)
			cited := len(articles) > 0 && citation.MatchString(raw)
			isCall := len(a.Tools) > 0 && callText.MatchString(raw)
			if (sourced || cited) && !isCall {
				visible = partial(raw, known)
			}
		}
		progress(visible)
	}
	text, call, err := a.textOrCall(ctx, request, all, callsOfTurns(lines, 1))
	switch {
	case err != nil:
		return Reply{Articles: articles}, err
	case call != nil:
		return Reply{Outcome: Called, Call: call, Articles: articles}, nil
	}
	return a.judge(ctx, parse(text, known), lines, articles, progress)
}

// judge decides whether the customer gets the text of a model.
func (a *Assistant) judge(
	ctx context.Context, out output, lines []Line, articles []Article, progress func(text string),
) (reply Reply, err error) {
	reply = Reply{Outcome: Answered, Articles: articles}
	smallTalk := (out.chat || out.done) && utf8.RuneCountInString(out.text) <= maxSmallTalk
	unusable := out.handover || out.text == "" || utf8.RuneCountInString(out.text) > a.MaxLength
	sources := out.sources(articles)
	if len(sources) == 0 && !smallTalk && !unusable && !hasResult(lines, 1) { // small models often forget to cite
		sources, err = a.strongMatch(ctx, out.text+"\n"+questions(lines, 3), articles)
		if err != nil {
			return Reply{Articles: articles}, err
		}
	}
	if unusable || len(sources) == 0 && !smallTalk && !hasResult(lines, resultTurns) {
		reply.Outcome = HandedOver
		if a.Messaging && utf8.RuneCountInString(out.farewell) <= min(maxSmallTalk, a.MaxLength) {
			reply.Farewell = out.farewell
		}
		reply.Text = shorten(out.text, maxSummary)
		if !out.handover || out.text == "" {
			reply.Text, _ = a.Summarize(ctx, lines, "", func() { progress("") }) // a handover needs no summary
		}
		return reply, nil
	}
	replied := slices.ContainsFunc(lines[firstOfCustomer(lines):], func(l Line) bool { return !l.Customer })
	if len(sources) == 0 && out.done && replied && len(callsOfTurns(lines, 1)) == 0 {
		reply.Outcome = Resolved
	}
	reply.Text, reply.Sources = a.withLinks(out.text, sources)
	return reply, nil
}

// write asks the model for a text.
func (a *Assistant) write(ctx context.Context, r openai.Request) (string, error) {
	got, err := a.Complete(ctx, r)
	return got.Text, err
}

// Draft writes a reply for an agent. hint is what the agent has typed, and may be empty.
func (a *Assistant) Draft(ctx context.Context, lines []Line, hint string) (Reply, error) {
	lines = recent(lines)
	articles, err := a.Retrieve(ctx, hint, lines)
	if err != nil {
		return Reply{}, err
	}
	task := transcript(lines)
	if hint != "" {
		task += "\n\nThe agent wants to say this. Turn it into the reply:\n" + hint
	}
	raw, err := a.write(ctx, openai.Request{Messages: prompt(a.draftPrompt(articles), task), MaxTokens: a.MaxTokens + len(hint)/2})
	out := parse(raw, addressesIn(a.knowledge(articles)+" "+hint))
	text, sources := a.withLinks(out.text, out.sources(articles))
	return Reply{Outcome: Answered, Text: text, Articles: articles, Sources: sources}, err
}

// Summarize describes a conversation for the agent who takes it over. language is an English name such as German; empty = that of the
// conversation. active is called whenever the model writes, and may be nil.
func (a *Assistant) Summarize(ctx context.Context, lines []Line, language string, active func()) (string, error) {
	r := openai.Request{Messages: prompt(summaryPrompt(cmp.Or(language, "the language of the conversation")), transcript(withOpening(lines))), MaxTokens: a.MaxTokens}
	if active != nil {
		r.Progress = func(string) { active() }
	}
	raw, err := a.write(ctx, r)
	return shorten(parse(raw, nil).text, maxSummary), err
}

// Translate translates a text into a language with an English name such as German.
func (a *Assistant) Translate(ctx context.Context, text, language string) (string, error) {
	return a.write(ctx, openai.Request{Messages: prompt(translationPrompt(language), text), MaxTokens: a.MaxTokens + len(text)/2})
}

// maxSample is how many code points of a customer's messages show their language.
const maxSample = 500

// Language returns the tag of the language in which a customer writes, as the model has given it. It is empty if the customer has not written.
func (a *Assistant) Language(ctx context.Context, lines []Line) (string, error) {
	sample := shorten(questions(lines, 3), maxSample)
	if sample == "" {
		return "", nil
	}
	raw, err := a.write(ctx, openai.Request{Messages: prompt(languagePrompt, sample), MaxTokens: a.MaxTokens})
	return strings.Trim(raw, " \n.`*\"'"), err
}

// shorten cuts a text to a number of code points.
func shorten(text string, most int) string {
	if utf8.RuneCountInString(text) <= most {
		return text
	}
	return string([]rune(text)[:most-1]) + "…"
}
