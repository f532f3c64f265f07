package service

import (
	"context"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	statement := site.Presenter{ComputedFields: []string{trait.FieldTitle}, CreatedByArea: true}
	return site.Extension{
		Checks: privacyChecks,
		Kinds: map[string]site.Presenter{
			governance.KindBreach:         {ComputedFields: []string{governance.FieldReportBy}},
			governance.KindControl:        {ComputedFields: []string{governance.FieldRecordedResult}, Validate: validateControl},
			governance.KindCampaign:       {Result: reviewLines},
			governance.KindAudit:          {Result: populations},
			governance.KindSoA:            statement,
			governance.KindSoAEntry:       statement,
			governance.KindPrivacyRequest: {ComputedFields: RequestScope, CreatedByArea: true},
			governance.KindPrivacyTask:    {ComputedFields: []string{governance.FieldRequest}, CreatedByArea: true},
		},
	}
}

// privacyChecks returns a failed check for each privacy request and retention rule whose work is stuck.
func privacyChecks(r *site.ReadContext) (checks []site.Check) {
	for _, state := range append(r.Cache.Find(governance.KindRetention, nil), r.Cache.Find(governance.KindPrivacyRequest, nil)...) {
		if problem := PrivacyWarning(r.Cache, state, r.Actor.Person); !problem.IsZero() {
			checks = append(checks, site.Check{Name: "privacy", About: state.Text(trait.FieldTitle), Sentence: problem})
		}
	}
	return checks
}

// Jobs returns the leader's privacy jobs. There are two, so that a long retention run holds up no request.
func Jobs() []scheduler.Job {
	type requests struct{}
	type retention struct{}
	return []scheduler.Job{
		privacyJob[requests]("privacy-requests", i18n.T("jobs.privacyRequests", "Privacy requests"), (*PrivacyWork).AdvanceRequests),
		privacyJob[retention]("retention", i18n.T("jobs.retention", "Unattended retention"), (*PrivacyWork).RunRetention),
	}
}

// privacyJobState is what one privacy job keeps between its runs. The scheduler tells states apart by their type, and so by Key.
type privacyJobState[Key any] struct {
	sync.Mutex
	work *PrivacyWork
}

func privacyJob[Key any](name string, label i18n.Text, do func(*PrivacyWork, context.Context) error) scheduler.Job {
	run := func(ctx context.Context, env *scheduler.Env) error {
		services, state := scheduler.State[site.Services](env), scheduler.State[privacyJobState[Key]](env)
		if services.Desk == nil { // the leader's jobs start before the site is fully open
			return nil
		}
		state.Lock()
		defer state.Unlock()
		if state.work == nil {
			system := systemEraser{services}
			state.work = &PrivacyWork{Desk: env.Desk, Store: env.Store, Find: system.find, Erase: system.erase}
		}
		env.CatchUp(ctx)
		return do(state.work, ctx)
	}
	return scheduler.Job{
		Name: name, Label: label, On: scheduler.OnLeader, Interval: time.Minute, Debounce: time.Second, Run: run, OnChange: run,
	}
}
