package governance

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Grant is a grant record with a way to look up the records that it refers to.
type Grant struct {
	*record.State
	Find func(record.ID) *record.State // returns nil if the record is not on this device
}

// findOrEmpty returns the record with an id, or an empty record if it is not on this device.
func (g Grant) findOrEmpty(id record.ID) *record.State { return cmp.Or(g.Find(id), &record.State{}) }

// Right returns the granted access right, or an empty record if it is not on this device.
func (g Grant) Right() *record.State { return g.findOrEmpty(g.Ref(FieldRight)) }

// Answer is a reviewer's decision on a grant.
type Answer struct {
	record.Item
	Decision, Note string
}

// AnswerEntry encodes a reviewer's decision and note in an access review campaign, as an entry for an access grant's list of answers.
func AnswerEntry(campaign record.ID, decision, note string) record.Value {
	return record.Named(map[string]record.Value{
		"review": record.Ref(campaign), "answer": record.Text(decision), trait.ItemText: record.Text(note),
	})
}

// CampaignOf returns the access review to which an item of FieldAnswers belongs.
func CampaignOf(entry record.Value) record.ID { return entry.AsNamed()["review"].AsRef() }

// LatestAnswer returns the last answer given in an access review. Its Decision is empty if there is none.
func (g Grant) LatestAnswer(campaign record.ID) (last Answer) {
	for _, item := range g.Fields[FieldAnswers].Items {
		if named := item.Value.AsNamed(); CampaignOf(item.Value) == campaign && item.When() >= last.When() {
			last = Answer{item, named["answer"].AsText(), named[trait.ItemText].AsText()}
		}
	}
	return last
}

// Reviewers returns the active people who may review the grant: the right's owner, the campaign's owner and the holder's manager. The
// first is the one who is asked. Nobody reviews their own access.
func (g Grant) Reviewers(campaign record.ID) []record.ID {
	holder := g.Ref(FieldHolder)
	all := []record.ID{
		g.Right().Ref(trait.FieldOwner), g.findOrEmpty(campaign).Ref(trait.FieldOwner), g.findOrEmpty(holder).Ref(identity.FieldSuperior),
	}
	return slices.DeleteFunc(all, func(id record.ID) bool { return id == holder || g.Find(id) == nil || !identity.IsActive(g.Find(id)) })
}

// EndReason returns why an access grant must end, or "" if it need not: HolderLeft, Expired, Revoke if a reviewer decided so, or
// Unanswered if a review closed without an answer. An answer from before the closing counts however late it arrives.
func (g Grant) EndReason(now time.Time) string {
	if !identity.IsActive(g.findOrEmpty(g.Ref(FieldHolder))) {
		return HolderLeft
	}
	if HasDayEnded(DayOf(g.State, FieldValidUntil, now.Location()), now) {
		return Expired
	}
	for _, campaign := range g.Refs(FieldCampaigns) {
		if decision := g.LatestAnswer(campaign).Decision; decision == Revoke {
			return Revoke
		} else if decision == "" && g.wasLeftUnconfirmed(g.findOrEmpty(campaign)) {
			return Unanswered
		}
	}
	return ""
}

// wasLeftUnconfirmed reports whether a review that has no answer for the grant has ended it. Reopening the review restores no access.
func (g Grant) wasLeftUnconfirmed(campaign *record.State) bool {
	status := campaign.Text(trait.FieldStatus)
	return status == Closed || status == UnderWay && len(campaign.Shown(trait.FieldClosedAt)) > 0 && g.Text(FieldEndReason) == Unanswered
}

// AutomaticTransition returns the state to which the grant moves automatically and the end reason, or "" if it stays. Access that a
// person revoked manually is never restored this way.
func (g Grant) AutomaticTransition(now time.Time) (to, reason string) {
	switch status, reason := g.Text(trait.FieldStatus), g.EndReason(now); {
	case reason != "" && (status == Requested || status == Approved):
		return Cancelled, reason
	case reason != "" && status == Granted:
		return Revoking, reason
	case reason == "" && status == Revoking && slices.Contains([]string{Revoke, Unanswered}, g.Text(FieldEndReason)):
		return Granted, ""
	}
	return "", ""
}

// ShouldJoin reports whether the grant must be added to an access review campaign: it was granted before the campaign started, is for
// the campaign's service if that names one, and is not part of it yet.
func (g Grant) ShouldJoin(campaign *record.State) bool {
	service := g.Right().Ref(trait.FieldService)
	return g.Text(trait.FieldStatus) == Granted && g.Origin(trait.FieldStatus).When() <= campaign.Origin(trait.FieldStatus).When() &&
		cmp.Or(campaign.Ref(trait.FieldService), service) == service && !slices.Contains(g.Refs(FieldCampaigns), campaign.ID)
}

// LastConfirmed returns when the grant was last granted or reviewed.
func (g Grant) LastConfirmed() time.Time {
	last := g.Origin(trait.FieldStatus).When()
	for _, item := range g.Fields[FieldAnswers].Items {
		last = max(last, item.When())
	}
	return last.Time()
}

// OpenGrantStates returns the states in which a person has the access or is about to get it.
func OpenGrantStates() []string { return []string{Requested, Approved, Granted, Revoking} }

// AreMutuallyExclusive reports whether two rights must not be held by one person (segregation of duties). It suffices that one excludes
// the other.
func AreMutuallyExclusive(a, b *record.State) bool {
	return slices.Contains(a.Refs(FieldExcludes), b.ID) || slices.Contains(b.Refs(FieldExcludes), a.ID)
}

// GrantTitle builds a grant's title from the names of its right and holder. It is empty unless both are known.
func GrantTitle(right, holder string) string {
	if right == "" || holder == "" {
		return ""
	}
	return right + " · " + holder
}
