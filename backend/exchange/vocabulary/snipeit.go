package vocabulary

import (
	"regexp"
	"slices"
	"strings"
)

// CheckoutColumns returns the indexes of the columns "Checked Out" and "Type" of Snipe-IT's custom asset report, which name the asset's
// holder and say whether that is a user, a location or another asset. found is false unless both exist, and they are adjacent or the table
// also has "Category" and "Username".
func CheckoutColumns(headings []string) (holder, holderType int, found bool) {
	plain := normaliseAll(headings)
	holder, holderType = slices.Index(plain, "checked out"), slices.Index(plain, "type")
	adjacent := holderType == holder+1 || holderType == holder-1
	// In other lists "Type" is the class of the asset, which the report has under "Category".
	reordered := slices.Contains(plain, "category") && slices.Contains(plain, "username")
	return holder, holderType, holder >= 0 && holderType >= 0 && (adjacent || reordered)
}

// SnipeITFields returns, by heading, the asset fields of the columns that have their meaning only in Snipe-IT's custom report and
// import template. An empty field means that the column is not imported.
func SnipeITFields(headings []string) map[string]string {
	plain := normaliseAll(headings)
	holder, holderType, isReport := CheckoutColumns(headings)
	isTemplate := slices.Contains(plain, "item name")
	fields := map[string]string{}
	if !isReport && !isTemplate {
		return fields
	}
	if isReport {
		fields[headings[holder]], fields[headings[holderType]] = "user", "status"
	}
	for i, heading := range plain {
		switch {
		case slices.Contains([]string{"username", "email", "full name", "first name", "last name"}, heading):
			fields[headings[i]] = "user"
		case heading == "name" && isTemplate && hasAny(plain, "username", "email"):
			fields[headings[i]] = "user"
		}
	}
	return fields
}

// statusWithType matches a status label followed by its type: "Ready to Deploy (deployed)" in reports, and without the parentheses in
// exported lists.
var statusWithType = regexp.MustCompile(`^(.+) (deployed|deployable|undeployable|pending|archived|herausgegeben)$`)

// snipeITStates returns the asset states that a normalised Snipe-IT status (a label followed by its type) may stand for, the likeliest
// first, or nil for any other text. Labels are free text, so the type decides unless the label is more specific, as "Out for Repair"
// is.
func snipeITStates(plain string) []string {
	match := statusWithType.FindStringSubmatch(plain)
	if match == nil || strings.HasSuffix(" "+match[1], " not") || strings.HasSuffix(" "+match[1], " nicht") {
		return nil
	}
	label, statusType := assetStates[match[1]], assetStates[match[2]]
	if strings.HasPrefix(match[2], "deploy") || match[2] == "herausgegeben" {
		return listOrNil(statusType)
	}
	return append(listOrNil(label), statusType)
}
