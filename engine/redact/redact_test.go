package redact_test

import (
	"cmp"
	"fmt"
	"math/big"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"pgregory.net/rapid"

	"parley/engine/redact"
)

var (
	cards = redact.New([]string{redact.Card}, nil)
	both  = redact.New([]string{redact.Card, redact.IBAN}, nil)
)

func TestMask(t *testing.T) {
	custom := redact.New(nil, []string{`\d{6}`, `(?i)cvv:? *(?P<mask>\d{3})`, `一号\pL+`})
	for _, tt := range []struct {
		name       string
		mask       func(string) string
		text, want string // # stands for a block; empty = unchanged
	}{
		{"expiry date behind it", both.Mask, "4111 1111 1111 1111 12/28", "#### #### #### 1111 12/28"},
		{"a month that passes as its end", both.Mask, "4242 4242 4242 4242 12/28 123", "#### #### #### 4242 12/28 123"},
		{"the same beside a word", both.Mask, "Visa 4242 4242 4242 4242 12/28 123", "Visa #### #### #### 4242 12/28 123"},
		{"expiry date of four digits", both.Mask, "4111 1111 1111 1111 1228", "#### #### #### 1111 1228"},
		{"expiry date before it", both.Mask, "12/2028 4111 1111 1111 1111", "12/2028 #### #### #### 1111"},
		{"two cards in fours", both.Mask, "4111 1111 1111 1111 5555 5555 5555 4444", "#### #### #### 1111 #### #### #### 4444"},
		{"unusual groups", both.Mask, "41111111 11111111", ""},
		{"word before them", both.Mask, "My card no. is 41111111 11111111", "My card no. is ######## ####1111"},
		{"word after them", both.Mask, "4111/1111/1111/1111 ist meine Kreditkarte", "####/####/####/1111 ist meine Kreditkarte"},
		{"word without spaces", both.Mask, "我的卡号是41111111 11111111", "我的卡号是######## ####1111"},
		{"word with a suffix", both.Mask, "رقم بطاقتي هو 41111111 11111111", "رقم بطاقتي هو ######## ####1111"},
		{"part of another word", both.Mask, "Discard cardigans 41111111 11111111", ""},
		{"word in another sentence", both.Mask, "My card failed. Orders 45203880, 45112754. The card is new", ""},
		{"order numbers", both.Mask, "Orders 45203880, 45112754", ""},
		{"order number and date", both.Mask, "Order 45842100 12.11.2026", ""},
		{"phone numbers", both.Mask, "Call 415-555-0147 / 628-555-0137", ""},
		{"order of a marketplace", both.Mask, "Order 406-3889445-9411007", ""},
		{"parcel number", both.Mask, "Parcel 9400 1615 3877 6585 4518 35", ""},
		{"French company number", both.Mask, "SIRET 381 925 186 00078", ""},
		{"coordinates", both.Mask, "Leave it at 48.09913311568249, 11.17607996577931", ""},
		{"like an IBAN of Iceland", cards.Mask, "is 4111 1111 1111 1111 exp 10/28 cvv 123", "is #### #### #### 1111 exp 10/28 cvv 123"},
		{"like an IBAN of Norway", cards.Mask, "card no 4111 1111 1116 7006", "card no #### #### #### 7006"},
		{"two cards", both.Mask, "5555555555554444 3782-822463-10005", "############4444 ####-######-#0005"},
		{"between letters", both.Mask, "卡号4111111111111111谢谢", "卡号############1111谢谢"},
		{"Chinese numerals", both.Mask, "四二四二四二四二四二四二四二四二", "############四二四二"},
		{"mathematical digits", both.Mask, "𝟒𝟘𝟣𝟮 𝟾𝟾𝟾𝟾 𝟾𝟾𝟾𝟾 𝟷𝟾𝟾𝟷", "#### #### #### 𝟷𝟾𝟾𝟷"},
		{"wrapped in the middle", both.Mask, "Use 4111 1111\n1111 1111 please", "Use #### ####\n#### 1111 please"},
		{"a column of phone numbers", both.Mask, "4111 1111\n1111 1111\n4123 4567", ""},
		{"mixed separators", both.Mask, "4111-1111.1111\n1111", "####-####.####\n1111"},
		{"invalid UTF-8 stays invalid", both.Mask, "\xff4111111111111111", "\xff############1111"},
		{"UUID", both.Mask, "47223179-9330-4259-b66c-f2db26efb20c", ""},
		{"behind a UUID", both.Mask, "47223179-9330-4259-b66c-f2db26efb20c 4111111111111111", "47223179-9330-4259-b66c-f2db26efb20c ############1111"},
		{"fraction", both.Mask, "-0.5309136012499991%", ""},
		{"behind a full stop", both.Mask, "I paid 10.4111111111111111", "I paid 10.############1111"},
		{"timestamp", both.Mask, "1647725122227", ""},
		{"phone number", both.Mask, "&#43;1 936 321 1111", ""},
		{"IMEI", both.Mask, "490154203237518", ""},
		{"article number", both.Mask, "4222222222222", ""},
		{"part of a longer number", both.Mask, "0041111111111111110000", ""},
		{"prices", both.Mask, "By card: 42.42, 42.42, 42.42, 42.42", ""},
		{"IBAN", both.Mask, "DE89 3704 0044 0532 0130 00 thanks", "#### #### #### #### ##30 00 thanks"},
		{"IBAN in lower case", both.Mask, "ibangb82west12345698765432", "iban##################5432"},
		{"IBAN that is not asked for", cards.Mask, "DE89 3704 0044 0532 0130 00", ""},
		{"nothing is asked for", redact.New(nil, nil).MaskDraft, "4111111111111111", ""},
		{"pattern in any script", custom.Mask, "é ١٢٣٤٥٦ 123456 12345", "é ###### ###### 12345"},
		{"pattern with a group", custom.Mask, "CVV: 123", "CVV: ###"},
		{"pattern with a numeral", custom.Mask, "一号楼", "###"},
		{"mention", custom.Mask, "@agt_0123456789abcdef0123456789abcdef", ""},
		{"draft of a card", both.MaskDraft, "size 42, card 4111 1", "size 42, card #### #"},
		{"draft of an IBAN", both.MaskDraft, "GB82 WEST 12", "#### #### ##"},
		{"draft of a sentence", both.MaskDraft, "at 10 in the morning", ""},
		{"prefix", both.MaskPrefix, "Order 123456 and card 4111 1111 ", "Order 123456 and card "},
	} {
		t.Run(tt.name, func(t *testing.T) {
			want := cmp.Or(strings.ReplaceAll(tt.want, "#", string(redact.Block)), tt.text)
			if got := tt.mask(tt.text); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestValidPattern(t *testing.T) {
	for pattern, want := range map[string]bool{`\b\d{3}-\d\d\b`: true, ``: false, `\d*`: false, `(`: false, `a(?=b)`: false, `\d{1000}`: false} {
		if redact.ValidPattern(pattern) != want {
			t.Errorf("%q: want %v", pattern, want)
		}
	}
}

// card draws a card number. offset is added to its check digit.
func card(t *rapid.T, offset int) string {
	s, sum := rapid.StringMatching(`4\d{14}|4\d{16,17}|3095\d{9}|38\d{16}|81\d{13,16}|1946\d{11}|5[1-5]\d{13}|3[47]\d{12}|36\d{11}|62\d{13,16}`).Draw(t, "card"), 0
	for i := range s {
		sum += strings.IndexByte([]string{"0516273849", "0123456789"}[i%2], s[len(s)-1-i])
	}
	return s + strconv.Itoa((1000-sum+offset)%10)
}

// written groups a number at random, and writes its digits in any script.
func written(t *rapid.T, number string) string {
	zero := rapid.SampledFrom([]rune("0٠۰०০๐０𝟎𝟘")).Draw(t, "script")
	separator := rapid.SampledFrom([]string{" ", "-", ".", " – ", "\u00a0", "\u200b", "\r\n", "/", ", ", "** **", "ー"}).Draw(t, "separator")
	var out strings.Builder
	for _, r := range number {
		if out.WriteRune(zero + r - '0'); rapid.Bool().Draw(t, "group") {
			out.WriteString(separator)
		}
	}
	return out.String()
}

func digits(s string) (n int) {
	for _, r := range s {
		if unicode.IsDigit(r) {
			n++
		}
	}
	return n
}

func TestACardInAnyGroupsIsMaskedBesideAWord(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		around := rapid.StringMatching(`[xé号 0-9/]{0,12}`)
		before, number, after := around.Draw(t, "before")+" card ", written(t, card(t, 0)), " "+around.Draw(t, "after")
		if alone := number + after; both.Mask(alone) != alone {
			t.Skip("the number, or a part of it, is in the usual groups")
		}
		got := []rune(both.Mask(before + number + after))
		if len(got) != utf8.RuneCountInString(before+number+after) || digits(string(got[utf8.RuneCountInString(before):][:utf8.RuneCountInString(number)])) > 4 {
			t.Fatalf("%q", string(got))
		}
		if again := both.Mask(string(got)); digits(before+after) == 0 && again != string(got) {
			t.Fatalf("%q becomes %q", string(got), again)
		}
		for i := range number + " " {
			if draft := both.MaskDraft(number[:i]); digits(draft) > 4 {
				t.Fatalf("while it is typed: %q", draft)
			}
		}
	})
}

// layout replaces each # of a format by the next digit.
func layout(format, digits string) string {
	for _, d := range digits {
		format = strings.Replace(format, "#", string(d), 1)
	}
	return format
}

func TestACardInTheUsualGroupsKeepsItsLastFourDigits(t *testing.T) {
	printed := map[int][]string{14: {"#### ###### ####"}, 15: {"#### ###### #####"}, 19: {"###### #############"}}
	rapid.Check(t, func(t *rapid.T) {
		number := card(t, 0)
		n := len(number)
		formats := append(printed[n], strings.Repeat("#", n))
		if n <= 16 || cards.Mask(number[:16]) == number[:16] { // otherwise the fifth group counts as a security code
			formats = append(formats, "#### #### #### #### ###"[:n+(n-1)/4])
		}
		separator := rapid.SampledFrom([]string{" ", "  ", "-", ".", " – ", "\u00a0", "\u200b", "** **", "ー"}).Draw(t, "separator")
		format := rapid.SampledFrom([]string{"", "Use ", "Visa ", "12/28 ", "Order 45203880, "}).Draw(t, "before") +
			strings.ReplaceAll(rapid.SampledFrom(formats).Draw(t, "format"), " ", separator) +
			rapid.StringMatching(`( 0[1-9]/[23]\d)?( \d{3})?`).Draw(t, "after")
		if got, want := cards.Mask(layout(format, number)), layout(format, strings.Repeat("▇", n-4)+number[n-4:]); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
	})
}

// All numbers begin as cards do, which is the worst case. Four groups of four digits with only spaces between them cannot be told from a card.
func TestListsOfShortNumbersStay(t *testing.T) {
	formats := []string{
		"###-###-####", "(###) ###-####", "+## ### #######", "## ## ## ## ##", "### ### ###", "#### ####", "####-####", "#### ######",
		"#### #### ####", "### #### ####", "#### ### ###", "##.##.####", "###.##",
	}
	for n := 1; n < 13; n++ {
		formats = append(formats, strings.Repeat("#", n))
	}
	separators := []string{" ", ", ", ",", "; ", " / ", "\n", "\n- "}
	const lists = 100_000
	random, touched, total := rand.New(rand.NewPCG(1, 2)), map[string]int{}, 0
	for range lists {
		format, separator := formats[random.IntN(len(formats))], separators[random.IntN(len(separators))]
		numbers := make([]string, 2+random.IntN(7))
		for i := range numbers {
			numbers[i] = layout(format, strconv.FormatInt(3e11+random.Int64N(4e11), 10))
		}
		if list := "Orders " + strings.Join(numbers, separator); cards.Mask(list) != list {
			touched[strconv.Quote(format+separator)]++
			total++
		}
	}
	t.Logf("%d of %d lists were touched: %v", total, lists, touched)
	if total*1000 >= lists {
		t.Error("that is 0.1 % or more")
	}
}

func TestANumberWithAWrongCheckDigitStays(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		if text := "Order " + card(t, rapid.IntRange(1, 9).Draw(t, "offset")); both.Mask(text) != text {
			t.Fatal(both.Mask(text))
		}
	})
}

