package program

import (
	"context"
	"slices"

	"holdfast/app/device/drafts"
	"holdfast/app/device/upgrade"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// leaveTeams erases restricted spaces that this device may no longer hold. It first hands this device's tentative edits in them over to
// the nodes, and then reopens the site, which erases the spaces. After a crash at any point, the next start does the rest.
func (p *Program) leaveTeams(ctx context.Context, s *activeSite, spaces []record.Space) error {
	if err := s.store.CheckWritable(); err != nil { // on a full disk, the site could be closed but not reopened
		return err
	}
	s.store.Retire(spaces...)
	edits := s.store.EditsToHandOver(spaces...)
	if err := s.noteTeamRemovals(spaces, edits); err != nil { // the erasure must not depend on its notice
		p.config.Log.Warn("the notice about erased restricted records could not be saved", "error", err)
	}
	if err := s.handOver(ctx, edits); err != nil {
		return err
	}
	p.spacesToErase.Store(&spaces)
	defer p.spacesToErase.Store(nil)
	if err := p.reopenSite(ctx); err != nil {
		return err
	}
	reopened := p.currentSite()
	if reopened == nil {
		return nil
	}
	if slices.ContainsFunc(spaces, func(space record.Space) bool { return len(reopened.store.EditsToHandOver(space)) > 0 }) {
		return fault.New(fault.Conflict, "program.leaveTeams", i18n.T(
			"program.teamNotLeft", "Restricted records could not be erased from this device yet. Holdfast will try again.",
		))
	}
	reopened.parts.EmergencyPack.Refresh(ctx)
	return nil
}

// handOver saves this device's tentative edits again in envelopes for the nodes, after which their spaces can be left.
func (s *activeSite) handOver(ctx context.Context, edits []*record.Edit) error {
	if err := restriction.HandOver(ctx, s.desk, edits); err != nil {
		return err
	}
	return s.store.MarkHandedOver(context.WithoutCancel(ctx), edits)
}

// noteTeamRemovals leaves a notice for each of this device's people about each team whose spaces it is about to erase. edits are those that
// it hands over. There is none if everybody is still a member, because a deactivation or a change of site is evident by itself.
func (s *activeSite) noteTeamRemovals(spaces []record.Space, edits []*record.Edit) error {
	device, err := s.store.Committed(identity.DeviceRecord(s.program.folder.Device.ID()))
	if err != nil || device == nil {
		return err
	}
	people := identity.PeopleOf(device)
	for _, space := range spaces {
		team, err := s.store.Committed(space.Team())
		if err != nil {
			return err
		}
		outsiders := slices.DeleteFunc(slices.Clone(people), func(id record.ID) bool {
			person, err := s.store.Committed(id)
			return err != nil || person == nil || team == nil || identity.BelongsTo(person, team)
		})
		if len(outsiders) == 0 {
			continue
		}
		for _, person := range people {
			removal := drafts.TeamRemoval{Team: team.ID, Reason: drafts.SharedWithOutsider}
			if len(people) == 1 {
				removal.Reason = drafts.LeftTeam
			} else if slices.Contains(outsiders, person) {
				removal.Reason = drafts.NotAMember
			}
			removal.HandedOver = slices.ContainsFunc(edits, func(e *record.Edit) bool { return e.Space == space && e.Author == person })
			personal := s.program.drafts
			if person != s.actor().Person {
				personal = personal.For(person)
			}
			if err := personal.AddTeamRemoval(removal, s.program.config.Wall()); err != nil {
				return err
			}
		}
	}
	return nil
}

// eraseRestrictedSpaces erases the spaces that leaveTeams has chosen, before any service reads the store. Everything derived from them
// goes first, because nothing would look for it once they are gone.
func (s *activeSite) eraseRestrictedSpaces(ctx context.Context) error {
	chosen := s.program.spacesToErase.Load()
	if chosen == nil || s.store.ReadOnly() || len(s.store.EditsToHandOver(*chosen...)) > 0 {
		return nil
	}
	if err := s.dropDrafts(func(state *record.State, _ string) bool { return slices.Contains(*chosen, state.Space) }); err != nil {
		return err
	}
	if err := s.removeDerivedFiles(); err != nil {
		return err
	}
	if err := upgrade.RemoveCopy(s.program.config.Data); err != nil {
		return err
	}
	if err := s.newPackWriter().Expire(); err != nil {
		return err
	}
	return s.store.Leave(ctx, *chosen...)
}
