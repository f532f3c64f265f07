package exchange

import (
	"html"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/markup"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/ticket"
)

// htmlEntity matches an HTML character reference. Some tools export text as they show it on a web page.
var htmlEntity = regexp.MustCompile(`&(?:#\d{1,6}|#x[0-9a-fA-F]{1,5}|[a-zA-Z]{2,8});`)

// isFormulaError reports whether a cell holds a spreadsheet error value, which is treated as empty.
func isFormulaError(cell string) bool {
	switch cell {
	case "#DIV/0!", "#N/A", "#NAME?", "#NULL!", "#NUM!", "#REF!", "#VALUE!", "#NV", "#WERT!", "#BEZUG!":
		return true
	}
	return false
}

// nextRow returns the next row and starts a new list of warnings for it. It removes formula errors, strips HTML from short values, and
// empties a user cell that names a location or an asset (see separateCheckout). Long texts may be whole web pages and are converted later.
func (t *Table) nextRow() (tabular.Row, error) {
	row, err := t.readBlock()
	t.position++
	t.warnings, t.teams, t.displayed = nil, nil, row.Displayed
	for i, cell := range row.Cells {
		if isLostValue(cell) {
			if t.targets[i] != "" {
				t.warn(WarnUnreadable, i, cell)
			}
			row.Cells[i] = ""
			continue
		}
		if slices.Contains(t.idColumns, i) {
			cell = t.withoutIDs(i, cell)
		}
		field, _ := t.kind.Field(t.targets[i])
		if field.Name == ticket.FieldCategory || field.Name == ticket.FieldSubcategory || field.Target == identity.Location {
			cell = withoutNullLevels(cell)
		}
		if isNull(cell) && t.targets[i] != "" && t.targets[i] != t.kind.Title && t.targets[i] != record.FieldRestrictedTo &&
			!t.parts[i].IsOfName() && !t.namesRecord(field.Target, cell) {
			row.Cells[i] = ""
			continue
		}
		if cell == "NA" && t.takesNoNA(field, i) {
			row.Cells[i] = ""
			continue
		}
		isLong := field.Type == record.TypeMarkdown || slices.Contains(commentFields, t.targets[i])
		if isLong && !t.snipe.listsCheckouts() {
			continue
		}
		plain := markup.PlainLine(cell)
		if plain != cell && t.targets[i] != "" && strings.Contains(cell, "href") {
			t.warnOfPart(partNoLinks, i, cell)
		}
		row.Cells[i] = t.plainPersonCell(field, i, t.unpack(field, i, plain))
		if address := row.Cells[i]; t.kind.Name == identity.Person && field.Name == identity.FieldEmail && t.snipe == nil &&
			!isBlank(address) && !strings.Contains(address, "@") {
			t.warn(WarnUnreadable, i, cell)
			row.Cells[i] = ""
		}
		if err == nil && strings.Contains(cell, ".") && t.snipe == nil && slices.Contains(identifierFields, t.targets[i]) {
			row.Cells[i], err = t.repairIdentifier(field, row.Cells[i])
		}
		if htmlEntity.MatchString(row.Cells[i]) {
			row.Cells[i] = htmlEntity.ReplaceAllStringFunc(row.Cells[i], html.UnescapeString)
		}
	}
	if t.snipe != nil && len(row.Cells) > 0 {
		t.snipe.file.Clean(row.Cells)
		t.snipe.separateHolder(row.Cells)
	}
	t.joinRequesterName(row.Cells)
	t.separateCheckout(row.Cells)
	return row, err
}

// javaList matches a list without quotation marks, such as "[vpn, printer]".
var javaList = regexp.MustCompile(`^\[[^\[\]]+, [^\[\]]+\]$`)

// unpack replaces the objects or the list in a cell with their names, one a line, and warns of what its field cannot take.
func (t *Table) unpack(field record.Definition, column int, cell string) string {
	names, isPacked := shape.Unpack(cell)
	if !isPacked && (field.Target == identity.Person || field.Name == trait.FieldTags) && javaList.MatchString(cell) {
		names, isPacked = strings.Split(cell[1:len(cell)-1], ", "), true
	}
	if !isPacked && field.Target == identity.Team && strings.Contains(cell, "\n") {
		names, isPacked = strings.FieldsFunc(cell, func(r rune) bool { return r == '\n' }), true
	}
	isNamed := field.Target != "" || field.Type == record.TypeChoice || field.Rule == record.RuleSet ||
		slices.Contains(nameTexts, field.Name)
	if !isPacked || !isNamed || field.Name == record.FieldRestrictedTo { // An unclear restriction or status must reject its row.
		return cell
	}
	if detailed, hasMore := shape.UnpackDetails(cell, field.Target == identity.Person); detailed != nil {
		if names = detailed; hasMore {
			t.warnOfPart(partNameOnly, column, cell)
		}
	}
	names = slices.Compact(names)
	if field.Rule == record.RuleState && (len(names) != 1 || names[0] == "") {
		return cell
	}
	if slices.Contains(names, "") {
		t.warn(WarnUnreadable, column, cell)
		names = slices.DeleteFunc(names, isDash)
	}
	if len(names) > 1 && field.Rule != record.RuleSet && field.Target != identity.Person && field.Type != record.TypeText {
		t.warnOfPart(partFirstOnly, column, cell)
		if field.Target == identity.Team && t.snipe == nil {
			if t.teams == nil {
				t.teams = map[int]string{}
			}
			t.teams[column] = strings.Join(names, "\n")
		}
		return names[0]
	}
	if holdsOneName(field) {
		return joinLines(strings.Join(names, "\n"))
	}
	return strings.Join(names, "\n")
}

// nameTexts are the text fields that other tools fill from records of their own.
var nameTexts = []string{
	trait.FieldTags, identity.FieldDepartment, "company", "location", "work_location", "subcategory", "model", "manufacturer",
	"software", "own_processor", "own_operating_system", "own_ip_address", "own_mac_address",
}

// isNull reports whether a cell holds what databases and scripts write for no value.
func isNull(cell string) bool {
	switch strings.TrimSpace(cell) {
	case "null", "NULL", `\N`, "nan", "NaN", "NaT":
		return true
	}
	return false
}

// withoutNullLevels removes the levels that a query has joined to a path although they are empty, as in "Access >> null".
func withoutNullLevels(path string) string {
	for {
		at := strings.LastIndexByte(path, '>')
		if at < 0 || !isNull(path[at+1:]) {
			return path
		}
		path = strings.TrimRight(path[:at], "> ")
	}
}

// takesNoNA reports whether "NA", which R writes for no value, cannot be a value of a column, as it can be a name or a region.
func (t *Table) takesNoNA(field record.Definition, column int) bool {
	switch field.Type {
	case record.TypeInteger, record.TypeMoney, record.TypeInstant, record.TypeFlag:
		return true
	case record.TypeChoice:
		_, isMapped := t.Mapping.Words[field.Name]["NA"]
		return !isMapped && !AcceptsUnknownWords(field.Name) && !t.isChoiceOf(t.kind, field.Name)("NA")
	}
	return isLifecycleTime(t.targets[column]) || field.Name == trait.FieldResolutionText
}

// isLostValue reports whether a cell only shows that the program which wrote it could not supply the value.
func isLostValue(cell string) bool { return isFormulaError(cell) || shape.IsDotNetType(cell) }
