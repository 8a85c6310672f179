package quotation_test

import (
	"regexp"
	"testing"

	"parley/engine/msg/conv"
	"parley/engine/redact"
	"parley/privacy/quotation"
)

var blocks = regexp.MustCompile(`▇([▇ \n]*▇)?`)

func TestOnlyWhatIsQuotedIsFound(t *testing.T) {
	var s quotation.Source
	s.AddText("Hello Ann,\n\nwe send the **boots** to Möwenweg 12 in Kiel on Monday.\n\nBest regards", true)
	s.AddText("请把靴子寄到海鸥路十二号", true)
	s.AddName("Ann Berg")
	s.AddName("ann@example.org")
	s.AddSubject("Delivery")
	const inText, collapsed = false, true
	for _, tt := range []struct {
		name       string
		collapsed  bool
		text, want string // each masked part is one #
	}{
		{"wrapped anew", collapsed,
			"Shop wrote:\n> Hello Ann,\n>\n> we send the *boots* to\n> Möwenweg 12 in Kiel on\n> Monday.",
			"Shop wrote:\n> #."},
		{"below a signature", collapsed,
			"Best regards\nFast Delivery Ltd\n\n> Hello Ann,", "Best regards\nFast Delivery Ltd\n\n> #,"},
		{"with headers", collapsed, "To: Ann Berg <ann@example.org>\nSubject: Re: Delivery", "To: #>\nSubject: Re: #"},
		{"with an answer inside", collapsed,
			"we send the boots to Möwenweg 12 THAT IS WRONG in Kiel on Monday.", "# THAT IS WRONG #."},
		{"between own lines", inText,
			"On Monday, Ann Berg <ann@example.org> wrote:\n> Möwenweg 12 in Kiel\nNo such house.",
			"On Monday, #> wrote:\n> #\nNo such house."},
		{"pasted", inText, "You said: we send the boots to Möwenweg 12 in Kiel on Monday. Why?", "You said: #. Why?"},
		{"without spaces", collapsed, "> 请把靴子寄到\n> 海鸥路十二号\n好的", "> #\n好的"},
		{"forwarded by Gmail", inText,
			"For Ann Berg.\n\n---------- Forwarded message ---------\nFrom: Ann Berg <ann@example.org>\n" +
				"Date: Sun\nSubject: Delivery\nTo: <help@shop.example>\n\nHello Ann,\n> Why?",
			"For Ann Berg.\n\n---------- Forwarded message ---------\nFrom: #>\n" +
				"Date: Sun\nSubject: #\nTo: <help@shop.example>\n\n#,\n> Why?"},
		{"forwarded by Thunderbird", inText,
			"-------- Forwarded Message --------\nSubject: \tDelivery\nDate: \tSun\nFrom: \tAnn Berg <ann@example.org>",
			"-------- Forwarded Message --------\nSubject: \t#\nDate: \tSun\nFrom: \t#>"},
		{"forwarded by Apple Mail", inText,
			"Begin forwarded message:\n\n> From: Ann Berg <ann@example.org>\n" +
				"> Subject: Delivery\n> Date: Sun\n\nBest regards",
			"Begin forwarded message:\n\n> From: #>\n> Subject: #\n> Date: Sun\n\nBest regards"},
		{"forwarded by Outlook, in German", inText,
			"Für Ann Berg:\n**Von:** Ann Berg\n**Gesendet:** Sonntag\n**Betreff:** Delivery",
			"Für Ann Berg:\n**Von:** #\n**Gesendet:** Sonntag\n**Betreff:** #"},
		{"a trip", inText, "From: Kiel\nTo: Ann Berg\nDate: Monday", "From: Kiel\nTo: Ann Berg\nDate: Monday"},
		{"own words about the same", inText,
			"We drive to Möwenweg 12 in Kiel for Ann Berg.\nBest regards",
			"We drive to Möwenweg 12 in Kiel for Ann Berg.\nBest regards"},
		{"another quotation", collapsed, "> We send the tent on Friday.", "> We send the tent on Friday."},
	} {
		p := &conv.Posted{Text: tt.text}
		if tt.collapsed {
			p = &conv.Posted{Quoted: tt.text}
		}
		got := tt.text
		for _, r := range s.Find(p) {
			got = redact.Range(got, int(r.Start), int(r.End))
		}
		got = blocks.ReplaceAllString(got, "#")
		if got != tt.want {
			t.Errorf("%s: %q, want %q", tt.name, got, tt.want)
		}
	}
}
