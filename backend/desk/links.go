package desk

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Linked is a link as seen from one record: the other record, and how it is related.
type Linked struct {
	As string // the key of a link.Type, as seen from the first record
	To record.ID
}

// linkSteps are those across which links are read. The links of merged records are passed on instead.
const linkSteps = lineage.Same | lineage.TicketMerge

// Links returns a record's links: those that it holds itself, and the inverse of those that other records hold to it, unless these are
// archived. A link that both sides hold is returned once. It has the links of its earlier records and merged tickets too, and each leads
// to a current record.
func (d *Desk) Links(state *record.State) ([]Linked, error) {
	records := d.Records()
	var links []Linked
	seen := map[Linked]bool{}
	for _, held := range heldLinks(records, state) {
		if !seen[held.shown] {
			seen[held.shown], links = true, append(links, held.shown)
		}
	}
	return links, records.Err()
}

// heldLink is a link as one of its ends shows it, and as a record stores it.
type heldLink struct {
	shown  Linked
	holder *record.State
	stored record.Link
}

// heldLinks returns the links of a record. holders are looked at even if the lists, which may lag, know of no link from them.
func heldLinks(records *RecordCache, state *record.State, holders ...record.ID) (links []heldLink) {
	family, current := lineage.Family(records, state, linkSteps), lineage.Current(records, state, linkSteps)
	isMember := func(id record.ID) bool {
		return slices.ContainsFunc(family, func(member *record.State) bool { return member.ID == id })
	}
	add := func(as string, other record.ID, holder *record.State, stored record.Link) {
		if linkType, _ := link.Of(as); !linkType.Relation { // tickets have no CMDB relations
			other = cmp.Or(lineage.Current(records, records.Get(other), linkSteps), &record.State{ID: other}).ID
		}
		if other != current.ID || current.ID != state.ID {
			links = append(links, heldLink{Linked{as, other}, holder, stored})
		}
	}
	// A conversion or move has copied the links, so that only the newest record holds them.
	holdsLinks := func(holder *record.State) bool {
		return !conversion.IsFormer(holder) && !lineage.Continues(records, holder, lineage.Move)
	}
	for _, member := range family {
		if member == state || holdsLinks(member) {
			for _, own := range record.LinksOf(member) {
				add(own.As, own.To, member, own)
			}
		}
	}
	for _, member := range family {
		listed := records.desk.backlinks(member.ID)
		unlisted := slices.DeleteFunc(slices.Clone(holders), func(id record.ID) bool { return slices.Contains(listed, id) })
		for _, id := range append(unlisted, listed...) {
			other := records.Get(id)
			if other == nil || other.Archived || isMember(id) || !holdsLinks(other) {
				continue
			}
			for _, stored := range record.LinksOf(other) {
				if stored.To == member.ID {
					linkType, _ := link.Of(stored.As)
					add(linkType.Inverse, id, other, stored)
				}
			}
		}
	}
	return links
}

// LinkTypes returns the types of link that a record may have, in display order: the general ones and, for assets and services, the CMDB
// relations that the asset's class allows.
func (d *Desk) LinkTypes(state *record.State) []link.Type {
	return slices.DeleteFunc(link.Types(), func(m link.Type) bool { return !allowsLinkType(d, state, m) })
}

// allowsLinkType reports whether a record may have links of a type. General types are always allowed. A CMDB relation must be allowed
// by the record's class or, if it has no class, its kind must have dependencies.
func allowsLinkType(d *Desk, state *record.State, linkType link.Type) bool {
	if !linkType.Relation {
		return true
	}
	relations := d.Rulebook().Relations
	classField := d.RulesOf(state.Kind).ClassField
	if classField == "" || relations == nil {
		return d.Kinds().Has(state.Kind, trait.HasDependencies)
	}
	allowed := relations(state.Shown(classField).AsText())
	return allowed == nil || slices.Contains(allowed, linkType.Key)
}

