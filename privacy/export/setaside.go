package export

import (
	"context"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/setaside"
	"parley/gateway/protocol"
)

// addSetAside adds the set-aside e-mails of the collected records that the reader sees. An address that was only typed into a form may be
// somebody else's, so its e-mails do not count.
func (c *collector) addSetAside(ctx context.Context) error {
	if c.backend.ClusterVersion() < setaside.Since {
		return nil
	}
	var contacts [][]byte
	for record := range c.records {
		contacts = append(contacts, record.Bytes())
	}
	for before, more := uint64(0), true; more; {
		page, err := c.findSetAside(ctx, &asd.Find{Contacts: contacts, Before: before})
		if err != nil {
			return err
		}
		for _, m := range page.GetMails() {
			c.data.SetAside = append(c.data.SetAside, protocol.DataSetAside{
				ID: id.Format(id.SetAside, id.FromBytes(m.Id)), At: m.At, Email: m.Address, Name: m.Name, Subject: m.Subject, Preview: m.Preview, Size: m.Size,
			})
			before = m.Seq
		}
		more = page.GetMore()
	}
	return nil
}

func (c *collector) findSetAside(ctx context.Context, find *asd.Find) (*asd.Reply, error) {
	got := make(chan actors.Answer, 1)
	c.backend.Ask(actors.Ask{
		Target: setaside.All, By: c.config.Author(c.Reader), Body: &asd.Command{Body: &asd.Command_Find{Find: find}}, Done: func(a actors.Answer) { got <- a },
	})
	select {
	case a := <-got:
		if a.Refusal != nil {
			return nil, a.Refusal
		}
		reply, _ := a.Reply.(*asd.Reply)
		return reply, a.Err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
