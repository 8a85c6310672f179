package rules_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/engine/id"
	"parley/engine/rules"
)

var vip, sales = id.ID{1: 1}, id.ID{1: 2}

func condition(text string) *rules.Condition {
	parts := append(strings.SplitN(text, " ", 3), "")
	return &rules.Condition{Field: parts[0], Op: parts[1], Value: parts[2]}
}

func TestConditions(t *testing.T) {
	for text, want := range map[string]bool{
		"text contains RÜCKERSTATTUNG": true, "text contains ruckerstattung": true, "text contains refund": false,
		`text matches #\d{4}$`: true, "text matches rück": false, "text matches (?i)rück": true,
		"subject present": false, "subject present false": true, "subject is_not Boots": true,
		"language is de": true, "language is de-at": true, "language is d": false, "language is_not de": false,
		"priority more normal": true, "priority less high": false, "score less 3": false, "score is_not good": true,
		"label is " + id.Format(id.Label, vip): true, "label is_not " + id.Format(id.Label, vip): false, "label present": true,
		"queue is " + id.Format(id.Queue, sales): true, "agent present": false,
		"attribute.total more 9": true, "attribute.total is 10.50": true, "attribute.none less 9": false,
		"attribute.since less 2026-01-02": true, "attribute.tier is GOLD": true, "attribute.none is false": true,
		"attribute.order is 90071992547409930": false, "attribute.zip is 1234": false, "attribute.zip is 01234": true,
	} {
		facts := rules.Facts{Labels: []id.ID{vip}, Attributes: map[string]string{"total": "10.5", "since": "2025-12-31", "tier": "Gold", "order": "90071992547409931", "zip": "01234"}}
		facts.Numbers = []string{"total"}
		facts.Values[rules.Text], facts.Values[rules.Language] = "Meine Rückerstattung #4711", "de-AT"
		facts.Values[rules.Priority], facts.Values[rules.Queue] = "high", string(sales[:])
		if got := rules.Compile(&rules.Rule{All: []*rules.Condition{condition(text)}}).Matches(&facts, new(rules.Budget)); got != want {
			t.Errorf("%s: %v", text, got)
		}
	}
}

func TestTextsAsPeopleReadThem(t *testing.T) {
	const page = "https://xn--bcher-kva.example/r%C3%BCckgabe/my%20tent?next=%2Fsale"
	for _, tt := range []struct {
		condition, text string
		want            bool
	}{
		{"text contains cancel my order", "cancel  my\norder", true},
		{"text contains คืน", "มีคนอยู่ไหม", false},
		{"text contains คืน", "ขอคืนเงิน", true},
		{"text contains バグ", "ハグしたい", false},
		{"text contains ハ", "バグ", false},
		{"text contains 사기", "사길", false},
		{"text is 1", "١", true},
		{"text contains  vat ", "a private question", false},
		{"text contains  vat ", "VAT?", true},
		{"text contains  vat", "vats", true},
		{"text has_word vat", "private, but with VAT.", true},
		{"text has_word vat", "vats", false},
		{"text has_word überweisung", "Meine Überweisung fehlt", true},
		{"text has_word überweisung", "Banküberweisung", false},
		{"text has_word заказ", "заказы", false},
		{"text has_word कल", "कला", false},
		{"text has_word #12", "order#12.", true},
		{"text has_word 12", "123", false},
		{"text has_word 12", "订单12号", true},
		{"text has_word 退款", "我要退款了", true},
		{"email not_contains @partner.example", "eva@shop.example", true},
		{"email not_contains @partner.example", "eva@Partner.example", false},
		{"email not_contains @partner.example", "", true},
		{`text matches (?i)\büberweisung\b`, "Meine Überweisung fehlt", true},
		{`text matches (?i)\büberweisung\b`, "Banküberweisung", false},
		{`text matches \bмой\b.*\bзаказ\b`, "мой заказ", true},
		{`text matches \bcancel\w*\b`, "cancelación", true},
		{"subject matches /late parcel/i", "My Late parcel", true},
		{"subject matches /^late$/gm", "very\nlate", true},
		{"page matches /tents/", "https://shop.example/tents-sale", false},
		{"page matches /shoes/s", "https://shop.example/shoes/xl", false},
		{"page matches /TENTS/i", "https://shop.example/tents", true},
		{"page contains /rückgabe", page, true},
		{"page contains /r%c3%bcckgabe", page, true},
		{"page contains /r%C3%BCckgabe", "https://shop.example/rückgabe", true},
		{"page contains bücher.example/rückgabe/my tent", page, true},
		{"page contains /sale", page, false},
		{"page not_contains /rückgabe", page, false},
		{"page matches /rückgabe/", page, true},
		{"page matches /r%C3%BCckgabe/", page, true},
		{"page contains %ff", "https://shop.example/%FF%", true},
		{"language is pt_BR", "pt-BR", true},
		{"language is pt-BR", "pt_BR", true},
		{"language is pt_BR", "pt-PT", false},
		{"language is German", "de", true},
		{"language is deutsch", "de-AT", true},
		{"language is_not niemiecki", "de", false},
		{"language is Hebrew", "he", true},
		{"language is Japanese", "de", false},
	} {
		c := condition(tt.condition)
		field, _, _ := rules.FieldOf(c.Field)
		var facts rules.Facts
		facts.Values[field] = tt.text
		set := rules.NewSet(map[id.ID]*rules.Rule{vip: {On: rules.Trigger_STARTED, All: []*rules.Condition{c}}}, nil)
		if r, _ := set.Next(rules.Trigger_STARTED, &facts, new(rules.Budget), 0); (r != nil) != tt.want || set == nil {
			t.Errorf("%s in %q: %v, %v", tt.condition, tt.text, r != nil, c.Check())
		}
	}
}

