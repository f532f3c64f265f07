package ticket

import "holdfast/backend/engine/conversion"

// FieldMergedInto refers to the ticket into which a duplicate was merged. Merging changes no other field, so undoing it restores the
// ticket exactly.
const FieldMergedInto = conversion.FieldMergedInto
