package recordtests_test

import (
	"context"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

func TestAnAdministratorSeesAndRunsEveryJob(t *testing.T) {
	a := apptest.New(t)
	for _, job := range apptest.Get[site.BackgroundJobs](t, a, "/background-jobs").Jobs {
		after := apptest.Post[site.BackgroundJobs](t, a, "/background-jobs/"+job.Name+"/run", nil).Jobs
		ran := after[slices.IndexFunc(after, func(other site.BackgroundJob) bool { return other.Name == job.Name })]
		if ran.Label.String() == "" || ran.LastRun.IsZero() || ran.Cause != nil {
			t.Errorf("after a run, the job is %+v", ran)
		}
	}
	a.AssertRefused(t, "/background-jobs/unknown/run", nil, "does not run on this device")
	technician := a.As(a.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}}))
	technician.AssertRefused(t, "/background-jobs/retention/run", nil, "forbidden")
	if status, _ := technician.Fetch(t, "/background-jobs"); status != http.StatusForbidden {
		t.Errorf("a technician gets status %d for the list", status)
	}
}

type steadyLeader struct{}

func (steadyLeader) IsLeader() bool                               { return true }
func (steadyLeader) IsDeciding() bool                             { return true }
func (steadyLeader) LeadershipChanges() (<-chan struct{}, func()) { return nil, func() {} }

func TestHealthNamesEveryJobThatKeepsFailing(t *testing.T) {
	a := apptest.New(t)
	stopped, stop := context.WithCancel(t.Context())
	stop()
	registered := a.Services().Scheduler.Results()
	if len(registered) < 10 {
		t.Fatalf("only %d jobs are registered", len(registered))
	}
	for _, job := range registered {
		var failure error
		services := *a.Services()
		jobs := scheduler.New(scheduler.Config{
			Env: &scheduler.Env{Now: time.Now, Log: slog.New(slog.DiscardHandler)}, Pending: scheduler.NewQueue(nil, time.Now()),
			Jobs: []scheduler.Job{{Name: "tested", Label: job.Label, Run: func(context.Context, *scheduler.Env) error { return failure }}},
		})
		var running sync.WaitGroup
		jobs.StartLeaderJobs(stopped, steadyLeader{}, &running)
		running.Wait()
		services.Scheduler = jobs
		run := func() (cause string, isInHealth bool) {
			list, err := site.RunJob(t.Context(), services.NewReadContext(), "tested")
			health, healthErr := site.BuildClusterHealth(t.Context(), &services)
			if err != nil || healthErr != nil {
				t.Fatal(err, healthErr)
			}
			if last := list.Jobs[len(list.Jobs)-1]; last.Cause != nil {
				cause = last.Cause.String()
			}
			at := slices.IndexFunc(health.Checks, func(check site.Check) bool { return check.Name == "background_job" })
			if at >= 0 {
				apptest.AssertContains(t, health.Checks[at].Sentence.String(), job.Label.String())
			}
			return cause, at >= 0
		}
		failure = fault.New(fault.DiskFull, "test", i18n.Verbatim("The disk is full."))
		for _, wantInHealth := range []bool{false, true} {
			if cause, isInHealth := run(); cause != "The disk is full." || isInHealth != wantInHealth {
				t.Errorf("%s fails with %q; in Health: %t, want %t", job.Name, cause, isInHealth, wantInHealth)
			}
		}
		failure = nil
		if cause, isInHealth := run(); cause != "" || isInHealth {
			t.Errorf("%s still fails with %q after a successful retry", job.Name, cause)
		}
	}
}
