package main

import (
	"encoding/json"
	"errors"
	"net"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
)

// scriptCommands are additional commands of the scripts.
var scriptCommands = map[string]func(ts *testscript.TestScript, neg bool, args []string){
	"json":       cmdJSON,
	"takeport":   cmdTakePort,
	"demo":       cmdDemo,
	"serve":      cmdServe,
	"agent":      cmdAgent,
	"customer":   cmdCustomer,
	"chatter":    cmdChatter,
	"objects":    cmdObjects,
	"pictures":   cmdPictures,
	"keypair":    cmdKeyPair,
	"expand":     cmdExpand,
	"metric":     cmdMetric,
	"bit":        cmdBit,
	"supervisor": cmdSupervisor,
	"stored":     cmdStored,
	"upload":     cmdUpload,
	"mail":       cmdMail,
	"apikey":     cmdAPIKey,
	"repeat":     cmdRepeat,
	"exits":      cmdExits,
}

// cmdExits is `exits CODE PROGRAM ARGS…`. It is exec for a program that must fail with this exit code.
func cmdExits(ts *testscript.TestScript, _ bool, args []string) {
	err := ts.Exec(args[1], args[2:]...)
	failed, ok := errors.AsType[*exec.ExitError](err)
	if !ok || strconv.Itoa(failed.ExitCode()) != args[0] {
		ts.Fatalf("%q has ended with %v, want the exit code %s", args[1:], err, args[0])
	}
}

// cmdRepeat is `repeat TEXT PROGRAM ARGS…`. It is exec, repeated while the program fails and prints the text, as an operator does who is told to wait.
func cmdRepeat(ts *testscript.TestScript, _ bool, args []string) {
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for late := time.Now().Add(settleWithin); ; <-tick.C {
		err := ts.Exec(args[1], args[2:]...)
		if err == nil || time.Now().After(late) || !strings.Contains(ts.ReadFile("stdout")+ts.ReadFile("stderr"), args[0]) {
			ts.Check(err)
			return
		}
	}
}

// cmdJSON takes a value out of a JSON file and compares it, or keeps it in a variable:
//
//	json stdout agents.0.url = URL     (keeps)
//	json stdout checks.0.status ok     (compares; ! for must differ)
func cmdJSON(ts *testscript.TestScript, neg bool, args []string) {
	if len(args) < 3 {
		ts.Fatalf("usage: json FILE PATH WANT, or json FILE PATH = VARIABLE")
	}
	var v any
	ts.Check(json.Unmarshal([]byte(ts.ReadFile(args[0])), &v))
	for step := range strings.SplitSeq(args[1], ".") {
		switch node := v.(type) {
		case map[string]any:
			v = node[step]
		case []any:
			i, err := strconv.Atoi(step)
			if err != nil || i >= len(node) {
				ts.Fatalf("%s: no element %s among %d", args[1], step, len(node))
			}
			v = node[i]
		default:
			ts.Fatalf("%s: nothing below at %s", args[1], step)
		}
	}
	text, isText := v.(string)
	if !isText {
		b, err := json.Marshal(v)
		ts.Check(err)
		text = string(b)
	}
	if args[2] == "=" && len(args) == 4 {
		ts.Setenv(args[3], text)
		return
	}
	if (text == args[2]) == neg {
		ts.Fatalf("%s is %q", args[1], text)
	}
}

// cmdTakePort listens on a free loopback port until the end of the script and stores its number in a variable.
func cmdTakePort(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: takeport VARIABLE")
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	ts.Check(err)
	ts.Defer(func() { _ = l.Close() })
	_, port, err := net.SplitHostPort(l.Addr().String())
	ts.Check(err)
	ts.Setenv(args[0], port)
}
