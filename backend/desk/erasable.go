package desk

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// ValidateErasure refuses to erase a field that CanErase rejects.
func (d *Desk) ValidateErasure(r record.Reader, m *record.Mutation) (*record.Reason, error) {
	state, err := r.Committed(m.Record)
	if err != nil || state == nil {
		return nil, err
	}
	if kind, known := d.Kinds().Kind(state.Kind); known {
		field, known := kind.Field(m.Field)
		if !known {
			field, known = d.Rulebook().Lineage.Field(kind.Name, m.Field)
		}
		if known && d.CanErase(state.Kind, &field) {
			return nil, nil
		}
	}
	return record.NewReason(record.ReasonNothing, NothingToEraseMessage, nil), nil
}

// CanErase is IsErasable without the lists that only the system writes. Whatever offers an erasure asks this, as the leader does.
func (d *Desk) CanErase(kind string, field *record.Definition) bool {
	return IsErasable(kind, field) && !slices.Contains(d.hooks.fields.SystemOnly, field.Name)
}

// IsErasable reports whether a field holds text written by people, and nothing that the program or the cluster depends on. That excludes
// the records of devices, invites, the cluster and its configuration, a site's unique fields, sets other than tags and custom fields, the
// traces of a move, and hidden fields other than logs.
func IsErasable(kind string, field *record.Definition) bool {
	isStructural := slices.Contains([]string{Repository, clusterrecovery.Cluster, identity.Device, identity.Invite}, kind)
	isText := slices.Contains([]record.Type{record.TypeText, record.TypeMarkdown, record.TypeEntry}, field.Type)
	// The leader refuses any edit of these by a person.
	isSLAHistory := slices.Contains([]string{trait.FieldBreaches, trait.FieldReminders, trait.FieldTerms}, field.Name)
	isBookkeeping := field.Hidden && field.Rule != record.RuleList || sitemove.IsMoveField(field.Name)
	if isStructural || isSLAHistory || isBookkeeping || !isText {
		return false
	}
	switch field.Rule {
	case record.RuleRegister, record.RuleText, record.RuleList:
		return true
	case record.RuleUnique:
		return kind != identity.Site
	case record.RuleSet:
		return field.Name == trait.FieldTags || strings.HasPrefix(field.Name, record.CustomFieldPrefix)
	}
	return false
}

var NothingToEraseMessage = i18n.T(
	"desk.nothingToErase",
	"There is nothing here that can be erased permanently. Texts and list entries can be erased with their attachments; statuses, numbers, choices and the site's system data cannot.",
)
