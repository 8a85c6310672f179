package articles_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/engine/event"
	"parley/engine/msg/art"
	"parley/engine/spelling"
	"parley/engine/stage"
)

func baseWith(t *testing.T, all ...*art.Article) *stage.Stage {
	s := base(t)
	for _, a := range all {
		do(t, s, event.Agent(sofia), put(a))
	}
	return s
}

// searches returns the titles that the widget, the model and the public page get in the inbox shop.
func searches(t *testing.T, s *stage.Stage, question string) (found [3]string) {
	t.Helper()
	broad, page := suggest(question, "", shop), find(question, nil, 200)
	broad.GetSuggest().Broad, page.GetFind().Inbox = true, shop.Bytes()
	for i, c := range []*art.Command{suggest(question, "", shop), broad, page} {
		found[i] = titles(do(t, s, event.System, c))
	}
	return found
}

// wantFirst checks the first result of all searches.
func wantFirst(t *testing.T, s *stage.Stage, question, want string) {
	t.Helper()
	for i, found := range searches(t, s, question) {
		if first, _, _ := strings.Cut(found, " | "); first != want {
			t.Errorf("%.60q, search %d: %q, want first %q", question, i, found, want)
		}
	}
}

func TestLanguages(t *testing.T) {
	s := baseWith(t,
		&art.Article{Title: "Rücksendeetikett drucken", Text: "Das Etikett hat einen Strichcode, den die Filiale scannt."},
		&art.Article{Title: "Sizes of each hat", Text: "Measure your head with a tape."},
		&art.Article{Title: "Zmiana adresu dostawy", Text: "Adres można zmienić przed wysyłką.", Language: "pl"},
		&art.Article{Title: "Délais de remboursement", Text: "Nous remboursons sous dix jours.", Language: "fr"},
		&art.Article{Title: "如何申请退款", Text: "请在订单页面点击退款按钮。", Language: "zh"},
		&art.Article{Title: "修改密码", Text: "请在账户页面修改。", Language: "zh"},
		&art.Article{Title: "パスワードの変更", Text: "アカウントの画面で変更できます。", Language: "ja"},
		&art.Article{Title: "การคืนสินค้า", Text: "ส่งสินค้าคืนได้ภายใน 30 วัน", Language: "th"},
		&art.Article{Title: "เปลี่ยนรหัสผ่าน", Text: "เปิดบัญชีและเลือกรหัสผ่านใหม่", Language: "th"},
		&art.Article{Title: "배송 조회", Text: "주문 내역에서 확인하세요.", Language: "ko"},
		&art.Article{Title: "إلغاء الطلب", Text: "يمكنك إلغاء الطلب قبل الشحن.", Language: "ar"},
		&art.Article{Title: "Отмена заказа", Text: "Заказ можно отменить до отправки.", Language: "ru"},
	)
	for question, want := range map[string]string{
		"Hallo, wo ist das Rucksendeetikett?": "Rücksendeetikett drucken",
		"Do you have a hat?":                  "Sizes of each hat",
		"Wer hat das?":                        "",
		"Jak zmienic adres?":                  "Zmiana adresu dostawy",
		"Bonjour, quand suis-je remboursé ?":  "Délais de remboursement",
		"你好，我想退款":                             "如何申请退款",
		"忘记密码了怎么办":                            "修改密码",
		"パスワードを忘れました":                         "パスワードの変更",
		"อยากคืนสินค้าครับ":                   "การคืนสินค้า",
		"ลืมรหัสผ่าน":                         "เปลี่ยนรหัสผ่าน",
		"배송은 언제 되나요":                          "배송 조회",
		"مرحبا، كيف يمكنني الغاء طلبي؟":       "إلغاء الطلب",
		"Как отменить заказ?":                 "Отмена заказа",
		"zebra":                               "",
		"What would you like me to do?":       "",
	} {
		wantFirst(t, s, question, want)
	}
}

func TestExactTitleComesFirst(t *testing.T) {
	s := base(t)
	all := []string{"How to", "Who are we?", "TV", "C#", "C++", "Thanks", "???", "Returns", "Returns and returns of returns", "の"}
	for _, title := range all {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: title, Text: "Read on."}))
		do(t, s, event.Agent(sofia), put(&art.Article{Title: "All about " + title, Text: strings.Repeat(title+" ", 20)}))
	}
	for _, title := range all {
		wantFirst(t, s, title, title)
	}
	wantFirst(t, s, "Hello, who are we", "Who are we?")
	wantFirst(t, s, "returns? Thanks!", "Returns")
}

