// Package articlefolder reads a folder of Markdown and HTML files as articles. Outside the
// folder it reads only the navigation and the public pictures of the site that the folder belongs
// to, whatever the files and symbolic links in it name.
package articlefolder

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"

	"parley/service/htmlconv"
)

var (
	markdownTypes = []string{".md", ".markdown", ".mdx"}
	htmlTypes     = []string{".html", ".htm"}
	otherTexts    = []string{".doc", ".docx", ".odt", ".rtf", ".pdf", ".txt", ".rst", ".adoc"}
)

// Folder is an open folder. Paths are relative to it, and have forward slashes.
type Folder struct {
	Articles []string // paths, in the order of a file manager
	Problems []string // what is left out, each beginning with its path

	root   *os.Root
	files  map[string]bool
	folded map[string]string // paths by fold

	site    *site
	matters map[string]frontMatter // by path
	pages   map[string][]string    // paths by the routes of their pages
	below   map[string]int         // the number of articles other than indexes in each subfolder
	listed  map[string]listing     // by the folder of a SUMMARY.md

	titles     map[string]string           // by path
	anchors    map[string]htmlconv.Anchors // by path
	savedPages map[string]string           // paths by the pageKey of their web address
}

// Open lists a folder. It returns an error if there are no articles in it.
func Open(dir string) (*Folder, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	f := &Folder{
		root: root, files: map[string]bool{}, folded: map[string]string{},
		anchors: map[string]htmlconv.Anchors{}, savedPages: map[string]string{},
		titles: map[string]string{}, site: openSite(dir),
	}
	err = fs.WalkDir(root.FS(), ".", f.visit)
	if err == nil && len(f.Articles) == 0 {
		err = fmt.Errorf("%s has no files that end in .md, .mdx, .markdown, .html or .htm", dir)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	collate.New(language.Und, collate.Numeric).SortStrings(f.Articles)
	f.readSummaries()
	f.indexPages()
	return f, nil
}

// Close releases the folder.
func (f *Folder) Close() error { return errors.Join(f.root.Close(), f.site.close()) }

// notArticles matches hidden files, lock files of Word, and the parts that browsers and Word save
// beside a page. Pictures may be among them.
var notArticles = regexp.MustCompile(`(^|/)(\.|~\$)|(_files|\.fld)/`)

// notPages matches the folders of Jekyll with drafts, templates and generated copies.
var notPages = regexp.MustCompile(`(^|/)_(drafts|includes|layouts|site)/`)

func (f *Folder) visit(file string, entry fs.DirEntry, err error) error {
	switch {
	case err != nil:
		f.Problems = append(f.Problems, fmt.Sprintf("%s: %v", file, err))
		return nil
	case entry.IsDir() && slices.Contains([]string{".git", "node_modules"}, entry.Name()):
		return fs.SkipDir
	case entry.IsDir():
		return nil
	}
	f.files[file] = true
	f.folded[fold(file)] = file
	switch {
	case notArticles.MatchString(file):
	case isArticle(file) && (notPages.MatchString(file) || f.site.isMachinery(file)):
		f.Problems = append(f.Problems,
			file+": it is left out, because its folder has no published pages")
	case isArticle(file):
		f.Articles = append(f.Articles, file)
	case hasType(file, otherTexts):
		f.Problems = append(f.Problems, file+": it is left out; save it as Markdown or HTML")
	}
	return nil
}

func hasType(file string, types []string) bool {
	return slices.Contains(types, strings.ToLower(path.Ext(file)))
}

func isArticle(file string) bool { return hasType(file, markdownTypes) || hasType(file, htmlTypes) }

// fold makes paths equal that name the same file on Windows or macOS.
func fold(file string) string { return strings.ToLower(norm.NFC.String(file)) }

// find returns the path of a file as the folder spells it, or "".
func (f *Folder) find(file string) string {
	if f.files[file] {
		return file
	}
	return f.folded[fold(file)]
}

// read returns a regular file of at most limit bytes.
func (f *Folder) read(file string, limit int64) ([]byte, error) {
	return readFile(f.root, cmp.Or(f.find(file), file), limit)
}

func readFile(root *os.Root, file string, limit int64) ([]byte, error) {
	info, err := root.Stat(file)
	switch {
	case err != nil, !info.Mode().IsRegular():
		return nil, errors.New("it is not a file in the folder")
	case info.Size() > limit:
		return nil, fmt.Errorf("it has more than %d MB", limit>>20)
	}
	return root.ReadFile(file)
}
