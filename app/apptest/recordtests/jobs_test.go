package recordtests_test

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/app/node/health"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/operations"
)

func TestAnAdministratorSeesAndRunsEveryJob(t *testing.T) {
	a := apptest.New(t)
	for _, job := range apptest.Get[operations.BackgroundJobs](t, a, "/background-jobs").Jobs {
		waittest.For(t, "a successful run", func() (operations.BackgroundJob, bool) {
			ran := runJob(t, a, job.Name)
			return ran, ran.Label.String() != "" && !ran.LastRun.IsZero() && ran.Cause == nil
		})
	}
	a.AssertRefused(t, "/background-jobs/scheduled-backup/run", nil, "does not run on this device") // it has no schedule
	a.AssertRefused(t, "/background-jobs/unknown/run", nil, "does not run on this device")
	technician := a.As(a.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}}))
	technician.AssertRefused(t, "/background-jobs/retention/run", nil, "forbidden")
	if status, _ := technician.Fetch(t, "/background-jobs"); status != http.StatusForbidden {
		t.Errorf("a technician gets status %d for the list", status)
	}
}

func runJob(t *testing.T, a *apptest.App, name string) operations.BackgroundJob {
	jobs := apptest.Post[operations.BackgroundJobs](t, a, "/background-jobs/"+name+"/run", nil).Jobs
	return jobs[slices.IndexFunc(jobs, func(job operations.BackgroundJob) bool { return job.Name == name })]
}

// failingJobs returns the sentences of a device's health checks by the name of the job.
func failingJobs(t *testing.T, a *apptest.App) map[string]string {
	failing := map[string]string{}
	for _, check := range apptest.Get[operations.ClusterHealth](t, a, "/sync/care").Checks {
		if check.Name == "background_job" {
			failing[check.About] = check.Sentence.String()
		}
	}
	return failing
}

