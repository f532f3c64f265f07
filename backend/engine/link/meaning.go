// Package link says what records can be to each other, in both directions.
package link

import (
	"slices"

	"holdfast/backend/engine/record"
)

// The keys of meanings that rules refer to. Records hold keys, so these are only ever added.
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
	Covers       = "covers" // a contract
	CoveredBy    = "covered_by"
	Renews       = "renews" // a contract that takes the place of another
	RenewedBy    = "renewed_by"
	Affects      = "affects"
	AffectedBy   = "affected_by"
)

// Meaning is what another record is to one.
type Meaning struct {
	Key     string
	Label   string // completes "this record …": "is caused by"
	Inverse string // the key of what this record is to the other one
	// Relation says that it tells how assets and services hang together, and is for these only.
	Relation bool
}

// Usual gives what a record of one kind mostly is to one of the other, by the definition of either.
func Usual(one, other *record.Kind) string {
	if as, said := one.LinkedAs[other.Name]; said {
		return as
	}
	if as, said := other.LinkedAs[one.Name]; said {
		meaning, _ := Of(as)
		return meaning.Inverse
	}
	return RelatesTo
}

// Counted counts the records of a kind that one is linked with by a meaning.
func Counted(name, label, as, kind string) record.Counted {
	meaning, _ := Of(as)
	return record.Counted{Name: name, Label: label, As: as, From: meaning.Inverse, Kind: kind}
}

var meanings = []Meaning{
	{Key: RelatesTo, Label: "relates to", Inverse: RelatesTo},
	{Key: CausedBy, Label: "is caused by", Inverse: Causes},
	{Key: Causes, Label: "causes", Inverse: CausedBy},
	{Key: PartOf, Label: "is part of", Inverse: HasPart},
	{Key: HasPart, Label: "has as a part", Inverse: PartOf},
	{Key: DuplicateOf, Label: "is a duplicate of", Inverse: DuplicatedBy},
	{Key: DuplicatedBy, Label: "is duplicated by", Inverse: DuplicateOf},
	{Key: FollowsUp, Label: "follows up", Inverse: FollowedUpBy},
	{Key: FollowedUpBy, Label: "is followed up by", Inverse: FollowsUp},
	{Key: ExplainedIn, Label: "is explained in", Inverse: Explains},
	{Key: Explains, Label: "explains", Inverse: ExplainedIn},
	{Key: BlockedBy, Label: "waits for", Inverse: Blocks},
	{Key: Blocks, Label: "holds up", Inverse: BlockedBy},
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

// Meanings lists what people can choose, in display order.
func Meanings() []Meaning { return slices.Clone(meanings) }

// Relations names the meanings that tell how assets and services hang together.
func Relations() []string {
	var keys []string
	for _, meaning := range meanings {
		if meaning.Relation {
			keys = append(keys, meaning.Key)
		}
	}
	return keys
}

// Of gives the meaning of a key. One that this version does not know stands for itself in both directions.
func Of(key string) (Meaning, bool) {
	for _, meaning := range meanings {
		if meaning.Key == key {
			return meaning, true
		}
	}
	return Meaning{Key: key, Label: key, Inverse: key}, false
}
