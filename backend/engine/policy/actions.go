// Package policy implements role-based access control: it defines the actions, validates roles and decides whether a set of roles may
// perform an action. It does no I/O.
package policy

// Actions that roles grant. Configuration files contain the names, so they can be added to but never changed.
const (
	TicketCreate   = "ticket.create"
	TicketEdit     = "ticket.edit"
	TicketAssign   = "ticket.assign"
	TicketResolve  = "ticket.resolve"
	TicketImport   = "ticket.import"
	TicketOverride = "ticket.override"
	ServiceEdit    = "service.edit"
	ArticleEdit    = "article.edit"
	ArticlePublish = "article.publish"
	PersonEdit     = "person.edit"
	TeamEdit       = "team.edit"
	SiteEdit       = "site.edit"
	ConfigPublish  = "config.publish"
	DeviceInvite   = "device.invite"
	DeviceRevoke   = "device.revoke"
	ClusterManage  = "cluster.manage"
	RecordExport   = "record.export"
	RoleGrant      = "role.grant"
	RecordRedact   = "record.redact"

	ApprovalReassign = "approval.reassign"
)

// Everything is the wildcard. "*" grants every action, and "area.*" every action of one area.
const Everything = "*"

// Action is a permission that a role can grant.
type Action struct {
	Name  string
	Label string // completes "may …": "publish configuration"
	Like  string // the action whose grants apply instead while no role mentions this action's area; may be empty
}

// The verbs of an area's actions.
const (
	Create  = "create"
	Edit    = "edit"
	Assign  = "assign"
	Resolve = "resolve"
	// Override is setting a priority manually.
	Override = "override"
)

// ActionsOf returns the create, edit, assign, resolve and priority override actions of an area, such as "problem.create". Until a role
// mentions the area, each is granted to whoever has the same action in fallbackArea. plural is used in the labels, such as "problems".
func ActionsOf(area, fallbackArea, plural string) []Action {
	actions := make([]Action, 0, 5)
	for _, verb := range []string{Create, Edit, Assign, Resolve} {
		actions = append(actions, Action{Name: area + "." + verb, Label: verb + " " + plural, Like: fallbackArea + "." + verb})
	}
	return append(actions, Action{
		Name: area + "." + Override, Label: "override the priority of " + plural, Like: fallbackArea + "." + Override,
	})
}

// Actions returns the built-in actions in display order: the general ones, and those of tickets, services and articles.
func Actions() []Action {
	return []Action{
		{Name: TicketCreate, Label: "create tickets"},
		{Name: TicketEdit, Label: "edit tickets"},
		{Name: TicketAssign, Label: "assign tickets"},
		{Name: TicketResolve, Label: "resolve tickets"},
		{Name: TicketImport, Label: "import tickets"},
		{Name: TicketOverride, Label: "override the priority of tickets"},
		{Name: ServiceEdit, Label: "edit services"},
		{Name: ArticleEdit, Label: "edit articles"},
		{Name: ArticlePublish, Label: "publish articles"},
		{Name: PersonEdit, Label: "edit people"},
		{Name: TeamEdit, Label: "edit teams"},
		{Name: SiteEdit, Label: "edit sites"},
		{Name: ConfigPublish, Label: "publish configuration"},
		{Name: DeviceInvite, Label: "invite devices"},
		{Name: DeviceRevoke, Label: "revoke devices"},
		{Name: ClusterManage, Label: "manage cluster members"},
		{Name: RecordExport, Label: "export all records"},
		{Name: RoleGrant, Label: "grant roles"},
		{Name: RecordRedact, Label: "erase content permanently"},
		{Name: ApprovalReassign, Label: "reassign approvals"},
	}
}
