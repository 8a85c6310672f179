package articles_test

import (
	"errors"
	"testing"

	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/art"
)

func addPicture(hash [32]byte) *art.Command {
	return &art.Command{Body: &art.Command_AddPicture{AddPicture: &art.AddPicture{Hash: hash[:]}}}
}

func putWithPicture(hash [32]byte) *art.Command {
	return put(&art.Article{Title: "Map", Text: "![](picture:" + articles.PictureName(hash) + ")"})
}

func TestOnlyPicturesThatNoVersionNamesExpire(t *testing.T) {
	s, editor := newStage(), event.Agent(sofia)
	used, unused := [32]byte{1}, [32]byte{2}
	do(t, s, editor, addPicture(used))
	do(t, s, editor, addPicture(unused))
	do(t, s, editor, remove(do(t, s, editor, putWithPicture(used)).Id))
	do(t, s, editor, addPicture(used))
	loaded, err := s.Load()
	if err != nil || !loaded.Wake().Equal(s.Now.Add(articles.UnusedPictureLife)) {
		t.Fatalf("the deadline is not in the rows: %v", err)
	}

	s.Advance(articles.UnusedPictureLife)
	removed := s.Wake().Events[0].Body.(*art.Event).RemovedHashes()
	if len(removed) != 1 || [32]byte(removed[0]) != unused {
		t.Errorf("removed %x", removed)
	}
	do(t, s, editor, putWithPicture(used))
	if _, err := s.Command(editor, putWithPicture(unused)); !errors.Is(err, articles.ErrPictureUnknown) {
		t.Errorf("an expired picture: %v", err)
	}
}

func TestPicturesWaitForTheUpgrade(t *testing.T) {
	env := newStage().Env()
	env.ClusterVersion = 5
	in := entity.Input{By: event.Agent(sofia), Body: addPicture([32]byte{1})}
	if _, err := articles.New().Decide(in, env); !errors.Is(err, entity.ErrClusterVersion) {
		t.Error(err)
	}
}
