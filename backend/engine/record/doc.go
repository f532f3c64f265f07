// Package record defines records, the edits that change them, and the rules by which concurrent edits merge.
//
// A Draft is sealed into an Edit. Fold shows tentative edits on top of a record's committed State. The leader calls Evaluate to
// decide an edit, and every replica applies the resulting Outcome without consulting any business rules. The package is pure: it
// uses no disk, clock or randomness. DESIGN.md explains the merge rules.
package record
