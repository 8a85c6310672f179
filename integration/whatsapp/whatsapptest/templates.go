package whatsapptest

import (
	"net/http"
	"strconv"
)

// definitions are the templates of the account.
var definitions = []Object{
	template("follow_up", "en_US", "APPROVED", Object{"type": "BODY", "text": "Hello {{1}}, we have news about your order {{2}}.",
		"example": Object{"body_text": [][]string{{"Mia", "A-7"}}}}),
	template("follow_up", "de", "APPROVED", Object{"type": "BODY", "text": "Zur Bestellung {{2}} gibt es Neues, {{1}}.", "example": "of an unknown shape"}),
	template("follow_up_paused", "en_US", "PAUSED", Object{"type": "BODY", "text": "Are you still there?"}),
	template("follow_up_plain", "en_US", "APPROVED", Object{"type": "BODY", "text": "May we write to you?"}),
	template("offers", "en_US", "APPROVED", Object{"type": "BODY", "text": "Our offers"}, Object{"type": "CAROUSEL", "cards": []Object{}}),
	template("parcel", "en_US", "APPROVED",
		Object{"type": "HEADER", "format": "IMAGE"},
		Object{"type": "BODY", "text": "Your parcel arrives on {{day}}.", "example": Object{"body_text_named_params": []Object{{"param_name": "day", "example": "Monday"}}}},
		Object{"type": "FOOTER", "text": "Example Shop"},
		Object{"type": "BUTTONS", "buttons": []Object{
			{"type": "QUICK_REPLY", "text": "Change the day"},
			{"type": "URL", "text": "Track", "url": "https://shop.example/track/{{1}}", "example": []string{"https://shop.example/track/A-7"}},
		}}),
}

func template(name, language, status string, components ...Object) Object {
	return Object{"id": "5001", "name": name, "language": language, "status": status, "category": "UTILITY", "components": components}
}

// templates lists three templates on each page, whatever their status.
func templates(w http.ResponseWriter, r *http.Request) {
	from, _ := strconv.Atoi(r.FormValue("after"))
	to := min(from+3, len(definitions))
	paging := Object{"cursors": Object{"after": strconv.Itoa(to)}}
	if to < len(definitions) {
		paging["next"] = "http://" + r.Host + "/next"
	}
	answer(w, Object{"data": definitions[from:to], "paging": paging})
}
