package articlefolder

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"parley/engine/locale"
)

// usualLanguages are those that the end of a file's name means even if the page has no other translation.
// Many other tags are also types of files or domains, as in install.sh.md and shop.eu.md.
const usualLanguages = `ar bg ca cs da de el en es et fa fi fr he hi hr hu id it ja ko lt lv nb nl no pl pt ro ru sk
	sl sr sv th tr uk vi zh`

var (
	// i18nFolder matches the folders of Docusaurus above the pages of one language.
	i18nFolder = regexp.MustCompile(`/i18n/([a-z]{2,3}(?:-\w+)*)/(?:docusaurus-plugin-[^/]+/(?:current/)?)?`)
	// languageFolder matches the folders above the pages of one language in other sites. Its group may also be
	// a topic, such as hr or it.
	languageFolder = regexp.MustCompile(`^(?:docs/|content[/.])?([a-z]{2}(?:-\w+)?)/`)
	// configuredLanguage matches a language in the configuration of Hugo, MkDocs or VitePress.
	configuredLanguage = regexp.MustCompile(`\b(?:(?:locale|lang)["']?\s*:\s*["']?|content[/.])([a-z]{2})\b`)
)

// languageOf returns the language that the path of a file names, or "", and the path without it.
func (f *Folder) languageOf(file string) (tag, rest string) {
	tag, rest = f.site.cutLanguageFolder(file)
	m := translation.FindStringSubmatch(rest)
	if m == nil {
		return tag, rest
	}
	ending := locale.Normalize(m[1][1:])
	translated := len(f.pages[route(translation.ReplaceAllString(file, ".md"))]) > 1
	if !translated && !isOneOf(m[1][1:3], usualLanguages) || ending == "" {
		return tag, rest
	}
	return ending, strings.TrimSuffix(rest, m[0]) + path.Ext(rest)
}

// cutLanguageFolder is languageOf for the folders above a file.
func (s *site) cutLanguageFolder(file string) (tag, rest string) {
	whole := path.Join(s.dir, file)
	if m := i18nFolder.FindStringSubmatch(whole); m != nil && locale.Valid(m[1]) {
		_, below, _ := strings.Cut(whole, m[0])
		return locale.Normalize(m[1]), file[max(0, len(file)-len(below)):]
	}
	m := languageFolder.FindStringSubmatch(file)
	if m == nil {
		return "", file
	}
	// Folders further down are topics, whatever their names.
	isTop := languageFolder.FindString(path.Join(s.folder, file)) == path.Join(s.folder, m[0])+"/"
	if !isTop || !s.languages[m[1][:2]] {
		return "", file
	}
	return cmp.Or(locale.Normalize(m[1]), m[1][:2]), file[len(m[0]):]
}

// readLanguages returns the languages that the configuration of a site names, without their regions.
func (s *site) readLanguages() map[string]bool {
	const files = `mkdocs.yml mkdocs.yaml hugo.toml hugo.yaml hugo.yml hugo.json config.toml
		config/_default/hugo.toml config/_default/hugo.yaml config/_default/languages.toml
		config/_default/languages.yaml .vitepress/config.js .vitepress/config.mjs .vitepress/config.ts
		.vitepress/config.mts`
	all := map[string]bool{}
	for file := range strings.FieldsSeq(files) {
		for _, m := range configuredLanguage.FindAllStringSubmatch(s.read(file), -1) {
			all[m[1]] = true
		}
	}
	return all
}
