package command_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/command"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/remote/s3/s3test"
	"holdfast/backend/site/operations"
)

const s3Secret = "wombat-secret"

// siteForBackups returns a single-desktop site whose clock stands still, and its recovery key.
func siteForBackups(t *testing.T) (*apptest.App, string) {
	t.Helper()
	p := apptest.New(t, apptest.Frozen())
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	must(t, err)
	return p, key
}

// dailyBackups returns a request for a schedule that keeps one backup.
func dailyBackups(target operations.BackupTarget, secret string) operations.BackupScheduleRequest {
	return operations.BackupScheduleRequest{
		Schedule:  operations.BackupSchedule{Target: target, At: "02:00", EveryHours: 24, Keep: operations.BackupRetention{Last: 1}},
		SecretKey: secret,
	}
}

// backUpAfter advances the clock, runs the job and returns the status. On a slow machine, the job's own timer may get there first.
func backUpAfter(t *testing.T, p *apptest.App, d time.Duration) operations.BackupStatus {
	t.Helper()
	p.Clock.Advance(d)
	t.Log("the job returned:", p.RunJob(t.Context(), "scheduled-backup"))
	return waittest.For(t, "no backup is running", func() (operations.BackupStatus, bool) {
		status := apptest.Get[operations.BackupStatus](t, p, "/backups/schedule")
		return status, !status.Running
	})
}

func TestScheduledBackupsCatchUpRetryAndDeleteOnlyTheirOwnFiles(t *testing.T) {
	testtier.Slow(t)
	p, _ := siteForBackups(t)
	folder := t.TempDir()
	foreign := []string{
		createFile(t, folder, "holdfast-LYO-2020-01-01-020000.age"),
		createFile(t, folder, "holdfast-LYO-0123456789abcdef-20200101T020000Z.age"),
		createFile(t, folder, "holdfast-LYO-0123456789abcdef-20200102T020000Z.age.part"),
	}
	apptest.Call[any](t, p, http.MethodPut, "/backups/schedule", dailyBackups(operations.BackupTarget{Location: folder}, ""))
	first := backUpAfter(t, p, 0).Last.File
	if again := backUpAfter(t, p, 0).Last.File; again != first {
		t.Errorf("%s was not due", again)
	}
	must(t, os.WriteFile(first+".part", nil, 0o600))

	must(t, os.Rename(folder, folder+"-unplugged"))
	backUpAfter(t, p, 72*time.Hour)
	apptest.AssertContains(t, p.Body(t, "/sync/care"), "backup_schedule", "Connect its drive")
	must(t, os.Rename(folder+"-unplugged", folder))
	second := backUpAfter(t, p, 5*time.Minute).Last.File
	apptest.AssertOmits(t, p.Body(t, "/sync/care"), "backup_schedule")
	if last := apptest.Get[api.Status](t, p, "/status").Backup; second == first || last.File != second {
		t.Errorf("after %s and %s, the last backup is %+v", first, second, last)
	}

	apptest.Post[any](t, p, "/backups/disable", nil)
	backUpAfter(t, p, 48*time.Hour)
	want := slices.Sorted(slices.Values(append(foreign, second, second+".sha256")))
	if got, _ := filepath.Glob(filepath.Join(folder, "*")); !slices.Equal(got, want) {
		t.Errorf("the folder holds %q, want %q", got, want)
	}
}

func TestBackupsAreScheduledAndMadeWithoutAQuorum(t *testing.T) {
	testtier.Slow(t)
	first, second := apptest.NewNodePair(t)
	_, err := first.Parts().Cluster.RecoveryKey(t.Context(), false)
	must(t, err)
	second.Stop(t)
	apptest.Call[any](t, first, http.MethodPut, "/backups/schedule", dailyBackups(operations.BackupTarget{Location: t.TempDir()}, ""))
	if status := backUpAfter(t, first, 0); status.Last == nil || !exists(status.Last.File) {
		t.Errorf("the status is %+v", status)
	}
}

