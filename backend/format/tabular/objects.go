package tabular

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
)

// lists are the names under which programs hand out their records when these stand in an object with other facts.
var lists = []string{"result", "results", "records", "data", "items", "rows", "value", "issues", "tickets", "incidents", "requests", "assets", "users"}

// beginsObjects reports whether text is JSON that holds objects: one after the other, or in a list.
func beginsObjects(from io.Reader) bool {
	reader := bufio.NewReader(from)
	signs := ""
	for len(signs) < 2 {
		r, _, err := reader.ReadRune()
		if err != nil {
			return false
		}
		if !unicode.IsSpace(r) && r != '\ufeff' {
			signs += string(r)
		}
	}
	return signs == `{"` || signs == "[{"
}

// openObjects makes a table of objects: what they call their members are the headings. It reads all of them once, as the last may have one more.
func (t *Table) openObjects(from io.ReadSeeker) error {
	t.HeadingLine = 1
	columns := &objectColumns{at: map[string][]int{}}
	for _, heading := range t.Columns {
		columns.add(heading)
	}
	if len(t.Columns) == 0 {
		if err := t.findColumns(from, columns); err != nil {
			return err
		}
	}
	all, err := t.objects(from)
	if err != nil {
		return err
	}
	t.Headings = slices.Clone(columns.headings)
	t.rows = &objectRows{objects: all, columns: columns}
	return nil
}

func (t *Table) findColumns(from io.ReadSeeker, columns *objectColumns) error {
	all, err := t.objects(from)
	if err != nil {
		return err
	}
	for {
		members, _, err := all.object()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		columns.place(members, func(int, string) {})
		if len(columns.headings) > ColumnsMax {
			return unreadable("The table has more than 1,000 columns. Leave out those that are not needed.", nil)
		}
	}
	if len(columns.headings) == 0 {
		return unreadable("The file is JSON without a list of records. Save the list as CSV or XLSX, and choose that file.", nil)
	}
	return nil
}

// objects begins to read at the first object.
func (t *Table) objects(from io.ReadSeeker) (*objects, error) {
	begin := func() (*objects, error) {
		if err := rewind(from); err != nil {
			return nil, err
		}
		text := &counted{from: withoutMark(decoded(from, t.Encoding)), line: 1}
		decoder := json.NewDecoder(text)
		decoder.UseNumber()
		return &objects{text: text, decoder: decoder}, nil
	}
	all, err := begin()
	if err != nil {
		return nil, err
	}
	if found, err := all.enter(); found || err != nil {
		return all, err
	}
	return begin()
}

func withoutMark(from io.Reader) io.Reader {
	reader := bufio.NewReader(from)
	if r, _, err := reader.ReadRune(); err == nil && r != '\ufeff' {
		// It was read a moment ago.
		_ = reader.UnreadRune()
	}
	return reader
}

// counted tells in which line a place of a text lies.
type counted struct {
	from   io.Reader
	read   int64
	breaks []int64 // places of the line breaks behind line
	line   int
}

func (c *counted) Read(into []byte) (int, error) {
	n, err := c.from.Read(into)
	for i, b := range into[:n] {
		if b == '\n' {
			c.breaks = append(c.breaks, c.read+int64(i))
		}
	}
	c.read += int64(n)
	return n, err
}

func (c *counted) lineAt(place int64) int {
	for len(c.breaks) > 0 && c.breaks[0] < place {
		c.breaks = c.breaks[1:]
		c.line++
	}
	return c.line
}

// objects reads the objects of a file one by one.
type objects struct {
	text    *counted
	decoder *json.Decoder
}

