package service

import (
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
)

// FindPairedPhones returns everybody's phones that have not been revoked, oldest first. Their sessions may have expired.
func FindPairedPhones(records *desk.RecordCache) []*record.State {
	return slices.DeleteFunc(records.Find(connection.KindSignInMethod, nil), func(method *record.State) bool {
		return !connection.IsPhone(method) || connection.IsRevoked(method)
	})
}

// ActivePhones returns the phones of a person that a gateway would serve now, oldest first.
func ActivePhones(records *desk.RecordCache, person record.ID, now time.Time) []*record.State {
	access := ActiveBrowserAccess(records)
	if !connection.AllowsPhones(access) || !MayUseBrowser(records.Desk(), records.Get(person)) {
		return nil
	}
	return slices.DeleteFunc(FindSignInMethods(records, person), func(method *record.State) bool {
		return !connection.IsPhone(method) || connection.IsRevoked(method) || !now.Before(connection.PhoneExpiry(access, method))
	})
}
