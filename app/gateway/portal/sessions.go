package portal

import (
	"crypto/rand"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// session returns the person of the request's session, and the id of the record whose existence ends it. Both are zero without a valid
// session. A tentative record counts, so that signing out needs no leader.
func (v *visit) session() (person, end record.ID) {
	named, _, _ := strings.Cut(v.signedCookie(sessionCookie), " ")
	cookie, err := v.r.Cookie(sessionCookie)
	if err != nil || named == "" {
		return record.ID{}, record.ID{}
	}
	end = connection.ProgressID(v.settings.ID, "signed out "+cookie.Value)
	if ended, err := v.node.Store.View(end); ended != nil || err != nil {
		return record.ID{}, record.ID{}
	}
	person, _ = uuid.Parse(named) // an invalid id matches nobody
	return person, end
}

// replaceSession ends the browser's session and gives it a new one. The random part tells it from the person's other sessions.
func (v *visit) replaceSession(person record.ID) error {
	if err := v.endSession(); err != nil {
		return err
	}
	v.setSignedCookie(sessionCookie, person.String()+" "+rand.Text(), sessionLifetime)
	return nil
}

// endSession makes the nodes refuse the request's session cookie and every copy of it.
func (v *visit) endSession() error {
	_, end := v.session()
	if end == (record.ID{}) {
		return nil
	}
	return v.save(v.node.Services.Desk.UpsertDrafts(desk.Creation{ID: end, Kind: connection.KindProgress}))
}
