package desk

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/service/sla"
)

// reactivations makes the expired contracts active again that an edit shows to be still running. derived are its other consequences.
func (d receiving) reactivations(
	r record.Reader, e *record.Edit, touched map[record.ID]*record.State, derived []record.Mutation,
) (steps []record.Mutation) {
	for _, id := range updatedBy(e) {
		state := touched[id]
		if state == nil || state.Kind != contract.Contract || state.Text(trait.FieldStatus) != contract.Expired {
			continue
		}
		before, err := r.Committed(id)
		machine, alive := d.desk.machineOf(state)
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
		zone := d.desk.ZoneOf(state.Space)
		today := sla.DateOf(min(e.Time, d.at).Time().In(zone))
		if !contract.Reactivated(before.Shown, after(state, with), zone, d.desk.renewed(r, state), today) {
			continue
		}
		step := record.Mutation{
			Op: record.OpTransition, Record: id, Field: trait.FieldStatus, From: contract.Expired, Value: record.Text(contract.Active),
			Seen: state.SeenIn(trait.FieldStatus),
		}
		steps = append(append(steps, step, state.Setting(trait.FieldClosedAt, nil)), d.marks(r, e, state, &step)...)
	}
	return steps
}
