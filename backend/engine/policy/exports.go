package policy

// The actions that take data out of Holdfast in bulk, besides RecordExport. They were added after the first release, and are checked only
// if the configuration enforces them.
const (
	ListExport    = "list.export"
	PrivacySearch = "personal_data.search"
	AuditExport   = "audit_pack.export"
)

// ExportActions returns the actions for exporting lists, searching for personal data and exporting audit packs. Until a role mentions one
// of them, it is granted to whoever may edit tickets, in the case of lists, or else export all records.
func ExportActions() []Action {
	return []Action{
		{Name: ListExport, Label: "export lists", Like: TicketEdit},
		{Name: PrivacySearch, Label: "search for personal data", Like: RecordExport},
		{Name: AuditExport, Label: "export audit packs and the history", Like: RecordExport},
	}
}
