package rules

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/id"
	"parley/engine/markup"
	"parley/engine/spelling"
)

// Limits of a condition. A pattern needs time in proportion to its program and to the text, and a short one such as (a|b){1000} can have a
// long program.
const (
	maxValue        = 500 // characters
	maxInstructions = 1000
)

// condition is a Condition that is ready to be tested.
type condition struct {
	field   Field
	key     string // of an attribute
	op      string
	value   string // a folded text, a pattern, a word, or the bytes of an id
	pattern pattern

	wordStart, wordEnd bool // the value is not found where it would begin or end within a word
}

// Check returns why a condition cannot be tested, in a sentence for people. It does not know whether the objects that it names exist.
func (c *Condition) Check() error {
	_, err := c.compile()
	return err
}

// Since returns the cluster version that is needed for the conditions. A node of an older one would ignore the rule.
func (r *Rule) Since() uint32 {
	since := uint32(4)
	for _, c := range slices.Concat(r.GetAll(), r.GetAny()) {
		f, _, _ := FieldOf(c.GetField())
		if since = max(since, Fields[f].Since); c.GetOp() == "not_contains" || c.GetOp() == "has_word" {
			since = max(since, 5)
		}
	}
	return since
}

// Refers returns the inbox, queue, label or agent that a condition names. It is zero for other conditions.
func (c *Condition) Refers() id.Ref {
	f, _, _ := FieldOf(c.Field)
	if kind := Fields[f].Refers; kind != 0 && c.Op != "present" {
		i, _ := id.Parse(kind, c.Value)
		return id.Ref{Kind: kind, ID: i}
	}
	return id.Ref{}
}

func (c *Condition) compile() (condition, error) {
	field, key, ok := FieldOf(c.GetField())
	if !ok {
		return condition{}, fmt.Errorf("there is no field %.60q", c.GetField())
	}
	out, info := condition{field: field, key: key, op: c.Op, value: c.Value}, &Fields[field]
	var err error
	switch {
	case !slices.Contains(info.Ops, c.Op):
		err = fmt.Errorf("the field %s has no operator %.60q, only %s", info.Name, c.Op, strings.Join(info.Ops, ", "))
	case !utf8.ValidString(c.Value) || utf8.RuneCountInString(c.Value) > maxValue:
		err = fmt.Errorf("a value has at most %d characters", maxValue)
	case c.Op == "present":
		if out.value = cmp.Or(c.Value, "true"); !slices.Contains(booleans, out.value) {
			err = errors.New("the value of present is true or false")
		}
	case spelling.Search(c.Value) == "":
		err = errors.New("the value is missing")
	case c.Op == "matches":
		out.value = c.Pattern()
		out.pattern, err = compilePattern(out.value)
	case info.Refers != 0:
		i, bad := id.Parse(info.Refers, c.Value)
		if out.value = string(i[:]); bad != nil {
			err = fmt.Errorf("the value of %s is an id that begins with %s_", info.Name, info.Refers.Prefix())
		}
	case info.Values != nil:
		if n, _ := strconv.Atoi(c.Value); field == Score && n >= 1 && n <= len(info.Values) {
			out.value = info.Values[n-1]
		}
		if !slices.Contains(info.Values, out.value) {
			err = fmt.Errorf("the value of %s is one of %s", info.Name, strings.Join(info.Values, ", "))
		}
	default:
		if out.value = field.fold(c.Value); field == Text { // the value may be copied from a message with its marks
			out.value = cmp.Or(field.fold(markup.Words(c.Value)), out.value)
		}
		out.wordStart = c.Op == "has_word" || strings.TrimLeftFunc(c.Value, unicode.IsSpace) != c.Value
		out.wordEnd = c.Op == "has_word" || strings.TrimRightFunc(c.Value, unicode.IsSpace) != c.Value
	}
	return out, err
}

