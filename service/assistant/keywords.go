package assistant

import (
	"slices"
	"strings"

	"parley/engine/articles"
)

// stopWords say nothing about the subject of a question. In a small knowledge base they are as rare as any other word, so that each question
// would find an article. The lists of bleve do not fit: they lack greetings and many question words, and together they have subjects such as
// "estado", "hat" and "down".
var stopWords = articles.Words(`
	about and any are been but can could did does for from get had has have hello how into its just need not our please should than thank thanks that the
	their them then there they this want was were what when where which who why will with would you your
	aber als auch auf aus bei bitte danke das dass dem den der des die ein eine einem einen einer für habe haben hallo ich ihr ihre ist kann können
	mein meine meinen mich mir mit nicht noch oder sich sie sind und von wann warum was wenn werden wie wir wird zum zur
	avec bonjour ces cette comment dans des elle est les mais merci mes mon nous par pas peut peux plus pour que quel quelle qui sont sur une vos votre vous
	como con cuando del donde esta este gracias hay hola las los más mis para pero por puedo que sus tengo una uno
	ale czy dla dziękuję gdzie jak jest kiedy mam mogę moja moje mój nie oraz proszę przez się tak
	إلى التي الذي على كيف ماذا متى مرحبا هذا هذه`)

// keywords returns a text without its stop words.
func keywords(text string) string {
	return strings.Join(slices.DeleteFunc(articles.Words(text), func(w string) bool { return slices.Contains(stopWords, w) }), " ")
}
