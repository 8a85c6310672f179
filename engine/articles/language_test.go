package articles_test

import (
	"strings"
	"testing"

	"parley/engine/event"
	"parley/engine/msg/art"
)

func TestListsAndSuggestionsChooseOneLanguage(t *testing.T) {
	for _, c := range []struct{ name, articles, inbox, reader, want string }{
		{"an underscore", "en fr", "", "fr_FR", "fr"},
		{"regions share articles", "de en-GB en-US", "", "en-AU", "en-GB | en-US"},
		{"scripts do not", "zh-CN zh-TW", "", "zh-HK", "zh-TW"},
		{"the reader's second language", "de en", "en", "nl,de;q=0.5", "de"},
		{"the inbox's language", "de en en-GB", "de", "nl-NL", "de"},
		{"the language of most articles", "de de-AT en", "fr", "nl-NL", "de | de-AT"},
		{"English among equals", "de en fr", "", "nl-NL", "en"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newStage()
			s.Env().Config.Inbox(shop).Language = c.inbox
			for tag := range strings.FieldsSeq(c.articles) {
				do(t, s, event.Agent(sofia), put(&art.Article{Title: tag, Text: "PayPal PayPal PayPal", Language: tag}))
			}
			listed := browse(t, s, &art.Find{Inbox: shop.Bytes(), OneLanguage: true, Language: c.reader})
			if titles(listed) != c.want {
				t.Errorf("listed: %q, want %q", titles(listed), c.want)
			}
			suggested := do(t, s, event.System, suggest("paypal", c.reader, shop))
			for _, f := range suggested.Found {
				if !strings.Contains(c.want, f.Article.Title) {
					t.Errorf("%s is suggested", f.Article.Title)
				}
			}
			if len(suggested.Found) != len(listed.Found) {
				t.Errorf("suggested: %q, want %q", titles(suggested), c.want)
			}
		})
	}
}

func TestOtherLanguagesAreTried(t *testing.T) {
	s := base(t)
	// The German article has "30", which is a weak match.
	found := browse(t, s, &art.Find{OneLanguage: true, Language: "de", Query: "paying invoice after 30 days"})
	invoice := found.Found[0].Article
	if invoice.Title != "Paying by invoice" {
		t.Errorf("searched: %q", titles(found))
	}
	question := suggest("Kauf auf Rechnung", "de", shop)
	question.GetSuggest().Similar = []*art.Similar{{Id: invoice.Id, Similarity: 0.7}}
	if got := titles(do(t, s, event.System, question)); got != invoice.Title {
		t.Errorf("suggested by meaning: %q", got)
	}
}

func TestArabicAffixes(t *testing.T) {
	s := baseWith(t,
		&art.Article{Title: "تغيير العنوان", Text: "افتح الحساب ثم اختر التعديل.", Language: "ar"},
		&art.Article{Title: "تتبع الشحنة", Text: "الرابط في الرسالة.", Language: "ar"},
		&art.Article{Title: "إلغاء الطلب", Text: "قبل الإرسال فقط.", Language: "ar"},
		&art.Article{Title: "طرق الدفع", Text: "البطاقة أو النقد.", Language: "ar"},
	)
	wantFirst(t, s, "أين شحنتي", "تتبع الشحنة")
	wantFirst(t, s, "دفع", "طرق الدفع")
	wantFirst(t, s, "طلبي", "إلغاء الطلب")
	wantFirst(t, s, "الإلغاء", "إلغاء الطلب")
	wantFirst(t, s, "عنواننا", "تغيير العنوان")
}
