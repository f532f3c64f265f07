package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/cannedresponse"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Actions of edits to which special permission rules apply.
const (
	ActionImport  = record.ActionImport // an import; needs ticket.import
	ActionPublish = "publish"           // a publication of the configuration; needs config.publish
	ActionUndo    = record.ActionUndo
)

// permissionsForEdit returns the permissions that an edit needs, each once, in the order of its mutations. Some mutations need none: adding
// a former number, reporting a cloned device, clearing a mention, votes and self-reported entries outside imports, settling one's own
// votes or notices, and whatever the kind's rules leave unrestricted.
func (d *Desk) permissionsForEdit(r record.Reader, author record.ID, action string, mutations []record.Mutation) ([]string, error) {
	created := map[record.ID]string{}
	needed := map[string]bool{}
	var ordered []string
	for i := range mutations {
		m := &mutations[i]
		kind := created[m.Record]
		if m.Op == record.OpCreate {
			created[m.Record], kind = m.Kind, m.Kind
		} else if kind == "" {
			state, err := r.Committed(m.Record)
			if err != nil {
				return nil, err
			}
			if state != nil {
				kind = state.Kind
			}
		}
		if m.Field == record.FieldFormerNumbers && m.Op == record.OpAdd || reportsClonedDevice(kind, m) ||
			d.settlesOwnVotes(author, m) || d.dismissesOwnNotice(author, m) ||
			(isPartOfVote(m) || !d.SelfReportRefusal(m).IsZero()) && action != ActionImport || ClearsMention(m) {
			continue // these need no permission
		}
		if isUnrestricted := d.RulesOf(kind).IsUnrestricted; isUnrestricted != nil && isUnrestricted(m) {
			continue
		}
		for _, permission := range d.permissionsForMutation(kind, action, m, created[m.Record] != "") {
			if !needed[permission] {
				needed[permission] = true
				ordered = append(ordered, permission)
			}
		}
	}
	return ordered, nil
}

// reportsClonedDevice reports whether a mutation flags a device as cloned, which anybody may do. Clearing the flag needs the permission
// to revoke devices.
func reportsClonedDevice(kind string, m *record.Mutation) bool {
	return kind == identity.Device && m.Op == record.OpSet && m.Field == identity.FieldCopied && m.Value.AsFlag() && len(m.With) == 0
}

// permissionsForMutation returns the permissions that a mutation needs: the one for its field, and those of the fields in m.With that need
// more than ordinary editing. Moving a ticket to another site also needs the permission to create tickets. action is the edit's action,
// such as an import, and creating is true if the same edit creates the record.
func (d *Desk) permissionsForMutation(kind, action string, m *record.Mutation, creating bool) []string {
	needed := []string{d.permissionForField(kind, action, m, creating)}
	if d.RulesOf(kind).IsTicket && sitemove.IsMoveField(m.Field) && action != ActionImport {
		needed = append(needed, policy.TicketCreate) // a move creates a ticket at the other site
	} else if m.Field == sitemove.FieldMovedTo && action != ActionImport && IsMovable(d.Kinds(), kind) {
		needed = append(needed, kind+"."+policy.Create)
	}
	if needed[0] == policy.TicketImport && d.hasOwnPermissions(kind) {
		return append(needed, d.permissionsForMutation(kind, "", m, creating)...)
	}
	if len(m.With) == 0 {
		return needed
	}
	ordinary := d.permissionForField(kind, action, &record.Mutation{Op: record.OpSet}, creating)
	for _, pair := range m.With {
		permission := d.permissionForField(kind, action, &record.Mutation{Op: record.OpSet, Field: pair.Field, Value: pair.Value}, creating)
		if permission != ordinary && permission != needed[0] {
			needed = append(needed, permission)
		}
	}
	return needed
}

