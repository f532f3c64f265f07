package drafts

import (
	"slices"
	"time"

	"github.com/google/uuid"
)

// The reasons for which a desktop erases a team's restricted records.
const (
	LeftTeam           = "left"     // the computer's only user has left the team
	NotAMember         = "outsider" // on a shared computer, this person is not a member, and may never have been one
	SharedWithOutsider = "shared"   // on a shared computer, somebody else is not a member
)

// TeamRemoval is the notice that a team's restricted records were erased from this computer. It is kept until its person dismisses it.
type TeamRemoval struct {
	Team       uuid.UUID `json:"team"`
	Reason     string    `json:"reason"`
	HandedOver bool      `json:"handedOver,omitempty"` // the person had unsynced edits, which went to the team
}

// TeamRemovals returns the notices that were not dismissed, oldest first.
func (d *Drafts) TeamRemovals() ([]TeamRemoval, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return readValue[[]TeamRemoval](d, teamRemovalsKey)
}

// AddTeamRemoval stores a notice in place of an earlier one about the same team. It keeps that one's HandedOver, because an erasure that
// is repeated after a crash finds no more edits.
func (d *Drafts) AddTeamRemoval(added TeamRemoval, now time.Time) error {
	return d.updateTeamRemovals(now, func(all []TeamRemoval) []TeamRemoval {
		at := slices.IndexFunc(all, func(removal TeamRemoval) bool { return removal.Team == added.Team })
		if at < 0 {
			return append(all, added)
		}
		all[at].Reason, all[at].HandedOver = added.Reason, all[at].HandedOver || added.HandedOver
		return all
	})
}

// DismissTeamRemoval deletes the notice about a team, if there is one.
func (d *Drafts) DismissTeamRemoval(team uuid.UUID, now time.Time) error {
	return d.updateTeamRemovals(now, func(all []TeamRemoval) []TeamRemoval {
		return slices.DeleteFunc(all, func(removal TeamRemoval) bool { return removal.Team == team })
	})
}

// updateTeamRemovals replaces the stored notices with the result of update.
func (d *Drafts) updateTeamRemovals(now time.Time, update func([]TeamRemoval) []TeamRemoval) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := readValue[[]TeamRemoval](d, teamRemovalsKey)
	if err != nil {
		return err
	}
	if all = update(all); len(all) == 0 {
		return d.remove(teamRemovalsKey)
	}
	return d.putValue(teamRemovalsKey, all, now)
}