// leaderAndLaptop returns a leader and the laptop of another administrator.
func leaderAndLaptop(t *testing.T) (leader, laptop *apptest.App) {
	leader = apptest.New(t, apptest.Joinable(), apptest.Frozen())
	laptop = leader.AddDesktop(t, "Ben")
	waittest.True(t, "Ben to reach the leader", func() bool { return leader.Has(laptop.Actor().Person) })
	leader.CommitEdit(t, laptop.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	laptop.CatchUpWith(t, leader)
	return leader, laptop
}

// awaitFailingJobs lets the leader send samples until the laptop's health checks name a number of jobs.
func awaitFailingJobs(t *testing.T, leader, laptop *apptest.App, count int) map[string]string {
	t.Helper()
	return waittest.For(t, fmt.Sprint(count, " failing jobs on the laptop"), func() (map[string]string, bool) {
		runHealthRounds(t, leader, health.Interval)
		failing := failingJobs(t, laptop)
		return failing, len(failing) == count
	})
}

func TestHealthNamesEveryJobThatKeepsFailing(t *testing.T) {
	leader, laptop := leaderAndLaptop(t)
	folder, err := gateway.OpenFolder(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer folder.Close()
	leader.WatchInventories(folder)
	apptest.Post[any](t, leader, "/sync/recovery-key", apptest.Fields{})
	apptest.Call[any](t, leader, http.MethodPut, "/backups/schedule", operations.BackupScheduleRequest{
		Schedule: operations.BackupSchedule{Target: operations.BackupTarget{Location: t.TempDir()}, At: "02:00", EveryHours: 24},
	})
	jobs := leader.Parts().Scheduler
	registered := waittest.For(t, "the leader's jobs", func() ([]scheduler.Result, bool) {
		all := jobs.Results()
		return all, len(all) >= 40
	})
	const cause = "The folder Payroll is full."
	for _, job := range registered {
		jobs.SetFault(job.Name, fault.New(fault.DiskFull, "test", i18n.Verbatim(cause)))
		waittest.For(t, "Health to name "+job.Name, func() (operations.BackgroundJob, bool) {
			ran := runJob(t, leader, job.Name)
			isNamed := strings.Contains(failingJobs(t, leader)[job.Name], job.Label.String())
			return ran, isNamed && ran.Cause != nil && ran.Cause.String() == cause
		})
	}
	if strings.Contains(leader.Body(t, "/status"), "background_job") {
		t.Error("scripts would take a failing job for a fault of the device")
	}
	onLaptop := awaitFailingJobs(t, leader, laptop, len(registered))
	listed := apptest.Get[operations.BackgroundJobs](t, laptop, "/background-jobs").Jobs
	for _, job := range registered {
		apptest.AssertContains(t, onLaptop[job.Name], job.Label.String())
		shown := listed[slices.IndexFunc(listed, func(other operations.BackgroundJob) bool {
			return other.Name == job.Name && other.Node != ""
		})]
		if shown.Cause == nil || (shown.Cause.String() == cause) != job.SharesCause {
			t.Errorf("the laptop gives %v as the cause for %s", shown.Cause, job.Name)
		}
		jobs.SetFault(job.Name, nil)
		waittest.True(t, "a successful retry of "+job.Name, func() bool {
			after := apptest.Post[operations.BackgroundJobs](t, laptop, "/background-jobs/"+job.Name+"/run?node="+shown.Node, nil).Jobs
			return !slices.ContainsFunc(after, func(other operations.BackgroundJob) bool {
				return other.Name == job.Name && other.Cause != nil
			})
		})
	}
	awaitFailingJobs(t, leader, laptop, 0)
	laptop.AssertRefused(t, "/background-jobs/retention/run", nil, "does not run on this device")
}

func TestANodeRetriesAJobOnlyForAnAdministratorOfTheAskingDevice(t *testing.T) {
	leader := apptest.New(t, apptest.Joinable(), apptest.Frozen())
	laptop := leader.AddDesktop(t, "Ben")
	ben, node := laptop.Actor().Person, identity.DeviceRecord(leader.Services().Device)
	waittest.True(t, "Ben to reach the leader", func() bool { return leader.Has(ben) })
	laptop.CatchUpWith(t, leader)
	asked := make(chan string, 4)
	leader.Health().Cluster.SubscribeToRetries(func(job string) { asked <- job })
	request := laptop.Health().Cluster.RequestRetry
	request(ben, node, "without the role")
	request(leader.Actor().Person, node, "in another person's name")
	later := laptop.ReportIncident(t)
	waittest.True(t, "the requests to arrive", func() bool { return leader.Has(later) })
	leader.CommitEdit(t, ben.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	request(ben, uuid.New(), "for another node")
	request(ben, node, "allowed")
	waittest.True(t, "a retry", func() bool { return len(asked) > 0 })
	if job := <-asked; job != "allowed" {
		t.Errorf("the node accepted a request %s", job)
	}
}

func TestOneFailedRunIsListedButFailsNoHealthCheck(t *testing.T) {
	a := apptest.New(t)
	a.Parts().Scheduler.SetFault("database-check", errors.New("interrupted"))
	for _, want := range []bool{false, true} {
		if ran := runJob(t, a, "database-check"); ran.Cause == nil || (failingJobs(t, a)["database-check"] != "") != want {
			t.Errorf("the job is %+v, and Health names %v", ran, failingJobs(t, a))
		}
	}
}

func TestALaptopSeesThatTheLeaderCannotReadAMailbox(t *testing.T) {
	apptest.Parallel(t)
	server := remotetest.StartIMAP(t)
	leader, laptop := leaderAndLaptop(t)
	mailbox := connectiontest.Connect(t, leader, "mailbox", apptest.Fields{"email": "it@northlake.example", "imap_server": server.Address})
	apptest.Post[any](t, leader, "/connections/"+mailbox+"/secret", apptest.Fields{"secret": "mistyped"})
	waittest.Contains(t, "the laptop's list", `"cause":"Northlake IT: `, func() string {
		awaitFailingJobs(t, leader, laptop, 1)
		return laptop.Body(t, "/background-jobs")
	})
	apptest.Post[any](t, leader, "/connections/"+mailbox+"/secret", apptest.Fields{"secret": remotetest.Password})
	awaitFailingJobs(t, leader, laptop, 0)
}
