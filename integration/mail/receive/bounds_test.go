package receive_test

import (
	"strings"
	"testing"

	"parley/integration/mail/receive"
)

const head = "From: a@example.org\nTo: help@example.com\n"

func TestHeadersStayInTheirPlace(t *testing.T) {
	m, err := receive.Parse([]byte("From: =?utf-8?Q?a=0D=0ABcc:_b@example.org?= <a@example.org>\nSubject: =?utf-8?Q?x=0D=0ABcc:_b@example.org?=\nTo: help@example.com\n" +
		"Content-Type: application/pdf; name=\"=?utf-8?Q?a=0D=0Ab.pdf?=\"\n\nx"))
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{m.Subject, m.From.Name, m.Files[0].Name} {
		if strings.ContainsAny(text, "\r\n") {
			t.Errorf("%q", text)
		}
	}
}

// The key recognises a message that arrives twice, on another way and with other headers of servers.
func TestKeyOfAMessage(t *testing.T) {
	key := func(text string) [32]byte {
		m, err := receive.Parse([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return m.Key
	}
	withID, without := "Message-ID: <1@example.org>\n"+head+"\nx", head+"\nx"
	if key(withID) != key("Received: by b\n"+withID) || key(without) != key("Received: by b\n"+without) {
		t.Error("the key of a message depends on its way")
	}
	if key(withID) == key(strings.Replace(withID, "1@", "2@", 1)) || key(without) == key(without+"y") ||
		key(withID) == key(strings.Replace(withID, "From: a", "From: b", 1)) {
		t.Error("other messages have the same key")
	}
}

func FuzzParse(f *testing.F) {
	for _, raw := range messages(f) {
		f.Add(raw)
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		m, err := receive.Parse(raw)
		if err != nil {
			return
		}
		texts := []string{m.Text, m.Quoted, m.Subject, m.From.Name}
		if original, comment := m.Forwarded(); original != nil {
			texts = append(texts, comment.Text, original.Text, original.Subject, original.From.Name)
		}
		for _, text := range texts {
			if strings.ContainsAny(text, "\x00\x01\r") || strings.ToValidUTF8(text, "") != text {
				t.Errorf("%q", text)
			}
		}
		for _, file := range m.Files {
			if file.Name == "" || strings.ContainsAny(file.Name, "/\\\n") {
				t.Errorf("file name %q", file.Name)
			}
		}
	})
}
