package desk

import (
	"cmp"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Actions that the roles of the configuration grant beside "<area>.create" and "<area>.edit".
const (
	ActionImport  = "import"  // the edit's action name of an import; needs ticket.import
	ActionPublish = "publish" // the edit's action name of a publication; needs config.publish
	ActionUndo    = "undo"    // the edit's action name of what takes back an earlier edit of the same person
)

// permissionsFor names the permissions that an edit needs: each mutation asks for one.
func (d Permissions) permissionsFor(r record.Reader, action string, mutations []record.Mutation) ([]string, error) {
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
		if m.Field == record.FieldFormerNumbers && m.Op == record.OpAdd || notesCopy(kind, m) || (votes(m) || d.Approvals().selfReportRefusal(m) != "") && action != ActionImport || hasSeen(m) {
			continue // whoever saw it may say so
		}
		if isUnrestricted := d.RulesOf(kind).IsUnrestricted; isUnrestricted != nil && isUnrestricted(m) {
			continue // so may whoever read it
		}
		for _, permission := range d.permissionsOf(kind, action, m, created[m.Record] != "") {
			if !needed[permission] {
				needed[permission] = true
				ordered = append(ordered, permission)
			}
		}
	}
	return ordered, nil
}

// notesCopy reports whether a mutation says that a device was copied. Whoever says that this is settled must be allowed to shut devices out.
func notesCopy(kind string, m *record.Mutation) bool {
	return kind == identity.Device && m.Op == record.OpSet && m.Field == identity.FieldCopied && m.Value.AsFlag() && len(m.With) == 0
}

// permissionsOf gives what one mutation needs: the permission of its own field, and those of fields set along with it that ask for more than editing.
func (d Permissions) permissionsOf(kind, action string, m *record.Mutation, creating bool) []string {
	needed := []string{d.permissionFor(kind, action, m, creating)}
	if d.RulesOf(kind).IsTicket && sitemove.IsMoving(m.Field) && action != ActionImport {
		needed = append(needed, policy.TicketCreate) // it becomes a new one elsewhere
	}
	ordinary := d.permissionFor(kind, action, &record.Mutation{Op: record.OpSet}, creating)
	for _, pair := range m.With {
		along := d.permissionFor(kind, action, &record.Mutation{Op: record.OpSet, Field: pair.Field, Value: pair.Value}, creating)
		if along != ordinary && along != needed[0] {
			needed = append(needed, along)
		}
	}
	return needed
}

func (d Permissions) permissionFor(kind, action string, m *record.Mutation, creating bool) string {
	if m.Op.Redacts() {
		return policy.RecordRedact
	}
	if action == ActionImport && d.importable(kind, m, creating) {
		return policy.TicketImport
	}
	switch {
	case kind == "" && m.Op == record.OpSettle:
		return policy.TicketEdit // of a record that is gone nobody knows what it was
	case reassigns(action, m):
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
	case kind == Repository, d.Kinds().Has(kind, trait.Operating):
		return policy.ConfigPublish
	case rules.IsTicket:
		return ticketPermission(m, creating)
	case kind == identity.Location, kind == savedview.View:
		return policy.TicketEdit

	case kind == identity.Person && m.Field == identity.FieldRoles:
		return policy.RoleGrant
	case kind == identity.Device && (m.Field == identity.FieldRevoked || m.Field == identity.FieldShutOut || m.Field == identity.FieldWipe || m.Field == identity.FieldCopied ||
		m.Field == identity.FieldClockOff):
		return policy.DeviceRevoke
	case kind == identity.Device && !creating && (m.Field == identity.FieldSite || m.Field == identity.FieldSites):
		return policy.ClusterManage
	case kind == identity.Device, kind == identity.Invite:
		return policy.DeviceInvite
	}
	definition, known := d.Kinds().Kind(kind)
	if known && definition.Like != "" {
		return kind + "." + d.verbOf(definition, m, creating)
	}
	return kind + "." + policy.Edit
}

// verbOf tells what a mutation does to a record, in the words of the actions that roles grant.
func (d Permissions) verbOf(kind *record.Kind, m *record.Mutation, creating bool) string {
	switch {
	case kind.Has(trait.Prioritised) && m.Field == trait.FieldPriorityReason:
		return policy.Override
	case creating:
		return policy.Create
	case m.Op == record.OpTransition && d.Phase(kind.Name, m.Value.AsText()) == string(workflow.Resolved):
		return policy.Resolve
	case kind.Has(trait.Staffed) && (m.Field == trait.FieldAssignee || m.Field == trait.FieldTeam):
		return policy.Assign
	}
	return policy.Edit
}

// importable tells what who may import tickets may bring along: what tickets are made of, and people and teams that are new, but no roles. All
// else an import needs the permission for as any change does.
func (d Permissions) importable(kind string, m *record.Mutation, creating bool) bool {
	if d.RulesOf(kind).ImportedWithTickets {
		return true
	}
	switch kind {
	case identity.Location:
		return true
	case identity.Person, identity.Team:
		return creating && m.Field != identity.FieldRoles
	}
	definition, known := d.Kinds().Kind(kind)
	return known && definition.Like == ticketArea
}

func ticketPermission(m *record.Mutation, creating bool) string {
	switch {
	case m.Field == trait.FieldPriorityReason:
		return policy.TicketOverride
	case creating:
		return policy.TicketCreate
	case m.Op == record.OpTransition && m.Value.AsText() == "resolved":
		return policy.TicketResolve
	case m.Field == trait.FieldAssignee || m.Field == trait.FieldTeam:
		return policy.TicketAssign
	default:
		return policy.TicketEdit
	}
}

