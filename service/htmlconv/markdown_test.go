package htmlconv_test

import (
	"testing"

	"parley/service/htmlconv"
)

func TestCodeStaysInItsQuote(t *testing.T) {
	for _, source := range []string{
		"> ```sh\n> a\n> \n>   > b\n> ```",
		"1. a\n2. b\n   \n   > ```\n   > c\n   > d\n   > ```",
		"> a\n\n````\n```\nb\n```\n````",
	} {
		got, err := htmlconv.ConvertMarkdown(source, htmlconv.Options{})
		if err != nil || got.Text != source {
			t.Errorf("got %q, %v\nwant %q", got.Text, err, source)
		}
	}
}