// holds tests the condition. A field without a value is not equal to anything, and neither less nor more.
func (c *condition) holds(f *Facts) bool {
	switch c.op {
	case "present":
		return (c.folded(f) != "" || len(f.labels(c.field)) > 0) == (c.value == "true")
	case "is":
		return c.equals(f)
	case "is_not":
		return !c.equals(f)
	case "contains", "has_word":
		return c.foundIn(c.folded(f))
	case "not_contains":
		return !c.foundIn(c.folded(f))
	case "matches":
		return c.pattern.matches(c.text(f)) || c.field == Page && c.pattern.matches(shownAddress(c.text(f)))
	}
	order := c.compare(f)
	return c.text(f) != "" && (c.op == "less" && order < 0 || c.op == "more" && order > 0)
}

// foundIn reports whether a folded text contains the value.
func (c *condition) foundIn(text string) bool {
	inWord := func(at int) bool {
		left, _ := utf8.DecodeLastRuneInString(text[:at])
		right, _ := utf8.DecodeRuneInString(text[at:])
		return spelling.InWord(left, right)
	}
	for at := 0; at <= len(text); at++ {
		n := strings.Index(text[at:], c.value)
		if n < 0 {
			break
		}
		if at += n; !(c.wordStart && inWord(at)) && !(c.wordEnd && inWord(at+len(c.value))) {
			return true
		}
	}
	return false
}

func (c *condition) text(f *Facts) string {
	if c.field == Attribute {
		return f.Attributes[c.key]
	}
	return f.Values[c.field]
}

func (c *condition) folded(f *Facts) string {
	if c.field == Attribute {
		return Attribute.fold(f.Attributes[c.key])
	}
	if c.mayNameAddition() && f.Values[Addition] != "" {
		return Text.fold(f.Values[Text])
	}
	return f.fold(c.field)
}

// mayNameAddition reports whether the value begins like the label of an addition, such as [Order]. Before cluster version 5, that was
// how a rule asked for one.
func (c *condition) mayNameAddition() bool {
	return c.field == Text && c.op != "matches" && strings.HasPrefix(c.value, "[")
}

// fold returns the value of a field as it is compared.
func (f *Facts) fold(field Field) string {
	if !field.isText() {
		return f.Values[field]
	}
	if f.folded[field] == "" {
		text := f.Values[field]
		if field == Text && f.Message != nil {
			text = f.Message.OwnWords()
		}
		f.folded[field] = field.fold(text)
	}
	return f.folded[field]
}

func (c *condition) equals(f *Facts) bool {
	switch c.field {
	case Label, CustomerLabel:
		return slices.ContainsFunc(f.labels(c.field), func(l id.ID) bool { return string(l[:]) == c.value })
	case Addition:
		return slices.Contains(strings.Fields(f.Values[Addition]), c.value)
	case Language: // de stands for de-AT too
		rest, ok := strings.CutPrefix(c.folded(f), c.value)
		return ok && (rest == "" || rest[0] == '-')
	case Attribute:
		if slices.Contains(f.Numbers, c.key) {
			return c.compare(f) == 0
		}
		if c.value == "false" && c.text(f) == "" { // a checkbox that was never set is not checked
			return true
		}
	}
	return c.folded(f) == c.value
}

// compare orders the value of the field and that of the condition: words by their list, numbers by size, and texts and dates by their characters.
func (c *condition) compare(f *Facts) int {
	text := c.folded(f)
	if words := Fields[c.field].Values; words != nil {
		return cmp.Compare(slices.Index(words, text), slices.Index(words, c.value))
	}
	if a, ok := number(text); ok {
		if b, ok := number(c.value); ok {
			return cmp.Compare(a, b)
		}
	}
	return strings.Compare(text, c.value)
}

// number parses a number. Longer rows of digits, such as an order number, are texts, because a float64 would round them.
func number(text string) (float64, bool) {
	n, err := strconv.ParseFloat(text, 64)
	return n, err == nil && math.Abs(n) < 1<<53
}
