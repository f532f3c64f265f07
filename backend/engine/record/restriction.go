package record

import (
	"encoding/base32"
	"strings"
)

// Fields of the records that can be restricted.
const (
	// FieldRestrictedTo refers to the team whose members alone may read the record. It is empty for an unrestricted record.
	FieldRestrictedTo = "restricted_to"
	// FieldPlaceholder is a flag that only a placeholder has; see State.IsPlaceholder.
	FieldPlaceholder = "placeholder"
)

// restrictedPrefix starts the name of a restricted space.
const restrictedPrefix = "team/"

// teamEncoding keeps the name of a restricted space within limit.NameBytesMax for the longest site code.
var teamEncoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// RestrictedSpace returns the space for a site's records that are restricted to a team. The empty site stands for the organisation's
// records, such as risks and budgets. For the zero team it returns the unrestricted space.
func RestrictedSpace(site string, team ID) Space {
	if team == (ID{}) && site == "" {
		return Organisation
	}
	if team == (ID{}) {
		return SiteSpace(site)
	}
	return Space(restrictedPrefix + teamEncoding.EncodeToString(team[:]) + "/" + site)
}

// IsRestricted reports whether only nodes and the devices of one team's members may hold the space.
func (s Space) IsRestricted() bool { return strings.HasPrefix(string(s), restrictedPrefix) }

// Unrestricted returns the space of the same site, or of the organisation, that is not restricted to a team.
func (s Space) Unrestricted() Space {
	if !s.IsRestricted() {
		return s
	}
	return RestrictedSpace(s.Site(), ID{})
}

// Team returns the team of a restricted space. It is zero for any other space, and for a malformed name.
func (s Space) Team() ID {
	rest, restricted := strings.CutPrefix(string(s), restrictedPrefix)
	if !restricted {
		return ID{}
	}
	name, _, _ := strings.Cut(rest, "/")
	raw, err := teamEncoding.DecodeString(name)
	if err != nil || len(raw) != len(ID{}) {
		return ID{}
	}
	return ID(raw)
}

// RestrictedTo returns the team whose members alone may read the record, or zero. That is the team of the record's space or, while a new
// restriction has not moved the record yet, the team in FieldRestrictedTo. Use it for every decision about who may see a record.
func (s *State) RestrictedTo() ID {
	if team := s.Ref(FieldRestrictedTo); team != (ID{}) {
		return team
	}
	return s.Space.Team()
}

// IsPlaceholder reports whether the state only stands in for a restricted record that its reader does not have. A placeholder has the
// record's id, kind, site and number, and counts as archived.
func (s *State) IsPlaceholder() bool {
	return len(s.Fields[FieldPlaceholder].Values) > 0 && s.Shown(FieldPlaceholder).AsFlag()
}

// Placeholder returns what somebody outside the record's team may know of it.
func (s *State) Placeholder() *State {
	fields := map[string]Field{FieldPlaceholder: {Rule: RuleRegister, Values: []Held{{Value: Flag(true)}}}}
	if number := s.Shown(FieldNumber); len(number) > 0 {
		fields[FieldNumber] = Field{Rule: RuleNumber, Values: []Held{{Value: number}}}
	}
	return &State{ID: s.ID, Kind: s.Kind, Space: s.Space.Unrestricted(), Archived: true, Fields: fields}
}
