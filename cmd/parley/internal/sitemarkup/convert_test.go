package sitemarkup_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"parley/cmd/parley/internal/sitemarkup"
	"parley/service/htmlconv"
)

var files = map[string]string{"./_part.mdx": "- a\n- b <!-- c -->", "loop.md": `--8<-- "loop.md"`}

var titles = map[string]string{"b.md": "Title of B"}

func options(name string) sitemarkup.Options {
	return sitemarkup.Options{
		MDX:  strings.HasPrefix(name, "MDX"),
		Hugo: strings.HasPrefix(name, "Hugo"),
		Include: func(name string) (string, bool) {
			text, ok := files[name]
			return text, ok
		},
		Title:     func(href string) string { return titles[href] },
		Parameter: func(name string) string { return map[string]string{"days": "30"}[name] },
	}
}

// convert returns the article for a page, and the marks that are not understood.
func convert(t *testing.T, name, source string) (string, []sitemarkup.Mark) {
	t.Helper()
	const site = "https://site.test/"
	onSite := func(address string) string { return site + address }
	markdown, unknown := sitemarkup.Convert(source, options(name))
	o := htmlconv.Options{Picture: onSite, Link: onSite}
	result, err := htmlconv.ConvertMarkdown(markdown, o)
	if err != nil {
		t.Fatal(err)
	}
	if len(unknown) == 0 {
		unknown = sitemarkup.Leftovers(source, result.Text, false)
	}
	return strings.ReplaceAll(result.Text, site, ""), unknown
}

var trailingSpace = regexp.MustCompile(`(?m) +$`)

// Each file of the archive has a page, a line "=>", and the article.
func TestPages(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/pages.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range archive.Files {
		t.Run(f.Name, func(t *testing.T) {
			source, want, _ := strings.Cut(string(f.Data), "=>\n")
			got, unknown := convert(t, f.Name, source)
			got = trailingSpace.ReplaceAllString(got, "")
			if got != strings.TrimSpace(want) || len(unknown) > 0 {
				t.Errorf("unknown: %v, got:\n%s\nwant:\n%s", unknown, got, want)
			}
		})
	}
}

func TestCommentsAreLeftOut(t *testing.T) {
	pages := []string{"a %s b", "a\n\n%s\n\nb", "- a\n%s\n- b", "<div>\na %s\n</div>b"}
	for _, marks := range [][2]string{
		{"<!--", "-->"}, {"<!---", "--->"}, {"{/*", "*/}"}, {"{ /*", "*/ }"}, {"{# ", " #}"},
		{"{#", "#}"}, {"{#-", "-#}"}, {"{{/*", "*/}}"}, {"{{- /*", "*/ -}}"}, {"{% # ", "%}"},
		{"{% comment %}", "{% endcomment %}"}, {"{%- comment -%}", "{%- endcomment -%}"},
		{"{{< comment >}}", "{{< /comment >}}"}, {"{{% comment %}}", "{{%/comment%}}"},
		{`<i style="display: none"><i></i>`, "</i>"},
		{"{>>", "<<}"}, {"{::comment}", "{:/comment}"},
		{"\n[//]: # (", ")\n"}, {"\n[comment]: <> (", ")\n"}, {"\n[note]: # \"", "\"\n"},
	} {
		for _, text := range []string{"secret", "a secret `", "\nsecret\n\n```\n:::\n# secret\n"} {
			for _, page := range pages {
				source := fmt.Sprintf(page, marks[0]+text+marks[1])
				got, unknown := convert(t, "", source)
				right := strings.HasSuffix(got, "b") && !strings.Contains(got, "secret")
				if !right || len(unknown) > 0 {
					t.Errorf("%q: got %q, %v", source, got, unknown)
				}
			}
		}
	}
}

func TestUnknownMarksAreNamedWithTheirLine(t *testing.T) {
	for _, mark := range []string{
		"{% if staff %}", "{{ price }}", "{{< price >}}", "{{</* note */>}}", "a {{< b",
		"<Price />", "<Staff>a</Staff>", "<my-price sku='1'>", "{props.price}", "{:toc}",
		":::staff", "::: shop.Order", "/// html | div", "!!!", "$$", "{++a++}", "%% a %%",
		`--8<-- "missing.md"`, `--8<-- "loop.md"`, "<!-- no end", "{/* no end", "{% comment %}",
		"{% hint %} no end", `{{< alert text="a" />}}`, `{% tab title="a" hidden="true" %}`,
		"<img src={a.b} />", "<p hidden>a</p>", "a{.hidden}", "[a]({{ b }})", "[a][missing]",
		"[`a` b][missing]", "a[^no-note]", `a\*\*.\*\*`,
		"[[Other page]]", "**no end", "a :no_such_emoji:", "```", "    {% hint %}",
		`<Tabs><TabItem label={name}>`, "<<< @/snippets/a.js", `<img alt="{{ a }}" src="a.png">`,
	} {
		_, unknown := convert(t, "", "<!--\n-->\n`{{ a }}`\n\n"+mark+"\n\nb")
		if len(unknown) == 0 || unknown[0].Line != 5 {
			t.Errorf("%s: got %v", mark, unknown)
		}
	}
}

func TestMarksThatChangeTheMeaningOfCodeAreNamed(t *testing.T) {
	for _, mark := range []string{"[!code --]", "[!code ++]", "[!code error]"} {
		_, unknown := convert(t, "", "```\na\nb // "+mark+"\n```")
		if len(unknown) != 1 || unknown[0] != (sitemarkup.Mark{Line: 3, Text: mark}) {
			t.Errorf("%s: got %v", mark, unknown)
		}
	}
}

func FuzzConvert(f *testing.F) {
	f.Add("- > !!! a \"{{< b >}}\"\n\t<Tabs a={{b: `c`}}>\n:::tip[**a**]\n```\n{% step %}")
	f.Add("<table><tr><td>`</td></tr></table><pre>{% comment %}[a](b c.d)<h2>:x:</h2>")
	f.Fuzz(func(_ *testing.T, source string) {
		sitemarkup.Convert(source, options("Hugo"))
	})
}
