package tables

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/randtest"
	"parley/internal/testlevel"
)

func TestFiguresOfAConversationAndItsParts(t *testing.T) {
	inBothFormats(t, func(r *rig) {
		passed := chat("passed", "1999-12-01 10:00")
		at := passed.StartedAt
		passed.Rating = &protocol.ArchivedRating{Score: "good"}
		passed.Events = append(passed.Events,
			protocol.ArchivedEvent{Type: "assigned", At: at + 70_000, By: "system", Agent: "bo"},
			protocol.ArchivedEvent{Type: "message", At: at + 80_000, By: "agent", Author: "bo", Text: "Hello"},
		)
		abandoned := chat("abandoned", "1999-12-01 11:00")
		abandoned.Events = abandoned.Events[:2]
		r.bring(passed, abandoned)
		r.write()
		figures := []column{
			columnOf("handle_ms", integer), columnOf("response_ms", integer), columnOf("transfers", integer),
			columnOf("resolutions", integer), columnOf("rating", text),
		}
		r.wantValues("conversations", "[290000 30000 1 1 good] [<nil> <nil> 0 0 <nil>]", figures...)
		r.wantValues("conversations", "[10 Support 10000 true 30000 0] [11 Support <nil> <nil> <nil> 1]",
			columnOf("hour", integer), columnOf("wait_queue", text), columnOf("wait_ms", integer), columnOf("answered_in_time", boolean),
			columnOf("first_reply_ms", integer), columnOf("abandons", integer))
		r.wantValues("parts", "["+ana+" 60000 20000 1 0 good] ["+bo+" 230000 <nil> 0 1 good]",
			append([]column{columnOf("agent_id", text)}, figures...)...)
	})
}

func TestARunWritesOnlyWhatHasChanged(t *testing.T) {
	inBothFormats(t, func(r *rig) {
		r.do("put_label", vip)
		ids := r.bring(chat("a", "1999-12-01 10:00"), chat("b", "1999-12-02 10:00"), chat("c", "1999-12-02 11:00"))
		r.write()
		r.wantWritten("owner", "conversations/1999-12-01", "parts/1999-12-01", "conversations/1999-12-02", "parts/1999-12-02",
			"agents/agents", "manifest")

		if n := r.write().Conversations; n != 0 {
			r.t.Errorf("%d conversations were read although none has changed", n)
		}
		r.wantWritten("manifest")

		r.do("label", object{"conv": ids[1], "add": []string{vip.ID}})
		if n := r.write().Conversations; n != 1 {
			r.t.Errorf("%d conversations were read after a label", n)
		}
		r.wantWritten("conversations/1999-12-02", "manifest")
		r.wantValues("conversations", "[[VIP]] [[]] [[]]", columnOf("labels", list))

		r.bring(chat("d", "1999-12-01 09:00"), chat("e", "1999-12-01 12:00")) // into a day that is written
		r.write()
		r.wantWritten("conversations/1999-12-01", "parts/1999-12-01", "manifest")
		r.wantAsNew()
	})
}

func TestSettingsReachOldDaysWithoutReadingTheirConversations(t *testing.T) {
	inBothFormats(t, func(r *rig) {
		r.do("put_label", vip)
		r.do("put_attribute", reason)
		labelled := chat("a", "1999-12-01 10:00")
		labelled.Labels, labelled.Attributes = []string{"VIP"}, protocol.Values{"reason": "=1+1"}
		r.bring(labelled, chat("b", "1999-12-02 10:00"))
		r.write()
		if r.options.Format == "csv" && !r.to.contains(",'=1+1\n") {
			r.t.Errorf("a spreadsheet would run the choice:\n%s", r.to.files["conversations/1999-12-01.csv"])
		}

		renamed := vip
		renamed.Name = "Gold"
		r.do("put_label", renamed)
		read := r.write().Conversations
		r.wantWritten("conversations/1999-12-01", "manifest")

		archived := reason
		archived.Choices, archived.Archived = []string{"Late", "Two"}, true
		r.do("put_attribute", archived)
		r.do("put_attribute", protocol.Attribute{ID: remark.ID, Key: "refund", Name: "Refund", Type: "checkbox", Subject: "conversation"})
		read += r.write().Conversations
		r.wantWritten("conversations/1999-12-01", "conversations/1999-12-02", "manifest")
		r.wantValues("conversations", "[<nil>] [=1+1]", columnOf("attribute_reason", text))
		if read != 0 {
			r.t.Errorf("%d conversations were read again", read)
		}
		r.wantAsNew()
	})
}

