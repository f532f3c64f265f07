package document

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

const (
	// plainMacros show only their title and their body.
	plainMacros = "code noformat expand excerpt section column details toc-zone div span center align " +
		"ui-expand ui-tabs ui-tab ui-steps ui-step deck card multiexcerpt"
	fileMacros = "view-file viewpdf viewdoc viewxls viewppt multimedia drawio gliffy"
)

// Beyond these limits, an include is reported instead of copied.
const (
	includeNestingMax = 5
	includedBytesMax  = 32 << 20 // in one call of Read
	includeBytesMin   = 1 << 10  // what an include counts for at least, which bounds their number
)

// macroCall is a macro with the text of its parameters. The main parameter has no name.
type macroCall struct {
	node       *html.Node
	name       string
	parameters map[string]string
}

func macroOf(node *html.Node) macroCall {
	m := macroCall{node, attribute(node, "name"), map[string]string{}}
	for parameter := range children(node, "parameter default-parameter") {
		m.parameters[attribute(parameter, "name")] = oneLine(textOf(parameter))
	}
	return m
}

// macro converts a macro. Of one whose output cannot be derived from the export, only the body and what it refers to are left.
func (s storage) macro(into, node *html.Node) {
	m := macroOf(node)
	title := m.parameters["title"]
	switch {
	case among(m.name, "expand card"):
		title = cmp.Or(title, m.parameters[""], m.parameters["label"])
	case among(m.name, plainMacros):
	case m.name == "anchor":
		add(into, "span", "id", m.parameters[""])
	case m.name == "toc":
		s.warn(contentsRemoved)
	case m.name == "status":
		addText(into, statusText(cmp.Or(title, m.parameters["colour"])))
		return
	case among(m.name, "info note tip warning"):
		into, title = add(into, "blockquote"), panelTitle(m.name, title)
	case m.name == "panel":
		into = add(into, "blockquote")
	default:
		if output := element("div"); s.compute(output, m) {
			defer into.AppendChild(output) // It follows the title.
		} else {
			s.reduce(into, m)
		}
	}
	if title != "" {
		addText(add(into, "summary"), title)
	}
	if code := child(node, "plain-text-body"); code != nil {
		addText(add(into, "pre", "class", "language-"+cmp.Or(m.parameters["language"], m.parameters[""])), textOf(code))
	}
	if body := child(node, "rich-text-body"); body != nil {
		s.convert(add(into, "div"), body)
	}
}

// reduce warns of a macro, and keeps the pages, files, people and addresses that it names.
func (s storage) reduce(into *html.Node, m macroCall) {
	if body := child(m.node, "rich-text-body plain-text-body"); body != nil && !isBlank(body) {
		s.warn(macroReduced(m.name))
	} else if !among(m.name, fileMacros) {
		s.warn(macroRemoved(m.name))
	}
	addText(into, cmp.Or(m.parameters["key"], m.parameters["url"]))
	for parameter := range children(m.node, "parameter") {
		if resource := find(parameter, "attachment page url user"); resource != nil {
			s.link(into, resource.Parent)
			addText(into, " ")
		}
	}
	if preview := m.parameters["diagramName"] + m.parameters["name"] + ".png"; among(m.name, "drawio gliffy") {
		add(into, "img", "src", s.space.files[[2]string{s.page.ID, preview}], fileName, preview)
	}
}

// compute writes the output of a macro that shows other parts of the export. It returns false if it cannot.
func (s storage) compute(into *html.Node, m macroCall) bool {
	query := url.Values{}
	switch m.name {
	case "include", "excerpt-include":
		return s.include(into, m)
	case "attachments", "gallery":
		return s.listFiles(into, m)
	case "children", "pagetree":
		root := s.namedPage(m, map[string]string{"children": "@self", "pagetree": "@home"}[m.name])
		if root == nil {
			return false
		}
		query.Set("root", root.ID)
		if depth := number(m.parameters["depth"], 0); depth > 0 || m.name == "children" && m.parameters["all"] != "true" {
			query.Set("depth", cmp.Or(m.parameters["depth"], "1"))
		}
	case "contentbylabel":
		query.Set("space", s.space.keyOf(s.page))
		if query["label"] = labelGroups(m, query.Get("space")); query["label"] == nil {
			return false
		}
	default:
		return false
	}
	into.AppendChild(pageList(m.name, query))
	return true
}

// namedPage returns the page that a macro's parameters name, as a link or as "SPACE:Title", or nil if it was not exported.
func (s storage) namedPage(m macroCall, otherwise string) *entity {
	key, title := s.space.keyOf(s.page), cmp.Or(m.parameters["page"], m.parameters["root"], m.parameters[""], otherwise)
	if resource := find(m.node, "page blog-post"); resource != nil {
		key, title = cmp.Or(attribute(resource, "space-key"), key), attribute(resource, "content-title")
	} else if prefix, rest, found := strings.Cut(title, ":"); found && s.space.byTitle[[2]string{key, fold(title)}] == "" {
		key, title = prefix, rest
	}
	switch title {
	case "@self":
		return s.space.byID[s.page.ID]
	case "@parent":
		return s.space.byID[s.page.get("parent")]
	case "@home":
		return s.space.byID[s.space.homes[cmp.Or(attribute(find(m.node, "space"), "space-key"), m.parameters["spaces"], key)]]
	}
	return s.space.byID[s.space.byTitle[[2]string{key, fold(title)}]]
}

