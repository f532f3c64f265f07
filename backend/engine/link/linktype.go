// Package link defines the types of link between records, such as "is caused by", each with its inverse.
package link

import (
	"slices"

	"holdfast/backend/engine/record"
)

// The keys of the link types. Records store them, so they can be added to but never changed.
const (
	RelatesTo    = "relates_to"
	CausedBy     = "caused_by"
	Causes       = "causes"
	DuplicateOf  = "duplicate_of"
	DuplicatedBy = "duplicated_by"
	PartOf       = "part_of"
	HasPart      = "has_part"
	FollowsUp    = "follows_up"
	FollowedUpBy = "followed_up_by"
	ExplainedIn  = "explained_in"
	Explains     = "explains"
	BlockedBy    = "blocked_by"
	Blocks       = "blocks"
	RunsOn       = "runs_on"
	Hosts        = "hosts"
	DependsOn    = "depends_on"
	NeededBy     = "needed_by"
	ConnectedTo  = "connected_to"
	BackedUpBy   = "backed_up_by"
	BacksUp      = "backs_up"
	Covers       = "covers" // said of a contract
	CoveredBy    = "covered_by"
	Renews       = "renews" // said of a contract that replaces another
	RenewedBy    = "renewed_by"
	Affects      = "affects"
	AffectedBy   = "affected_by"
)

// Type is a type of link from one record to another.
type Type struct {
	Key     string
	Label   string // completes "this record …": "is caused by"
	Inverse string // the key of the same link as seen from the other record
	// Relation marks a dependency between assets or services, which only they can have.
	Relation bool
}

// DefaultType returns the key of the usual link from one kind to another, as either kind defines it, or else RelatesTo.
func DefaultType(one, other *record.Kind) string {
	if as, defined := one.LinkedAs[other.Name]; defined {
		return as
	}
	if as, defined := other.LinkedAs[one.Name]; defined {
		linkType, _ := Of(as)
		return linkType.Inverse
	}
	return RelatesTo
}

// Counted defines a list column, with a name and a label, that shows how many records of a kind are linked to each row by the link type
// as.
func Counted(name, label, as, kind string) record.Counted {
	linkType, _ := Of(as)
	return record.Counted{Name: name, Label: label, As: as, From: linkType.Inverse, Kind: kind}
}

var types = []Type{
	{Key: RelatesTo, Label: "relates to", Inverse: RelatesTo},
	{Key: CausedBy, Label: "is caused by", Inverse: Causes},
	{Key: Causes, Label: "causes", Inverse: CausedBy},
	{Key: PartOf, Label: "is part of", Inverse: HasPart},
	{Key: HasPart, Label: "contains", Inverse: PartOf},
	{Key: DuplicateOf, Label: "is a duplicate of", Inverse: DuplicatedBy},
	{Key: DuplicatedBy, Label: "is duplicated by", Inverse: DuplicateOf},
	{Key: FollowsUp, Label: "follows up", Inverse: FollowedUpBy},
	{Key: FollowedUpBy, Label: "is followed up by", Inverse: FollowsUp},
	{Key: ExplainedIn, Label: "is explained in", Inverse: Explains},
	{Key: Explains, Label: "explains", Inverse: ExplainedIn},
	{Key: BlockedBy, Label: "is blocked by", Inverse: Blocks},
	{Key: Blocks, Label: "blocks", Inverse: BlockedBy},
	{Key: Covers, Label: "covers", Inverse: CoveredBy},
	{Key: CoveredBy, Label: "is covered by", Inverse: Covers},
	{Key: Renews, Label: "renews", Inverse: RenewedBy},
	{Key: RenewedBy, Label: "is renewed by", Inverse: Renews},
	{Key: Affects, Label: "affects", Inverse: AffectedBy},
	{Key: AffectedBy, Label: "is affected by", Inverse: Affects},
	{Key: RunsOn, Label: "runs on", Inverse: Hosts, Relation: true},
	{Key: Hosts, Label: "hosts", Inverse: RunsOn, Relation: true},
	{Key: DependsOn, Label: "depends on", Inverse: NeededBy, Relation: true},
	{Key: NeededBy, Label: "is needed by", Inverse: DependsOn, Relation: true},
	{Key: ConnectedTo, Label: "is connected to", Inverse: ConnectedTo, Relation: true},
	{Key: BackedUpBy, Label: "is backed up by", Inverse: BacksUp, Relation: true},
	{Key: BacksUp, Label: "backs up", Inverse: BackedUpBy, Relation: true},
}

// Types returns all link types in display order.
func Types() []Type { return slices.Clone(types) }

// Relations returns the keys of the link types that are dependencies between assets and services.
func Relations() []string {
	var keys []string
	for _, linkType := range types {
		if linkType.Relation {
			keys = append(keys, linkType.Key)
		}
	}
	return keys
}

// Of returns the link type for a key, and whether it is known. An unknown key is its own label and inverse.
func Of(key string) (Type, bool) {
	for _, linkType := range types {
		if linkType.Key == key {
			return linkType, true
		}
	}
	return Type{Key: key, Label: key, Inverse: key}, false
}
