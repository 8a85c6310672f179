package send

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/emersion/go-smtp"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/receive"
	"parley/service/backend"
	"parley/service/filelink"
)

// withFiles is a backend that has every file. The contents are short, whatever size a message names.
type withFiles struct{ Backend }

func (withFiles) Files() actors.Files { return shortFiles{} }

type shortFiles struct{ actors.Files }

func (shortFiles) Open(id.ID, [32]byte) (io.ReadSeekCloser, int64, error) {
	return struct {
		io.ReadSeeker
		io.Closer
	}{strings.NewReader("x"), io.NopCloser(nil)}, 1, nil
}

func refusalCode(err error) entity.Code {
	if refusal, ok := errors.AsType[*entity.Refusal](err); ok {
		return refusal.Code
	}
	return ""
}

// withMegabytes returns a message with files of these sizes. They are named a, b, c and so on.
func withMegabytes(p *conv.Posted, sizes ...int64) *conv.Posted {
	for n, size := range sizes {
		hash := [32]byte{byte(n)}
		file := &conv.Attachment{Hash: hash[:], Name: string(rune('a' + n)), Size: size << 20}
		p.Attachments = append(p.Attachments, file)
	}
	return p
}

var linkToken = regexp.MustCompile(`https://chat\.example/files/([a-z0-9]+)`)

// filesOfLastMail returns the names of the attached files, and those of the files to which the links lead.
func filesOfLastMail(t *testing.T, l *postedLog) (attached, linked string) {
	t.Helper()
	sent := l.server.mails()
	m, err := receive.Parse([]byte(sent[len(sent)-1]))
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range m.Files {
		attached += f.Name
	}
	for _, found := range linkToken.FindAllStringSubmatch(m.Text+m.Quoted, -1) {
		link, signed := filelink.Parse(found[1], backend.ValidSecretKeys(l, now))
		if !signed || link.Conversation != talk {
			t.Fatalf("%s is no link of the conversation", found[0])
		}
		files := l.messages[link.Seq-1].Attachments
		linked += files[slices.IndexFunc(files, link.Names)].Name
	}
	return attached, linked
}

func TestEachFileIsAttachedOrLinkedOrTheEmailFails(t *testing.T) {
	tooLarge := &smtp.SMTPError{Code: 552, EnhancedCode: smtp.EnhancedCode{5, 3, 4}, Message: "message file too big"}
	forbidden := &smtp.SMTPError{Code: 552, EnhancedCode: smtp.EnhancedCode{5, 7, 0}, Message: "a security issue"}
	for _, kind := range []string{"reply", "unread", "side"} {
		for _, tt := range []struct {
			name             string
			sizes            []int64
			noURL            bool
			answer           error // of the server to an e-mail with an attachment
			attached, linked string
			refusal          entity.Code
		}{
			{name: "files that fit", sizes: []int64{4, 6}, attached: "ab"},
			{name: "files that fit, without a URL", sizes: []int64{4, 6}, noURL: true, attached: "ab"},
			{name: "a large file", sizes: []int64{11, 1}, attached: "b", linked: "a"},
			{name: "three photos", sizes: []int64{4, 4, 4}, attached: "ab", linked: "c"},
			{name: "three photos without a URL", sizes: []int64{4, 4, 4}, noURL: true, refusal: conversation.MailNoURL},
			{name: "a lower limit", sizes: []int64{4, 4, 4}, answer: tooLarge, linked: "abc"},
			{name: "a lower limit, without a URL", sizes: []int64{9}, noURL: true, answer: tooLarge,
				refusal: conversation.MailRejected},
			{name: "a forbidden file", sizes: []int64{1}, answer: forbidden, refusal: conversation.MailRejected},
		} {
			t.Run(kind+"/"+tt.name, func(t *testing.T) {
				p := &conv.Posted{Text: "Here you are."}
				request := &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 2}
				if kind == "side" {
					p, request = question("a@carrier.example"), sideRequest(2)
				}
				s, l := senderOf(t, withMegabytes(&conv.Posted{}, 11), withMegabytes(p, tt.sizes...))
				s.Backend = withFiles{l}
				l.server.fail = func(step, _ string) error {
					if step == "data" && strings.Contains(l.server.got[len(l.server.got)-1], "Disposition: attachment") {
						return tt.answer
					}
					return nil
				}
				if kind == "unread" {
					l.view.Kind = conv.Kind_KIND_LIVE
				}
				if tt.noURL {
					s.ChatURL = ""
				}
				_, err := send(s, request)
				if refusalCode(err) != tt.refusal || err != nil && tt.refusal == "" {
					t.Fatalf("%v, want %q", err, tt.refusal)
				}
				if err != nil {
					return
				}
				attached, linked := filesOfLastMail(t, l)
				if attached != tt.attached || linked != tt.linked {
					t.Errorf("attached %q and linked %q, want %q and %q", attached, linked, tt.attached, tt.linked)
				}
			})
		}
	}
}

func TestWithoutLinksAnEmailEndsBeforeTheReplyThatDoesNotFit(t *testing.T) {
	s, l := senderOf(t, &conv.Posted{Text: "Hello"}, withMegabytes(&conv.Posted{}, 6), withMegabytes(&conv.Posted{}, 6))
	s.Backend, s.ChatURL, l.view.Deleted = withFiles{l}, "", nil
	sent, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 3})
	if err != nil || sent.Upto != 2 {
		t.Errorf("%v, %v", sent, err)
	}
}

func TestATranscriptLinksFilesButNotThoseOfTheVisitorWhoAsks(t *testing.T) {
	s, l := senderOf(t, withMegabytes(&conv.Posted{}, 1), withMegabytes(&conv.Posted{}, 1, 11))
	for byCustomer, want := range map[bool]string{false: "aab", true: "ab"} {
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 2, ByCustomer: byCustomer}); err != nil {
			t.Fatal(err)
		}
		if attached, linked := filesOfLastMail(t, l); attached != "" || linked != want {
			t.Errorf("by the customer %v: attached %q and linked %q, want %q", byCustomer, attached, linked, want)
		}
	}
}
