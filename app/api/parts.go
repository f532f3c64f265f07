package api

import (
	"context"
	"slices"

	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/operations"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

// sources give the generic routes the part of the site that each of them works with.
type sources struct {
	cluster  web.Source[operations.Cluster]
	backups  web.Source[operations.ScheduledBackups]
	bundles  web.Source[operations.Bundles]
	jobs     web.Source[*operations.Jobs]
	monitor  web.Source[*operations.Monitor]
	backlog  web.Source[*operations.Backlog]
	draft    web.Source[configedit.Repository]
	editor   web.Source[*configedit.Editor]
	reviewer web.Source[*conflict.Reviewer]
	uploads  web.Source[phone.Uploads]
}

func newSources(s *web.Server) sources {
	return sources{
		cluster:  web.Using(s, func(r *web.Request) operations.Cluster { return r.Parts.Cluster }),
		backups:  web.Using(s, func(r *web.Request) operations.ScheduledBackups { return r.Parts.Backups }),
		bundles:  web.Using(s, func(r *web.Request) operations.Bundles { return r.Parts.Bundles }),
		jobs:     web.Using(s, newJobs),
		monitor:  web.Using(s, newMonitor),
		backlog:  web.Using(s, newBacklog),
		draft:    web.Using(s, func(r *web.Request) configedit.Repository { return r.Parts.Config }),
		editor:   web.Using(s, func(r *web.Request) *configedit.Editor { return configedit.For(r.Services, r.Parts.Config) }),
		reviewer: web.Using(s, func(r *web.Request) *conflict.Reviewer { return conflict.For(r.Services) }),
		uploads:  web.Using(s, func(r *web.Request) phone.Uploads { return phone.UploadsOf(r.Services) }),
	}
}

// method serves a method of a part that takes no input.
func method[P, O any](part web.Source[P], run func(P, context.Context) (O, error)) func(context.Context, *web.None) (*web.Body[O], error) {
	return web.WithoutInput(part, func(ctx context.Context, p P) (O, error) { return run(p, ctx) })
}

// methodWithBody serves a method of a part that takes the request's body.
func methodWithBody[P, B, O any](
	part web.Source[P], run func(P, context.Context, B) (O, error),
) func(context.Context, *web.Body[B]) (*web.Body[O], error) {
	return web.WithBody(part, func(ctx context.Context, p P, in *B) (O, error) { return run(p, ctx, *in) })
}

func newJobs(r *web.Request) *operations.Jobs {
	return &operations.Jobs{
		Scheduler: r.Parts.Scheduler, OtherNodes: r.Parts.OtherNodes, Person: r.Actor.Person,
		CheckPermission: func(permission string) error { return site.CheckPermission(r.Services, permission) },
	}
}

func newMonitor(r *web.Request) *operations.Monitor {
	return &operations.Monitor{
		Records: r.Services, Store: r.Store, Tables: r.Tables, Sync: r.Parts.Cluster, Backups: r.Parts.Backups, Jobs: newJobs(r),
		Actor: r.Actor, Device: r.Device, Now: r.Now, ReportedBackup: r.Parts.ReportedBackup, VerifyConfig: r.Parts.Config.Verify,
		CountDecisions: func(ctx context.Context) (int, error) { return conflict.CountDecisions(ctx, conflict.For(r.Services)) },
		RecordChecks: func(ctx context.Context) []site.Check {
			records := r.NewReadContext() // an unreadable record must not fail the page that reports damage
			editor := configedit.For(r.Services, r.Parts.Config)
			return slices.Concat(
				configedit.AutomationChecks(ctx, editor), site.VacancyChecks(records), site.FilterChecks(records),
				configedit.LeftoverChecks(ctx, editor), configedit.PermissionChecks(editor), records.AreaChecks(),
			)
		},
	}
}

func newBacklog(r *web.Request) *operations.Backlog {
	return &operations.Backlog{
		OutageView: r.ReadContext, Desk: r.Desk, Cache: r.Cache, Person: r.Actor.Person, AsOf: r.AsOf, Provisional: r.Provisional,
		PendingCount: r.Store.PendingCount, ProvisionalDevices: r.Parts.Cluster.ProvisionalDevices,
	}
}
