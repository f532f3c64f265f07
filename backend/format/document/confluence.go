package document

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/budget"
)

// entity is an object in the entities.xml of a Confluence space export.
type entity struct {
	Class      string `xml:"class,attr"`
	ID         string `xml:"id"`
	Properties []struct {
		Name string `xml:"name,attr"`
		Text string `xml:",chardata"`
		ID   string `xml:"id"`
	} `xml:"property"`
	Members []struct {
		Class string `xml:"class,attr"`
		ID    string `xml:"id"`
	} `xml:"collection>element"`
}

// get returns the text of a property with one of the names, or the id of the object that it refers to.
func (e *entity) get(names string) string {
	for _, property := range e.Properties {
		if text := strings.TrimSpace(cmp.Or(property.ID, property.Text)); text != "" && among(property.Name, names) {
			return text
		}
	}
	return ""
}

// isCurrent is false for earlier versions, drafts and what is in the trash.
func (e *entity) isCurrent() bool {
	return e.get("originalVersion originalVersionId") == "" && cmp.Or(e.get("contentStatus"), "current") == "current"
}

// space is the current content of an export.
type space struct {
	pages   []*entity
	byID    map[string]*entity   // the pages
	byTitle map[[2]string]string // the ids of the pages, by the key of their space and their title
	owned   map[string][]*entity // bodies, attachments, labels, comments and restrictions, by the id of their page
	homes   map[string]string    // the ids of the home pages, by the key of their space
	names   map[string]string    // of labels, users and spaces, by class and id
	files   map[[2]string]string // the addresses of attachments, by the id of their page and their name

	included    *int // the bytes that includes have added to all pages
	listedFiles int  // the entries that lists of attachments have visited

	ofEarlierVersions map[string]bool // by class and id
}

func (r *reader) parseSpace(content []byte) (*space, error) {
	s := &space{
		byID: map[string]*entity{}, byTitle: map[[2]string]string{}, owned: map[string][]*entity{}, names: map[string]string{},
		files: map[[2]string]string{}, homes: map[string]string{}, included: &r.included, ofEarlierVersions: map[string]bool{},
	}
	decoder, err := budget.NewXMLDecoder(withoutControls(content))
	if err != nil {
		return nil, err
	}
	for r.stopped() == nil {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		e := &entity{}
		if start, isStart := token.(xml.StartElement); isStart && start.Name.Local != "hibernate-generic" {
			err = decoder.DecodeElement(e, &start)
		}
		switch e.ID = strings.TrimSpace(e.ID); {
		case err != nil:
			return nil, invalid(damaged)
		case among(e.Class, "Page BlogPost") && e.get("contentStatus") == "archived" && e.get("originalVersion originalVersionId") == "":
			r.skip(e.get("title"), invalid(archivedPage))
		case !e.isCurrent():
			for _, member := range e.Members {
				s.ofEarlierVersions[member.Class+strings.TrimSpace(member.ID)] = true
			}
		case among(e.Class, "Page BlogPost") && s.byID[e.ID] == nil:
			if s.pages, s.byID[e.ID] = append(s.pages, e), e; len(s.pages) > PagesMax {
				r.exceeded = invalid(tooManyPages)
			}
		case e.Class == "Space":
			s.names[e.Class+e.ID], s.homes[e.get("key")] = e.get("key"), e.get("homePage")
		case e.Class == "ConfluenceUserImpl", e.Class == "Label" && !among(e.get("namespace"), "my system"):
			s.names[e.Class+e.ID] = e.get("name")
		case among(e.Class, "BodyContent Attachment Labelling Comment ContentPermissionSet"):
			owner := cmp.Or(e.get("content containerContent owningContent page owner"), e.Class+e.ID)
			s.owned[owner] = append(s.owned[owner], e)
		}
	}
	return s, r.stopped()
}

// withoutControls replaces the control characters that Confluence exports although XML forbids them.
func withoutControls(content []byte) []byte {
	cleaned, isCopy := content, false
	for at, char := range content {
		if char < ' ' && char != '\n' && char != '\r' && char != '\t' {
			if !isCopy {
				cleaned, isCopy = bytes.Clone(content), true
			}
			cleaned[at] = ' '
		}
	}
	return cleaned
}

func (s *space) keyOf(page *entity) string { return s.names["Space"+page.get("space")] }

// isRestricted reports whether a page, or one above it, limits who can view it.
func (s *space) isRestricted(page *entity) bool {
	for seen := map[*entity]bool{}; page != nil && !seen[page]; page = s.byID[page.get("parent")] {
		seen[page] = true
		for _, e := range s.owned[page.ID] {
			if e.Class == "ContentPermissionSet" && !among(e.get("type"), "Edit Share") {
				return true
			}
		}
	}
	return false
}