// enter goes to the first object of a list, which may stand in an object of its own. It reports false where there is none: each object is a record then.
func (o *objects) enter() (bool, error) {
	first, err := o.decoder.Token()
	if err != nil {
		return false, o.damaged(err)
	}
	if first == json.Delim('[') {
		return true, nil
	}
	for o.decoder.More() {
		name, err := o.decoder.Token()
		if err != nil {
			return false, o.damaged(err)
		}
		if written, _ := name.(string); slices.Contains(lists, strings.ToLower(written)) {
			token, err := o.decoder.Token()
			if err != nil {
				return false, o.damaged(err)
			}
			if token == json.Delim('[') {
				return true, nil
			}
			if _, isDelim := token.(json.Delim); isDelim {
				return false, nil
			}
			continue
		}
		var passed json.RawMessage
		if err := o.decoder.Decode(&passed); err != nil {
			return false, o.damaged(err)
		}
	}
	return false, nil
}

func (o *objects) damaged(err error) error {
	return unreadable(fmt.Sprintf("The file is no JSON any more behind line %d. Save it again, or mend that line.", o.text.lineAt(o.decoder.InputOffset())), err)
}

// object gives the members of the next object, in the order in which they are written; io.EOF ends the list.
func (o *objects) object() (members []member, line int, err error) {
	if !o.decoder.More() {
		return nil, 0, io.EOF
	}
	token, err := o.decoder.Token()
	if errors.Is(err, io.EOF) {
		return nil, 0, io.EOF
	}
	if err != nil {
		return nil, 0, o.damaged(err)
	}
	line = o.text.lineAt(o.decoder.InputOffset())
	if token != json.Delim('{') {
		return nil, line, unreadable(fmt.Sprintf("In line %d stands no record. Save the list as CSV or XLSX, and choose that file.", line), nil)
	}
	if members, err = o.members(); err != nil {
		return nil, line, o.damaged(err)
	}
	return members, line, nil
}

// members reads what stands between the braces of an object.
func (o *objects) members() (all []member, err error) {
	for o.decoder.More() {
		name, err := o.decoder.Token()
		if err != nil {
			return nil, err
		}
		written, _ := name.(string)
		value, err := o.value()
		if err != nil {
			return nil, err
		}
		all = append(all, member{written, value})
	}
	_, err = o.decoder.Token()
	return all, err
}

// value reads a text, a list ([]any) or an object ([]member). Numbers are as they are written, and null is an empty text.
func (o *objects) value() (any, error) {
	token, err := o.decoder.Token()
	if err != nil {
		return nil, err
	}
	switch token {
	case json.Delim('{'):
		return o.members()
	case json.Delim('['):
		list := []any{}
		for o.decoder.More() {
			one, err := o.value()
			if err != nil {
				return nil, err
			}
			list = append(list, one)
		}
		_, err = o.decoder.Token()
		return list, err
	case nil:
		return "", nil
	}
	return fmt.Sprint(token), nil
}

// objectColumns say in which columns the members of objects stand. What comes several times in an object has as many columns of one name.
type objectColumns struct {
	headings []string
	at       map[string][]int
}

// place tells put of each text and its column.
func (c *objectColumns) place(members []member, put func(column int, text string)) {
	used := map[string]int{}
	for _, cell := range cellsOf(members) {
		heading := strings.Join(strings.Fields(cleaned(cell.heading)), " ")
		nth := used[heading]
		used[heading]++
		if nth == len(c.at[heading]) {
			c.add(heading)
		}
		put(c.at[heading][nth], cell.text)
	}
}

func (c *objectColumns) add(heading string) {
	c.at[heading] = append(c.at[heading], len(c.headings))
	c.headings = append(c.headings, heading)
}

type objectRows struct {
	objects *objects
	columns *objectColumns
}

func (o *objectRows) next() (Row, error) {
	members, line, err := o.objects.object()
	if err != nil {
		return Row{}, err
	}
	row := Row{Line: line, Cells: make([]string, len(o.columns.headings))}
	o.columns.place(members, func(column int, text string) {
		if column < len(row.Cells) { // the file may have changed since its headings were read
			row.Cells[column] = text
		}
	})
	return row, nil
}
