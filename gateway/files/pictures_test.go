package files

import (
	"strings"
	"testing"
)

const webpHeader = "RIFF\x40\x00\x00\x00WEBPVP8L\x05\x00\x00\x00\x2f"

func TestAWebPIsMeasured(t *testing.T) {
	if err := checkPicture([]byte(webpHeader + "\x02\x40\x00\x00")); err != nil {
		t.Errorf("3 by 2 pixels: %v", err)
	}
	for name, file := range map[string]string{
		"268 megapixels": webpHeader + "\xff\xff\xff\x0f",
		"damaged":        webpHeader,
	} {
		if checkPicture([]byte(file)) == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func TestAPictureOfUnknownSizeIsAPlainFile(t *testing.T) {
	is, err := typeOf(strings.NewReader(webpHeader), int64(len(webpHeader)))
	if err != nil || is.kind.String() != "application/octet-stream" {
		t.Errorf("%v, %v", is.kind, err)
	}
}

func TestOnlyMeasuredPicturesAreServedInline(t *testing.T) {
	for file, want := range map[string]string{
		webpHeader + "\x01\x00\x00\x00": "inline",
		webpHeader + "\xff\xff\xff\x0f": "attachment",
		webpHeader:                      "attachment",
	} {
		r := strings.NewReader(file)
		kind, err := servedKind(r)
		if err != nil || r.Len() != len(file) {
			t.Fatalf("%q: %v, with %d bytes to read", file, err, r.Len())
		}
		if got := Disposition(kind, strings.Repeat("0", 64)); !strings.HasPrefix(got, want) {
			t.Errorf("%q: got %s, want %s", file, got, want)
		}
	}
}
