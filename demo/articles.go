package demo

import (
	"slices"

	"parley/engine/msg/art"
)

// shopArticles are the titles and texts of the shop's knowledge base. They agree with the shop's page and with the example bot.
var shopArticles = [][2]string{
	{"Returns and refunds", "Returns are free for 60 days. Send the item back with the return label from your parcel. We refund the price within five working days after it has reached us."},
	{"Delivery times and tracking", "Orders arrive within three working days. When your parcel leaves our warehouse, you get an e-mail with a link to track it."},
	{"Exchanging a size", "If a jacket or a pair of boots does not fit, send it back and note the size that you need on the return label. The exchange is free."},
	{"Repairs and spare parts", "Tents, backpacks and jackets have a guarantee of two years. If a tent pole, a zip or a buckle is broken, send us a photo and your order number, and we replace the part."},
	{"Changing or cancelling an order", "You can change the delivery address or cancel an order until it has left our warehouse. Write to us with your order number."},
}

// unpublishedArticles show the other two states.
var unpublishedArticles = []*art.Article{
	{Visibility: art.Visibility_INTERNAL, Title: "Goodwill vouchers", Text: "You can give a voucher of up to 20 euros without asking. For more, ask a supervisor in a note."},
	{Visibility: art.Visibility_DRAFT, Title: "Renting equipment", Text: "From next spring you can rent tents and sleeping bags by the week."},
}

// Articles returns the knowledge base of a centre with a history. An assistant answers from it.
func Articles() []*art.Article {
	all := slices.Clone(unpublishedArticles)
	for _, a := range shopArticles {
		all = append(all, &art.Article{Title: a[0], Text: a[1]})
	}
	return all
}
