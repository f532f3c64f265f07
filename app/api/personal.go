package api

import (
	"context"

	"holdfast/app/device/drafts"
	"holdfast/backend/site"
)

// personalStore returns the drafts, recent records and preferences of the request's principal, and whether that is the device's owner.
// The owner's preferences are in the settings file instead.
func (s *routes) personalStore(ctx context.Context) (stored *drafts.Drafts, isOwner bool) {
	principal, named := site.PrincipalFrom(ctx)
	if v := s.program.Services(); !named || v != nil && v.Actor.Person == principal.Person {
		return s.program.Drafts(), true
	}
	return s.program.Drafts().For(principal.Person), false
}