func TestPersonalDataOnlyOnRequest(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.do("put_attribute", remark)
		c := chat("ida", "1999-12-01 10:00")
		c.Attributes = protocol.Values{"remark": "Lives in Elm Street"}
		r.bring(c)
		for _, personal := range []bool{false, true, false} {
			r.options.Personal = personal
			r.write()
			for _, text := range []string{"Ida ida", "ida@example.org", "Elm Street", ",sofia\n"} {
				if r.to.contains(text) != personal {
					r.t.Errorf("personal is %v, but not whether the files contain %q", personal, text)
				}
			}
			if r.to.contains("parcel") {
				r.t.Error("the files contain a message")
			}
		}
	})
}

func TestAnErasureReachesTheFilesAndItsReceiptSaysSo(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.options.Personal = true
		r.do("put_attribute", remark)
		c := chat("ida", "1999-12-01 10:00")
		c.Attributes = protocol.Values{"remark": "Lives in Elm Street"}
		r.bring(c)
		r.write()
		contact := strings.Trim(r.values("conversations", columnOf("customer_id", text)), "[]")
		r.do("erase", protocol.Erase{Contact: contact})
		r.pass(time.Minute)
		wantReceipt := func(want string) {
			r.t.Helper()
			receipts := ask[protocol.ErasuresOK](r, "erasures", protocol.Erasures{}).Erasures
			if got := fmt.Sprint(receipts[0].Tables); got != want {
				r.t.Errorf("the receipt names %s, want %s", got, want)
			}
		}
		wantReceipt("[{s3://bi/parley false}]")

		r.to.room = 0
		if _, err := Write(r.t.Context(), r.options); err == nil {
			r.t.Error("a full destination is no error")
		}
		wantReceipt("[{s3://bi/parley false}]")

		r.to.room = -1
		r.to.files["conversations/1999-12-01.csv.77-1.part"] = []byte("Ida ida") // of a run that was killed
		r.write()
		wantReceipt("[{s3://bi/parley true}]")
		for _, text := range []string{"Ida", "ida@example.org", "Elm Street", contact} {
			if r.to.contains(text) {
				r.t.Errorf("the files still contain %q", text)
			}
		}
		r.wantValues("conversations", "[true 10000]", columnOf("erased", boolean), columnOf("wait_ms", integer))
		r.wantAsNew()
	})
}

func TestTheRunAfterAFullDestinationContinues(t *testing.T) {
	inBothFormats(t, func(r *rig) {
		r.bring(chat("a", "1999-12-01 10:00"))
		r.write()
		for room := range 5 { // two days of two tables, and the manifest
			before := string(r.to.files[manifestPath])
			r.bring(chat(fmt.Sprint("b", room), "1999-12-01 11:00"), chat(fmt.Sprint("c", room), "1999-12-02 11:00"))
			r.to.room = room
			if _, err := Write(r.t.Context(), r.options); !errors.Is(err, syscall.ENOSPC) || string(r.to.files[manifestPath]) != before {
				r.t.Fatalf("with room for %d files: %v, or the manifest has changed", room, err)
			}
			r.to.room = -1
			if n := r.write().Conversations; n != 2 {
				r.t.Errorf("with room for %d files, the next run has read %d conversations", room, n)
			}
			r.wantAsNew()
		}
	})
}

func TestFilesThatCannotBeContinuedAreWrittenAgain(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(*rig){
		"a missing file": func(r *rig) { delete(r.to.files, "parts/1999-12-02.parquet") },
		"a damaged file": func(r *rig) { r.to.files["conversations/1999-12-01.parquet"] = []byte("PAR1") },
		"a damaged file of a day without changes": func(r *rig) { r.to.files["parts/1999-12-02.parquet"] = []byte("PAR1") },
		"a damaged manifest":                      func(r *rig) { r.to.files[manifestPath] = []byte("{") },
		"another format":                          func(r *rig) { r.options.Format = "csv" },
		"another time zone":                       func(r *rig) { r.setZone("Asia/Tokyo") },
		"another log": func(r *rig) {
			m, err := readManifest(r.t.Context(), r.to)
			r.must(err)
			m.Cursor = "CgYIARABGAE" // shard 1 of the log 1
			r.must(writeJSON(r.t.Context(), r.to, manifestPath, m))
		},
	} {
		t.Run(name, func(t *testing.T) {
			withRig(t, "parquet", func(r *rig) {
				r.bring(chat("a", "1999-12-01 10:00"), chat("b", "1999-12-02 20:00"))
				r.write()
				r.bring(chat("c", "1999-12-01 11:00"))
				damage(r)
				if n := r.write().Conversations; n != 3 {
					r.t.Errorf("%d conversations were read", n)
				}
				r.wantAsNew()
			})
		})
	}
}

