// Package backups runs a device's scheduled backups: it stores each in a folder or a bucket, verifies it there, and deletes the expired
// ones. The schedule belongs to the device and is not replicated, so it needs no quorum.
package backups

import (
	"cmp"
	"context"
	"strings"
	"sync"
	"time"

	"holdfast/app/device/datafolder"
	"holdfast/app/node/health"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/backup"
	"holdfast/sync/backup/plan"
)

const op = "backups"

// Source is the replica that is backed up.
type Source interface {
	// Authorise fails unless the request's person may manage backups.
	Authorise(ctx context.Context) error
	// CheckReady fails if the device cannot be backed up, for example without a recovery key.
	CheckReady() error
	// BackUp calls create and, if that succeeds, records location as the device's last backup.
	BackUp(ctx context.Context, location string, create func(backup.Request) (backup.Result, error)) (operations.Backup, error)
}

// Config is what New needs.
type Config struct {
	Folder   *datafolder.Folder
	Source   Source
	Site     func() string    // returns the code of the device's site
	Now      func() time.Time // in the site's time zone
	OnChange func()           // is called when the status has changed, and must not block
}

// Service implements operations.ScheduledBackups. It is safe for concurrent use.
type Service struct {
	config Config

	mu        sync.Mutex
	state     state
	revision  int                // counts the changes of the schedule, so that a run does not report on one that has replaced its own
	cancelRun context.CancelFunc // nil unless a backup is running
}

// New loads the device's schedule. Nothing runs until RunIfDue is called.
func New(c Config) *Service { return &Service{config: c, state: loadState(c.Folder)} }

// snapshot returns the state, and whether a backup is running.
func (s *Service) snapshot() (current state, running bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state, s.cancelRun != nil
}

// Status returns the schedule and the result of its last run.
func (s *Service) Status(ctx context.Context) (operations.BackupStatus, error) {
	if err := s.config.Source.Authorise(ctx); err != nil {
		return operations.BackupStatus{}, err
	}
	current, running := s.snapshot()
	now := s.config.Now()
	status := operations.BackupStatus{
		Enabled: current.isEnabled(), Schedule: cmp.Or(current.Schedule, DefaultSchedule()), Zone: now.Location().String(),
		Running: running, Last: current.Last, Problem: current.Problem.text(),
	}
	if next, scheduled := current.due(now); scheduled && !running {
		status.Next = &next
	}
	return status, nil
}

// Health returns what a node tells the other devices about its schedule.
func (s *Service) Health() health.Schedule {
	current, _ := s.snapshot()
	return health.Schedule{IsEnabled: current.isEnabled(), IsFailing: current.Problem != storedText{}}
}

// Checks returns a failed health check while the last run has left a problem.
func (s *Service) Checks() []site.Check {
	current, _ := s.snapshot()
	if current.Problem == (storedText{}) {
		return nil
	}
	return []site.Check{{Name: health.BackupSchedule, Count: current.Progress.Failures, Sentence: current.Problem.text()}}
}

// List returns the backups in the schedule's target.
func (s *Service) List(ctx context.Context) (operations.StoredBackups, error) {
	if err := s.config.Source.Authorise(ctx); err != nil {
		return operations.StoredBackups{}, err
	}
	current, _ := s.snapshot()
	target, err := current.target()
	if err != nil {
		return operations.StoredBackups{}, err
	}
	return ListTarget(ctx, target)
}

// Configure saves a schedule. A new target is tested first, and its first backup is due at once.
func (s *Service) Configure(ctx context.Context, request operations.BackupScheduleRequest) (operations.BackupStatus, error) {
	if err := s.config.Source.Authorise(ctx); err != nil {
		return operations.BackupStatus{}, err
	}
	_, err := parseSchedule(request.Schedule.At, request.Schedule.EveryHours)
	if err := cmp.Or(err, plan.Retention(request.Schedule.Keep).Validate(), s.config.Source.CheckReady()); err != nil {
		return operations.BackupStatus{}, err
	}
	current, _ := s.snapshot()
	next := requestedState(request, current)
	if current.isEnabled() && next.Schedule.Target == current.Schedule.Target && next.SecretKey == current.SecretKey {
		next.Progress, next.Last, next.Problem = current.Progress, current.Last, current.Problem
	} else if err := s.testTarget(ctx, next); err != nil {
		return operations.BackupStatus{}, err
	}
	if err := s.replace(next); err != nil {
		return operations.BackupStatus{}, err
	}
	return s.Status(ctx)
}

// requestedState returns the settings of a request. The saved secret is reused only for the endpoint and key that it was entered for.
func requestedState(request operations.BackupScheduleRequest, current state) state {
	next := state{Schedule: request.Schedule, SecretKey: request.SecretKey}
	target, before := &next.Schedule.Target, current.Schedule.Target
	for _, pasted := range []*string{&target.Location, &target.Endpoint, &target.Region, &target.AccessKey, &next.SecretKey} {
		*pasted = strings.TrimSpace(*pasted)
	}
	if !IsS3(target.Location) {
		*target, next.SecretKey = operations.BackupTarget{Location: target.Location}, ""
	} else if target.Endpoint == before.Endpoint && target.AccessKey == before.AccessKey {
		next.SecretKey = cmp.Or(next.SecretKey, current.SecretKey)
	}
	return next
}

// testTarget fails unless backups can be stored in a state's target.
func (s *Service) testTarget(ctx context.Context, next state) error {
	target, err := NewTarget(next.Schedule.Target, next.SecretKey)
	if err != nil {
		return err
	}
	if path, isFolder := target.(folder); isFolder && isWithin(string(path), s.config.Folder.Dir) {
		return fault.New(fault.Invalid, op, i18n.T(
			"backup.targetInDataFolder", "{{.folder}} is in the data folder and would be lost with it. Choose a folder on another disk.",
			"folder", string(path),
		))
	}
	return probe(ctx, target, plan.Retention(next.Schedule.Keep))
}

// Disable forgets the schedule and its credentials.
func (s *Service) Disable(ctx context.Context) (operations.BackupStatus, error) {
	if err := s.config.Source.Authorise(ctx); err != nil {
		return operations.BackupStatus{}, err
	}
	if err := s.replace(state{}); err != nil {
		return operations.BackupStatus{}, err
	}
	return s.Status(ctx)
}

// replace saves new settings, and cancels a run that would still delete backups by the previous ones.
func (s *Service) replace(next state) error {
	defer s.config.OnChange()
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := next.save(s.config.Folder); err != nil {
		return err
	}
	s.state = next
	s.revision++
	if s.cancelRun != nil {
		s.cancelRun()
	}
	return nil
}
