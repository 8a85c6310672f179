// Package msg_test holds what the log and the links keep of the messages of all kinds.
package msg_test

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/actors/calls/wire"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/facts"
	"parley/engine/listing"
	"parley/engine/msg/act"
	"parley/engine/msg/agt"
	"parley/engine/msg/ans"
	"parley/engine/msg/art"
	"parley/engine/msg/asd"
	"parley/engine/msg/ban"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/engine/msg/hook"
	"parley/engine/msg/idn"
	"parley/engine/msg/mbx"
	"parley/engine/msg/que"
	"parley/engine/msg/rsd"
	"parley/engine/msg/stm"
	"parley/engine/msg/usg"
	"parley/engine/report"
	"parley/engine/routing"
	"parley/engine/rules"
	"parley/engine/sensitive"
)

var update = flag.Bool("update", false, "add fields that are new to the frozen ones; what stands there is never changed")

// frozenFile has a line for each field and each enum value with its message, number and type. Names may change, because they
// are not stored; they are there for readers.
const frozenFile = "testdata/fields.txt"

// stored are the files whose messages are stored in the log or in rows, or sent on links.
var stored = []protoreflect.FileDescriptor{
	event.File_engine_event_event_proto, entity.File_engine_entity_entity_proto, centre.File_engine_centre_centre_proto,
	agt.File_engine_msg_agt_agt_proto, cfg.File_engine_msg_cfg_cfg_proto, conv.File_engine_msg_conv_conv_proto,
	ctc.File_engine_msg_ctc_ctc_proto, idn.File_engine_msg_idn_idn_proto, act.File_engine_msg_act_act_proto, ans.File_engine_msg_ans_ans_proto, art.File_engine_msg_art_art_proto, ban.File_engine_msg_ban_ban_proto, mbx.File_engine_msg_mbx_mbx_proto, que.File_engine_msg_que_que_proto,
	stm.File_engine_msg_stm_stm_proto, rsd.File_engine_msg_rsd_rsd_proto, usg.File_engine_msg_usg_usg_proto,
	listing.File_engine_listing_questions_proto,
	routing.File_engine_routing_routing_proto, // an agent's reservations and events keep records as bytes
	wire.File_actors_calls_wire_wire_proto, listing.File_engine_listing_listing_proto, listing.File_engine_listing_search_proto, listing.File_engine_listing_scan_proto, listing.File_engine_listing_changes_proto, report.File_engine_report_report_proto,
	audit.File_engine_audit_audit_proto, era.File_engine_msg_era_era_proto, asd.File_engine_msg_asd_asd_proto, rules.File_engine_rules_rules_proto,
	centre.File_engine_centre_integration_proto, centre.File_engine_centre_signin_proto, hook.File_engine_msg_hook_hook_proto,
	facts.File_engine_facts_facts_proto,
}

// Each file of the engine is listed as stored, because messages that are stored as plain bytes appear in no other message. A
// file that is not stored is listed here with its reason.
func TestEveryFileIsStored(t *testing.T) {
	known := map[string]bool{ // these have only options
		sensitive.File_engine_sensitive_sensitive_proto.Path(): true,
		conv.File_engine_msg_conv_declaration_proto.Path():     true,
	}
	for _, f := range stored {
		known[f.Path()] = true
	}
	err := filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		if path = filepath.ToSlash(filepath.Join("engine/msg", path)); strings.HasSuffix(path, ".proto") && !known[path] {
			t.Errorf("%s is not among the stored ones: whatever the log, a row or a link keeps of it must be frozen", path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// A released field keeps its number and type forever. It may become unused, but it is never removed, so that its number is not
// used again.
func TestFieldsAreFrozen(t *testing.T) {
	now := map[string]string{}
	for _, f := range stored {
		messages(f.Messages(), now)
		enums(f.Enums(), now)
	}
	frozen := readFrozen(t)
	var fresh []string
	for key, what := range now {
		if _, known := frozen[key]; !known {
			fresh = append(fresh, key+" "+what)
		}
	}
	slices.Sort(fresh)
	if *update && len(fresh) > 0 {
		addFrozen(t, fresh)
		frozen = readFrozen(t)
	} else if len(fresh) > 0 {
		t.Errorf("not frozen yet: go test ./engine/msg -update adds\n%s", strings.Join(fresh, "\n"))
	}
	for key, what := range frozen {
		is, there := now[key]
		typ, name, _ := strings.Cut(what, " ")
		nowTyp, nowName, _ := strings.Cut(is, " ")
		switch {
		case !there:
			t.Errorf("%s (%s, %s) was released and is gone: put it back, if only as deprecated", key, name, typ)
		case typ != nowTyp:
			t.Errorf("%s (%s) was released as %s and is %s now: give what is new a number of its own", key, name, typ, nowTyp)
		case name != nowName:
			t.Logf("%s is called %s now, %s then", key, nowName, name)
		}
	}
}

func messages(all protoreflect.MessageDescriptors, into map[string]string) {
	for i := range all.Len() {
		m := all.Get(i)
		for j := range m.Fields().Len() {
			f := m.Fields().Get(j)
			into[fmt.Sprintf("%s#%d", m.FullName(), f.Number())] = fieldType(f) + " " + string(f.Name())
		}
		messages(m.Messages(), into)
		enums(m.Enums(), into)
	}
}

// fieldType returns everything on which the encoding of a field depends.
func fieldType(f protoreflect.FieldDescriptor) string {
	typ := f.Kind().String()
	switch {
	case f.Message() != nil:
		typ = string(f.Message().FullName())
	case f.Enum() != nil:
		typ = string(f.Enum().FullName())
	}
	if f.IsList() {
		typ = "repeated:" + typ
	}
	if f.HasOptionalKeyword() {
		typ = "optional:" + typ
	}
	if o := f.ContainingOneof(); o != nil && !o.IsSynthetic() {
		typ += "|" + string(o.Name())
	}
	return typ
}

func enums(all protoreflect.EnumDescriptors, into map[string]string) {
	for i := range all.Len() {
		e := all.Get(i)
		for j := range e.Values().Len() {
			v := e.Values().Get(j)
			into[fmt.Sprintf("%s#%d", e.FullName(), v.Number())] = "value " + string(v.Name())
		}
	}
}

func readFrozen(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(frozenFile)
	if err != nil && (!*update || !errors.Is(err, fs.ErrNotExist)) {
		t.Fatal(err)
	}
	all := map[string]string{}
	for line := range strings.Lines(string(text)) {
		key, what, _ := strings.Cut(strings.TrimSpace(line), " ")
		all[key] = what
	}
	return all
}

func addFrozen(t *testing.T, lines []string) {
	t.Helper()
	if err := os.MkdirAll("testdata", 0o755); err != nil {
		t.Fatal(err)
	}
	f, err := os.OpenFile(frozenFile, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.WriteString(strings.Join(lines, "\n") + "\n")
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
}
