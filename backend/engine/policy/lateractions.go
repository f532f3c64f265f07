package policy

// Actions that belong to no record kind and that the first release does not know.
const (
	// NoteRead is reading internal notes and their files in a browser, on a phone or with an API token.
	NoteRead = "note.read"
	// CABApprove puts a role among the approvers of changes and releases. Everything does not, or every administrator would be asked.
	CABApprove = "cab.approve"
	// Reopen is reopening a finished record that is evidence, such as a closed change.
	Reopen = "finished.reopen"
)

// readRecords is what everybody may do, even without a role. No role can name it; it only serves as a fallback.
var readRecords = Action{Name: "record.read", Label: "read records"}

// LaterActions returns those actions, after ExportActions. Everybody may read notes until a role names that permission.
func LaterActions() []Action {
	return append(ExportActions(),
		Action{Name: NoteRead, Label: "read internal notes in a browser, on a phone or with a token", Like: readRecords.Name},
		Action{Name: CABApprove, Label: "approve changes and releases like a service manager"},
		Action{Name: Reopen, Label: "reopen finished records", Like: ServiceEdit},
	)
}
