package articlefolder

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// These generators are recognised by their configuration files.
const (
	docusaurus = "Docusaurus"
	hugo       = "Hugo"
	mkdocs     = "MkDocs"
	gitbook    = "GitBook"
	vitepress  = "VitePress"
)

var configurations = []struct{ generator, files string }{
	{docusaurus, "docusaurus.config.js docusaurus.config.ts docusaurus.config.mjs"},
	{docusaurus, "website/docusaurus.config.js website/docusaurus.config.ts"},
	{mkdocs, "mkdocs.yml mkdocs.yaml"},
	{hugo, "hugo.toml hugo.yaml hugo.yml hugo.json config/_default archetypes layouts/shortcodes"},
	{gitbook, ".gitbook"},
	{vitepress, ".vitepress"},
}

// contentFolder matches the folders in which generators expect pages.
var contentFolder = regexp.MustCompile(`^(docs|content[^/]*|versioned_docs|i18n|blog)(/|$)`)

// site is the project of a site generator that the imported folder is, or is a part of.
type site struct {
	root      *os.Root // nil if there is none
	folder    string   // the path of the imported folder in it
	dir       string   // the absolute path of the imported folder, with forward slashes
	generator string   // "" if it is not known

	languages map[string]bool // that its configuration names
}

// openSite looks for the nearest folder that has a generator's configuration, or "static" beside
// its pages. It does not leave a repository.
func openSite(dir string) *site {
	const maxLevels = 6
	dir, _ = filepath.Abs(dir) // without it, no site is found
	s := &site{folder: ".", dir: filepath.ToSlash(dir)}
	for range maxLevels {
		has := func(file string) bool {
			_, err := os.Stat(filepath.Join(dir, file))
			return err == nil
		}
		for _, c := range configurations {
			if s.generator == "" && slices.ContainsFunc(strings.Fields(c.files), has) {
				s.generator = c.generator
			}
		}
		if s.generator == "" && has("config.toml") && has("content") {
			s.generator = hugo
		}
		if s.generator != "" || has("static") && contentFolder.MatchString(s.folder) {
			s.root, _ = os.OpenRoot(dir) // the import works without the site
			s.languages = s.readLanguages()
			return s
		}
		if has(".git") {
			break
		}
		s.folder = path.Join(filepath.Base(dir), s.folder)
		dir = filepath.Dir(dir)
	}
	return &site{folder: ".", dir: s.dir}
}

func (s *site) close() error {
	if s.root == nil {
		return nil
	}
	return s.root.Close()
}

var publicFolder = regexp.MustCompile(`^((website/)?static|public|assets|\.gitbook/assets)/`)

// isPublic reports whether a file is in a folder that the site serves to everybody.
func (s *site) isPublic(file string) bool {
	if s.root == nil || !publicFolder.MatchString(path.Clean(file)) {
		return false
	}
	_, err := s.root.Stat(file)
	return err == nil
}

var machinery = regexp.MustCompile(
	`^(archetypes|layouts|themes|overrides|public|resources|build|site|static)/`)

// isMachinery reports whether a file of the imported folder is a template or a generated copy.
func (s *site) isMachinery(file string) bool {
	if s.generator == vitepress { // its pages are beside its configuration, in folders of any name
		return s.folder == "." && strings.HasPrefix(file, "public/")
	}
	return s.folder == "." && s.generator != "" && s.generator != gitbook &&
		machinery.MatchString(file)
}

// read returns a small text file of the site, or "".
func (s *site) read(file string) string {
	if s.root == nil {
		return ""
	}
	data, _ := readFile(s.root, file, 1<<20)
	text, _, _ := decode(data)
	return text
}
