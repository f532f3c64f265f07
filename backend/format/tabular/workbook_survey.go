package tabular

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"holdfast/backend/format/budget"
)

// sharedContent holds the sizes of what any number of cells can refer to.
type sharedContent struct {
	strings     []int // the bytes of each shared string's XML
	longest     int
	formatBytes int // by which the longest number format exceeds what a spreadsheet allows
	copies      int // the most placeholders for a cell's text in one number format
}

func (s *sharedContent) read(parts map[string][]byte) error {
	const formatBytesMax = 512
	begins := 0
	if err := budget.ScanXML(parts[sharedStringsPath], func(tag *budget.Tag) {
		if tag.Depth != 2 || string(tag.Name) != "si" {
			return
		}
		if tag.IsEnd {
			s.strings, s.longest = append(s.strings, begins-len(tag.Rest)), max(s.longest, begins-len(tag.Rest))
		}
		begins = len(tag.Rest)
	}); err != nil {
		return err
	}
	return budget.ScanXML(parts["xl/styles.xml"], func(tag *budget.Tag) {
		if string(tag.Name) == "numFmt" {
			code := string(tag.Attribute("formatCode")) + string(tag.Attribute("formatCode16"))
			s.formatBytes = max(s.formatBytes, len(code)-formatBytesMax)
			s.copies = max(s.copies, strings.Count(code, "@")+strings.Count(code, "&#"))
		}
	})
}

// sizeOf returns the size of the shared string whose index begins a text, or that of the longest if the index is not written plainly.
func (s *sharedContent) sizeOf(text []byte) int {
	digits, rest, _ := bytes.Cut(text, []byte("<"))
	index, err := strconv.Atoi(string(digits))
	if err == nil && index >= 0 && index < len(s.strings) && bytes.HasPrefix(rest, []byte("/")) {
		return s.strings[index]
	}
	return s.longest
}

// partSurvey is what one quick pass finds in a part of a workbook.
type partSurvey struct {
	elements, sheets int
	cost             int      // of streaming it as a sheet, with its shared strings and the empty cells before each value
	merged           []string // ranges such as A2:A4
	formulas         []int    // the sorted cellIndex of each
}

func cellIndex(column, line int) int { return line*(excelize.MaxColumns+1) + column }

func surveyPart(content []byte, shared *sharedContent) (*partSurvey, error) {
	s := &partSurvey{}
	var line, lastLine, column, width, cellDepth, textBytes int
	isShared := false
	err := budget.ScanXML(content, func(tag *budget.Tag) {
		if tag.IsEnd {
			if tag.Depth == cellDepth {
				cellDepth = 0
			}
			return
		}
		s.elements++
		switch name := string(tag.Name); {
		case name == "row" && cellDepth == 0:
			number, _ := strconv.Atoi(string(tag.Attribute("r")))
			if line, column, width = line+1, 0, 0; number > 0 {
				line = min(number, excelize.TotalRows)
			}
			lastLine = max(lastLine, line)
		case name == "c" && cellDepth == 0:
			kind := tag.Attribute("t")
			column, cellDepth = columnOf(tag.Attribute("r"), column+1), tag.Depth
			isShared = string(kind) == "s" || slices.Contains(kind, '&')
		case cellDepth > 0 && (name == "v" || name == "is" || name == "f"):
			s.cost, width = s.cost+max(column-width, 0)+shared.formatBytes, max(width, column)
			if name == "f" {
				s.formulas = append(s.formulas, cellIndex(column, line))
			} else if isShared {
				textBytes += shared.sizeOf(tag.Rest)
			}
		case name == "mergeCell":
			s.merged = append(s.merged, string(tag.Attribute("ref")))
		case name == "sheet":
			s.sheets++
		}
	})
	slices.Sort(s.formulas)
	s.cost += (s.elements+lastLine)*streamedCost + len(content)/streamedCost + textBytes + max(shared.copies-1, 0)*(textBytes+len(content))
	return s, err
}

// columnOf returns the column of a cell such as AB12, or next if the cell has no name. An odd name counts as the last column.
func columnOf(name []byte, next int) (column int) {
	const letters = 26
	if len(name) == 0 {
		return next
	}
	for _, char := range name {
		switch upper := char &^ ' '; {
		case upper >= 'A' && upper <= 'Z':
			column = min(column*letters+int(upper-'A')+1, excelize.MaxColumns)
		case char != '$' && (char < '0' || char > '9'):
			return excelize.MaxColumns
		}
	}
	return column
}