// Link links record id to another one with the link type as, and returns the state of record id; an existing link changes nothing. If the
// other record is the one that holds such links, the inverse link is saved there instead. It fails with fault.Invalid for a link to itself,
// an unknown link type, or records that do not allow the link.
func (d *Desk) Link(ctx context.Context, actor Actor, id record.ID, as string, to record.ID) (*record.State, error) {
	const op = "desk.Link"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	other, err := d.Find(op, to)
	if err != nil {
		return nil, err
	}
	linkType, known := link.Of(as)
	if !known {
		return nil, fault.New(fault.Invalid, op, i18n.T("desk.unknownLinkType", "There is no link type “{{.type}}”.", "type", as))
	}
	if id == to {
		return nil, fault.New(fault.Invalid, op, i18n.T("desk.selfLink", "A record cannot be linked to itself. Choose another record."))
	}
	if !d.Kinds().Has(other.Kind, trait.Linked) || !d.Kinds().Has(state.Kind, trait.Linked) {
		return nil, fault.New(fault.Invalid, op, i18n.T("desk.notLinkable", "Records of this type cannot be linked."))
	}
	inverse, _ := link.Of(linkType.Inverse)
	if !allowsLinkType(d, state, linkType) || !allowsLinkType(d, other, inverse) {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"desk.linkNotAllowed",
				"The link type “{{.type}}” is not allowed between these two records. Choose another link type, or allow it in the asset's class.",
				"type", i18n.Term(linkType.Label),
			),
		)
	}
	links, err := d.Links(state)
	if err != nil {
		return nil, err
	}
	for _, existing := range links {
		if existing == (Linked{As: as, To: to}) {
			return state, nil
		}
	}
	if isHeldByTarget(d, state, other) {
		if _, err := d.Link(ctx, actor, to, linkType.Inverse, id); err != nil {
			return nil, err
		}
		return state, nil
	}
	return d.Edit(ctx, actor, Intent{Record: id, Action: "link", Mutations: []record.Mutation{{
		Op: record.OpAdd, Field: record.FieldLinks, Value: record.Link{As: as, To: d.beforeTentativeConversions(to)}.Value(),
	}}})
}

// Unlink removes the link of type as between the records id and to, from whichever holds it, and returns the first record, updated.
func (d *Desk) Unlink(ctx context.Context, actor Actor, id record.ID, as string, to record.ID) (*record.State, error) {
	const op = "desk.Unlink"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	records := d.Records()
	current := cmp.Or(lineage.Current(records, records.Get(to), linkSteps), &record.State{ID: to})
	for _, held := range heldLinks(records, state, to) {
		if held.shown != (Linked{as, to}) && held.shown != (Linked{as, current.ID}) {
			continue
		}
		if err := recordLinkRemoval(ctx, d, actor, held.holder, held.stored); err != nil {
			return nil, err
		}
		if _, err := d.Edit(ctx, actor, Intent{Record: held.holder.ID, Action: "unlink", Mutations: []record.Mutation{{
			Op: record.OpRemove, Field: record.FieldLinks, Value: held.stored.Value(),
		}}}); err != nil {
			return nil, err
		}
	}
	if err := records.Err(); err != nil {
		return nil, err
	}
	return d.store.View(state.ID)
}

// isHeldByTarget reports whether a link between two records is stored on the second one, whichever side asks for it.
func isHeldByTarget(d *Desk, from, to *record.State) bool {
	return from != nil && to != nil && slices.ContainsFunc(d.hooks.linkHolders, func(holds func(from, to *record.State) bool) bool {
		return holds(from, to)
	})
}

// recordLinkRemoval handles a link that a service holds to a contract or licence, as older releases stored them. It saves an edit that
// removes the inverse link from the contract or licence, so that its history shows when the link ended. It does nothing for other
// links.
func recordLinkRemoval(ctx context.Context, d *Desk, actor Actor, service *record.State, existing record.Link) error {
	target, err := d.Store().View(existing.To)
	if err != nil || !isHeldByTarget(d, service, target) {
		return err
	}
	linkType, _ := link.Of(existing.As)
	_, err = d.Edit(ctx, actor, Intent{Record: target.ID, Action: "unlink", Mutations: []record.Mutation{{
		Op: record.OpRemove, Field: record.FieldLinks, Value: record.Link{As: linkType.Inverse, To: service.ID}.Value(),
	}}})
	return err
}

// LinkedWhere returns the unarchived records that one has a type of link to and that are wanted, in the order of Links.
func (d *Desk) LinkedWhere(from *record.State, linkType string, isWanted func(*record.State) bool) (found []*record.State, err error) {
	links, err := d.Links(from)
	records := d.Records()
	for _, l := range links {
		if l.As != linkType {
			continue
		}
		if state := records.Get(l.To); state != nil && !state.Archived && isWanted(state) {
			found = append(found, state)
		}
	}
	return found, cmp.Or(err, records.Err())
}
