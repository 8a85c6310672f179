package articles

import (
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/id"
)

// Bounds of the search for a question in a conversation.
const (
	maxAsked     = 200 // code points of the question
	maxSentences = 12  // that are read of a message
	maxTurns     = 6   // messages of the customer that are read for one question
	maxAnswered  = 10  // articles of a conversation
)

// Turn is a message of a customer or an agent.
type Turn struct {
	// Words returns what the customer wrote. It is nil for an agent. It is a function, because
	// masking takes time and few messages of a conversation are read.
	Words   func() string
	Article id.ID // that the agent has sent; may be zero
}

// FirstQuestion returns the question with which a customer came, or "" if there is none.
func FirstQuestion(turns []Turn, language string) string {
	var best asked
	read := 0
	for _, t := range turns {
		if t.Words == nil && best.quality >= statement || best.quality == explicit || read == maxTurns {
			break
		}
		if t.Words == nil {
			continue
		}
		read++
		if q := askedIn(t.Words(), language); q.quality > best.quality {
			best = q
		}
	}
	return best.text
}

// AnsweredQuestions returns each article that an agent has sent, with the question before it.
// Articles that follow each other answer the same question.
func AnsweredQuestions(turns []Turn, language string) iter.Seq2[id.ID, string] {
	return func(yield func(id.ID, string) bool) {
		var sent []id.ID
		var since []Turn // the customer's messages since the last article
		text := ""
		for _, t := range turns {
			if t.Words != nil {
				since = append(since, t)
			}
			if t.Article.IsZero() {
				continue
			}
			q := lastQuestion(since, language)
			since = nil
			if q.quality >= statement || text == "" {
				text = q.text
			}
			if text == "" || slices.Contains(sent, t.Article) {
				continue
			}
			sent = append(sent, t.Article)
			if !yield(t.Article, text) || len(sent) == maxAnswered {
				return
			}
		}
	}
}

// lastQuestion returns the last explicit question among the latest messages of a customer.
// Without one it returns the first statement, because later ones usually reply to the agent.
func lastQuestion(turns []Turn, language string) (best asked) {
	for _, t := range turns[max(0, len(turns)-maxTurns):] {
		q := askedIn(t.Words(), language)
		if q.quality > best.quality || q.quality == explicit {
			best = q
		}
	}
	return best
}

// asked is a text that may be the question of a customer.
type asked struct {
	text    string
	quality quality
}

// quality says how likely a text is the question.
type quality int

const (
	noSubject quality = iota // "hi", "anyone there?", an order number
	fragment                 // one word about a subject
	statement                // several such words, or one with a question mark
	explicit                 // several such words and a question mark
)

const questionMarks = "?？؟"

func qualityOf(text, language string) quality {
	q := quality(min(len(subjectWords(text, language)), 2))
	if q != noSubject && strings.ContainsAny(text, questionMarks) {
		q++
	}
	return q
}

var (
	// A single line break ends no sentence, because e-mails are wrapped.
	sentence = regexp.MustCompile(`(?s).+?(?:[.!?؟]+\s+|[。！？]+|\n\s*\n|$)`)
	// A short first line with a comma, such as "Dear Ms Berg,".
	salutation = regexp.MustCompile(`^\S+(?: \S+){0,4}, *\r?\n`)
	// A sentence in which customers only give their name.
	introduction = regexp.MustCompile(`^(?:\pL+[,!]? )?` +
		`(?i:my name is|this is|i am|i['’]m|mein name ist|ich bin|hier ist|je m['’]appelle|me llamo|soy|nazywam się)` +
		`(?: \p{Lu}[\p{Ll}'’-]+){1,3}[.!]?$`)
)

// askedIn returns the sentence of a message that is most likely its question. Greetings and
// signatures are left out that way.
func askedIn(message, language string) (best asked) {
	message = salutation.ReplaceAllString(strings.TrimSpace(message), "")
	for _, s := range sentence.FindAllString(message, maxSentences) {
		s = shortened(strings.Join(strings.Fields(s), " "))
		if q := qualityOf(s, language); q > best.quality && !introduction.MatchString(s) {
			best = asked{s, q}
		}
	}
	return best
}

// shortened cuts a text to maxAsked code points, after a word if it has spaces.
func shortened(text string) string {
	if utf8.RuneCountInString(text) <= maxAsked {
		return text
	}
	text = string([]rune(text)[:maxAsked])
	if end := strings.LastIndexByte(text, ' '); end > len(text)/2 {
		return text[:end]
	}
	return text
}

// smallTalk has the words, beside stop words, of messages that begin or keep up a chat.
var smallTalk = func() map[string]bool {
	const words = `anyone anybody someone somebody everyone guys still question questions quick ask
		sorry great perfect sure yeah yep nope bye goodbye cheers lot much hope well today
		jemand noch frage kurze hilfe helfen brauche tag morgen abend vielen dank tschüss nein
		quelqu aide aider besoin oui beaucoup revoir alguien ahí pregunta ayuda ayudarme días noches
		muchas adiós ktoś pytanie pomocy potrzebuję سؤال مساعدة صباح مساء الخير نعم`
	all := map[string]bool{}
	for _, t := range split(words) {
		all[t.text] = true
	}
	return all
}()

// subjectWords returns the distinct words that say what a text is about, sorted. Words with digits
// are left out, because order numbers and dates differ between customers with the same question.
func subjectWords(text, language string) []string {
	var words []string
	for _, t := range keywords(split(text), languageSetOf(language)) {
		if t.kind != character && !smallTalk[t.text] && !strings.ContainsFunc(t.text, unicode.IsDigit) {
			words = append(words, t.text)
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}
