package tabular

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"io"
	"iter"
	"path"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

// What the library spends on a workbook, in bytes of the budget.
const (
	streamedCost = 8    // for an element or an empty row of a sheet
	heldCost     = 64   // for an element of another part
	sheetCost    = 8192 // for a sheet, each of which is looked up in a list of all
)

const sharedStringsPath = "xl/sharedStrings.xml"

// workbook is a workbook within the budget. The library must only stream its sheets: to look up one cell, it would fill in all cells to
// the left of and above the furthest one.
type workbook struct {
	*excelize.File
	sheets map[string]*partSurvey // by name, in lower case
}

// sheet returns the survey of a sheet. That of a missing sheet is empty.
func (w *workbook) sheet(name string) *partSurvey {
	return cmp.Or(w.sheets[strings.ToLower(name)], &partSurvey{})
}

// loadWorkbook unpacks and surveys the XML of a workbook, and hands it to the library if reading all of it is within the budget.
func loadWorkbook(from io.ReadSeeker, size int64) (*workbook, error) {
	parts, err := unpackParts(from, size)
	if err != nil {
		return nil, err
	}
	allowance, surveys, shared := budget.Unpacked(int(size)), map[string]*partSurvey{}, &sharedContent{}
	if err := shared.read(parts); err != nil {
		return nil, err
	}
	for name, content := range parts {
		if surveys[name], err = surveyPart(content, shared); err != nil {
			return nil, err
		}
		if !isSheetPath(name) {
			if err := allowance.Spend(surveys[name].elements*heldCost + surveys[name].sheets*sheetCost); err != nil {
				return nil, err
			}
		}
	}
	book := &workbook{sheets: map[string]*partSurvey{}}
	if book.File, err = openParts(parts); err != nil {
		return nil, unreadableWorkbookError(err)
	}
	for name, part := range sheetPaths(book.File, parts) {
		if survey := surveys[part]; survey != nil { // Many sheets can name the same part.
			if err := allowance.Spend(survey.cost); err != nil {
				return nil, err
			}
			book.sheets[strings.ToLower(name)] = survey
		}
	}
	return book, nil
}

func isSheetPath(name string) bool { return strings.Contains(name, "worksheets/") }

// unpackParts returns the XML parts of a workbook by their paths. Pictures and other files stay packed.
func unpackParts(from io.ReadSeeker, size int64) (map[string][]byte, error) {
	archive, err := zip.NewReader(readerAt{from}, size)
	if err != nil {
		return nil, unreadableWorkbookError(err)
	}
	files, unpacked := slices.DeleteFunc(archive.File, func(file *zip.File) bool {
		kind := strings.ToLower(path.Ext(file.Name))
		return kind != ".xml" && kind != ".rels" ||
			strings.Contains(file.Name, "pivotCache") || strings.HasSuffix(file.Name, "calcChain.xml")
	}), uint64(0)
	for _, file := range files {
		if unpacked += min(file.UncompressedSize64, unpackedBytesMax+1); unpacked > unpackedBytesMax {
			return nil, unreadableWorkbookError(nil)
		}
	}
	if err := budget.Unpacked(int(size)).SpendOnArchive(files); err != nil {
		return nil, err
	}
	parts := map[string][]byte{}
	for _, file := range files {
		name := strings.ReplaceAll(file.Name, `\`, "/")
		if strings.EqualFold(name, sharedStringsPath) {
			name = sharedStringsPath
		}
		if parts[name], err = unpack(file); err != nil {
			return nil, unreadableWorkbookError(err)
		}
	}
	return parts, nil
}

// unpack returns the content of a file whose declared size has been checked.
func unpack(file *zip.File) ([]byte, error) {
	packed, err := file.Open()
	if err != nil {
		return nil, err
	}
	defer packed.Close()
	content := bytes.NewBuffer(make([]byte, 0, file.UncompressedSize64+bytes.MinRead))
	_, err = content.ReadFrom(packed)
	return content.Bytes(), err
}

// openParts opens unpacked parts with the library, which only reads archives. The large parts are added afterwards, which saves copies.
func openParts(parts map[string][]byte) (*excelize.File, error) {
	isLarge := func(name string) bool { return isSheetPath(name) || name == sharedStringsPath }
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for name, content := range parts {
		to, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil && !isLarge(name) {
			_, err = to.Write(content)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	book, err := excelize.OpenReader(&packed, excelize.Options{UnzipSizeLimit: unpackedBytesMax, UnzipXMLSizeLimit: unpackedBytesMax})
	for name, content := range parts {
		if err == nil && isLarge(name) {
			book.Pkg.Store(name, content)
		}
	}
	return book, err
}

// sheetPaths yields the name of each sheet with the path of its part, which the library does not tell.
func sheetPaths(book *excelize.File, parts map[string][]byte) iter.Seq2[string, string] {
	type relationship struct {
		ID     string `xml:"Id,attr"`
		Type   string `xml:",attr"`
		Target string `xml:",attr"`
	}
	relationshipsOf := func(part string) []relationship {
		var list struct{ Relationship []relationship }
		folder, name := path.Split(part)
		decoder := xml.NewDecoder(bytes.NewReader(parts[folder+"_rels/"+name+".rels"]))
		decoder.CharsetReader = book.CharsetReader
		_ = decoder.Decode(&list) // The library has reported the damage.
		return list.Relationship
	}
	main, targets := "", map[string][]string{}
	for _, r := range slices.Backward(relationshipsOf("")) {
		if r.Type == excelize.SourceRelationshipOfficeDocument || r.Type == excelize.StrictSourceRelationshipOfficeDocument {
			main = path.Clean(strings.TrimPrefix(r.Target, "/"))
		}
	}
	for _, r := range relationshipsOf(main) {
		target, isRooted := strings.CutPrefix(strings.ReplaceAll(r.Target, `\`, "/"), "/")
		if !isRooted {
			target = path.Join(path.Dir(main), target)
		}
		targets[r.ID] = append(targets[r.ID], path.Clean(target))
	}
	return func(yield func(name, part string) bool) {
		for _, sheet := range book.WorkBook.Sheets.Sheet {
			for _, part := range targets[sheet.ID] {
				if !yield(sheet.Name, part) {
					return
				}
			}
		}
	}
}

func unreadableWorkbookError(cause error) error {
	return invalidFileError(
		i18n.T(
			"tabular.workbookUnreadable",
			"The workbook cannot be read: it is damaged, has a password, or unpacks to more than 256 MB. Save the sheet as CSV and choose that file.",
		),
		cause,
	)
}
