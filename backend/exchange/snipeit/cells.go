package snipeit

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"holdfast/backend/exchange/vocabulary"
)

var (
	// guardedFormula matches a value that the server (with a backtick) or the browser keeps spreadsheets from evaluating.
	guardedFormula = regexp.MustCompile("^[`'][-=+@]")
	monthCount     = regexp.MustCompile(`(?i)^(?:(\d+) (?:months?|monate?)|none)$`)
	// assetLabel matches "name (tag) - model". The name and the model are optional.
	assetLabel = regexp.MustCompile(`^(?:.*? )??\(([^()]+)\) - .+$|^\(([^()]+)\)$`)
	userLabel  = regexp.MustCompile(`^([^()]+) \(([^() ]+)\)$`)
	// checkoutFile matches the name under which the holders of one item are exported, and captures the item's name.
	checkoutFile = regexp.MustCompile(
		`export-(?:seats|accessories|consumables|components)-(.+?)(?:-checkouts|-checkedout)?-\d{4}-\d\d-\d\d`,
	)
)

// Clean rewrites Snipe-IT's notations in a row, in place, as plain values.
func (f *File) Clean(cells []string) {
	for i, cell := range cells {
		if cell = strings.TrimSpace(cell); guardedFormula.MatchString(cell) {
			cell = cell[1:]
		}
		if strings.Trim(cell, "-") == "" { // no minimum, or a key that the exporting user may not see
			cell = ""
		}
		switch f.Headings[i] {
		case "warranty", "eol", "eol rate":
			if cell = monthCount.ReplaceAllString(cell, "$1"); cell == "0" {
				cell = ""
			}
		case "language":
			cell, _, _ = strings.Cut(cell, "-")
		case "groups":
			cell = strings.TrimSuffix(cell, ",")
		}
		cells[i] = cell
	}
}

// Holder is a person, an asset or a location to which something is checked out. Only an asset has a Tag.
type Holder struct{ Name, Login, Email, Tag string }

// ParseHolder reads "Tom Baker (tbaker)", "nb-1 (A-1) - Book 13", or the bare name of a person or location.
func ParseHolder(cell string) Holder {
	if m := assetLabel.FindStringSubmatch(cell); m != nil {
		return Holder{Tag: m[1] + m[2]}
	}
	if m := userLabel.FindStringSubmatch(cell); m != nil {
		return Holder{Name: m[1], Login: m[2]}
	}
	return Holder{Name: cell}
}

// NamesItem reports whether a file of checkouts is named after the item with this title.
func NamesItem(fileName, title string) bool {
	letters := func(text string) string {
		return strings.NewReplacer(" ", "", "#", "").Replace(vocabulary.Normalise(text))
	}
	m := checkoutFile.FindStringSubmatch(fileName)
	return m != nil && letters(m[1]) == letters(title)
}

// Movement reads a row of the activity report. It returns the kind of the item and 1 for a checkout or -1 for a check-in. It returns 0 for
// any other action, and for assets, whose own file names their holders.
func (f *File) Movement(cells []string) (kind string, delta int) {
	switch vocabulary.Normalise(f.Cell(cells, "type")) {
	case "license", "licenseseat":
		kind = "licence"
	case "accessory", "consumable", "component":
		kind = "supply"
	default:
		return "", 0
	}
	switch vocabulary.Normalise(f.Cell(cells, "action")) {
	case "checkout", "herausgeben":
		return kind, 1
	case "checkin from", "zurucknehmen von":
		return kind, -1
	}
	return "", 0
}

// scientificNumber matches a long number as spreadsheets save it, and captures its decimals.
var scientificNumber = regexp.MustCompile(`^\d(?:[.,](\d{1,14}))?E\+\d\d$`)

// IsSpreadsheetCopy reports whether cell is what a spreadsheet leaves of an identifier or phone number that it took for a number: the
// original without its leading zeros or plus sign, or rounded as in 3.53307E+15.
func IsSpreadsheetCopy(cell, original string) bool {
	digits := strings.TrimLeft(original, "+0")
	if cell == original || digits == "" || strings.Trim(digits, "0123456789") != "" {
		return false
	}
	m := scientificNumber.FindStringSubmatch(cell)
	if m == nil {
		return cell == digits
	}
	exact, _ := strconv.ParseFloat(digits, 64)
	rounded, _ := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64)
	return !math.IsInf(exact, 0) && math.Abs(exact-rounded) <= math.Pow10(len(digits)-1-len(m[1]))/2
}
