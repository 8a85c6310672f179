package htmlconv_test

import (
	"errors"
	"testing"

	"parley/internal/fuzztest"
	"parley/service/htmlconv"
)

func FuzzConvert(f *testing.F) {
	seeds := []string{
		`<title>a</title><style>.b{font-weight:700}</style><main><h1 id=c>d<br></h1><p class=b>e<sup>1`,
		`<p><b a b>c<i>d</b>:</i><p><a href=https://a.example>e<img src=//a.example/f alt=g></a><a href=#c>h`,
		`<ol start=9><li>a<ul><li><code>b</code></ul></ol><blockquote><pre>c</pre></blockquote><hr>`,
		`<p style="mso-list:l0 level2"><![if !supportLists]>1.<![endif]>a<video src=//a.example></video>`,
		`<table><tr><th colspan=2>a<tr><td rowspan=2>b|<td><ul><li>c</ul></table><svg><title>d</svg>`,
		`<ol type=i reversed><li value=4><s>a</s>b<sub>2</sub><li><font face=Symbol>m</font></ol>`,
	}
	limit := fuzztest.Limit{Fixed: 4 << 20, PerByte: 5000}
	fuzztest.Run(f, limit, seeds, func(t *testing.T, page string) {
		_, err := htmlconv.Convert(page, htmlconv.Options{Page: len(page)%2 == 0})
		if err != nil && !errors.Is(err, htmlconv.ErrTooLarge) {
			t.Error(err)
		}
	})
}

func FuzzConvertMarkdown(f *testing.F) {
	seeds := []string{
		"# a {#b}\n\n**c** ~~d~~ `e` [f [g]](https://a.example) ![h][i] <b>j</b>\n\n[i]: //a.example",
		"- [x] a\n  1. b\n- # [ ] c\n\n> d\n    -\n\n```\ne\n```",
		"a[^1]\n|b|c|\n|-|:-:|\n|`\\|`|d|\n---\n[^1]: e\n[^1]: [^2]: f\n[^g[h]: i",
	}
	limit := fuzztest.Limit{Fixed: 4 << 20, PerByte: 10_000}
	fuzztest.Run(f, limit, seeds, func(t *testing.T, source string) {
		_, err := htmlconv.ConvertMarkdown(source, htmlconv.Options{})
		if err != nil && !errors.Is(err, htmlconv.ErrTooLarge) {
			t.Error(err)
		}
	})
}
