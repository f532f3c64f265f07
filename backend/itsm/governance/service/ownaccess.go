package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// guardOwnAccess refuses, under separation of duties, an edit by which a person approves their own access grant, marks it as granted or
// records the evidence for that. They may still request, cancel and give up access, and undo giving it up.
func guardOwnAccess(c *desk.GuardContext) (*record.Reason, error) {
	if !c.Desk.Rulebook().Duties.AccessGrants {
		return nil, nil
	}
	records, values := c.Desk.RecordsFrom(c.Reader), desk.ValuesSetBy(c.Mutations)
	for i := range c.Mutations {
		m := &c.Mutations[i]
		grant, edited := records.Get(m.Record), values[m.Record]
		if grant == nil {
			grant = &record.State{}
		}
		if grant.Ref(governance.FieldHolder) != c.Author && edited[governance.FieldHolder].AsRef() != c.Author {
			continue
		}
		to := m.Value.AsText()
		undoesRevocation := c.Action == desk.ActionUndo && grant.Text(trait.FieldStatus) == governance.Revoking &&
			grant.Origin(trait.FieldStatus).Author == c.Author
		grants := m.Op == record.OpTransition && (to == governance.Approved || to == governance.Granted) && !undoesRevocation
		proof := edited[governance.FieldGrantProof]
		if grants || len(proof) > 0 && !proof.Equal(grant.Shown(governance.FieldGrantProof)) {
			return record.NewReason(
				desk.DutiesNotSeparated,
				i18n.T(
					"governance.ownAccess",
					"You cannot approve or record your own access. Ask a colleague to do it. If you work alone, an administrator can turn off separation of duties under Configuration → Roles.",
				),
				nil,
			), nil
		}
	}
	return nil, records.Err()
}