// A letter outside ASCII has a pattern run by this package. On texts in ASCII the result is that of package regexp.
func TestWordBoundariesAgreeWithRegexp(t *testing.T) {
	part := rapid.SampledFrom([]string{"a", "b+", " ", ".", "(a|b )*", "[^a]?", `\b`, `\B`, "^", "$", "(?m)", "(?i)A", `\n`, "|", "(a*)*"})
	rapid.Check(t, func(t *rapid.T) {
		pattern := strings.Join(rapid.SliceOfN(part, 1, 6).Draw(t, "pattern"), "") + `|\bü`
		var facts rules.Facts
		facts.Values[rules.Text] = rapid.StringOfN(rapid.RuneFrom([]rune("ab \n")), 0, 6, -1).Draw(t, "text")
		got := rules.Compile(&rules.Rule{All: []*rules.Condition{{Field: "text", Op: "matches", Value: pattern}}}).Matches(&facts, new(rules.Budget))
		if got != regexp.MustCompile(pattern).MatchString(facts.Values[rules.Text]) {
			t.Fatal(got)
		}
	})
}

func TestMistakes(t *testing.T) {
	label, other := id.Format(id.Label, vip), id.Format(id.Label, sales)
	for want, all := range map[rules.MistakeKind][]string{
		rules.Impossible: {
			"language is Klingonisch", "language is jp", "language is deu", "language is_not de, en", "email is @big.example", "email is big.example",
			"email not_contains *@big.example", "email contains @a.example,@b.example", "page is /tents", "page contains /tents/*",
			"priority more urgent", "priority less low", "text matches a^b", "text matches a$b", `text matches [^\s\S]`, "status is open", "agent present", "score is bad",
		},
		rules.Contradiction: {
			"channel is web & channel is email", "text is a & text contains b", "language is de & language is en", "language is de-AT & language is_not de",
			"label is " + label + " & label is_not " + label, "email present false & email contains a", "text has_word refund & text not_contains fund",
			"priority is low & priority more normal",
		},
		rules.Slashes: {"text matches /refund/"},
		"": {
			"language is pt_BR", "language is German", "language is fil", "language is zh-Hant", "language present", "email is Eva@big.example", "email contains @big.example",
			"page is https://shop.example/", "page matches /tents/", "text matches /refund/i", `text matches (?m)a$\n^b`, "text matches (^|,)a($|,)", "status is_not bot", "agent present false",
			"language is de & language is de-AT", "language is de & language is_not de-AT", "label is " + label + " & label is " + other, "text contains a & text contains b",
			"text contains fund & text not_contains refund", "attribute.a is 1 & attribute.b is 2", "attribute.a is 10 & attribute.a more 9", "addition is form & addition is product",
		},
	} {
		for _, text := range all {
			r := &rules.Rule{On: rules.Trigger_STARTED}
			for one := range strings.SplitSeq(text, " & ") {
				r.All = append(r.All, condition(one))
			}
			if got := append(r.Mistakes(), rules.Mistake{}); got[0].Kind != want || rules.Compile(r) == nil {
				t.Errorf("%s: %v, want %q", text, got, want)
			}
		}
	}
}

