package intake_test

import (
	"slices"
	"testing"

	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/setaside"
	"parley/gateway/gatewaytest"
	"parley/service"
)

func TestAnUnknownAddressInCopyGetsNoSideMail(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		s := r.askCarrier(c)
		r.take(r.mail(carrier, s.address, "Lost.", "Cc: ann@home.example, boss@carrier.example"), "")
		if cc := r.reread(c).Sides[0].Cc; !slices.Equal(cc, []string{"boss@carrier.example"}) {
			t.Error(cc)
		}
	})
}

func TestANewMailToASideAddressKeepsItsSubject(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.begin()
		s := r.askCarrier(c)
		r.take(r.mail(carrier, s.address, "About Bob."), "")
		r.take(r.mail(carrier, s.address, "Found.", "In-Reply-To: <"+s.messageID+">"), "")
		if m := r.sideAnswers(c); m[0].Side.Subject != "Boots" || m[1].Side.Subject != "Parcel" {
			t.Error(m)
		}
	})
}

func TestTheBounceOfABlindCopyIsNotFiledUnderTheCustomer(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, address := r.begin()
		r.node.Connect(gatewaytest.Ana)
		r.node.Assign(id.FromBytes(c.Id), gatewaytest.Ana)
		ana := &service.Caller{Role: service.Agent, ID: gatewaytest.Ana}
		reply := map[string]any{"conv": convID(c), "text": "Sorry.", "bcc": []string{auditor}}
		if _, err := r.runAs(ana, "send", reply); err != nil {
			t.Fatal(err)
		}
		r.take([]byte("From: mailer-daemon@shop.example\nTo: "+address+
			"\nSubject: Undeliverable\n\n550 5.1.1 "+auditor+" is unknown\n"), "")
		if r.setAside("bounce")[0].Conv != convID(c) {
			t.Fatal("the bounce has no conversation")
		}
		find := &asd.Command{Body: &asd.Command_Find{Find: &asd.Find{Contacts: [][]byte{c.Contact}}}}
		found, err := r.Service.AskAsSystem(t.Context(), setaside.All, id.ID{}, find)
		page, _ := found.(*asd.Reply)
		if err != nil || len(page.GetMails()) > 0 {
			t.Error(found, err)
		}
	})
}
