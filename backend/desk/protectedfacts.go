package desk

import (
	"cmp"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
)

// ProtectedFact is something that nobody may change by a rule, an import or a connection unless they may change it by hand.
type ProtectedFact string

// The protected facts. Their values appear in the API.
const (
	FactRestrictions ProtectedFact = "restrictions" // and the recipients of restricted records
	FactApprovals    ProtectedFact = "approvals"    // votes, and the statuses that only certain roles can reach
	FactRoles        ProtectedFact = "roles"
	FactMembership   ProtectedFact = "membership"
	FactSignIn       ProtectedFact = "sign_in" // the addresses and accounts by which people sign in, and whether they are active
	FactAccessGrants ProtectedFact = "access_grants"
	FactAttestations ProtectedFact = "attestations"
	FactClosedMonths ProtectedFact = "closed_months"
)

// ProtectFacts is the one check of protected facts. It judges an edit by its responsible person, whatever its route and action, and returns
// the reason to refuse it or nil. The system's own work has no such person and passes.
func (d *Desk) ProtectFacts(r record.Reader, draft record.Draft) (*record.Reason, error) {
	person := cmp.Or(draft.Author, draft.OnBehalfOf)
	if person == (record.ID{}) {
		return nil, nil
	}
	roles, err := RolesOf(r, person)
	if err != nil {
		return nil, err
	}
	if roles == nil { // an inactive administrator may end a lockout
		if ends, err := d.endsLockout(r, person, draft.Mutations); ends || err != nil {
			return nil, err
		}
	}
	c := GuardContext{
		Desk: d, Reader: r, Records: d.RecordsFrom(r), Author: person, Action: draft.Action, Mutations: draft.Mutations,
		Roles: roles, IsAdministrator: d.includesAdministrator(roles), IsAutomated: draft.Author != person,
	}
	reason, err := d.guard(ProtectedFacts, c)
	return reason, cmp.Or(err, c.Records.Err())
}

// protectedFactGuards returns the guards of the facts that belong to no area.
func protectedFactGuards() (guards []Guard) {
	for _, check := range []func(*GuardContext) (*record.Reason, error){
		guardAutomatedPermissions, guardAuthorship, guardConfidentialTeams, guardPrivilegedPeople, guardAudience, guardAttestations,
		guardConfirmations, guardPublications, guardRestrictedRuns,
	} {
		guards = append(guards, Guard{Stage: ProtectedFacts, Check: check})
	}
	return guards
}

// CheckProtectedFacts returns the error with which the leader would refuse a draft because of its responsible person, so that a job can
// report it instead of leaving a parked edit.
func (d *Desk) CheckProtectedFacts(r record.Reader, draft record.Draft) error {
	reason, err := d.ProtectFacts(r, draft)
	if err != nil || reason == nil {
		return err
	}
	code := fault.Code(reason.Code)
	if code != DutiesNotSeparated && code != fault.Conflict && code != fault.Invalid {
		code = fault.Forbidden
	}
	return fault.New(code, "desk.Change", reason.Message())
}

// IsMigration reports whether an edit is an import that may bring another tool's decisions: an administrator's, or a confirmed one.
func (d *Desk) IsMigration(r record.Reader, e *record.Edit) bool {
	return e.Action == ActionImport && d.HasFullAuthority(r, e)
}

// HasFullAuthority reports whether an administrator or the system itself is responsible for an edit.
func (d *Desk) HasFullAuthority(r record.Reader, e *record.Edit) bool {
	return e.Responsible() == record.ID{} || d.IsAdministrator(r, e.Responsible())
}

// IsAdministrator reports whether a person is active and may grant roles. It is false if they cannot be read.
func (d *Desk) IsAdministrator(r record.Reader, person record.ID) bool {
	roles, err := RolesOf(r, person)
	return err == nil && d.includesAdministrator(roles)
}

// RestoresHistory reports, in the stage ProtectedFacts, whether an administrator imports a record that is new or was never worked on here.
// Only such an edit may state what other people did.
func (c *GuardContext) RestoresHistory(id record.ID) bool {
	if c.Action != ActionImport || !c.IsAdministrator {
		return false
	}
	state := c.Existing(id)
	return state == nil || !IsManagedHere(state)
}

// Existing returns a record as it is before the edit, or nil if it does not exist or has only reserved its number. It needs c.Records.
func (c *GuardContext) Existing(id record.ID) *record.State {
	if state := c.Records.Get(id); state != nil && !state.IsPlaceholder() {
		return state
	}
	return nil
}

// KindOf returns the kind of a record that exists or that the edit creates, or "". It needs c.Records.
func (c *GuardContext) KindOf(id record.ID) string {
	if state := c.Existing(id); state != nil {
		return state.Kind
	}
	for i := range c.Mutations {
		if m := &c.Mutations[i]; m.Op == record.OpCreate && m.Record == id {
			return m.Kind
		}
	}
	return ""
}

// guardAutomatedPermissions requires the permissions for the roles, members and protected kinds that the system writes on a person's
// behalf. Other values need none, so that a routing rule outlives the account of its publisher.
func guardAutomatedPermissions(c *GuardContext) (*record.Reason, error) {
	if !c.IsAutomated {
		return nil, nil
	}
	var needed []string
	for i := range c.Mutations {
		m := &c.Mutations[i]
		kind := c.KindOf(m.Record)
		isGrant := kind == identity.Person && m.Field == identity.FieldRoles || kind == identity.Team && m.Field == identity.FieldMembers
		if isGrant || c.Desk.RulesOf(kind).Protects != "" && m.Field != automation.Field {
			needed = append(needed, c.Desk.permissionsForMutation(kind, c.Action, m, c.Existing(m.Record) == nil)...)
		}
	}
	return c.Desk.requirePermissions(c.Roles, needed), nil
}
