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
				r.node.Converse(lead, chain[1], &conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}})
				time.Sleep(26 * time.Hour) // entities have forgotten the keys of commands
				r.take(raw, "")

				m := r.messages(target)
				if len(m) != 2 || m[1].Note != (last != ann) || m[1].MergedFrom.GetNumber() != source.Number {
					t.Fatalf("the target has %v", m)
				}
				if len(r.messages(source))+len(r.messages(r.node.Conversation(chain[1]))) != 2 {
					t.Error("the e-mail is stored twice")
				}
				file, _, err := r.node.Files().Open(chain[2], [32]byte(m[1].Attachments[0].Hash))
				if err != nil {
					t.Fatal(err)
				}
				defer file.Close()
				ref := id.Ref{Kind: id.Conversation, ID: chain[2]}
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
