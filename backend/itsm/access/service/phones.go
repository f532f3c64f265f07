package service

import (
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
)

// FindPairedPhones returns everybody's phones that have not been revoked, oldest first. Their sessions may have expired.
func FindPairedPhones(records *desk.RecordCache) []*record.State {
	return slices.DeleteFunc(records.Find(access.KindSignInMethod, nil), func(method *record.State) bool {
		return !access.IsPhone(method) || access.IsRevoked(method)
	})
}

// ActivePhones returns the phones of a person that a gateway would serve now, oldest first.
func ActivePhones(records *desk.RecordCache, person record.ID, now time.Time) []*record.State {
	settings := ActiveBrowserAccess(records)
	if !access.AllowsPhones(settings) || !MayUseBrowser(records.Desk(), records.Get(person)) {
		return nil
	}
	return slices.DeleteFunc(FindSignInMethods(records, person), func(method *record.State) bool {
		return !access.IsPhone(method) || access.IsRevoked(method) || !now.Before(access.PhoneExpiry(settings, method))
	})
}
