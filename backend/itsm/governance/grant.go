package governance

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Grant is an access with the records that it names.
type Grant struct {
	*record.State
	Find func(record.ID) *record.State // nil: it is not here
}

func (g Grant) named(id record.ID) *record.State { return cmp.Or(g.Find(id), &record.State{}) }

// Right gives what it is a grant of; an empty record where that is not here.
func (g Grant) Right() *record.State { return g.named(g.Ref(FieldRight)) }

// Answer is what a reviewer said of an access.
type Answer struct {
	record.Item
	Word, Note string
}

// AnswerEntry gives an entry of FieldAnswers.
func AnswerEntry(campaign record.ID, word, note string) record.Value {
	return record.Named(map[string]record.Value{"review": record.Ref(campaign), "answer": record.Text(word), trait.ItemText: record.Text(note)})
}

// CampaignOf gives the review that such an entry belongs to.
func CampaignOf(entry record.Value) record.ID { return entry.AsNamed()["review"].AsRef() }

// Answer gives the one that was given last in a review; its word is "" where there is none.
func (g Grant) Answer(campaign record.ID) (last Answer) {
	for _, item := range g.Fields[FieldAnswers].Items {
		if said := item.Value.AsNamed(); CampaignOf(item.Value) == campaign && item.When() >= last.When() {
			last = Answer{item, said["answer"].AsText(), said[trait.ItemText].AsText()}
		}
	}
	return last
}

// Reviewers gives who may answer, first the one who is asked: the owners of the right and of the review, and the holder's superior. Nobody reviews their own.
func (g Grant) Reviewers(campaign record.ID) []record.ID {
	holder := g.Ref(FieldHolder)
	all := []record.ID{g.Right().Ref(trait.FieldOwner), g.named(campaign).Ref(trait.FieldOwner), g.named(holder).Ref(identity.FieldSuperior)}
	return slices.DeleteFunc(all, func(id record.ID) bool { return id == holder || g.Find(id) == nil || !identity.Works(g.Find(id)) })
}

// Ending gives why it has to end; "": it need not. An answer counts however late it arrives.
func (g Grant) Ending(now time.Time) string {
	if !identity.Works(g.named(g.Ref(FieldHolder))) {
		return Left
	}
	if IsOver(DayOf(g.State, FieldValidUntil, now.Location()), now) {
		return Expired
	}
	for _, campaign := range g.Refs(FieldCampaigns) {
		if word := g.Answer(campaign).Word; word == TakeAway {
			return TakeAway
		} else if word == "" && g.named(campaign).Text(trait.FieldStatus) == Closed {
			return Unanswered
		}
	}
	return ""
}

// Next gives the state that it goes to by itself, and why; "": it stays. What a person took away is never given back so.
func (g Grant) Next(now time.Time) (to, ending string) {
	switch status, ending := g.Text(trait.FieldStatus), g.Ending(now); {
	case ending != "" && (status == Requested || status == Approved):
		return Cancelled, ending
	case ending != "" && status == Granted:
		return Revoking, ending
	case ending == "" && status == Revoking && slices.Contains([]string{TakeAway, Unanswered}, g.Text(FieldEnding)):
		return Granted, ""
	}
	return "", ""
}

// Joins reports whether a review that is under way has yet to ask about it.
func (g Grant) Joins(campaign *record.State) bool {
	service := g.Right().Ref(trait.FieldService)
	return g.Text(trait.FieldStatus) == Granted && g.Origin(trait.FieldStatus).When() <= campaign.Origin(trait.FieldStatus).When() &&
		cmp.Or(campaign.Ref(trait.FieldService), service) == service && !slices.Contains(g.Refs(FieldCampaigns), campaign.ID)
}

// Confirmed gives when it was last granted or answered for.
func (g Grant) Confirmed() time.Time {
	last := g.Origin(trait.FieldStatus).When()
	for _, item := range g.Fields[FieldAnswers].Items {
		last = max(last, item.When())
	}
	return last.Time()
}

// InForce gives the states in which somebody has an access or is about to.
func InForce() []string { return []string{Requested, Approved, Granted, Revoking} }

// Exclude reports whether nobody may have both rights. It is enough that one says so.
func Exclude(a, b *record.State) bool {
	return slices.Contains(a.Refs(FieldExcludes), b.ID) || slices.Contains(b.Refs(FieldExcludes), a.ID)
}

// GrantTitle gives what an access is called, from the names of its right and its holder; "" without both.
func GrantTitle(right, holder string) string {
	if right == "" || holder == "" {
		return ""
	}
	return right + " · " + holder
}