// include copies another page or its excerpt. If that page is restricted, so is this one.
func (s storage) include(into *html.Node, m macroCall) bool {
	page := s.namedPage(m, "")
	if page == nil || page == s.page || slices.Contains(s.includers, page) || len(s.includers) >= includeNestingMax {
		return false
	}
	body := s.space.bodyOf(page)
	if body == nil {
		return false
	}
	if *s.space.included += max(len(body.get("body")), includeBytesMin); *s.space.included > includedBytesMax {
		return false
	}
	source := parseBody(body)
	if m.name == "excerpt-include" {
		source = excerptOf(source, m.parameters["name"])
	}
	if source == nil {
		return false
	}
	s.Restricted = s.Restricted || s.space.isRestricted(page)
	s.expect(source, unseenInStorage, "")
	storage{s.draft, s.space, page, append(slices.Clip(s.includers), s.page)}.convert(into, source)
	return true
}

// excerptOf returns the body of the excerpt with a name, or of the first one if the name is empty.
func excerptOf(source *html.Node, name string) *html.Node {
	for _, node := range findAll(source, "structured-macro macro") {
		if m := macroOf(node); m.name == "excerpt" && (name == "" || m.parameters["name"] == name) {
			return child(node, "rich-text-body")
		}
	}
	return nil
}

// listFiles links to the page's attachments, or shows the pictures among them. It returns false if the macro selects other files.
func (s storage) listFiles(into *html.Node, m macroCall) bool {
	for _, selection := range []string{"page", "patterns", "labels", "include", "exclude", "includeLabel", "excludeLabel"} {
		if m.parameters[selection] != "" || find(m.node, "page") != nil {
			return false
		}
	}
	list := add(into, "ul")
	for _, e := range s.space.owned[s.page.ID] {
		if s.space.listedFiles++; s.space.listedFiles > listedPagesMax {
			return false
		}
		name := e.get("title fileName")
		switch address := cmp.Or(s.space.files[[2]string{s.page.ID, name}], url.PathEscape(name)); {
		case e.Class != "Attachment":
		case m.name == "attachments":
			addText(add(add(list, "li"), "a", "href", address, fileName, name), name)
		case among(extension(name), ".png .jpg .jpeg .gif .webp .bmp"):
			add(add(into, "p"), "img", "src", address, fileName, name)
		}
	}
	return true
}

var (
	cqlAnd   = regexp.MustCompile(`(?i)\s+and\s+`)
	cqlLabel = regexp.MustCompile(`(?i)^label\s*(?:=\s*("[^"]+")|in\s*\(([^()]+)\))$`)
	cqlScope = regexp.MustCompile(`(?i)^(space|type)\s*(=\s*("[^"]+"|\w+( ?\( ?\))?)|in\s*\([^()]+\))$`)
	cqlSigns = strings.NewReplacer(`"`, " ", ",", " ", "=", " ", "(", " ", ")", " ")
)

// labelGroups returns the labels that a macro asks for; a page needs one of each group. It returns nil if the macro has
// other conditions, or does not search the pages of its own space.
func labelGroups(m macroCall, key string) (groups []string) {
	if m.parameters["cql"] == "" {
		labels := strings.Fields(cqlSigns.Replace(cmp.Or(m.parameters["labels"], m.parameters["label"], m.parameters[""])))
		spaces := cqlSigns.Replace(cmp.Or(attribute(find(m.node, "space"), "space-key"), m.parameters["spaces"], "@self"))
		if !among(key, spaces) && !among(spaces, "@self @all") || len(labels) == 0 ||
			slices.ContainsFunc(labels, func(label string) bool { return label[0] == '+' || label[0] == '-' }) {
			return nil
		}
		if strings.EqualFold(m.parameters["operator"], "and") {
			return labels
		}
		return []string{strings.Join(labels, " ")}
	}
	for _, condition := range cqlAnd.Split(m.parameters["cql"], -1) {
		if found := cqlLabel.FindStringSubmatch(condition); found != nil {
			groups = append(groups, cqlSigns.Replace(found[1]+found[2]))
		} else if !cqlScope.MatchString(condition) ||
			!slices.ContainsFunc(strings.Fields(cqlSigns.Replace(condition)), func(word string) bool {
				return word == key || among(word, "page currentSpace")
			}) {
			return nil
		}
	}
	return groups
}

// panelTitle joins the kind of a box, an ASCII word such as "warning", and its title, which can be empty.
func panelTitle(kind, title string) string {
	if strings.EqualFold(kind, title) {
		return title
	}
	return strings.TrimSuffix(strings.ToUpper(kind[:1])+strings.ToLower(kind[1:])+": "+title, ": ")
}
