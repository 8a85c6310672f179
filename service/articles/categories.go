package articles

import (
	"context"

	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service"
)

func articleCategories(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.CategoriesOK, *protocol.Error) {
	find := &art.Find{UpTo: readableBy(x.Caller), WithCategories: true}
	reply, err := service.AskArticles(ctx, x.Backend, &art.Command{Body: &art.Command_Find{Find: find}})
	if err != nil {
		return nil, err
	}
	return &protocol.CategoriesOK{Categories: categoryRows(reply)}, nil
}

func categoryRows(reply *art.Reply) []protocol.Category {
	rows := []protocol.Category{}
	for _, c := range reply.GetCategories() {
		rows = append(rows, protocol.Category{
			ID:          categoryID(c.Category.Id),
			Name:        c.Category.Name,
			Description: c.Category.Description,
			Articles:    int(c.Articles),
		})
	}
	return rows
}

func categoryID(category []byte) string { return id.Format(id.Category, id.FromBytes(category)) }

func (svc *Service) putCategory(_ context.Context, x *service.Exec, b *protocol.PutCategory) (service.Plan, *protocol.Error) {
	var r service.Reader
	category := &art.Category{Id: r.OptionalID(id.Category, "category", b.ID), Name: b.Name, Description: b.Description}
	if b.Position < 0 || b.Position > articles.MaxCategories {
		r.Fail("position")
	}
	put := &art.PutCategory{Category: category, Position: uint32(b.Position)}
	return service.Plan{
		Target: articles.Base,
		Body:   &art.Command{Body: &art.Command_PutCategory{PutCategory: put}},
		OK: func(answer event.Message) any {
			svc.changes.Add(1)
			reply, _ := answer.(*art.Reply)
			return &protocol.OfCategory{Category: categoryID(reply.GetId())}
		},
	}, r.Err
}

func (svc *Service) deleteCategory(_ context.Context, x *service.Exec, b *protocol.OfCategory) (service.Plan, *protocol.Error) {
	var r service.Reader
	remove := &art.Remove{Id: r.IDBytes(id.Category, "category", b.Category)}
	return service.Plan{
		Target: articles.Base,
		Body:   &art.Command{Body: &art.Command_RemoveCategory{RemoveCategory: remove}},
		OK: func(event.Message) any {
			svc.changes.Add(1)
			return protocol.Empty{}
		},
	}, r.Err
}
