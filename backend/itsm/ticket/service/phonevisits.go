package service

import (
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
)

// CreateVisit completes a creation as the actor's visit for a job, at the job's site and with further JSON values, and saves it.
func CreateVisit(ctx context.Context, v *site.Services, c desk.Creation, job *record.State, values map[string]any) error {
	kind, _ := v.Kinds.Kind(visit.Visit)
	pairs, err := v.ParseFieldValues(kind, values)
	if err != nil {
		return err
	}
	c.Kind, c.Site = visit.Visit, job.Space.Site()
	c.Fields = map[string]record.Value{
		visit.FieldTitle: job.Shown(trait.FieldTitle), visit.FieldFor: record.Ref(job.ID),
		visit.FieldTechnician: record.Ref(v.Actor.Person),
	}
	for _, pair := range pairs {
		c.Fields[pair.Field] = pair.Value
	}
	_, err = v.Desk.Create(ctx, v.Actor, c)
	return err
}