func TestGreetingsAndPunctuationChangeNothing(t *testing.T) {
	s := base(t)
	for _, question := range []string{"I forgot my password", "label for the parcel", "Where is my order", "Paket zurückgeben"} {
		want := searches(t, s, question)
		for _, form := range []string{"%s?", "Hi, %s", "Hallo! %s", "%s, thanks 🙂"} {
			got := searches(t, s, fmt.Sprintf(form, question))
			// The page has fewer weak results if an article has every word.
			if got[0] == "" || got[0] != want[0] || got[1] != want[1] || !strings.HasPrefix(got[2], want[2]) {
				t.Errorf("%q as %q: %q, want %q", question, form, got, want)
			}
		}
	}
}

func TestLongArticlesAreSuggested(t *testing.T) {
	var filler strings.Builder
	for n := range 2200 {
		fmt.Fprintf(&filler, "%c%c%cx ", 'a'+n%26, 'a'+n/26%26, 'a'+n/676)
	}
	s := baseWith(t, &art.Article{Title: "Warranty", Text: filler.String() + "A cracked display is repaired for free. Send us a photo of the cracked display."})
	wantFirst(t, s, "How long is the warranty on my phone?", "Warranty")
	wantFirst(t, s, "My display is cracked", "Warranty")
	wantFirst(t, s, "I forgot my password", "Changing your password")

	for n := range 20 {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: fmt.Sprint("Manual ", n), Text: filler.String() + "See the warranty."}))
	}
	wantFirst(t, s, "How long is the warranty on my phone?", "Warranty")
}

func TestWeakMatches(t *testing.T) {
	s := base(t)
	for _, query := range []string{"data retention", "nothing like this", "clothing"} {
		if found := searches(t, s, query); found[0] != "" || found[2] != "" {
			t.Errorf("%q finds %q", query, found)
		}
	}
	wantFirst(t, s, "how do i retrun", "Returning an item")
	if found := searches(t, s, "Which record label has signed the band?"); found[0] != "" || found[2] == "" {
		t.Errorf("one shared word finds %q", found)
	}
}

func TestExampleQuestionsAreSearched(t *testing.T) {
	s := base(t)
	a := &art.Article{Title: "Refunds", Text: "They take five days."}
	a.Questions = []string{"When do I get my money?", "Order 48213977?", "Is 4711-0815 or 6532 9901 paid?"}
	refunds := do(t, s, event.Agent(sofia), put(a)).Id
	replace := put(&art.Article{Id: refunds, Title: "Refunds", Text: "They take six days."})
	do(t, s, event.Agent(sofia), replace)
	wantFirst(t, s, "Where is my money?", "Refunds")

	for _, part := range []string{"4821", "48213977", "0815", "6532", "hen"} {
		if found := searches(t, s, part)[2]; strings.Contains(found, "Refunds") {
			t.Errorf("%q reveals a part of a question", part)
		}
	}

	replace.GetPut().SetQuestions = true
	do(t, s, event.Agent(sofia), replace)
	wantFirst(t, s, "money", "")
}

func TestOneArticle(t *testing.T) {
	s := newStage()
	wantFirst(t, s, "refund", "")
	do(t, s, event.Agent(sofia), put(&art.Article{Title: "Refunds", Text: "They take five days."}))
	wantFirst(t, s, "When do I get my refund?", "Refunds")
	wantFirst(t, s, "Do you sell hats?", "")
}

func TestAWordOfTheOnlyTitleIsEnough(t *testing.T) {
	s := newStage()
	do(t, s, event.Agent(sofia), put(&art.Article{Title: "Returning an item", Text: "Send it back within 30 days."}))
	wantFirst(t, s, "I want to return my tent today", "Returning an item")
}

func TestModelGetsTenArticles(t *testing.T) {
	s := base(t)
	for n := range 12 {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: fmt.Sprint("Voucher ", n), Text: "Enter the code."}))
		do(t, s, event.Agent(sofia), put(&art.Article{Title: fmt.Sprint("Shop ", n), Text: "It opens at nine."}))
	}
	for i, want := range []int{3, 10, 12} {
		if found := searches(t, s, "vouchers")[i]; strings.Count(found, "Voucher") != want {
			t.Errorf("search %d: %s", i, found)
		}
	}
}

func TestASuggestionStandsOut(t *testing.T) {
	s := base(t)
	for topic := range strings.FieldsSeq("fees limits colours statements interest points delivery design") {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: "Platinum credit card " + topic, Text: "Read on."}))
	}
	wantFirst(t, s, "Which fees has the platinum credit card?", "Platinum credit card fees")
	found := searches(t, s, "platinum credit card stolen")
	if found[0] != "" || found[1] == "" || found[2] == "" {
		t.Errorf("got %q, want no suggestion, but results for the model and the search", found)
	}
}