// permissionForField returns the permission that a mutation of one field needs; creating is true if the same edit creates the record.
// Erasures, ticket imports, approval reassignments, tickets, configuration, roles, devices and the cluster have permissions of their own.
// For other records it is the one that the kind's rules name, or else one named after the kind, usually for editing.
func (d *Desk) permissionForField(kind, action string, m *record.Mutation, creating bool) string {
	if m.Op.Redacts() {
		return policy.RecordRedact
	}
	if action == ActionImport && d.isCoveredByTicketImport(kind, m, creating) {
		return policy.TicketImport
	}
	switch {
	case kind == "":
		return policy.TicketEdit // the kind of a missing record is unknown
	case IsReassignment(action, m):
		return policy.ApprovalReassign
	case kind == clusterrecovery.Cluster:
		return policy.ClusterManage
	}
	rules := d.RulesOf(kind)
	if rules.Permission != nil {
		if permission := rules.Permission(m); permission != "" {
			return permission
		}
	}
	switch {
	case kind == Repository, d.Kinds().Has(kind, trait.Privileged):
		return policy.ConfigPublish
	case rules.IsTicket:
		return d.ticketPermission(kind, m, creating)
	case kind == identity.Location, kind == savedview.View, kind == cannedresponse.Kind:
		return policy.TicketEdit

	case kind == identity.Person && m.Field == identity.FieldRoles:
		return policy.RoleGrant
	case kind == identity.Device && (m.Field == identity.FieldRevoked || m.Field == identity.FieldRevokedAs ||
		m.Field == identity.FieldWipe || m.Field == identity.FieldCopied ||
		m.Field == identity.FieldClockSkew):
		return policy.DeviceRevoke
	case kind == identity.Device && !creating && (m.Field == identity.FieldSite || m.Field == identity.FieldSites),
		kind == identity.Device && m.Field == identity.FieldMayAdmit:
		return policy.ClusterManage
	case kind == identity.Device, kind == identity.Invite:
		return policy.DeviceInvite
	}
	definition, known := d.Kinds().Kind(kind)
	if known && definition.Like != "" {
		return kind + "." + d.permissionVerb(definition, m, creating)
	}
	return kind + "." + policy.Edit
}

// permissionVerb returns the second part of the permission that a mutation needs, such as "create" or "resolve".
func (d *Desk) permissionVerb(kind *record.Kind, m *record.Mutation, creating bool) string {
	switch {
	case kind.Has(trait.Prioritised) && m.Field == trait.FieldPriorityReason:
		return policy.Override
	case creating:
		return policy.Create
	case m.Op == record.OpTransition && d.Phase(kind.Name, m.Value.AsText()) == string(workflow.Resolved):
		return policy.Resolve
	case kind.Has(trait.Assignable) && (m.Field == trait.FieldAssignee || m.Field == trait.FieldTeam):
		return policy.Assign
	}
	return policy.Edit
}

// isCoveredByTicketImport reports whether importing a mutation needs the permission to import tickets. It covers tickets, what they refer
// to, and new people and teams, but no roles or memberships. For anything else an import needs the ordinary permission, and for a kind
// that hasOwnPermissions it needs both.
func (d *Desk) isCoveredByTicketImport(kind string, m *record.Mutation, creating bool) bool {
	if d.RulesOf(kind).ImportedWithTickets {
		return true
	}
	switch kind {
	case identity.Location:
		return true
	case identity.Person, identity.Team:
		grants := []string{identity.FieldRoles, identity.FieldTeam, identity.FieldMembers, identity.FieldLead}
		return creating && !slices.Contains(grants, m.Field)
	}
	return d.hasOwnPermissions(kind)
}

// hasOwnPermissions reports whether a kind has permissions of its own that follow those of tickets until a role names them.
func (d *Desk) hasOwnPermissions(kind string) bool {
	definition, known := d.Kinds().Kind(kind)
	return known && definition.Like == ticketArea
}

