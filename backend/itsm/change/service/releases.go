package service

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change/release"
	"holdfast/backend/site"
)

// ReferencedRecords returns the records in a set field, omitting those that are not on this device.
func ReferencedRecords(v *site.Services, state *record.State, field string) ([]*record.State, error) {
	var all []*record.State
	for _, element := range state.Fields[field].Elements {
		referenced, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return nil, err
		}
		if referenced != nil {
			all = append(all, referenced)
		}
	}
	return all, nil
}

// ReleaseItem returns a record's number and title as an entry for the release notes.
func ReleaseItem(v *site.Services, state *record.State) release.Item {
	kind, _ := v.Kinds.Kind(state.Kind)
	return release.Item{Number: state.Shown(record.FieldNumber).AsText(), Title: state.Shown(kind.Title).AsText()}
}
