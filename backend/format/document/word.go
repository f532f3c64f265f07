package document

import (
	"archive/zip"
	"cmp"
	"encoding/hex"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// word converts one .docx file to HTML.
type word struct {
	*draft
	wordStyles
	entries     map[string]*zip.File // by folded path
	reader      *reader              // for its budget
	relations   map[string]relation  // of the part that is being read, by id
	fields      []*field             // the open ones, the innermost last
	notes       []string             // in the order of their first reference, such as "footnote2"
	noteNumbers map[string]int
	covered     map[*html.Node]bool // the pictures that something may cover
	boxes       []*html.Node        // the text boxes of the current paragraph
	below       []*html.Node        // its floating pictures, and the tables that stand for its charts
	losesShape  bool                // it has a shape that cannot be shown
	inMargin    bool                // a header or footer is being read, whose shapes only decorate the page
	place       string              // the first words of the last paragraph that has any
	titles      []*html.Node        // the paragraphs in the style of a title
	err         error               // why the first unreadable part failed
}

// relation is the path of another part, or an address outside the file.
type relation struct {
	kind, target string
	external     bool
}

func (r *reader) readWord(d *draft, content []byte) error {
	entries, err := r.openArchive(content)
	if err != nil {
		return err
	}
	w := &word{draft: d, reader: r, entries: map[string]*zip.File{}, noteNumbers: map[string]int{}, covered: map[*html.Node]bool{}}
	for _, entry := range entries {
		w.entries[fold(within("", entry.Name))] = entry
	}
	w.relations = w.relationsOf("")
	main := cmp.Or(w.related("officeDocument"), "word/document.xml")
	body := child(w.part(main), "body")
	if body == nil {
		return cmp.Or(w.err, invalid(otherDocument))
	}
	w.relations = w.relationsOf(main)
	w.wordStyles = newWordStyles(w.part(cmp.Or(w.related("styles"), "word/styles.xml")),
		w.part(cmp.Or(w.related("numbering"), "word/numbering.xml")))
	d.body = element("body")
	w.expect(body, unseenInWord, "t")
	w.markCovered(body)
	w.blocks(d.body, body)
	w.takeTitle()
	continueItems(d.body)
	w.reportOverlaps(body)
	w.reportMargins(body)
	w.appendNotes()
	return w.err
}

// takeTitle names the page after its paragraph in the style of a title. If there are several, they only head its sections.
func (w *word) takeTitle() {
	if len(w.titles) == 1 {
		w.Title = textOf(w.titles[0])
	}
}

// part returns the root element of an XML part, or nil if it is missing or unreadable.
func (w *word) part(name string) (root *html.Node) {
	entry := w.entries[fold(name)]
	if entry == nil || w.err != nil {
		return nil
	}
	if entry.UncompressedSize64 > MarkupBytesMax {
		w.err = invalid(documentTooLarge)
		return nil
	}
	var content []byte
	if content, w.err = unpack(entry); w.err == nil {
		w.err = w.reader.spendOnMarkup(content) // A document can use one part many times.
	}
	if w.err == nil {
		root, w.err = parseXML(w.decode(content, declaredCharset(content)))
	}
	return root
}

func (w *word) relationsOf(part string) map[string]relation {
	folder, name := path.Split(part)
	relations := map[string]relation{}
	for node := range children(w.part(folder+"_rels/"+name+".rels"), "Relationship") {
		r := relation{path.Base(attribute(node, "Type")), attribute(node, "Target"), attribute(node, "TargetMode") == "External"}
		if r.external = r.external || r.kind == "hyperlink"; !r.external {
			if !strings.HasPrefix(r.target, "/") {
				r.target = folder + r.target
			}
			r.target = within("", r.target)
		}
		relations[attribute(node, "Id")] = r
	}
	return relations
}

// related returns the path of the part of a kind that occurs once.
func (w *word) related(kind string) (name string) {
	for _, r := range w.relations {
		if r.kind == kind {
			name = max(name, r.target)
		}
	}
	return name
}

// address returns the address of a relation. If that is a file within the document, it is unpacked.
func (w *word) address(id string) string {
	r := w.relations[id]
	if w.reader.spend(w.reader.converted, len(r.target)) != nil {
		return ""
	}
	if _, tried := w.embedded[r.target]; !tried && !r.external && w.entries[fold(r.target)] != nil {
		w.embedded[r.target] = File{}
		if content, err := unpack(w.entries[fold(r.target)]); err == nil { // A damaged file is reported as missing.
			w.embedded[r.target] = File{within(w.Path, r.target), content}
		}
	}
	return r.target
}

// reportMargins quotes the headers and footers in warnings, because they can hold a classification or a version.
func (w *word) reportMargins(body *html.Node) {
	seen := map[string]bool{}
	for _, reference := range findAll(body, "headerReference footerReference") {
		if name := w.relations[attribute(reference, "id")].target; !seen[name] {
			seen[name] = true
			content := element("div")
			w.inMargin = true
			w.blocks(content, w.part(name))
			w.inMargin = false
			if text := oneLine(textOf(content)); strings.Trim(text, "0123456789 -/") != "" {
				w.warn(marginRemoved(fmt.Sprintf("%.300s", text)))
			} else if find(content, "img") != nil {
				w.warn(marginPictureRemoved)
			}
		}
	}
}

// appendNotes lists the footnotes and endnotes below the text.
func (w *word) appendNotes() {
	if len(w.notes) == 0 {
		return
	}
	notes, relations := map[string]*html.Node{}, map[string]map[string]relation{}
	for _, kind := range []string{"footnote", "endnote"} {
		name := cmp.Or(w.related(kind+"s"), "word/"+kind+"s.xml")
		relations[kind] = w.relationsOf(name)
		for note := range children(w.part(name), kind) {
			notes[kind+attribute(note, "id")] = note
		}
	}
	add(w.body, "hr")
	list := add(w.body, "ol")
	for at := 0; at < len(w.notes); at++ { // A note can refer to another.
		if item, note := add(list, "li"), notes[w.notes[at]]; note != nil {
			w.relations, w.fields = relations[note.Data], nil
			w.expect(note, unseenInWord, "t")
			w.markCovered(note)
			w.blocks(item, note)
		}
	}
}

// parts returns the child elements that count: with tracked changes accepted, and wrappers such as content controls opened.
func (w *word) parts(parent *html.Node) (found []*html.Node) {
	if parent == nil {
		return nil
	}
	for node := range parent.ChildNodes() {
		switch {
		case isText(node) || strings.HasSuffix(node.Data, "Pr"):
		case is(node, "del moveFrom") || is(node, "tr") && child(child(node, "trPr"), "del") != nil:
			w.warn(trackedChanges)
			w.excuse(findAll(node, "t")...)
		case is(node, "AlternateContent"):
			found = append(found, w.parts(alternativeIn(node))...)
		case is(node, "ins moveTo sdt sdtContent customXml smartTag"):
			found = append(found, w.parts(node)...)
		default:
			found = append(found, node)
		}
	}
	return found
}

// alternativeIn returns the version of some content that can be converted.
func alternativeIn(node *html.Node) *html.Node {
	choice := child(node, "Choice")
	if find(choice, "t blip wsp") == nil {
		return cmp.Or(child(node, "Fallback"), choice)
	}
	return choice
}

func (w *word) blocks(into, parent *html.Node) {
	for _, node := range w.parts(parent) {
		switch node.Data {
		case "p":
			w.paragraph(into, node)
		case "tbl":
			w.table(add(into, "table", "role", "note"), node) // With one cell, it is a box.
		case "altChunk":
			w.insertChunk(into, node)
		default:
			w.inline(into, node, "")
		}
	}
}

// insertChunk converts a web page that an exporter has wrapped in a Word file. Other content is attached.
func (w *word) insertChunk(into, node *html.Node) {
	address := w.address(attribute(node, "id"))
	file := w.embedded[address]
	chunk, err := newDraft(file.Path), invalid(otherFormat)
	chunk.ordinals = w.ordinals
	isNew := w.entries[fold(address)] != nil
	delete(w.entries, fold(address)) // Its size was counted once.
	if isNew && mimeHeader.Match(beginning(file.Content)) {
		err = chunk.readWebArchive(newFolder(nil, ""), file.Content)
	} else if isNew && among(extension(file.Path), ".html .htm .xhtml") {
		err = chunk.readHTML(newFolder(nil, ""), chunk.decode(file.Content, declaredCharset(file.Content)))
	}
	if err != nil {
		w.attachObject(add(into, "p"), node)
		return
	}
	w.pieces, w.omitted = append(w.pieces, chunk.pieces...), append(w.omitted, chunk.omitted...)
	w.site = append(w.site, chunk.site...)
	maps.Copy(w.embedded, chunk.embedded)
	for _, warning := range chunk.Warnings {
		w.warn(warning)
	}
	remove(chunk.body)
	add(into, "div").AppendChild(chunk.body)
}

var (
	codeStyle     = regexp.MustCompile(`\bcode\b|sourcecode|codeblock|preformatted|verbatim|quellcode|quelltext|^macro`)
	contentsStyle = regexp.MustCompile(`^toc ?(\d|heading)$`)
)

// paragraph converts a paragraph, followed by its floating pictures, charts and text boxes.
func (w *word) paragraph(into, node *html.Node) {
	properties := child(node, "pPr")
	style := value(properties, "pStyle")
	p := into.LastChild
	if attribute(p, "class") != "continued" {
		p = add(into, "p")
	}
	p.Attr = nil
	w.inlines(p, node, style)
	w.reportShapes(p)
	mark := child(properties, "rPr")
	switch {
	case contentsStyle.MatchString(w.nameOf(style)) && (len(w.fields) > 0 || find(node, "hyperlink fldChar") != nil ||
		is(node.Parent, "sdtContent")), isContentsEntry(node):
		w.omitContents(p)
	case isBlank(p) && (isOn(child(mark, "vanish")) || child(properties, "sectPr") != nil): // It takes no number.
		remove(p)
	case child(mark, "del moveFrom") != nil || among(attribute(child(properties, "framePr"), "dropCap"), "drop margin"):
		setAttribute(p, "class", "continued")
	default:
		w.classify(p, node, style)
	}
	for _, block := range w.below {
		into.AppendChild(block)
	}
	boxes := w.boxes
	w.boxes, w.below = nil, nil
	for _, box := range boxes {
		w.blocks(add(into, "blockquote"), box)
	}
}

// isContentsEntry recognises an entry without a style of its own, as Google Docs writes it.
func isContentsEntry(paragraph *html.Node) bool {
	return is(paragraph.Parent, "sdtContent") && attribute(child(paragraph, "hyperlink"), "anchor") != "" &&
		value(find(child(paragraph.Parent.Parent, "sdtPr"), "docPartObj"), "docPartGallery") == "Table of Contents"
}

// classify makes a converted paragraph a title, heading, list item, quote or line of code, as far as its style or numbering says so.
func (w *word) classify(p, source *html.Node, style string) {
	properties := child(source, "pPr")
	label, level, isItem := w.nextLabel(properties, style)
	setAttribute(p, bookmarks, bookmarksOf(source))
	setAttribute(p, indentation, strconv.Itoa(indentOfParagraph(cmp.Or(child(properties, "ind"), w.inherited(style, "pPr", "ind")))))
	name, heading, hasWords := w.nameOf(style), w.headingLevel(properties, style), oneLine(textOf(p)) != ""
	switch {
	case among(name, "title titel") && hasWords && len(w.titles) > 0 && p.PrevSibling == w.titles[len(w.titles)-1]:
		joinPrevious(p, " ")
	case among(name, "title titel") && hasWords:
		p.Data, w.titles = "h1", append(w.titles, p)
	case heading > 0 && hasWords:
		p.Data = "h" + strconv.Itoa(min(heading, 6))
		p.InsertBefore(textNode(label+" "), p.FirstChild)
	case isItem && isBlank(p) && is(p.Parent, "td"): // It numbers the row.
		addText(p, label)
	case isItem:
		setAttribute(p, itemLevel, strconv.Itoa(level))
		setAttribute(p, itemLabel, label)
	case find(p, "img") == nil && (codeStyle.MatchString(name) || isCode(p) || isBlank(p) && is(p.PrevSibling, "pre")):
		if p.Data = "pre"; is(p.PrevSibling, "pre") {
			joinPrevious(p, "\n")
		}
	case strings.HasSuffix(name, "quote") || name == "block text" || name == "quotations":
		p.Data = "blockquote"
	case level > 0: // Its list has no visible label.
		setAttribute(p, itemLevel, strconv.Itoa(level+1))
	case name == "list paragraph" || strings.HasPrefix(name, "list continue"):
		setAttribute(p, itemLevel, strconv.Itoa(listLevels*levelStep))
	default:
		keepIndentation(p)
	}
}

// joinPrevious makes a paragraph the end of the block before it.
func joinPrevious(p *html.Node, separator string) {
	block := p.PrevSibling
	remove(p)
	p.Data = "span"
	addText(block, separator)
	block.AppendChild(p)
}

// keepIndentation protects the spaces that begin a paragraph's lines, because they have a meaning in pasted YAML or Python.
func keepIndentation(p *html.Node) {
	if is(p.Parent, "td") {
		return
	}
	var spaces strings.Builder
	beginsLine := true
	for _, node := range slices.Collect(p.Descendants()) {
		if is(node, "br img") {
			beginsLine = is(node, "br")
			spaces.Reset()
		} else if beginsLine && isText(node) {
			words := strings.TrimLeft(node.Data, " \t\u00a0")
			spaces.WriteString(printable(strings.TrimSuffix(node.Data, words)))
			if beginsLine = words == ""; !beginsLine && spaces.Len() > 1 && !strings.Contains(spaces.String(), "\t") {
				outer := node
				for outer.Parent != p && outer.PrevSibling == nil {
					outer = outer.Parent
				}
				indent := element(verbatim)
				addText(indent, strings.Repeat("&#32;", spaces.Len()))
				outer.Parent.InsertBefore(indent, outer)
				node.Data = words
			}
		}
	}
}

// isCode reports whether a paragraph has words, and all of them are in a style for code and neither linked nor struck out.
func isCode(p *html.Node) bool {
	for node := range p.ChildNodes() {
		if !is(node, "code") && !isBlank(node) {
			return false
		}
	}
	return !isBlank(p) && find(p, "s") == nil
}

// table converts a table. A cell that continues a vertical merge is there in Word, and simply empty.
func (w *word) table(table, node *html.Node) {
	for _, row := range w.parts(node) {
		if !is(row, "tr") {
			continue
		}
		tr := add(table, "tr")
		if skipped := value(child(row, "trPr"), "gridBefore"); number(skipped, 0) > 0 {
			add(tr, "td", "colspan", skipped)
		}
		for _, cell := range w.parts(row) {
			if properties := child(cell, "tcPr"); is(cell, "tc") {
				if child(properties, "vMerge hMerge") != nil {
					w.warn(tableSimplified)
				}
				w.blocks(add(tr, "td", "colspan", value(properties, "gridSpan")), cell)
				if tr.PrevSibling != nil && isBlank(tr.LastChild) && child(properties, "vMerge hMerge") == nil && isColoured(properties) {
					w.warn(coloursRemoved)
				}
			}
		}
	}
}

// isColoured reports whether a cell has a strong colour, such as a status has. Greys and pale tints only structure a table.
func isColoured(properties *html.Node) bool {
	const spreadMin = 96 // between the strongest and the weakest of red, green and blue
	channels, err := hex.DecodeString(attribute(child(properties, "shd"), "fill"))
	return err == nil && len(channels) == 3 && slices.Max(channels)-slices.Min(channels) >= spreadMin
}