// ticketPermission returns the permission that a mutation of a ticket needs: to override the priority, create, resolve, assign or, for
// anything else, edit. Resolving is a move to the status "resolved" or to any other of the resolved phase, such as "fulfilled".
func (d *Desk) ticketPermission(kind string, m *record.Mutation, creating bool) string {
	switch {
	case m.Field == trait.FieldPriorityReason:
		return policy.TicketOverride
	case creating:
		return policy.TicketCreate
	case m.Op == record.OpTransition && (m.Value.AsText() == "resolved" || d.Phase(kind, m.Value.AsText()) == string(workflow.Resolved)):
		return policy.TicketResolve
	case m.Field == trait.FieldAssignee || m.Field == trait.FieldTeam:
		return policy.TicketAssign
	default:
		return policy.TicketEdit
	}
}

// ticketArea is the prefix of the ticket permissions.
const ticketArea = "ticket"

// RolesOf returns the keys of a person's roles. A person who is unknown or inactive has none.
func RolesOf(r record.Reader, person record.ID) ([]string, error) {
	state, err := r.Committed(person)
	if err != nil || state == nil || !identity.IsActive(state) {
		return nil, err
	}
	field := state.Fields[identity.FieldRoles]
	keys := make([]string, 0, len(field.Elements))
	for _, element := range field.Elements {
		keys = append(keys, element.Value.AsText())
	}
	return keys, nil
}

// views is a record.Reader that includes tentative edits, so that the leader's rules can run on the author's device.
type views struct{ store Store }

// Committed implements record.Reader. Despite its name, it returns the record with its tentative edits applied.
func (v views) Committed(id record.ID) (*record.State, error) { return v.store.View(id) }

// ShowsTentative reports whether a reader is one from Desk.Views, so that a rule runs on its author's device.
func ShowsTentative(r record.Reader) bool {
	_, isViews := r.(views)
	return isViews
}

// CheckLocally returns at once the error for a draft that lacks permissions, changes a protected fact without authority, sets an invalid
// restriction, edits a moved ticket, fails a guard or has invalid values, as far as this device can know. It does not check that the
// workflow allows a transition. op names the caller in the error.
func (d *Desk) CheckLocally(op string, draft record.Draft) error {
	reason, err := d.Authorize(d.Views(), draft.Author, draft.Action, draft.Mutations)
	if err != nil {
		return err
	}
	if reason != nil {
		if code := fault.Code(reason.Code); code == PersonInactive || code == LastAdministrator {
			return fault.New(code, op, reason.Message())
		}
		return fault.New(fault.Forbidden, op, reason.Message())
	}
	if err := d.CheckProtectedFacts(d.Views(), draft); err != nil {
		return err
	}
	if err := d.checkRestrictionsLocally(op, draft); err != nil {
		return err
	}
	if err := checkSiteTakesWork(d, op, draft); err != nil {
		return err
	}
	if reason, err = d.RefuseEditOfMoved(d.Views(), draft.Author, draft.Mutations); err != nil {
		return err
	}
	if reason != nil && !d.IsClientAction() { // a phone's action has happened already, so the leader parks it
		site, number := reason.Args["site"], reason.Args["number"]
		if number == "" {
			return fault.New(
				ReasonMoved, op,
				i18n.T("desk.moved", "This record was moved to {{.site}}. Continue there; here you can still add a note.", "site", site),
			)
		}
		return fault.New(
			ReasonMoved, op,
			i18n.T(
				"desk.movedTo", "This record was moved to {{.site}}. Continue with {{.number}} there; here you can still add a note.",
				"site", site, "number", number,
			),
		)
	}
	local := GuardContext{Reader: d.Views(), Author: draft.Author, Action: draft.Action, Mutations: draft.Mutations}
	if reason, err = d.guard(AuthorsDevice, local); err == nil && reason == nil {
		reason, err = d.validator().validateEdit(d.Views(), draft.Author, draft.Action, draft.Mutations)
	}
	if err != nil || reason == nil {
		return err
	}
	return fault.New(fault.Code(reason.Code), op, reason.Message())
}

