// Package policy answers who may do what, by roles. It is pure.
package policy

// Actions that roles grant. The names stand in configuration files, so they are only ever appended.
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

// Everything is the wildcard: alone it grants every action, behind an area and a full stop every action of that area.
const Everything = "*"

// Action is one thing that a role may grant.
type Action struct {
	Name  string
	Label string // completes "may …": "publish configuration"
	Like  string // the action whose grants hold for this one too, as long as no role names an action of its area; empty: none
}

// The verbs of the actions that an area of records has.
const (
	Create  = "create"
	Edit    = "edit"
	Assign  = "assign"
	Resolve = "resolve"
	// Override sets a priority by hand.
	Override = "override"
)

// ActionsOf gives the actions of an area of records that goes by the grants of another one until a role names it. many is what people call such records:
// "problems".
func ActionsOf(area, like, many string) []Action {
	actions := make([]Action, 0, 5)
	for _, verb := range []string{Create, Edit, Assign, Resolve} {
		actions = append(actions, Action{Name: area + "." + verb, Label: verb + " " + many, Like: like + "." + verb})
	}
	return append(actions, Action{Name: area + "." + Override, Label: "set the priority of " + many + " by hand", Like: like + "." + Override})
}

// Actions lists the actions that stand apart from the kinds of records, in display order, and those of the first areas.
func Actions() []Action {
	return []Action{
		{Name: TicketCreate, Label: "create tickets"},
		{Name: TicketEdit, Label: "edit tickets"},
		{Name: TicketAssign, Label: "assign tickets"},
		{Name: TicketResolve, Label: "resolve tickets"},
		{Name: TicketImport, Label: "import tickets"},
		{Name: TicketOverride, Label: "set a ticket's priority by hand"},
		{Name: ServiceEdit, Label: "edit services"},
		{Name: ArticleEdit, Label: "edit articles"},
		{Name: ArticlePublish, Label: "publish articles"},
		{Name: PersonEdit, Label: "edit people"},
		{Name: TeamEdit, Label: "edit teams"},
		{Name: SiteEdit, Label: "edit sites"},
		{Name: ConfigPublish, Label: "publish configuration"},
		{Name: DeviceInvite, Label: "invite devices"},
		{Name: DeviceRevoke, Label: "shut devices out"},
		{Name: ClusterManage, Label: "change the members of the cluster"},
		{Name: RecordExport, Label: "export all records"},
		{Name: RoleGrant, Label: "give people roles"},
		{Name: RecordRedact, Label: "remove content for good"},
		{Name: ApprovalReassign, Label: "reassign approvals"},
	}
}
