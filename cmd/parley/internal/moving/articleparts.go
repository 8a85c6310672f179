package moving

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"parley/cmd/parley/internal/articlefolder"
	"parley/engine/articles"
	"parley/engine/id"
	"parley/engine/spelling"
)

// maxPart leaves room in a part for the link to the next one.
const maxPart = maxArticle - 1000

// splitLongFiles gives a file several articles if the addresses of its links make it too long for
// one. Its author could not see that length, so the file is not refused.
func (x *articleImport) splitLongFiles() {
	var all []*articleFile
	measured := articlefolder.Addresses{Picture: pictureStandIn, Article: x.linkStandIn}
	x.eachFile(func(f *articleFile) {
		all = append(all, f)
		if !f.Linked {
			return
		}
		a, err := x.folder.Convert(f.path, measured)
		if err != nil || utf8.RuneCountInString(a.Text) <= maxArticle {
			return // the next conversion reports the error
		}
		parts := len(splitText(a.Text))
		x.summary.problem("%s: with the addresses of its links it has more than %d characters, "+
			"so it becomes %d articles", f.path, maxArticle, parts)
		for part := 1; part < parts; part++ {
			next := &articleFile{Article: new(*f.Article), path: f.path, part: part}
			next.Title = partTitle(f.Title, part)
			all[len(all)-1].next = next
			all = append(all, next)
		}
	})
	x.order = all
}

// pictureStandIn returns an address as long as that of a stored picture.
func pictureStandIn([]byte) (string, error) {
	return articles.PictureScheme + articles.PictureName([32]byte{}), nil
}

// linkStandIn returns an address as long as the one that an article will have, or "".
func (x *articleImport) linkStandIn(path string) string {
	target := x.files[path]
	if x.pages == "" || target.Article == nil || spelling.Blank(target.Text) {
		return ""
	}
	return x.pages + id.Format(id.Articles, id.ID{1})
}

func (f *articleFile) isSplit() bool { return f.part > 0 || f.next != nil }

// keepPart reduces the article of a whole file to the part that f stands for.
func (x *articleImport) keepPart(f *articleFile, a *articlefolder.Article) {
	parts := splitText(a.Text)
	a.Text = parts[min(f.part, len(parts)-1)]
	if f.next != nil && f.next.saved != nil {
		title := strings.NewReplacer("[", `\[`, "]", `\]`).Replace(partTitle(a.Title, f.next.part))
		a.Text += fmt.Sprintf("\n\n[%s](%s)", title, x.pages+f.next.saved.ID)
	}
	if f.part > 0 {
		a.Title = partTitle(a.Title, f.part)
		a.Problems, a.Questions = nil, nil
	}
}

func partTitle(title string, part int) string { return fmt.Sprintf("%s (%d)", title, part+1) }

// splitText cuts a text between paragraphs outside code, or else between lines or words.
func splitText(text string) (parts []string) {
	for utf8.RuneCountInString(text) > maxPart {
		head := string([]rune(text)[:maxPart])
		end := strings.LastIndex(head, "\n\n")
		for end > 0 && strings.Count(head[:end], "```")%2 == 1 {
			end = strings.LastIndex(head[:end], "\n\n")
		}
		for _, gap := range []string{"\n", " ", ""} {
			if end < len(head)/2 {
				end = strings.LastIndex(head, gap)
			}
		}
		parts = append(parts, strings.TrimSpace(text[:end]))
		text = strings.TrimSpace(text[end:])
	}
	return append(parts, text)
}