func TestInvalidConditions(t *testing.T) {
	for text, want := range map[string]string{
		"colour is red":      `no field "colour"`,
		"attribute. present": "no field",
		"text less 3":        `no operator "less", only is, is_not, contains`,
		"text contains  ":    "value is missing",
		"text matches (a":    `error at "(a": missing closing )`,
		`text matches (?=a)`: "invalid or unsupported Perl syntax",
		"text matches " + strings.Repeat("a", 10_000): "at most 500 characters",
		"text matches (ab|c){1000}":                   "repeats too much",
		"status is done":                              "one of bot, new, open",
		"queue is Sales":                              "begins with que_",
		"email present maybe":                         "true or false",
	} {
		if err := condition(text).Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: %v, want %s", text, err, want)
		}
	}
}

// The filter only saves time: Next returns exactly the rules whose conditions hold, in their order.
func TestNextAgreesWithTestingEachRule(t *testing.T) {
	word := rapid.SampledFrom([]string{"refund", "REFUND", "fund", "ré", "Straße", "strasse", "ſtop", "stop", "\u212aey", "key", "a b", " ", "5", "5.0", "false", "de", "de-AT", "e\u0301", "x\u200by", "German", "**", "%C3%A9", "\n", "١٢٣", "주문"})
	text := rapid.Map(rapid.SliceOfN(word, 0, 3), func(words []string) string { return strings.Join(words, "") })
	pattern := rapid.Custom(func(t *rapid.T) string {
		form := rapid.SampledFrom([]string{"A", "(?i)A", "A|B", "(A)?B", "(A)+.*B", "^A$", "(A)*", "(?i)(A|B)s?"}).Draw(t, "form")
		return strings.NewReplacer("A", word.Draw(t, "a"), "B", word.Draw(t, "b")).Replace(form)
	})
	one := rapid.Custom(func(t *rapid.T) *rules.Condition {
		c := &rules.Condition{
			Field: rapid.SampledFrom([]string{"text", "text", "subject", "language", "page", "attribute.a", "label"}).Draw(t, "field"),
			Op:    rapid.SampledFrom([]string{"is", "is_not", "contains", "not_contains", "has_word", "matches"}).Draw(t, "op"), Value: word.Draw(t, "value"),
		}
		if c.Field == "label" {
			c.Value = id.Format(id.Label, vip)
		} else if c.Op == "matches" {
			c.Value = pattern.Draw(t, "pattern")
		}
		return c
	}).Filter(func(c *rules.Condition) bool { return c.Check() == nil })
	rapid.Check(t, func(t *rapid.T) {
		all := map[id.ID]*rules.Rule{}
		var want, got []id.ID
		facts := rules.Facts{Labels: []id.ID{vip}[:rapid.IntRange(0, 1).Draw(t, "labels")], Attributes: map[string]string{"a": text.Draw(t, "a")}}
		for _, f := range []rules.Field{rules.Text, rules.Subject, rules.Language, rules.Page} {
			facts.Values[f] = text.Draw(t, "text")
		}
		for n := range byte(30) {
			i := id.ID{1: n + 1}
			all[i] = &rules.Rule{Id: i.Bytes(), On: rules.Trigger_STARTED, All: rapid.SliceOfN(one, 0, 2).Draw(t, "all"), Any: rapid.SliceOfN(one, 0, 2).Draw(t, "any")}
			if rules.Compile(all[i]).Matches(&facts, new(rules.Budget)) {
				want = append(want, i)
			}
		}
		set := rules.NewSet(all, nil)
		for r, from := set.Next(rules.Trigger_STARTED, &facts, new(rules.Budget), 0); r != nil; r, from = set.Next(rules.Trigger_STARTED, &facts, new(rules.Budget), from) {
			got = append(got, r.ID)
		}
		if !slices.Equal(got, want) || rules.NewSet(all, set) != set {
			t.Fatalf("%v, want %v", got, want)
		}
	})
}
