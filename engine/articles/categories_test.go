package articles_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/art"
	"parley/engine/stage"
)

func putCategory(category []byte, name string, position uint32) *art.Command {
	c := &art.PutCategory{Category: &art.Category{Id: category, Name: name}, Position: position}
	return &art.Command{Body: &art.Command_PutCategory{PutCategory: c}}
}

func removeCategory(category []byte) *art.Command {
	return &art.Command{Body: &art.Command_RemoveCategory{RemoveCategory: &art.Remove{Id: category}}}
}

func browse(t *testing.T, s *stage.Stage, find *art.Find) *art.Reply {
	t.Helper()
	find.Limit = 50
	return do(t, s, event.System, &art.Command{Body: &art.Command_Find{Find: find}})
}

func TestCategories(t *testing.T) {
	s := newStage()
	editor := event.Agent(sofia)
	wantOrder := func(want string) {
		t.Helper()
		var got []string
		for _, c := range browse(t, s, &art.Find{WithCategories: true}).Categories {
			got = append(got, fmt.Sprint(c.Category.Name, " ", c.Articles))
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	orders := do(t, s, editor, putCategory(nil, "Orders", 0)).Id
	account := do(t, s, editor, putCategory(nil, "Account", 0)).Id
	do(t, s, editor, putCategory(nil, "Start", 1))
	tracking := do(t, s, editor, put(&art.Article{Title: "Tracking", Text: "x", Category: orders})).Id
	do(t, s, editor, put(&art.Article{Title: "Draft", Text: "x", Category: orders, Visibility: art.Visibility_DRAFT}))
	wantOrder("Start 0, Orders 1, Account 0")

	// A program that knows no categories removes none.
	do(t, s, editor, put(&art.Article{Id: tracking, Title: "Tracking", Text: "y"}))
	do(t, s, editor, putCategory(orders, "Orders", 99))
	do(t, s, editor, putCategory(account, "Profile", 0))
	wantOrder("Start 0, Profile 0, Orders 1")

	do(t, s, editor, removeCategory(orders))
	wantOrder("Start 0, Profile 0")
	left := browse(t, s, &art.Find{Uncategorized: true})
	if titles(left) != "Tracking" || left.Found[0].Category != nil {
		t.Errorf("after the deletion of its category: %v", left)
	}
	approval := &art.ReviewQuestion{Keys: [][]byte{stage.ID(1).Bytes()}, Article: tracking, Text: "Where is it?"}
	do(t, s, editor, &art.Command{Body: &art.Command_ReviewQuestion{ReviewQuestion: approval}})

	for _, c := range []struct {
		name    string
		by      event.Author
		command *art.Command
		want    error
	}{
		{"an agent", event.Agent(ana), putCategory(nil, "Mine", 0), entity.ErrForbidden},
		{"no name", editor, putCategory(nil, " ", 0), entity.ErrInvalid},
		{"a deleted category", editor, putCategory(orders, "Orders", 0), entity.ErrUnknownEntity},
		{"an article in it", editor, put(&art.Article{Title: "x", Text: "x", Category: orders}), entity.ErrInvalid},
	} {
		if _, err := s.Command(c.by, c.command); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
}
