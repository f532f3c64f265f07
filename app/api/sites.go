package api

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// SiteByCode returns the site with a code, or nil if it is not on this device.
func (se *Services) SiteByCode(code string) (*record.State, error) {
	for _, id := range se.Tables.For(identity.Site).Matching(nil) {
		state, err := se.Store.View(id)
		if err != nil || state != nil && state.Shown(identity.FieldCode).AsText() == code {
			return state, err
		}
	}
	return nil, nil
}
