package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/service/sla"
)

// reactivateContracts makes the expired contracts active again that an edit shows to be still running. derived are its other consequences.
func reactivateContracts(c *desk.EffectContext) (steps []record.Mutation) {
	d, r, e, touched, derived, received := c.Desk, c.Reader, c.Edit, c.Touched, c.Derived, c.Received
	for _, id := range desk.RecordsUpdatedBy(e) {
		state := touched[id]
		if state == nil || state.Kind != contract.Contract || state.Text(trait.FieldStatus) != contract.Expired {
			continue
		}
		before, err := r.Committed(id)
		machine, alive := d.MachineOf(state)
		if err != nil || before == nil || before.Text(trait.FieldStatus) != contract.Expired ||
			!alive || machine.Allowed(contract.Expired, contract.Active) != nil {
			continue
		}
		var with []record.Pair
		for _, m := range derived {
			if m.Record == id && m.Op == record.OpSet {
				with = append(with, record.Pair{Field: m.Field, Value: m.Value})
			}
		}
		zone := d.ZoneOf(state.Space)
		today := sla.DateOf(min(e.Time, received).Time().In(zone))
		if !contract.Reactivated(before.Shown, desk.ValuesAfter(state, with), zone, hasSuccessor(d, r, state), today) {
			continue
		}
		step := record.Mutation{
			Op: record.OpTransition, Record: id, Field: trait.FieldStatus, From: contract.Expired, Value: record.Text(contract.Active),
			Seen: state.SeenIn(trait.FieldStatus),
		}
		steps = append(append(steps, step, state.Setting(trait.FieldClosedAt, nil)), d.Transitions().PhaseMarks(r, e, state, &step)...)
	}
	return steps
}
