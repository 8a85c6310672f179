package lint_test

import (
	"go/ast"
	"strings"
	"testing"
)

func TestAllHTMLPassesTheGuard(t *testing.T) {
	for _, s := range sources(t) {
		if under(s.path, "internal/htmlguard") {
			continue
		}
		imports := s.imports()
		for n := range ast.Preorder(s.file) {
			selector, ok := n.(*ast.SelectorExpr)
			if !ok || !strings.HasPrefix(selector.Sel.Name, "Parse") {
				continue
			}
			if x, ok := selector.X.(*ast.Ident); ok && imports[x.Name] == "golang.org/x/net/html" {
				t.Errorf("%s: use htmlguard.Budget, which bounds the cost", s.at(n.Pos()))
			}
		}
	}
}