// readSpace adds the pages of an XML export to the folder. Their paths end in their ids, which survive renaming and moving.
func (r *reader) readSpace(f *folder, file File) error {
	s, err := r.parseSpace(file.Content)
	if err != nil {
		return err
	}
	if len(s.pages) == 0 {
		return invalid(empty)
	}
	s.index(f, path.Dir(file.Path))
	for _, page := range s.pages {
		d := newDraft(within(file.Path, page.ID))
		f.positions[d.Path], f.spaceKeys[d.Path] = number(page.get("position"), PagesMax), s.keyOf(page)
		if err = s.readPage(d, page); err == nil {
			err = r.addPage(f, d)
		}
		if err != nil {
			r.skip(within(file.Path, d.Title), err)
		}
		if r.stopped() != nil {
			break
		}
	}
	return nil
}

// index prepares the links between pages and to attachments, which are stored as attachments/PAGE/ID/VERSION.
func (s *space) index(f *folder, root string) {
	stored := map[string]string{} // the newest version, by id
	for _, file := range f.files {
		if name, isStored := strings.CutPrefix(file.Path, path.Join(root, "attachments")+"/"); isStored && strings.Contains(name, "/") {
			f.used[file.Path] = true // Earlier versions are left out, like those of pages.
			if id := strings.Split(name, "/")[1]; number(path.Base(name), 0) >= number(path.Base(stored[id]), 0) {
				stored[id] = "../attachments/" + name
			}
		}
	}
	for _, page := range s.pages {
		s.byTitle[[2]string{s.keyOf(page), fold(page.get("title"))}] = page.ID
		for _, member := range page.Members { // In some exports, only the page names the relation.
			key := member.Class + strings.TrimSpace(member.ID)
			s.owned[page.ID] = append(s.owned[page.ID], s.owned[key]...)
			delete(s.owned, key)
		}
		for _, e := range s.owned[page.ID] {
			if e.Class == "Attachment" {
				s.files[[2]string{page.ID, e.get("title fileName")}] = stored[e.ID]
			}
		}
	}
}

func (s *space) readPage(d *draft, page *entity) error {
	d.Title, d.Restricted, d.body = page.get("title"), s.isRestricted(page), element("body")
	d.fromConfluence, d.parentAddress = true, page.get("parent")
	var comments []*entity
	for _, e := range s.owned[page.ID] {
		switch e.Class {
		case "Attachment":
			name := e.get("title fileName")
			d.attachments = append(d.attachments, element("a", "href", s.files[[2]string{page.ID, name}], fileName, name))
		case "Labelling":
			if label := s.names["Label"+e.get("label")]; label != "" {
				d.Labels = append(d.Labels, label)
			}
		case "Comment":
			comments = append(comments, e)
		}
	}
	if body := s.bodyOf(page); body != nil && body.get("body") != "" {
		if source := parseBody(body); source != nil {
			d.expect(source, unseenInStorage, "")
			storage{d, s, page, nil}.convert(d.body, source)
		} else {
			d.warn(oldMarkup)
			if err := d.readText(body.get("body")); err != nil {
				return err
			}
		}
	}
	s.addComments(d, page, comments)
	return nil
}

// addComments quotes a page's comments below it, the oldest first, each with its author and time.
func (s *space) addComments(d *draft, page *entity, comments []*entity) {
	slices.SortStableFunc(comments, func(a, b *entity) int { return strings.Compare(a.get("creationDate"), b.get("creationDate")) })
	for _, comment := range comments {
		body := s.bodyOf(comment)
		if body == nil {
			d.warn(commentsRemoved)
			continue
		}
		quote := d.addComment(d.body)
		if source := parseBody(body); source != nil {
			storage{d, s, page, nil}.convert(quote, source)
		} else {
			addText(add(quote, "p"), body.get("body"))
		}
		author := cmp.Or(s.names["ConfluenceUserImpl"+comment.get("creator")], comment.get("creatorName"))
		addText(add(add(quote, "p"), "em"), strings.TrimSpace(fmt.Sprintf("%s %.16s", author, comment.get("creationDate"))))
	}
}

// completeConfluencePages converts what needs all the pages of an export.
func (f *folder) completeConfluencePages() {
	for _, d := range f.drafts {
		if d.fromConfluence {
			f.readServerLinks(d)
		}
	}
	f.listPages()
}

const storageFormat = "2" // of the property bodyType

// bodyOf returns a page's body, in the storage format if it has several, or nil.
func (s *space) bodyOf(page *entity) (body *entity) {
	for _, e := range s.owned[page.ID] {
		if e.Class == "BodyContent" && (body == nil || e.get("bodyType") == storageFormat && !s.ofEarlierVersions[e.Class+e.ID]) {
			body = e
		}
	}
	return body
}

// parseBody returns nil for a body that is not in the storage format.
func parseBody(body *entity) *html.Node {
	source, err := parseXML("<div>" + restoreCDATA(body.get("body")) + "</div>")
	if err != nil || cmp.Or(body.get("bodyType"), storageFormat) != storageFormat {
		return nil
	}
	return source
}

// restoreCDATA removes the space that an export puts after every "]]", or only within "]]>", because the body is itself a CDATA section.
func restoreCDATA(body string) string {
	switch {
	case strings.Contains(body, "]]>"):
		return body
	case strings.Count(body, "]]") == strings.Count(body, "]] "):
		return strings.ReplaceAll(body, "]] ", "]]")
	}
	return strings.ReplaceAll(body, "]] >", "]]>")
}
