package articles

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/locale"
)

// Stop words say nothing about the subject of a text. In a small knowledge base they are as rare as any other word, so each question would
// find an article. The lists of bleve do not fit: the engine cannot import them, they lack greetings and many question words, and they
// have subjects such as "estado" and "down".

// greetings are left out in every language.
const greetings = `hi hii hello hey dear please pls plz thanks thank thx regards hallo moin bitte danke bonjour bonsoir salut merci svp hola gracias
	cześć witam proszę dziękuję ciao buongiorno grazie hoi bedankt olá obrigado obrigada hej merhaba привет здравствуйте пожалуйста спасибо
	مرحبا أهلا شكرا السلام عليكم 안녕하세요 감사합니다`

// ownScript are the stop words of languages that cannot be mistaken for one of stopLists, because they have another script.
const ownScript = `
	إلى التي الذي على كيف ماذا متى هذا هذه هل في من عن ما أن أنا أين لماذا مع أو هو هي لا لم يمكن يمكنني أريد لي
	а в вы где для и из к как когда ли мне могу мой моя можно на не но о по почему с у что это я
	です ます ません ください したい でしょうか について ですか ますか できます こんにちは ありがとうございます どう の を が
	的 了 吗 嗎 呢 我 你 您 是 我的 我想 我要 你好 您好 请问 請問 谢谢 謝謝 怎么 怎麼 如何 什么 什麼 可以
	ครับ ค่ะ คะ สวัสดี ขอบคุณ อย่างไร ไหม
	어떻게 언제 어디 되나요 싶어요 있나요 하나요`

// stopLists are the stop words of languages with Latin letters. They apply to texts in their language only, because a stop word of one
// language can be a subject in another: "hat", "die", "car", "son".
var stopLists = [...]struct{ language, words string }{
	{"en", `a about after afternoon also am an and any anything are aren as at be because been being but by can cannot could couldn d did didn do
		does doesn doing don evening for from get good got had has hasn have haven having he help her here him his how i if im in into is isn it its just
		know let like ll m may me might morning must my need no not of ok okay on or our re s she should sir so some something t tell than that the their
		them then there these they this those to too u us ve very want was wasn we were what whats when where which who why will with would yes you your`},
	{"de", `aber als am an auch auf aus bei bin bis da das dass dem den denn der des die dies diese dieser dieses doch du ein eine einem einen
		einer eines er es für gerne gibt guten habe haben hat ich ihnen ihr ihre ihrem ihren im in ist ja kann kein keine können man mein meine meinem
		meinen meiner mich mir mit möchte morgen muss nach nicht noch nur oder schon sein sich sie sind so tag um und uns vom von wann war warum was
		welche wenn wer werden wie will wir wird wo wurde zu zum zur`},
	{"fr", `a ai au aux avec avez c ce ces cet cette comment d dans de des du elle en est et faire il ils j je l la le les m ma mais me mes moi
		mon n ne nous on ou par pas peut peux plaît plus pour pourquoi puis qu quand que quel quelle quels qui s sa se ses si son sont suis sur un une
		veux vos votre voudrais vous y`},
	{"es", `a al buenas buenos como con cual cuando de del donde el en es esta este estoy favor ha hacer hay he la las le lo los más me mi mis
		necesito no o para pero por puede puedo que quiero se si son su sus tardes tengo tu un una uno y ya yo`},
	{"pl", `a aby ale by być chcę chciałabym chciałbym co czy dla dlaczego do dobry dzień gdzie i ja jak jaka jaki jakie jest jestem już kiedy
		lub ma mam mi mnie mogę moja moje mojego mojej mój można na nie o od oraz po przez są się tak ten to w z za że`},
	{"it", `a al alla che ci come con cosa da dei del della di dove e gli ho i il in l la le lo ma mi mia mio non o per perché posso quando se
		si sono su un una vorrei`},
	{"nl", `aan als bij dat de die dit een en er graag heb heeft het hoe ik in is je kan maar me met mijn naar niet of om op te u uw van voor
		waar waarom wanneer wat we wil zijn`},
	{"pt", `a ao as boa bom com como da das de do dos e em está eu favor meu minha na não no o onde os ou para por posso qual quando que quero
		se seu sua tem tenho um uma você`},
}

// languageSet has a bit for each of stopLists, and two for what is ignored in all languages.
type languageSet uint16

const (
	anyLanguage languageSet = 1 << (len(stopLists) + iota)
	greeting
)

// stopWords has the languages of each stop word. A phrase of a script without spaces stands for its pairs of characters.
var stopWords = func() map[string]languageSet {
	all := map[string]languageSet{}
	add := func(list string, set languageSet) {
		for entry := range strings.FieldsSeq(list) {
			terms := split(entry)
			for _, t := range terms {
				if t.kind != character || len(terms) == 1 {
					all[t.text] |= set
				}
			}
		}
	}
	add(greetings, greeting)
	add(ownScript, anyLanguage)
	for i, l := range stopLists {
		add(l.words, 1<<i)
	}
	return all
}()

// stopIn returns the languages in which a term says nothing. Of single characters only those of Chinese have a meaning.
func (t term) stopIn() languageSet {
	if r, _ := utf8.DecodeRuneInString(t.text); t.kind == signs || t.kind == character && !unicode.Is(unicode.Han, r) {
		return anyLanguage
	}
	return stopWords[t.text]
}

// ignores reports whether a text in one of the languages is ranked without a term that is a stop word in others.
func (set languageSet) ignores(stopIn languageSet) bool {
	return (set|anyLanguage|greeting)&stopIn != 0
}

// languageSetOf returns the set with the language of a tag. It is empty if there is no list for the language.
func languageSetOf(tag string) languageSet {
	base := locale.Base(tag)
	for i, l := range stopLists {
		if l.language == base {
			return 1 << i
		}
	}
	return 0
}

// detectWithin is the number of terms by which the language of a text is detected.
const detectWithin = 100

// detect returns the languages that have most stop words at the beginning of a text. A likely language has a lead of one and a half
// words, so that a single word does not overrule it.
func detect(text []term, likely languageSet) (found languageSet) {
	var votes [len(stopLists)]int
	vote := func(set languageSet, weight int) {
		for i := range votes {
			votes[i] += weight * int(set>>i&1)
		}
	}
	vote(likely, 3)
	for _, t := range text[:min(len(text), detectWithin)] {
		vote(stopWords[t.text], 2)
	}
	most := max(1, slices.Max(votes[:]))
	for i, n := range votes {
		if n == most {
			found |= 1 << i
		}
	}
	return found
}
