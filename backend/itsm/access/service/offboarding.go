package service

import (
	"context"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/scheduler"
)

// leaverTemplate is the key of the request template for the offboarding checklist.
const leaverTemplate = "leaver"

// TemplateSource returns the creation of a record of a kind from the template with a key. It has no fields if there is no such template.
type TemplateSource func(kind, key string) (desk.Creation, error)

// offboarding creates the checklists for leavers whenever person records have changed.
type offboarding struct {
	fromTemplate TemplateSource
	seen         query.Version
}

// createChecklists commits an offboarding request from the "leaver" template for each leaver who needs one. It does nothing if no
// person has changed since the last run or there is no such template.
func (o *offboarding) createChecklists(ctx context.Context, p *scheduler.Poller) error {
	now := p.Desk.Tables().For(identity.Person).Version()
	if now == o.seen {
		return nil
	}
	checklist, err := o.fromTemplate(ticket.Request, leaverTemplate)
	if err != nil || len(checklist.Fields) == 0 {
		return err
	}
	checklist.Site = p.SiteOrFirst(p.Desk.CommittedRecords(), record.ID{})
	issued, err := describeLeaverCredentials(p.Desk.CommittedRecords(), p.Now())
	if err != nil {
		return err
	}
	drafts, err := peopleservice.LeaverChecklists(p.Desk, checklist, issued, p.Now())
	if err != nil {
		return err
	}
	o.seen = now
	return p.Commit(ctx, drafts...)
}

// describeLeaverCredentials returns, by inactive person, the text that lists the credentials which they leave behind.
func describeLeaverCredentials(records *desk.RecordCache, now time.Time) (map[record.ID]string, error) {
	texts := map[record.ID]string{}
	all := FindLeaverCredentials(records, now)
	for _, credential := range all {
		if texts[credential.Issuer] == "" {
			texts[credential.Issuer] = DescribeCredentials(records, all, credential.Issuer)
		}
	}
	return texts, records.Err()
}
