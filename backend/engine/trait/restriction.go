package trait

import "holdfast/backend/engine/record"

// IsRestrictionBookkeeping reports whether a field only serves to move restricted records between spaces. People never see such a field,
// and it is neither exported nor imported.
func IsRestrictionBookkeeping(field string) bool {
	return field == record.FieldPlaceholder || field == "placement" || field == "envelopes"
}