func TestOnlyAValidIBANIsMasked(t *testing.T) {
	ibans := redact.New([]string{redact.IBAN}, nil)
	rapid.Check(t, func(t *rapid.T) {
		account := rapid.StringMatching(`\d{18}`).Draw(t, "account")
		n, _ := new(big.Int).SetString(account+"131400", 10)
		check := 98 - n.Mod(n, big.NewInt(97)).Int64()
		valid, wrong := fmt.Sprintf("DE%02d %s", check, written(t, account)), fmt.Sprintf("DE%02d %s", check+1, account)
		if digits(ibans.Mask(valid)) != 4 || ibans.Mask(wrong) != wrong || cards.Mask(valid) != valid {
			t.Fatal(ibans.Mask(valid), ibans.Mask(wrong), cards.Mask(valid))
		}
	})
}

// BenchmarkLongNumber measures the most expensive messages that a customer can send.
func BenchmarkLongNumber(b *testing.B) {
	for _, unit := range []string{"4", "4 ", "6 2 8 ", "4,2.", "𝟿", "𝟺 𝟸 ", "四", "DE44 "} {
		b.Run(unit, func(b *testing.B) {
			text := strings.Repeat(unit, 10_000/utf8.RuneCountInString(unit))
			for b.Loop() {
				both.Mask(text)
			}
		})
	}
}
