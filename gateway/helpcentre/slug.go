package helpcentre

import (
	"net/url"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"parley/engine/spelling"
	"parley/service"
)

// slugsSince is the cluster version from which each node understands an address with a slug.
const slugsSince = 7

// maxSlug is the length of a slug in bytes. A byte outside ASCII takes three in an address.
const maxSlug = 80

// pageName returns the last part of an article's address: its id, a hyphen and the words of its
// title. Only the id decides, so an address outlives its title, and equal titles do not collide.
func pageName(env *service.Env, article, title string) string {
	slug := slugOf(title)
	if slug == "" || env.Backend.ClusterVersion() < slugsSince {
		return article
	}
	return article + "-" + url.PathEscape(slug)
}

var apostrophes = strings.NewReplacer("'", "", "’", "")

// slugOf joins the first words of a title with hyphens. Latin letters lose their accents, and
// other scripts stay as they are.
func slugOf(title string) string {
	title = strings.ToLower(norm.NFKC.String(apostrophes.Replace(title)))
	slug := ""
	for word := range strings.FieldsFuncSeq(title, isSeparator) {
		plain := spelling.Search(word)
		if !strings.ContainsFunc(plain, func(r rune) bool { return r > unicode.MaxASCII }) {
			word = plain
		}
		longer := strings.Trim(slug+"-"+word, "-")
		if len(longer) > maxSlug && slug != "" {
			break
		}
		slug = longer
	}
	return strings.ToValidUTF8(slug[:min(len(slug), maxSlug)], "")
}

func isSeparator(r rune) bool {
	return !unicode.In(r, unicode.L, unicode.N, unicode.M) || unicode.Is(unicode.Variation_Selector, r)
}