// Authorize returns the reason why a person may not make an edit, or nil. They must have the permissions, except for their own contact
// details, personal views and sign-in on a shared device, and be active, unless endsLockout applies. It also protects the last
// administrator and the evidence of offline admissions. The zero author is the system, which only must not remove the last administrator.
func (d *Desk) Authorize(r record.Reader, author record.ID, action string, mutations []record.Mutation) (*record.Reason, error) {
	if author == (record.ID{}) {
		return d.protectLastAdministrator(r, mutations)
	}
	if slices.ContainsFunc(mutations, writesAdmissionEvidence) {
		return InvalidAdmissionRefusal(), nil
	}
	if reason := refuseInactiveAuthor(r, author); reason != nil {
		if ends, err := d.endsLockout(r, author, mutations); ends || err != nil {
			return nil, err
		}
		return reason, nil
	}
	if identity.TouchesOnlyOwnContact(author, mutations) {
		return nil, nil
	}
	if own, err := savedview.TouchesOnlyPersonalViews(r, author, mutations); own || err != nil {
		return nil, err
	}
	if own, err := d.touchesOnlyOwnSignIn(r, author, mutations); own || err != nil {
		return nil, err
	}
	roles, err := RolesOf(r, author)
	if err != nil {
		return nil, err
	}
	needed, err := d.permissionsForEdit(r, author, action, mutations)
	if reason := d.requirePermissions(roles, needed); reason != nil || err != nil {
		return reason, err
	}
	edit := GuardContext{Reader: r, Author: author, Action: action, Mutations: mutations}
	if reason, err := d.guard(Authorisation, edit); reason != nil || err != nil {
		return reason, err
	}
	return d.protectLastAdministrator(r, mutations)
}

// requirePermissions refuses an edit that needs a permission which none of the roles has.
func (d *Desk) requirePermissions(roles, needed []string) *record.Reason {
	for _, permission := range needed {
		if decision := d.Rulebook().Policy.May(roles, permission); !decision.Allowed {
			return record.NewReason(fault.Forbidden, decision.Reason, nil)
		}
	}
	return nil
}

// May reports for each permission whether the person has it, so that the interface shows only what they can do.
func (d *Desk) May(person record.ID, permissions []string) (map[string]bool, error) {
	roles, err := RolesOf(d.Views(), person)
	if err != nil {
		return nil, err
	}
	may := make(map[string]bool, len(permissions))
	for _, permission := range permissions {
		may[permission] = d.Rulebook().Policy.May(roles, permission).Allowed
	}
	return may, nil
}

// Has reports whether a person has a permission.
func (d *Desk) Has(person record.ID, permission string) (bool, error) {
	may, err := d.May(person, []string{permission})
	return may[permission], err
}

// NameOf returns the name of a person, or the title of any other record. It returns "" if the record is missing or cannot be read.
func (d *Desk) NameOf(id record.ID) string {
	state, err := d.store.View(id)
	if err != nil || state == nil {
		return ""
	}
	return state.Shown(identity.FieldTitle).AsText()
}

// labelList returns labels as a comma-separated list for a message.
func labelList(labels []string) i18n.Text { return i18n.Join(", ", i18n.Each(i18n.Term, labels)...) }

// Rights are what a person may do with the records of a kind in general.
type Rights struct{ Create, Edit bool }

// RightsIn returns whether a person may create and edit records of a kind.
func (d *Desk) RightsIn(person record.ID, kind string) (Rights, error) {
	plain := &record.Mutation{Op: record.OpSet}
	create, edit := d.permissionForField(kind, "", plain, true), d.permissionForField(kind, "", plain, false)
	may, err := d.May(person, []string{create, edit})
	// Only a publication creates a record of the repository; see guardPublications.
	return Rights{Create: may[create] && kind != Repository, Edit: may[edit]}, err
}

// IsAgent reports whether a person's committed roles allow editing tickets.
func (d *Desk) IsAgent(person record.ID) bool {
	roles, err := RolesOf(d.Store(), person)
	return err == nil && d.Rulebook().Policy.May(roles, policy.TicketEdit).Allowed
}
