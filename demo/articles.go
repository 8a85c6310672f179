package demo

import (
	"embed"
	"strings"

	"parley/engine/msg/art"
)

// articleFiles begin with their titles. They agree with the shop's page and with the example bot.
//
//go:embed articles/*.md
var articleFiles embed.FS

const (
	ordersCategory    = "Orders and delivery"
	returnsCategory   = "Returns and exchanges"
	equipmentCategory = "Equipment and care"
)

var shopArticles = []struct {
	file, category string
	visibility     art.Visibility
}{
	{"delivery", ordersCategory, art.Visibility_PUBLISHED},
	{"changing", ordersCategory, art.Visibility_PUBLISHED},
	{"returns", returnsCategory, art.Visibility_PUBLISHED},
	{"exchange", returnsCategory, art.Visibility_PUBLISHED},
	{"goodwill", returnsCategory, art.Visibility_INTERNAL},
	{"repairs", equipmentCategory, art.Visibility_PUBLISHED},
	{"washing", equipmentCategory, art.Visibility_PUBLISHED},
	{"renting", equipmentCategory, art.Visibility_DRAFT},
}

// ArticleCategories returns the categories of a centre with a history, in their order.
func ArticleCategories() []*art.Category {
	return []*art.Category{
		{Name: ordersCategory, Description: "Track a parcel, change an address or cancel an order."},
		{Name: returnsCategory, Description: "Send something back, and get a refund or another size."},
		{Name: equipmentCategory, Description: "Keep your tent, backpack and jacket going for years."},
	}
}

// Articles returns the articles for one of ArticleCategories, once it is saved and has an id.
func Articles(category *art.Category) []*art.Article {
	var all []*art.Article
	for _, a := range shopArticles {
		if a.category != category.Name {
			continue
		}
		content, err := articleFiles.ReadFile("articles/" + a.file + ".md")
		if err != nil {
			panic(err)
		}
		title, text, _ := strings.Cut(string(content), "\n")
		all = append(all, &art.Article{
			Title:      strings.TrimPrefix(title, "# "),
			Text:       strings.TrimSpace(text),
			Language:   "en",
			Category:   category.Id,
			Visibility: a.visibility,
		})
	}
	return all
}
