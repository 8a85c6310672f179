package intake_test

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"testing"

	"parley/engine/msg/conv"
)

func TestWhatIsLeftOutIsNamed(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		huge := "\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR\x00\x0f\x00\x00\x00\x0f\x00\x00\x08\x02\x00\x00\x00"
		huge += string(binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE([]byte(huge[12:]))))
		r.take(r.mail(ann, "help@shop.example", "--b\n\nLook\n--b\nContent-Type: image/png\nContent-Transfer-Encoding: base64\nContent-Disposition: attachment; filename=huge.png\n\n"+
			base64.StdEncoding.EncodeToString([]byte(huge))+"\n--b--\n", "Content-Type: multipart/mixed; boundary=b"), "")
		if m := r.messages(r.count(ann, 1)[0]); len(m) != 2 || !strings.Contains(m[1].Text, "huge.png") {
			t.Errorf("%v", m)
		}
	})
}

func TestFilesAndLongTexts(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		body := "--b\n\n" + strings.Repeat("word ", 3000) + "\n"
		for i := range 12 {
			body += fmt.Sprintf("--b\nContent-Type: application/pdf\nContent-Disposition: attachment; filename=%d.pdf\n\n%%PDF-1.4 %d\n", i, i)
		}
		raw := r.mail(ann, "help@shop.example", body+"--b--\n", "Content-Type: multipart/mixed; boundary=b")
		r.take(raw, "")
		r.take(raw, "")
		m := r.messages(r.count(ann, 1)[0])
		if len(m) != 3 || len(m[1].Attachments) != 10 || len(m[2].Attachments) != 3 || m[1].Attachments[0].Name != "message.txt" || m[2].Attachments[2].Name != "11.pdf" {
			t.Errorf("%.2000v", m)
		}
	})
}

// The limit of the node applies to e-mails, and a longer one still arrives: as a file, or in several messages if the file is refused.
func TestTheTextLimitOfTheNode(t *testing.T) {
	for _, tt := range []struct {
		name          string
		limit, length int
		upload        int64
		want          string // lengths of the texts, kinds of the additions, and names of the files
	}{
		{"lower", 500, 1200, 25 << 20, "500 0 message.txt"},
		{"higher than a conversation allows", 100_000, 12_000, 25 << 20, "10000 0 message.txt"},
		{"the file is too large", 500, 1200, 1 << 10, "500 500 200 63 system"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				r.Service.TextLimit, r.store.Bytes = tt.limit, tt.upload
				r.take(r.mail(ann, "help@shop.example", strings.Repeat("a", tt.length)), "")
				var got []string
				c := r.count(ann, 1)[0]
				for _, m := range r.messages(c) {
					got = append(got, strconv.Itoa(len(m.Text)))
					for _, a := range m.Additions {
						got = append(got, a.Kind.Name())
					}
					for _, a := range m.Attachments {
						got = append(got, a.Name)
					}
				}
				if strings.Join(got, " ") != tt.want || c.Channel != conv.Channel_EMAIL {
					t.Errorf("got %v by %v, want %s", got, c.Channel, tt.want)
				}
			})
		})
	}
}
