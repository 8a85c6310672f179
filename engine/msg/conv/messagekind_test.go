package conv_test

import (
	"testing"

	"parley/engine/msg/conv"
)

func TestEveryKindOfMessageHasAnExampleAndARow(t *testing.T) {
	inCopy := &conv.MailPeople{InCopy: true}
	examples := map[conv.MessageKind]*conv.Posted{
		conv.PublicMessage:    {Via: "email", People: inCopy, MergedFrom: &conv.MergedFrom{Kept: true}},
		conv.Notice:           {Notice: true},
		conv.RatingQuestion:   {AsksRating: true},
		conv.VerificationText: {Verification: &conv.VerificationStep{}},
		conv.ColleagueNote:    {Note: true},
		conv.Whisper:          {Note: true, To: []byte{1}},
		conv.ForwardNote:      {Note: true, Via: "email"},
		conv.CopyNote:         {Note: true, Via: "email", People: inCopy},
		conv.SideMessage:      {Note: true, Via: "email", Side: &conv.Side{}},
		conv.ToolNote:         {Note: true, Tool: &conv.ToolStep{}},
		conv.VerificationNote: {Note: true, Verification: &conv.VerificationStep{}},
		conv.RelayedNote:      {Note: true, People: inCopy, MergedFrom: &conv.MergedFrom{}},
		conv.Reference:        {Note: true, Via: "email", MergedFrom: &conv.MergedFrom{Seq: 7}},
	}
	for kind := range conv.MessageKinds {
		example := examples[kind]
		if example == nil || example.Kind() != kind {
			t.Errorf("the example of kind %d is %v", kind, example)
		}
		if !kind.Permits(^conv.Use(0)) {
			t.Errorf("kind %d has no row", kind)
		}
		if kind.Permits(conv.Mentioning) != (kind == conv.ColleagueNote) {
			t.Errorf("kind %d: only a colleague's note gives access by a mention", kind)
		}
	}
}
