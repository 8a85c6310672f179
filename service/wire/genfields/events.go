package main

import (
	"cmp"
	_ "embed"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"google.golang.org/protobuf/proto"

	"parley/engine/msg/conv"
)

//go:embed events.tmpl
var eventTemplates string

// event is a field of conv.Event with its declaration, in which the defaults are filled in.
type event struct {
	*conv.Declaration
	Field       string // such as rating_request
	Type, Value string // in a type switch: *conv.Event_RatingRequest and b.RatingRequest
}

var messageInCondition = regexp.MustCompile(`\bb\b`)

// Holds returns a condition of the declaration as it stands in a type switch.
func (e event) Holds(condition string) string {
	return messageInCondition.ReplaceAllString(condition, e.Value)
}

func declaredEvents() (all []event) {
	fields := (&conv.Event{}).ProtoReflect().Descriptor().Fields()
	for i := range fields.Len() {
		field := string(fields.Get(i).Name())
		d := &conv.Declaration{Name: field}
		proto.Merge(d, proto.GetExtension(fields.Get(i).Options(), conv.E_Declare).(proto.Message))
		d.HookIf = cmp.Or(d.HookIf, d.AgentsIf)
		for kind := d; kind != nil; kind = kind.Otherwise {
			kind.Body = cmp.Or(kind.Body, lower(kind.Name)+"Body")
		}
		all = append(all, event{d, field, "*conv.Event_" + upper(field), "b." + upper(field)})
	}
	return all
}

// hooks returns the first event of each type of webhook, in the order of their rows.
func hooks() (all []event) {
	events := declaredEvents()
	slices.SortStableFunc(events, func(a, b event) int {
		return cmp.Compare(cmp.Or(a.HookRow, math.MaxUint32), cmp.Or(b.HookRow, math.MaxUint32))
	})
	for _, e := range events {
		listed := slices.ContainsFunc(all, func(h event) bool { return h.Hook == e.Hook })
		if e.Hook != "" && !listed {
			all = append(all, e)
		}
	}
	return all
}

// upper turns rating_request into RatingRequest.
func upper(name string) (joined string) {
	for word := range strings.SplitSeq(name, "_") {
		joined += strings.ToUpper(word[:1]) + word[1:]
	}
	return joined
}

// lower turns rating_request into ratingRequest.
func lower(name string) string { return name[:1] + upper(name)[1:] }

// functions has the signatures of a package by name. A method has its receiver: "c.applyMuted".
type functions map[string]*ast.FuncType

// readFunctions only parses the package, which need not compile.
func readFunctions(dir string) (functions, error) {
	all := functions{}
	paths, _ := filepath.Glob(dir + "/*.go") // the pattern is valid
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") || strings.HasSuffix(path, "_gen.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, declaration := range file.Decls {
			switch f, ok := declaration.(*ast.FuncDecl); {
			case ok && f.Recv == nil:
				all[f.Name.Name] = f.Type
			case ok && len(f.Recv.List[0].Names) > 0:
				all[f.Recv.List[0].Names[0].Name+"."+f.Name.Name] = f.Type
			}
		}
	}
	return all, nil
}

// variables are the names that events.tmpl gives to values of these types.
var variables = map[string]string{
	"*event.Event": "e", "int64": "at", "*Scope": "s",
	"*centre.Config": "c", "*protocol.ArchivedEvent": "a",
}

// call returns a call that passes a function what it asks for: variables, and value for any other
// type. It also returns the call of a function that is missing, so that the compiler reports it.
func (all functions) call(name, value string) string {
	var arguments []string
	if all[name] != nil {
		for _, p := range all[name].Params.List {
			arguments = append(arguments, cmp.Or(variables[types.ExprString(p.Type)], value))
		}
	}
	return name + "(" + strings.Join(arguments, ", ") + ")"
}

// result returns the type in gateway/protocol that a function returns. For a function that is
// missing it returns the name, which the compiler then reports.
func (all functions) result(name string) string {
	if all[name] == nil || all[name].Results == nil {
		return name
	}
	return strings.TrimPrefix(types.ExprString(all[name].Results.List[0].Type), "protocol.")
}

// writeEvents writes events_gen.go of each package that has a template.
func writeEvents() error {
	for _, p := range []struct{ dir, functionsIn string }{
		{"engine/conversation", "engine/conversation"},
		{"engine/webhook", "engine/webhook"},
		{"service/wire", "service/wire"},
		{"gateway/protocol", "service/wire"},
	} {
		all, err := readFunctions(p.functionsIn)
		if err != nil {
			return err
		}
		t := template.Must(template.New("").Funcs(template.FuncMap{
			"call": all.call, "result": all.result, "upper": upper, "lower": lower, "hooks": hooks,
		}).Parse(eventTemplates))
		var source strings.Builder
		if err := t.ExecuteTemplate(&source, p.dir, declaredEvents()); err != nil {
			return err
		}
		if err := write(p.dir+"/events_gen.go", source.String()); err != nil {
			return err
		}
	}
	return nil
}