func TestAFileThatHasLostRowsIsNotContinued(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.bring(chat("a", "1999-12-01 10:00"), chat("b", "1999-12-01 11:00"))
		r.write()
		const name = "conversations/1999-12-01.csv"
		lines := bytes.SplitAfter(r.to.files[name], []byte("\n"))
		r.to.files[name] = bytes.Join(lines[:2], nil) // as a spreadsheet saves it with a filter
		r.bring(chat("c", "1999-12-01 12:00"))
		r.write()
		r.wantValues("conversations", "[10] [11] [12]", columnOf("hour", integer))
	})
}

func TestAFileInAnotherOrderIsNotContinued(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.bring(chat("a", "1999-12-01 10:00"), chat("b", "1999-12-01 11:00"))
		r.write()
		const name = "conversations/1999-12-01.csv"
		lines := bytes.SplitAfter(r.to.files[name], []byte("\n"))
		lines[1], lines[2] = lines[2], lines[1]
		r.to.files[name] = bytes.Join(lines, nil)
		r.bring(chat("c", "1999-12-01 12:00"))
		r.write()
		r.wantValues("conversations", "[10] [11] [12]", columnOf("hour", integer))
		lines = slices.Collect(bytes.Lines(r.to.files[name]))
		if !slices.IsSortedFunc(lines[1:], bytes.Compare) {
			r.t.Errorf("the file is not sorted again:\n%s", r.to.files[name])
		}
	})
}

func TestProgressIsReportedAndARunCanEndWithinAFile(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		var all []protocol.ArchivedConversation
		for n := range rowsPerYield {
			all = append(all, chat(fmt.Sprint(n), "1999-12-01 10:00"))
		}
		r.bring(all...)
		ctx, cancel := context.WithCancel(r.t.Context())
		defer cancel()
		var last Result
		r.options.Progress = func(soFar Result) {
			last = soFar
			if soFar.Written == 1 {
				cancel()
			}
		}
		_, err := Write(ctx, r.options)
		if !errors.Is(err, context.Canceled) || last.Conversations != len(all) {
			r.t.Errorf("the run has ended with %v after %+v", err, last)
		}
		r.wantWritten("owner", "conversations/1999-12-01")
	})
}

func TestFilesOfOthersAreLeftAlone(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.to.files[manifestPath] = []byte(`{"name": "an app"}`)
		if _, err := Write(r.t.Context(), r.options); err == nil || len(r.to.written) > 0 {
			r.t.Errorf("with the manifest of another program: %v, and %v were written", err, r.to.written)
		}
		r.to.files = map[string][]byte{"conversations/notes.csv": []byte("mine")}
		r.write()
		other := newRig(r.t, "csv", gatewaytest.Options{Rand: randtest.New(2)})
		other.options.To = r.to
		if _, err := Write(r.t.Context(), other.options); !errors.Is(err, ErrOtherCentre) {
			r.t.Errorf("another centre: %v", err)
		}
		if !r.to.contains("mine") {
			r.t.Error("a file of the analyst was removed")
		}
	})
}

func TestAPausedCopyLeavesTheTablesOfItsOriginalAlone(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.write()
		pause := &cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: 1}}}
		r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, pause)
		r.pass(time.Second)
		r.to.written = nil
		_, err := Write(r.t.Context(), r.options)
		if err == nil || !strings.Contains(err.Error(), "ends the pause") || len(r.to.written) > 0 {
			r.t.Errorf("%v, and %v were written", err, r.to.written)
		}
	})
}

