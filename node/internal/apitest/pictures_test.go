package apitest_test

import (
	"bytes"
	"encoding/base64"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

func (r *rig) uploadPicture(content []byte) answer {
	body := protocol.UploadArticlePicture{Content: content}
	return r.call(r.as(service.Supervisor), "upload_article_picture", body)
}

func pictureIn(t *testing.T, html string) string {
	t.Helper()
	match := regexp.MustCompile(`src="(/pictures/[^"]+)"`).FindStringSubmatch(html)
	if match == nil {
		t.Fatalf("no picture in %s", html)
	}
	return match[1]
}

func TestPicturesFollowTheirArticle(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss, content := r.as(service.Supervisor), gatewaytest.Picture(3)
		text := "![Map](picture:" + must[protocol.OfPicture](t, r.uploadPicture(content)).Picture + ")"
		var article string
		save := func(state, text string) (html string) {
			put := protocol.PutArticle{ID: article, Title: "Map", Text: text, State: state}
			article = must[protocol.OfArticle](t, r.call(boss, "put_article", put)).Article
			found := r.call(boss, "articles", protocol.FindArticles{Article: article})
			return must[protocol.ArticlesOK](t, found).Articles[0].HTML
		}
		expect := func(status int, urls ...string) {
			t.Helper()
			for _, url := range urls {
				got := r.do(r.request("GET", url, "", nil))
				if got.status != status || bytes.Equal(got.body, content) != (status == 200) {
					t.Errorf("%s: %d, want %d", url, got.status, status)
				}
			}
		}
		rendered := r.call(boss, "preview_article", protocol.PreviewArticle{Text: text})
		preview := pictureIn(t, must[protocol.Document](t, rendered).HTML)
		unsigned, _, _ := strings.Cut(preview, "?")
		public := pictureIn(t, save("published", text))
		expect(200, preview, public)
		expect(404, unsigned)

		internal := pictureIn(t, save("internal", text))
		expect(200, internal)
		expect(404, public, unsigned+strings.TrimPrefix(internal, public))
		draft := pictureIn(t, save("draft", text))
		expect(404, public, internal)
		time.Sleep(time.Hour)
		expect(200, draft)
		time.Sleep(time.Hour)
		expect(404, draft, preview)

		save("published", "No picture.")
		expect(404, public)
		save("published", text)
		expect(200, public)
		must[protocol.Empty](t, r.call(boss, "delete_article", protocol.OfArticle{Article: article}))
		expect(404, public)
	})
}

func TestReadersOfAPictureShareALookup(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		other, boss := r.another(), r.as(service.Supervisor)
		name := must[protocol.OfPicture](t, r.uploadPicture(gatewaytest.Picture(3))).Picture
		put := protocol.PutArticle{Title: "Map", Text: "![](picture:" + name + ")"}
		save := func(state string) {
			put.State = state
			put.ID = must[protocol.OfArticle](t, r.call(boss, "put_article", put)).Article
		}
		expect := func(status int) {
			t.Helper()
			got := other.do(other.request("GET", "/pictures/"+put.ID+"/"+name, "", nil))
			if got.status != status {
				t.Errorf("%s: status %d, want %d", put.State, got.status, status)
			}
		}
		save("draft")
		expect(404)
		save("published")
		before := r.Node.Asked()
		var readers sync.WaitGroup
		for range 50 {
			readers.Go(func() { expect(200) })
		}
		readers.Wait()
		if lookups := r.Node.Asked() - before; lookups != 1 {
			t.Errorf("%d lookups, want 1", lookups)
		}
		save("draft")
		time.Sleep(10 * time.Second)
		expect(404)
	})
}

func TestAnAttachmentIsNoPicture(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss := r.as(service.Supervisor)
		conv := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		hash := must[protocol.FileOK](t, r.upload(visitor(1), conv, "id.png", gatewaytest.Picture(3))).File.Hash
		for _, name := range []string{hash, hash[:32]} {
			put := r.call(boss, "put_article", protocol.Article{Title: "Map", Text: "![](picture:" + name + ")"})
			read := r.call(boss, "article_picture", protocol.OfPicture{Picture: name})
			if put.code() != "picture_unknown" || read.code() != protocol.NotFound {
				t.Errorf("%s: %s, %s", name, put.body, read.body)
			}
		}
	})
}

func TestBadPicturesAreRefused(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		for want, content := range map[string][]byte{
			"SVG is not accepted": []byte(`<svg xmlns="http://www.w3.org/2000/svg"><script>f()</script></svg>`),
			"must be a PNG":       {},
			"is damaged":          gatewaytest.Picture(3)[:20],
			"up to 10 MB":         make([]byte, 11<<20),
		} {
			if got := r.uploadPicture(content); !strings.Contains(string(got.body), want) {
				t.Errorf("got %s, want %q", got.body, want)
			}
		}
	})
}

func TestPastedPicturesAreStored(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss := r.as(service.Supervisor)
		html := `<img alt=Map src="data:image/png;base64,` + base64.StdEncoding.EncodeToString(gatewaytest.Picture(3)) +
			`"><img src="file:///C:/clip.png"><img src="https://shop.example/a.png">`
		got := must[protocol.ConvertArticleOK](t, r.call(boss, "convert_article", protocol.ConvertArticle{HTML: html}))
		if !strings.HasPrefix(got.Text, "![Map](picture:") || got.LeftOut != 1 || got.Linked != 1 {
			t.Errorf("%+v", got)
		}
		must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.Article{Title: "Map", Text: got.Text}))

		hidden := protocol.ConvertArticle{HTML: "Fees <span style=display:none>for staff</span>"}
		losses := must[protocol.ConvertArticleOK](t, r.call(boss, "convert_article", hidden)).Losses
		want := protocol.ConversionLoss{Kind: "hidden_text", Count: 1, Example: "for staff"}
		if len(losses) != 1 || losses[0] != want {
			t.Errorf("losses: %+v", losses)
		}
	})
}
