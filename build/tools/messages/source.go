package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// wording holds a message's templates by plural form. A message without a count has only the form "".
type wording map[string]string

// isPlural reports whether a message has plural forms that depend on a count, instead of a single template.
func (w wording) isPlural() bool {
	_, isSimple := w[""]
	return !isSimple
}

var placeholder = regexp.MustCompile(`\{\{\.(\w+)\}\}`)

// placeholders returns the sorted names that the templates refer to. It leaves out a plural message's count, which any form may omit.
func (w wording) placeholders() []string {
	names := map[string]bool{}
	for _, template := range w {
		for _, match := range placeholder.FindAllStringSubmatch(template, -1) {
			names[match[1]] = true
		}
	}
	if w.isPlural() {
		delete(names, "count")
	}
	return slices.Sorted(maps.Keys(names))
}

// checkTemplates reports empty templates, and template actions other than placeholders.
func (w wording) checkTemplates(place, id string, problems *report) {
	for _, template := range w {
		if template == "" || strings.Contains(placeholder.ReplaceAllString(template, ""), "{{") {
			problems.addf(place, "%s is empty or has a malformed placeholder", id)
		}
	}
}

// message is a message in the Go source.
type message struct {
	place   string // of its first use
	english wording
}

var messageID = regexp.MustCompile(`^\w+(\.\w+)+$`)

// readSource returns the messages of the i18n.T and i18n.N calls in all Go files other than tests, by id. It adds malformed calls to
// problems.
func readSource(repository fs.FS, problems *report) (map[string]message, error) {
	messages, positions := map[string]message{}, token.NewFileSet()
	err := fs.WalkDir(repository, ".", func(name string, entry fs.DirEntry, err error) error {
		switch base := path.Base(name); {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && (base[0] == '.' || base == "node_modules" || base == "testdata"):
			return fs.SkipDir
		case entry.IsDir() || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		content, err := fs.ReadFile(repository, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(positions, name, content, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		collectMessages(positions, file, messages, problems)
		return nil
	})
	return messages, err
}

// collectMessages adds the message of each i18n.T and i18n.N call in a file to messages. It adds malformed calls, and ids that are used
// with different English texts, to problems.
func collectMessages(positions *token.FileSet, file *ast.File, messages map[string]message, problems *report) {
	for node := range ast.Preorder(file) {
		call, isCall := node.(*ast.CallExpr)
		if !isCall {
			continue
		}
		function := i18nFunction(file, call.Fun)
		if function != "T" && function != "N" {
			continue
		}
		place := positions.Position(call.Pos()).String()
		id, english, ok := readCall(call, function == "N", place, problems)
		if !ok {
			continue
		}
		if first, found := messages[id]; !found {
			messages[id] = message{place, english}
		} else if !maps.Equal(first.english, english) {
			problems.addf(place, "%s has a different English text at %s", id, first.place)
		}
	}
}

// i18nFunction returns the name of a called function of package i18n, or "" for any other callee.
func i18nFunction(file *ast.File, callee ast.Expr) string {
	switch callee := callee.(type) {
	case *ast.IndexExpr:
		return i18nFunction(file, callee.X)
	case *ast.Ident:
		if file.Name.Name == "i18n" {
			return callee.Name
		}
	case *ast.SelectorExpr:
		if qualifier, ok := callee.X.(*ast.Ident); ok && qualifier.Name == "i18n" {
			return callee.Sel.Name
		}
	}
	return ""
}

// readCall returns the message of a call of T or N, and adds malformed ids, templates and arguments to problems. ok is false if the id or
// the English text is not a literal.
func readCall(call *ast.CallExpr, isPlural bool, place string, problems *report) (id string, english wording, ok bool) {
	forms, firstArgument := map[string]int{"": 1}, 2
	if isPlural {
		forms, firstArgument = map[string]int{"one": 2, "other": 3}, 4
	}
	if len(call.Args) >= firstArgument {
		id, ok = literal(call.Args[0])
	}
	english = wording{}
	for form, at := range forms {
		if ok {
			english[form], ok = literal(call.Args[at])
		}
	}
	if !ok {
		problems.addf(place, "the id and the English text must be string literals")
		return "", nil, false
	}
	if !messageID.MatchString(id) {
		problems.addf(place, "the id %q does not have the form prefix.name", id)
	}
	english.checkTemplates(place, id, problems)
	names, arePairs := argumentNames(call.Args[firstArgument:])
	if !arePairs || call.Ellipsis.IsValid() {
		problems.addf(place, "the arguments of %s must be pairs of a literal name and a value", id)
	} else if want := english.placeholders(); !slices.Equal(names, want) {
		problems.addf(place, "%s has the arguments %v, but the placeholders %v", id, names, want)
	}
	return id, english, true
}

// argumentNames returns the sorted names from a list of alternating names and values. ok is false if a name is not a literal or has no
// value.
func argumentNames(arguments []ast.Expr) (names []string, ok bool) {
	for pair := range slices.Chunk(arguments, 2) {
		name, isLiteral := literal(pair[0])
		if !isLiteral || len(pair) < 2 {
			return nil, false
		}
		names = append(names, name)
	}
	slices.Sort(names)
	return names, true
}

// literal returns the value of a string literal, or of several that are joined with +.
func literal(expression ast.Expr) (string, bool) {
	switch e := expression.(type) {
	case *ast.BasicLit:
		value, err := strconv.Unquote(e.Value)
		return value, err == nil && e.Kind == token.STRING
	case *ast.BinaryExpr:
		left, leftOK := literal(e.X)
		right, rightOK := literal(e.Y)
		return left + right, leftOK && rightOK && e.Op == token.ADD
	}
	return "", false
}
