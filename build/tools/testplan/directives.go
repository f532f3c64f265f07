package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

const (
	slowDirective   = "//holdfast:slow"
	serialDirective = "//holdfast:serial"

	exhaustiveDirective = "//holdfast:exhaustive"
)

// readDirectives adds one test file's test names to the package, and notes its //holdfast:slow and //holdfast:serial comments. source is
// the file's content; if it is nil, the file is read.
func (p *goPackage) readDirectives(file string, source any) error {
	tree, err := parser.ParseFile(token.NewFileSet(), file, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	for _, group := range tree.Comments {
		if group.End() < tree.Package {
			p.slow = p.slow || hasDirective(group, slowDirective)
			p.serial = p.serial || hasDirective(group, serialDirective)
		}
	}
	calls := len(p.slowTests)
	for node := range ast.Preorder(tree) {
		if isSlowCall(node) {
			calls++
		}
	}
	for _, declaration := range tree.Decls {
		test, ok := declaration.(*ast.FuncDecl)
		if ok && hasDirective(test.Doc, exhaustiveDirective) {
			p.exhaustiveTests = append(p.exhaustiveTests, test.Name.Name)
		}
		switch {
		case !ok || test.Recv != nil || !strings.HasPrefix(test.Name.Name, "Test") && !strings.HasPrefix(test.Name.Name, "Fuzz"):
		case isSlow(test):
			p.slowTests = append(p.slowTests, test.Name.Name)
		default:
			p.otherTests = append(p.otherTests, test.Name.Name)
		}
	}
	if calls != len(p.slowTests) {
		return fmt.Errorf("%s: testtier.Slow must be the first statement of a top-level test, or no stage may run that test", file)
	}
	return nil
}

// isSlow reports whether a test begins with a call of testtier.Slow.
func isSlow(test *ast.FuncDecl) bool {
	if test.Body == nil || len(test.Body.List) == 0 {
		return false
	}
	first, ok := test.Body.List[0].(*ast.ExprStmt)
	return ok && isSlowCall(first.X)
}

func isSlowCall(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	return ok && types.ExprString(call.Fun) == "testtier.Slow"
}

func hasDirective(group *ast.CommentGroup, directive string) bool {
	return group != nil && slices.ContainsFunc(group.List, func(comment *ast.Comment) bool { return comment.Text == directive })
}

// slowPattern returns the pattern for go test's -run and -skip that matches the slow tests. One pattern serves all packages, so it is an
// error for an unmarked test to share a name with a slow one: it would be skipped in one stage and missed by the other.
func slowPattern(packages []*goPackage) (string, error) {
	var names []string
	for _, p := range packages {
		names = append(names, p.slowTests...)
	}
	for _, p := range packages {
		for _, name := range p.otherTests {
			if slices.Contains(names, name) {
				return "", fmt.Errorf("%s in %s has the name of a slow test in another package; rename one of them", name, p.folder)
			}
		}
	}
	return patternOf(names), nil
}

func patternOf(tests []string) string { return "^(" + strings.Join(tests, "|") + ")$" }
