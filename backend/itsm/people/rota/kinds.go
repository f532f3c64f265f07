// Package rota computes who is on call, and who is paged next if they do not respond.
package rota

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Record kinds.
const (
	Kind      = "rota"
	KindCover = "rota_cover" // a temporary override by another person
)

// Field names.
const (
	FieldFirstHandover     = "first_hand_over"
	FieldDays              = "turn_days"
	FieldHours             = "daily_hours"   // wall-clock hours from the handover time; empty means 24
	FieldPriority          = "call_priority" // the lowest priority that pages; empty means only the highest
	FieldEscalationMinutes = "escalate_minutes"
	FieldFallback          = "called_last"
	FieldOrder             = "member_order"
	FieldSchedule          = "shift_schedule" // the versions of the rotation, which the leader records
	FieldRota              = "of_rota"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	return []record.Kind{
		trait.Compose(record.Kind{
			Name: Kind, Label: "On-call schedule", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
			Fields: []record.Definition{
				{Name: identity.FieldMembers, Label: "Members", Rule: record.RuleSet, Type: record.TypeRef, Target: identity.Person},
				{Name: FieldOrder, Label: "Rotation order", Rule: record.RuleRegister, Type: record.TypeEntry},
				{Name: FieldSchedule, Label: "Shift schedule", Rule: record.RuleList, Type: record.TypeEntry},
				{Name: FieldFirstHandover, Label: "First handover", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
				{Name: FieldDays, Label: "Shift length (days)", Rule: record.RuleRegister, Type: record.TypeInteger},
				{Name: FieldHours, Label: "On-call hours per day", Rule: record.RuleRegister, Type: record.TypeInteger},
				{Name: identity.FieldZone, Label: "Time zone", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
				{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
				{
					Name: FieldPriority, Label: "Lowest priority to page (1 is the highest)", Rule: record.RuleRegister,
					Type: record.TypeInteger,
				},
				{
					Name: FieldEscalationMinutes, Label: "Escalate after (minutes)", Rule: record.RuleRegister,
					Type: record.TypeInteger,
				},
				{
					Name: FieldFallback, Label: "Final escalation contact", Rule: record.RuleRegister, Type: record.TypeRef,
					Target: identity.Person,
				},
			},
		}, trait.Titled),
		{
			Name: KindCover, Label: "On-call override", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
			Fields: []record.Definition{
				{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
				{
					Name: FieldRota, Label: "On-call schedule", Rule: record.RuleRegister, Type: record.TypeRef, Target: Kind,
					Required: true, Filter: true,
				},
				{
					Name: identity.FieldPerson, Label: "Person", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person,
					Required: true,
				},
				{Name: trait.FieldStart, Label: "Start", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
				{
					Name: trait.FieldEnd, Label: "End", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true,
					Start: trait.FieldStart, IsPlanned: true,
				},
			},
		},
	}
}
