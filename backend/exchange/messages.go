package exchange

import (
	"cmp"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// The entries of Item.MissingFields, Item.Kept and Item.LeftOut that are not the lowercase label of a field.
const (
	unresolvedLinksKey       = "links to unknown records"
	installedSoftwareKey     = "installed software"
	accountWithoutNamePrefix = "name of the account " // followed by the account id
)

// EntryLabel returns the translatable label for an entry of Item.MissingFields, Item.Kept or Item.LeftOut.
func EntryLabel(kinds record.Catalogue, entry string) i18n.Text {
	switch entry {
	case unresolvedLinksKey:
		return i18n.T("exchange.unresolvedLinks", "Links to unknown records")
	case installedSoftwareKey:
		return i18n.T("exchange.installedSoftware", "Installed software")
	}
	if account, found := strings.CutPrefix(entry, accountWithoutNamePrefix); found {
		return i18n.T("exchange.accountWithoutName", "Name (the file only has the account ID {{.account}})", "account", account)
	}
	for _, kind := range kinds {
		for _, field := range kind.Fields {
			if strings.EqualFold(field.Label, entry) {
				return i18n.Term(field.Label)
			}
		}
	}
	return i18n.Verbatim(entry)
}

// recordExists is the reason for skipping a record that needs no update.
func recordExists() i18n.Text { return i18n.T("exchange.recordExists", "The record already exists.") }

// duplicateRecord is the reason for skipping a row that repeats an earlier one.
func duplicateRecord() i18n.Text {
	return i18n.T("exchange.duplicateRecord", "The record appears earlier in the file.")
}

// titleLabel returns the label of the field that holds a kind's title.
func titleLabel(kind *record.Kind) i18n.Text {
	field, _ := kind.Field(kind.Title)
	return i18n.Term(cmp.Or(field.Label, kind.Title))
}