func TestRunsTakeTurnsAndADayHasOne(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		r.must(whileLocked(r.t.Context(), r.options, func(ctx context.Context, _ Destination) error {
			if _, err := Write(ctx, r.options); !errors.Is(err, ErrLocked) {
				r.t.Errorf("beside another run: %v", err)
			}
			return nil
		}))
		r.do("lock_tables", protocol.LockTables{Run: "killed"})
		r.options.Due = time.Now()
		if first, second := r.write(), r.write(); first.Skipped || !second.Skipped {
			r.t.Errorf("the runs of one day: %+v and %+v", first, second)
		}
	})
}

func (r *rig) setPresence(p agt.Presence, reason string) {
	r.node.Do(event.Agent(gatewaytest.Ana), id.Ref{Kind: id.Agent, ID: gatewaytest.Ana},
		&agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: p, Reason: reason}}})
}

func TestStatesAreSplitAtTheCentresMidnight(t *testing.T) {
	inBothFormats(t, func(r *rig) {
		r.setZone("Atlantic/Azores") // its midnight is at 01:00 UTC
		stayUntil := func(until string) {
			end, _ := time.Parse(time.DateTime, "2000-01-01 "+until)
			for time.Until(end) > 0 {
				r.node.Beat([]actors.SessionPair{{Entity: id.Ref{Kind: id.Agent, ID: gatewaytest.Ana}, Session: gatewaytest.Ana}})
				r.pass(min(5*time.Second, time.Until(end)))
			}
		}
		r.pass(time.Until(time.Date(2000, 1, 1, 0, 58, 0, 0, time.UTC)))
		r.node.Connect(gatewaytest.Ana)
		r.setPresence(agt.Presence_ACCEPTING, "")
		stayUntil("00:59:00")
		r.setPresence(agt.Presence_BREAK, "lunch")
		stayUntil("00:59:28")
		r.write()
		stayUntil("01:01:58")
		r.write()
		r.wantWritten("states/1999-12-31", "states/2000-01-01", "manifest")
		r.wantValues("states", "[10956 accepting <nil> 60000] [10956 break lunch 60000] [10957 break lunch 120000]",
			columnOf("day", date), columnOf("state", text), columnOf("reason", text), columnOf("duration_ms", integer))
	})
}

// The history needs several pages of conversations, and has more states of one agent than a query returns.
func TestAHistoryOfManyPages(t *testing.T) {
	testlevel.Slow(t)
	withRig(t, "parquet", func(r *rig) {
		const conversations, states = 900, audit.MaxStates + 10
		var all []protocol.ArchivedConversation
		for n := range 2 * conversations {
			all = append(all, chat(fmt.Sprint(n), fmt.Sprintf("1999-12-%02d 10:00", 1+n%3)))
		}
		r.node.Connect(gatewaytest.Ana)
		for n := range states {
			r.setPresence([]agt.Presence{agt.Presence_ACCEPTING, agt.Presence_NOT_ACCEPTING}[n%2], "")
			r.pass(time.Millisecond)
		}
		pages := 0
		r.options.Centre = Remote(func(ctx context.Context, command string, body, ok any) error {
			err := r.send(ctx, command, body, ok)
			if page, isPage := ok.(*protocol.ExportTablesOK); isPage && len(page.Conversations) > 0 {
				pages++
			}
			return err
		})
		for _, some := range [][]protocol.ArchivedConversation{all[:conversations], all[conversations:]} { // by a scan, and from the feed
			pages = 0
			r.bring(some...)
			if n := r.write().Conversations; n != conversations || pages < 2 {
				r.t.Errorf("%d conversations were read in %d pages", n, pages)
			}
		}
		rowsOf := func(table string) int { return strings.Count(r.values(table, columnOf("day", date)), "[") }
		if rowsOf("conversations") != 2*conversations || rowsOf("parts") != 2*conversations || rowsOf("states") != states {
			r.t.Errorf("%d conversations, %d parts and %d states", rowsOf("conversations"), rowsOf("parts"), rowsOf("states"))
		}
	})
}

func TestTablesNeedClusterVersion6(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, "csv", gatewaytest.Options{ClusterVersion: 5})
		_, err := Write(t.Context(), r.options)
		refusal, isRefusal := errors.AsType[*protocol.Error](err)
		if !isRefusal || refusal.Code != "cluster_version" || len(r.to.written) > 0 {
			t.Errorf("%v, and %v were written", err, r.to.written)
		}
	})
}