// A program that deletes each result must not miss one, although each deletion changes the scores.
func TestPagingWhileDeleting(t *testing.T) {
	s := base(t)
	for n := range 7 {
		do(t, s, event.Agent(sofia), put(&art.Article{Title: fmt.Sprint("Old ", n), Text: strings.Repeat("voucher ", n+1)}))
	}
	var seen []string
	for after, more := []byte(nil), true; more; {
		page := do(t, s, event.Agent(sofia), find("voucher", after, 3))
		for _, f := range page.Found {
			do(t, s, event.Agent(sofia), remove(f.Article.Id))
			after = f.After
		}
		seen, more = append(seen, titles(page)), page.More
	}
	if got := strings.Join(seen, " | "); got != "Old 6 | Old 5 | Old 4 | Old 3 | Old 2 | Old 1 | Old 0" {
		t.Error(got)
	}
}

// text draws words that overlap in many ways.
func text(most int) *rapid.Generator[string] {
	words := strings.Fields("return returns returning parcel paket the die hat hi card cards E-4711 e4712 c++ ? € 返品 品を คืน Größe")
	return rapid.Map(rapid.SliceOfN(rapid.SampledFrom(words), 1, most), func(w []string) string { return strings.Join(w, " ") })
}

func drawArticle(r *rapid.T) *art.Article {
	return &art.Article{Title: text(3).Draw(r, "title"), Text: text(12).Draw(r, "text"), Language: rapid.SampledFrom([]string{"", "en", "de"}).Draw(r, "language")}
}

// Results depend on the articles that the reader may see, and neither on the others nor on what has been changed or removed.
func TestOtherArticlesChangeNothing(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		plain, crowded := newStage(), newStage()
		for range rapid.IntRange(1, 8).Draw(r, "articles") {
			a, other := drawArticle(r), drawArticle(r)
			do(t, plain, event.Agent(sofia), put(a))
			kind := rapid.SampledFrom([]string{"inbox", "internal", "draft", "removed", "replaced"}).Draw(r, "other")
			switch kind {
			case "inbox":
				other.Inbox = bank.Bytes()
			case "internal":
				other.Visibility = art.Visibility_INTERNAL
			case "draft":
				other.Visibility = art.Visibility_DRAFT
			}
			switch i := do(t, crowded, event.Agent(sofia), put(other)).Id; kind {
			case "removed":
				do(t, crowded, event.Agent(sofia), remove(i))
			case "replaced":
				a.Id = i
			}
			do(t, crowded, event.Agent(sofia), put(a))
		}
		question := text(4).Draw(r, "question")
		if got, want := searches(t, crowded, question), searches(t, plain, question); got != want {
			r.Errorf("%q, want %q", got, want)
		}
	})
}

// An article that contains each word of a query, even inside a word, is found, and pages of any size give the same list.
func TestFindHasAllLiteralMatches(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		s := newStage()
		for range rapid.IntRange(1, 8).Draw(r, "articles") {
			do(t, s, event.Agent(sofia), put(drawArticle(r)))
		}
		var words []string
		for w := range strings.FieldsSeq(strings.ReplaceAll(text(2).Draw(r, "words"), "คืน", "น")) {
			runes := []rune(w)
			from := rapid.IntRange(0, len(runes)-1).Draw(r, "from")
			words = append(words, spelling.Search(string(runes[from:rapid.IntRange(from+1, len(runes)).Draw(r, "to")])))
		}
		query := strings.Join(words, " ")
		var paged []string
		for after, more := []byte(nil), true; more; {
			page := do(t, s, event.Agent(ana), find(query, after, 2))
			for _, f := range page.Found {
				paged, after = append(paged, string(f.Article.Id)), f.After
			}
			more = page.More
		}
		if whole := do(t, s, event.Agent(ana), find(query, nil, 200)).Found; !slices.EqualFunc(whole, paged, func(f *art.Found, i string) bool { return string(f.Article.Id) == i }) {
			r.Errorf("%q: the pages differ from the list", query)
		}
		for _, f := range do(t, s, event.Agent(ana), find("", nil, 200)).Found {
			folded := spelling.Search(f.Article.Title + "\n" + f.Article.Text)
			if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(folded, w) }) && !slices.Contains(paged, string(f.Article.Id)) {
				r.Errorf("%q does not find %q", query, folded)
			}
		}
	})
}
