package tabular

import (
	"bufio"
	"cmp"
	"encoding/json/jsontext"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

// looksLikeJSONObjects reports whether a text starts with a JSON object or a list of objects.
func looksLikeJSONObjects(from io.Reader) bool {
	reader := bufio.NewReader(from)
	start := ""
	for len(start) < 2 {
		r, _, err := reader.ReadRune()
		if err != nil {
			return false
		}
		if !unicode.IsSpace(r) {
			start += string(r)
		}
	}
	return start == `{"` || start == "[{"
}

// openObjects opens JSON objects as a table whose headings are the member names.
func (t *Table) openObjects(from io.ReadSeeker) error {
	lists, err := t.chooseLists(from)
	if err != nil || t.Question != nil {
		return err
	}
	t.omitted = &omissions{}
	if len(lists) == 1 {
		return t.openList(from, lists[0])
	}
	var parts []joinedPart
	for _, list := range lists {
		part := &Table{Options: Options{Encoding: t.Encoding, Sheet: list.name()}, omitted: t.omitted}
		if err := part.openList(&cursor{file: from}, list); err != nil {
			return err
		}
		parts = append(parts, joinedPart{table: part})
	}
	t.join(parts, "List")
	return nil
}

// cursor has its own position in a file that others read too.
type cursor struct {
	file io.ReadSeeker
	at   int64
}

func (c *cursor) Read(into []byte) (int, error) {
	if _, err := c.file.Seek(c.at, io.SeekStart); err != nil {
		return 0, err
	}
	n, err := c.file.Read(into)
	c.at += int64(n)
	return n, err
}

func (c *cursor) Seek(offset int64, whence int) (at int64, err error) {
	if whence == io.SeekCurrent {
		offset, whence = c.at+offset, io.SeekStart
	}
	c.at, err = c.file.Seek(offset, whence)
	return c.at, err
}

// openList opens one list. Unless the columns are known, it first reads every object, because the last may add a member.
func (t *Table) openList(from io.ReadSeeker, list objectList) error {
	t.HeadingLine = 1
	columns := &objectColumns{at: map[string][]int{}, omitted: t.omitted}
	for _, heading := range t.Columns {
		columns.add(heading)
	}
	if len(t.Columns) == 0 {
		if err := t.findColumns(from, list, columns); err != nil {
			return err
		}
	}
	all, err := t.newObjectReader(from, list)
	if err != nil {
		return err
	}
	t.Headings = slices.Clone(columns.headings)
	t.rows = &objectRows{objects: all, columns: columns}
	return nil
}

// findColumns reads every object and adds its headings to columns. It returns an error if there are none or more than ColumnsMax.
func (t *Table) findColumns(from io.ReadSeeker, list objectList, columns *objectColumns) error {
	all, err := t.newObjectReader(from, list)
	if err != nil {
		return err
	}
	for {
		members, _, err := all.readObject()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		columns.assign(members, func(int, objectCell) {})
		if len(columns.headings) > ColumnsMax {
			return invalidFileError(
				i18n.T("tabular.tooManyColumns", "The table has more than 5,000 columns. Remove the columns that you do not need."), nil,
			)
		}
	}
	if len(columns.headings) == 0 {
		return invalidFileError(
			i18n.T(
				"tabular.jsonWithoutList", "The JSON file contains no list of records. Save the list as CSV or XLSX, and choose that file.",
			),
			nil,
		)
	}
	return nil
}

// newObjectReader returns a reader of the records in a list. It is inside the array if the file is one.
func (t *Table) newObjectReader(from io.ReadSeeker, list objectList) (*objectReader, error) {
	if err := rewind(from); err != nil {
		return nil, err
	}
	text := &lineCounter{from: newDecoder(from, t.Encoding), line: 1}
	decoder := jsontext.NewDecoder(text, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	o := &objectReader{text: text, decoder: decoder, list: list}
	o.enterArray()
	return o, nil
}

// lineCounter is a reader that maps byte offsets to line numbers.
type lineCounter struct {
	from   io.Reader
	read   int64
	breaks []int64 // offsets of the line breaks that line does not count yet
	line   int
}

// Read reads from the underlying reader and records the offsets of line breaks for lineAt.
func (c *lineCounter) Read(into []byte) (int, error) {
	n, err := c.from.Read(into)
	for i, b := range into[:n] {
		if b == '\n' {
			c.breaks = append(c.breaks, c.read+int64(i))
		}
	}
	c.read += int64(n)
	return n, err
}

// lineAt advances the counter to a byte offset, discarding the line breaks before it, and returns its line. Offsets must not decrease
// between calls.
func (c *lineCounter) lineAt(offset int64) int {
	for len(c.breaks) > 0 && c.breaks[0] < offset {
		c.breaks = c.breaks[1:]
		c.line++
	}
	return c.line
}

// objectReader reads the records of a file one by one. The file is a sequence of objects, which arrays may enclose. Each is a record, or
// else a page that holds a list of them.
type objectReader struct {
	text    *lineCounter
	decoder *jsontext.Decoder
	list    objectList
	inArray bool // an array encloses the sequence
	inList  bool // the reader is within the list of a page

	path  int // the bytes of the names of the open members
	paths int // their sum over all members, each of which repeats them in its heading
}

// more reports whether the current array, object or file goes on. An error counts as more, so that the next read reports it.
func (o *objectReader) more() bool {
	kind := o.decoder.PeekKind()
	if kind == jsontext.KindInvalid {
		_, err := o.decoder.ReadToken()
		return err != io.EOF
	}
	return kind != ']' && kind != '}'
}

// readText returns the kind of the next token, and its text. Numbers keep their written form, and null becomes "".
func (o *objectReader) readText() (kind jsontext.Kind, text string, err error) {
	token, err := o.decoder.ReadToken()
	if err != nil || token.Kind() == 'n' {
		return token.Kind(), "", err
	}
	return token.Kind(), token.String(), nil
}

// enterArray enters an array if one follows.
func (o *objectReader) enterArray() bool {
	if o.inArray = o.decoder.PeekKind() == '['; o.inArray {
		_, _ = o.decoder.ReadToken() // It has been peeked at.
	}
	return o.inArray
}

// advance moves to the next record, which may be in a further array or page, or returns io.EOF.
func (o *objectReader) advance() error {
	for {
		var err error
		switch more := o.more(); {
		case more && (o.inList || !o.list.isNested()):
			return nil
		case o.inList:
			o.inList, err = false, o.leave(len(o.list.path)+1)
		case more && (o.inArray || o.decoder.PeekKind() == '{'):
			err = o.enterList()
		case !o.inArray:
			return io.EOF
		default:
			if _, err = o.decoder.ReadToken(); err == nil && !o.enterArray() && o.decoder.PeekKind() != '{' {
				return io.EOF
			}
		}
		if err != nil {
			return o.syntaxError(err)
		}
	}
}

// enterList moves into the list of the next page, or past a page that lacks it.
func (o *objectReader) enterList() error {
	for depth := 0; ; depth++ {
		kind, _, err := o.readText()
		if err != nil || kind != '{' && kind != '[' {
			return cmp.Or(err, o.leave(depth))
		}
		if o.inList = depth == len(o.list.path) && (kind == '{') == o.list.isKeyed; o.inList {
			return nil
		}
		isFound := false
		for !isFound && depth < len(o.list.path) && kind == '{' && o.more() {
			_, name, err := o.readText()
			if isFound = name == o.list.path[depth]; err == nil && !isFound {
				err = o.decoder.SkipValue()
			}
			if err != nil {
				return err
			}
		}
		if !isFound {
			return o.leave(depth + 1)
		}
	}
}

// leave skips the rest of as many enclosing arrays and objects as depth says.
func (o *objectReader) leave(depth int) error {
	for depth > 0 {
		token, err := o.decoder.ReadToken()
		if err != nil {
			return err
		}
		switch token.Kind() {
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		}
	}
	return nil
}

// syntaxError wraps a JSON error in a message that names the line at which the decoder stopped.
func (o *objectReader) syntaxError(err error) error {
	if fault.Is(err, fault.Invalid) { // It is beyond the budget.
		return err
	}
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF // A file that was cut off must not pass for a complete one.
	}
	return invalidFileError(
		i18n.T(
			"tabular.invalidJSON", "The file is not valid JSON after line {{.line}}. Save it again, or correct that line.", "line",
			o.text.lineAt(o.decoder.InputOffset()),
		),
		err,
	)
}

// readObject consumes the next object and returns its members in their written order and the line on which it starts, or io.EOF at the end
// of the list.
func (o *objectReader) readObject() (members []member, line int, err error) {
	if err := o.advance(); err != nil {
		return nil, 0, err
	}
	kind, key, err := o.readText()
	if o.list.isKeyed && err == nil {
		kind, _, err = o.readText()
	}
	if err != nil {
		return nil, 0, o.syntaxError(err)
	}
	line = o.text.lineAt(o.decoder.InputOffset())
	if kind != '{' {
		return nil, line, invalidFileError(
			i18n.T(
				"tabular.notARecord", "Line {{.line}} does not contain a record. Save the list as CSV or XLSX, and choose that file.",
				"line", line,
			),
			nil,
		)
	}
	if members, err = o.readMembers(); err != nil {
		return nil, line, o.syntaxError(err)
	}
	if o.list.isKeyed {
		members = withKey(members, key)
	}
	return members, line, nil
}

// readMembers reads the members of an object after its opening brace.
func (o *objectReader) readMembers() (all []member, err error) {
	for o.more() {
		_, name, err := o.readText()
		if err != nil {
			return nil, err
		}
		o.path, o.paths = o.path+len(name), o.paths+o.path
		if err := budget.Converted(int(o.decoder.InputOffset())).Spend(o.paths); err != nil {
			return nil, err
		}
		value, err := o.readValue()
		if o.path -= len(name); err != nil {
			return nil, err
		}
		all = append(all, member{name, value})
	}
	_, err = o.decoder.ReadToken()
	return all, err
}

// readValue reads a string, a list ([]any) or an object ([]member).
func (o *objectReader) readValue() (any, error) {
	kind, text, err := o.readText()
	if err != nil {
		return nil, err
	}
	if o.decoder.StackDepth() > budget.NestingMax {
		return nil, budget.ErrNesting
	}
	switch kind {
	case '{':
		members, err := o.readMembers()
		if isRichText(members) {
			return strings.TrimSpace(richText(members)), err
		}
		return members, err
	case '[':
		list := []any{}
		for o.more() {
			element, err := o.readValue()
			if err != nil {
				return nil, err
			}
			list = append(list, element)
		}
		_, err = o.decoder.ReadToken()
		return list, err
	}
	return text, nil
}

// objectColumns assigns members to columns. A heading that occurs several times in one object gets that many columns.
type objectColumns struct {
	headings []string
	at       map[string][]int
	omitted  *omissions
}

// assign calls put with the column index of each cell of a JSON object, adding columns as needed. A heading that repeats within
// the object, as with comments, gets a separate column each time.
func (c *objectColumns) assign(members []member, put func(column int, cell objectCell)) {
	used := map[string]int{}
	for _, cell := range c.omitted.cellsOf("", members) {
		heading := strings.Join(strings.Fields(cleanCell(cell.heading)), " ")
		nth := used[heading]
		used[heading]++
		if nth == len(c.at[heading]) {
			c.add(heading)
		}
		put(c.at[heading][nth], cell)
	}
}

// add appends a column with the heading, even if another column already has it.
func (c *objectColumns) add(heading string) {
	c.at[heading] = append(c.at[heading], len(c.headings))
	c.headings = append(c.headings, heading)
}

type objectRows struct {
	objects *objectReader
	columns *objectColumns
}

// next returns the next JSON object as a row with a cell for each column, or io.EOF.
func (o *objectRows) next() (Row, error) {
	members, line, err := o.objects.readObject()
	if err != nil {
		return Row{}, err
	}
	row := Row{Line: line, Cells: make([]string, len(o.columns.headings))}
	o.columns.assign(members, func(column int, cell objectCell) {
		if column < len(row.Cells) { // the file may have changed since its headings were read
			row.Cells[column] = cell.text
			for _, isPublic := range cell.marks {
				row.MarkComment(column, isPublic)
			}
		}
	})
	return row, nil
}