func TestARefusedBackupScheduleChangesNothing(t *testing.T) {
	p, _ := siteForBackups(t)
	target := operations.BackupTarget{Location: "s3://backups", Endpoint: s3test.Start(t).URL, AccessKey: "id"}
	for _, secret := range []string{s3Secret, ""} {
		apptest.Call[any](t, p, http.MethodPut, "/backups/schedule", dailyBackups(target, secret))
	}
	for want, change := range map[string]func(*operations.BackupSchedule){
		"secret access key":  func(s *operations.BackupSchedule) { s.Target.Endpoint = s3test.Start(t).URL },
		"absolute path":      func(s *operations.BackupSchedule) { s.Target.Location = "" },
		"in the data folder": func(s *operations.BackupSchedule) { s.Target.Location = filepath.Join(p.DataFolder(), "device") },
		"not a time of day":  func(s *operations.BackupSchedule) { s.At = "25:00" },
		"12 or 24 hours":     func(s *operations.BackupSchedule) { s.EveryHours = 0 },
		"between 0 and 999":  func(s *operations.BackupSchedule) { s.Keep.Daily = -1 },
	} {
		request := dailyBackups(target, "")
		change(&request.Schedule)
		apptest.AssertContains(t, p.Request(t, http.MethodPut, "/backups/schedule", request).Body.String(), want)
	}
	technician := p.As(p.Create(t, "person", apptest.Fields{"title": "Tom", "active": true, "roles": []string{"technician"}}))
	p.Settle(t)
	for _, route := range []string{"GET ", "GET /schedule", "PUT /schedule", "POST /run", "POST /disable"} {
		method, path, _ := strings.Cut(route, " ")
		if response := technician.Request(t, method, "/backups"+path, dailyBackups(target, "")); response.Code != http.StatusForbidden {
			t.Errorf("%s as a technician: %s", route, response.Body)
		}
	}
	if got := apptest.Get[operations.BackupStatus](t, p, "/backups/schedule").Schedule; got != dailyBackups(target, "").Schedule {
		t.Errorf("the schedule is now %+v", got)
	}
	file := filepath.Join(p.DataFolder(), "device", "backup-schedule")
	stored, err := os.ReadFile(file)
	must(t, err)
	incomplete := p.Request(t, http.MethodPut, "/backups/schedule", apptest.Fields{"secretKey": s3Secret})
	apptest.AssertOmits(t, string(stored)+p.Body(t, "/backups/schedule")+incomplete.Body.String(), s3Secret)

	p.Stop(t)
	must(t, os.WriteFile(file, []byte("damaged"), 0o600))
	must(t, os.Remove(file+".copy"))
	expectOutput(t, command.ExitFindings, "cannot be read", "backups", "status", "--data", p.DataFolder())
}

func TestBackupsInABucketAreVerifiedThereAndRestoredWithoutTheDataFolder(t *testing.T) {
	testtier.Slow(t)
	p, key := siteForBackups(t)
	p.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	server := s3test.Start(t)
	target := operations.BackupTarget{Location: "s3://backups/lyon", Endpoint: server.URL, AccessKey: "id"}
	apptest.Call[any](t, p, http.MethodPut, "/backups/schedule", dailyBackups(target, s3Secret))
	good := backUpAfter(t, p, 0).Last.File

	// Half an object is damage if the server says that it is complete, and otherwise a broken connection.
	for want, divisor := range map[string]int{"found damaged data": 2, server.URL: 1} {
		server.Intercept(func(w http.ResponseWriter, r *http.Request, stored []byte) bool {
			if r.Method != http.MethodGet || stored == nil {
				return false
			}
			w.Header().Set("Content-Length", fmt.Sprint(len(stored)/divisor))
			w.Write(stored[:len(stored)/2])
			return true
		})
		p.AssertRefused(t, "/backups/run", nil, want)
		list := apptest.Get[operations.StoredBackups](t, p, "/backups").Backups
		if len(list) != 1 || list[0].Location != good || !list[0].Verified || apptest.Get[api.Status](t, p, "/status").Backup.File != good {
			t.Errorf("after a failure, the bucket holds %+v", list)
		}
	}
	zone := apptest.Get[operations.BackupStatus](t, p, "/backups/schedule").Zone
	p.Stop(t)
	expectOutput(t, command.ExitDone, "1 most recent, 0 daily", "backups", "schedule", "--at", "03:00", "--data", p.DataFolder())
	server.Intercept(nil)
	expectOutput(t, command.ExitDone, " "+zone+" ", "backups", "list", "--data", p.DataFolder())

	secretFile, fresh := filepath.Join(t.TempDir(), "secret"), filepath.Join(t.TempDir(), "restored")
	must(t, os.WriteFile(secretFile, []byte(s3Secret+"\n"), 0o600))
	flags := []string{"--data", fresh, "--endpoint", server.URL, "--access-key", "id", "--secret-key-file", secretFile}
	expectOutput(t, command.ExitDone, good, append([]string{"backups", "list", target.Location}, flags...)...)
	restore := []string{"restore", good, "--recovery-key", key, "--anyway"}
	expectOutput(t, command.ExitDone, "schedules are not restored", append(restore, flags...)...)
	expectOutput(t, command.ExitDone, "Printer jams", "list", "incident", "--data", fresh)
}
