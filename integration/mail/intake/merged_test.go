package intake_test

import (
	"slices"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/text"
)

const answerWithFile = `--b
Content-Type: text/plain

Here is the receipt.
--b
Content-Type: text/plain
Content-Disposition: attachment; filename=receipt.txt

42 euros
--b--
`

func TestAnAnswerToAMergedTicketReachesTheEndOfItsChain(t *testing.T) {
	for _, last := range []string{ann, "ann@work.example"} {
		t.Run(last, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				source, address := r.begin()
				lead, target := event.Agent(gatewaytest.Sofia), source
				chain := []id.ID{id.FromBytes(source.Id)}
				for _, from := range []string{ann, last} {
					time.Sleep(time.Second)
					r.take(r.mail(from, "help@shop.example", "Did you get my e-mail?"), "")
					all := r.conversations(from)
					target = all[len(all)-1]
					merge := &conv.Command_Merge{Merge: &conv.Merge{Into: target.Id}}
					r.node.Converse(lead, chain[len(chain)-1], &conv.Command{Body: merge})
					chain = append(chain, id.FromBytes(target.Id))
				}

				raw := r.mail(ann, address, answerWithFile, "Content-Type: multipart/mixed; boundary=b")
				r.take(raw, "")
				r.take(raw, "")
				time.Sleep(time.Second)
				r.node.Converse(lead, chain[1], &conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}})
				time.Sleep(26 * time.Hour) // entities have forgotten the keys of commands
				r.take(raw, "")

				m := r.messages(target)
				if len(m) != 2 || m[1].Note != (last != ann) || m[1].MergedFrom.GetNumber() != source.Number {
					t.Fatalf("the target has %v", m)
				}
				own := r.messages(source)
				if len(own) != 2 || own[1].Note {
					t.Fatalf("the source has %v", own)
				}
				hash := [32]byte(own[1].Attachments[0].Hash)
				for i, want := range map[int]bool{0: true, 2: last == ann} {
					file, _, err := r.node.Files().Open(chain[i], hash)
					if err == nil {
						file.Close()
					}
					if (err == nil) != want {
						t.Errorf("the file in conversation %d: %v", i, err)
					}
				}
				ref := id.Ref{Kind: id.Conversation, ID: chain[0]}
				events, err := r.node.History(t.Context(), actors.History{Target: ref, Limit: 100})
				originals := slices.DeleteFunc(events, func(e event.Event) bool {
					return e.Body.(*conv.Event).GetOriginalKept() == nil
				})
				if err != nil || len(originals) != 2 {
					t.Errorf("%d originals, %v", len(originals), err)
				}
			})
		})
	}
}

func TestAnAnswerToATicketThatIsMergedIntoAClosedChatBeginsItsOwnFollowUp(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		ticket, address := r.begin()
		chat, lead := r.node.Begin(id.ID{1: 9}, "Ann", "Hello?"), event.Agent(gatewaytest.Sofia)
		merge := &conv.Command_Merge{Merge: &conv.Merge{Into: chat.Bytes()}}
		r.node.Converse(lead, id.FromBytes(ticket.Id), &conv.Command{Body: merge})
		r.node.Converse(lead, chat, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		time.Sleep(10 * 24 * time.Hour)

		r.take(r.mail(ann, address, "They are still too small."), "")
		next := r.count(ann, 2)[1]
		if next.Kind != conv.Kind_KIND_TICKET || next.Email != ann || next.Subject != ticket.Subject {
			t.Errorf("the follow-up: %v", next)
		}
	})
}

func TestLaterAnswersOfSomebodyInCopyAreErasedWithTheSource(t *testing.T) {
	const per, ben = "per@accounts.example", "ben@example.org"
	with(t, gatewaytest.Options{Lists: true}, func(t *testing.T, r *rig) {
		r.take(r.mail(ann, helpdesk, "Hello", "Cc: "+per), "")
		r.take(r.mail(ben, helpdesk, "My tent leaks."), "")
		source, target := r.count(ann, 1)[0], r.count(ben, 1)[0]
		merge := &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: target.Id}}}
		r.node.Converse(event.Agent(gatewaytest.Sofia), id.FromBytes(source.Id), merge)

		address := text.Derive(r.node.Derive).ReplyAddress(helpdesk, id.FromBytes(source.Id))
		r.take(r.mail(per, address, "She has paid.", "Cc: "+ann), "")
		r.take(r.mail(per, address, "She cannot pay."), "")
		time.Sleep(time.Second)
		if own, shown := r.messages(source), r.messages(target); len(own) != 3 || len(shown) != 3 {
			t.Fatalf("the source has %v, and the target %v", own, shown)
		}

		contact := id.Format(id.Contact, id.FromBytes(source.Contact))
		must[any](r, "erase", protocol.Erase{Contact: contact})
		time.Sleep(time.Minute)
		for _, v := range []*conv.View{source, target} {
			ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}
			for _, word := range []string{"She has", "She cannot", per} {
				if r.node.Keeps(ref, word) {
					t.Errorf("#%d keeps %q", v.Number, word)
				}
			}
			if r.node.Keeps(ref, "My tent") != (v == target) {
				t.Errorf("#%d is wrong about Ben's e-mail", v.Number)
			}
		}
	})
}