// ticketArea is the area of the actions for tickets.
const ticketArea = "ticket"

// RolesOf gives the keys of a person's roles. A person who is unknown or inactive has none.
func RolesOf(r record.Reader, person record.ID) ([]string, error) {
	state, err := r.Committed(person)
	if err != nil || state == nil || !identity.Works(state) {
		return nil, err
	}
	field := state.Fields[identity.FieldRoles]
	keys := make([]string, 0, len(field.Elements))
	for _, element := range field.Elements {
		keys = append(keys, element.Value.AsText())
	}
	return keys, nil
}

// views lets the permission rules read what people see instead of what is committed.
type views struct{ store Store }

func (v views) Committed(id record.ID) (*record.State, error) { return v.store.View(id) }

// PermitLocally refuses at once what the leader would refuse later, as far as this device can know.
func (d *Desk) PermitLocally(op string, draft record.Draft) error {
	reason, err := d.Permissions().refusal(d.Views(), draft.Author, draft.Action, draft.Mutations)
	if err != nil {
		return err
	}
	if reason != nil {
		if code := fault.Code(reason.Code); code == PersonInactive || code == LastAdministrator {
			return fault.New(code, op, reason.Sentence)
		}
		return fault.New(fault.Forbidden, op, reason.Sentence)
	}
	if reason, err = d.moved(d.Views(), draft.Author, draft.Mutations); err != nil {
		return err
	}
	if reason != nil {
		site, number := reason.Args["site"], reason.Args["number"]
		return fault.Newf(ReasonMoved, op, "This ticket was moved to %s. Go on with %s there; here you can still add a note.", site, cmp.Or(number, "it"))
	}
	local := GuardContext{Reader: d.Views(), Author: draft.Author, Action: draft.Action, Mutations: draft.Mutations}
	if reason, err = d.guard(AuthorsDevice, local); err == nil && reason == nil {
		reason, err = d.validator().shortcoming(d.Views(), draft.Author, draft.Action, draft.Mutations)
	}
	if err != nil || reason == nil {
		return err
	}
	return fault.New(fault.Code(reason.Code), op, reason.Sentence)
}

// refusal gives the reason why a person may not do something, or nil when they may. The zero person is the system.
func (d Permissions) refusal(r record.Reader, author record.ID, action string, mutations []record.Mutation) (*record.Reason, error) {
	if author == (record.ID{}) {
		return d.removesLastAdministrator(r, mutations)
	}
	if reason := inactiveAuthor(r, author); reason != nil {
		if ends, err := d.endsLockout(r, author, mutations); ends || err != nil {
			return nil, err
		}
		return reason, nil
	}
	if identity.OwnContact(author, mutations) {
		return nil, nil
	}
	if own, err := savedview.Own(r, author, mutations); own || err != nil {
		return nil, err
	}
	held, err := RolesOf(r, author)
	if err != nil {
		return nil, err
	}
	needed, err := d.permissionsFor(r, action, mutations)
	if err != nil {
		return nil, err
	}
	for _, permission := range needed {
		if decision := d.Rulebook().Policy.May(held, permission); !decision.Allowed {
			return &record.Reason{Code: "forbidden", Sentence: decision.Reason}, nil
		}
	}
	if reason, err := d.removesLastAdministrator(r, mutations); reason != nil || err != nil {
		return reason, err
	}
	if reason, err := d.altersAttestation(r, author, action, mutations); reason != nil || err != nil {
		return reason, err
	}
	for i := range mutations {
		if !reassigns(action, &mutations[i]) {
			continue
		}
		if reason, err := d.Approvals().invalidReassignment(r, &mutations[i]); reason != nil || err != nil {
			return reason, err
		}
	}
	if action != ActionImport {
		return d.Approvals().improper(r, author, mutations)
	}
	return nil, nil
}

// May tells for each permission whether the person has it, for a UI that shows only what can be done.
func (d *Desk) May(person record.ID, permissions []string) (map[string]bool, error) {
	held, err := RolesOf(d.Views(), person)
	if err != nil {
		return nil, err
	}
	may := make(map[string]bool, len(permissions))
	for _, permission := range permissions {
		may[permission] = d.Rulebook().Policy.May(held, permission).Allowed
	}
	return may, nil
}

// NameOf gives what a person is called as far as this device can say; "" when it cannot.
func (d *Desk) NameOf(person record.ID) string {
	state, err := d.store.View(person)
	if err != nil || state == nil {
		return ""
	}
	return state.Shown(identity.FieldTitle).AsText()
}

func lower(label string) string { return strings.ToLower(label) }

// Rights are what a person may do with the records of a kind, as far as that does not hang on the single one.
type Rights struct{ Create, Edit bool }

// RightsIn gives a person's rights in a kind.
func (d Permissions) RightsIn(person record.ID, kind string) (Rights, error) {
	plain := &record.Mutation{Op: record.OpSet}
	create, edit := d.permissionFor(kind, "", plain, true), d.permissionFor(kind, "", plain, false)
	may, err := d.May(person, []string{create, edit})
	return Rights{Create: may[create], Edit: may[edit]}, err
}

// IsAgent reports whether a person works on tickets, as far as that is agreed.
func (d *Desk) IsAgent(person record.ID) bool {
	held, err := RolesOf(d.Store(), person)
	return err == nil && d.Rulebook().Policy.May(held, policy.TicketEdit).Allowed
}
