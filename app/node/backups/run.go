package backups

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/scheduler"
	"holdfast/backend/site/operations"
	"holdfast/sync/backup"
	"holdfast/sync/backup/plan"
)

// cleanupTimeout limits the deletion of a failed backup, for which a shutdown waits.
const cleanupTimeout = 5 * time.Second

// RunIfDue makes a backup if one is due. It compares wall-clock times, so one run makes up for all that a sleeping computer has missed.
// Until the next one, it returns the problem that the last one left.
func (s *Service) RunIfDue(ctx context.Context) error {
	current, running := s.snapshot()
	if running || !current.isEnabled() {
		return nil
	}
	now := s.config.Now()
	if due, _ := current.due(now); !due.After(now) || scheduler.IsRetry(ctx) {
		return s.run(ctx)
	}
	if current.Problem != (storedText{}) {
		return fault.New(fault.Unavailable, op, current.Problem.text())
	}
	return nil
}

// RunNow makes a backup whether or not one is due.
func (s *Service) RunNow(ctx context.Context) (operations.BackupStatus, error) {
	if err := s.config.Source.Authorise(ctx); err != nil {
		return operations.BackupStatus{}, err
	}
	if err := s.run(ctx); err != nil {
		return operations.BackupStatus{}, err
	}
	return s.Status(ctx)
}

// run makes one attempt and records its result.
func (s *Service) run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	current, revision, err := s.begin(cancel)
	if err != nil {
		return err
	}
	made, err := s.backUpAndPrune(ctx, current)
	switch {
	case made != nil:
		current.Last, current.Progress.Failures, current.Problem = made, 0, storedText{}
		if err != nil && ctx.Err() == nil {
			current.Problem = storeText(fault.MessageOf(err))
		}
	case ctx.Err() != nil:
		err = fault.Wrap(ctx.Err(), fault.Unavailable, op, i18n.T("backup.interrupted", "The backup was interrupted. Run it again."))
	default:
		current.Problem = storeText(i18n.T(
			"backup.runFailed", "The scheduled backup failed and will be retried. {{.reason}}", "reason", fault.MessageOf(err),
		))
	}
	return cmp.Or(err, s.finish(current, revision))
}

// begin marks a backup as running. The attempt counts as failed until it ends, so that a crash does not cause a loop of quick retries.
func (s *Service) begin(cancel context.CancelFunc) (current state, revision int, err error) {
	now := s.config.Now()
	defer s.config.OnChange()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.state.isEnabled() {
		return current, 0, fault.New(fault.NotFound, op, NotScheduled)
	}
	if s.cancelRun != nil {
		return current, 0, fault.New(fault.Unavailable, op, backup.AlreadyRunning)
	}
	s.cancelRun = cancel
	current = s.state
	// Round drops the monotonic clock, which stands still while a computer sleeps.
	current.Progress = progress{LastAttempt: now.Round(0), Failures: current.Progress.Failures + 1}
	_ = current.save(s.config.Folder) // no reason to skip the backup; finish saves again and reports an error
	return current, s.revision, nil
}

// finish records the result of a run, unless the schedule has changed since it began. The result stays visible even on a full disk.
func (s *Service) finish(result state, revision int) error {
	defer s.config.OnChange()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cancelRun = nil
	if revision != s.revision {
		return nil
	}
	s.state = result
	return result.save(s.config.Folder)
}

// backUpAndPrune stores a verified backup, and only then deletes the expired ones. If that fails, it returns both backup and error.
func (s *Service) backUpAndPrune(ctx context.Context, current state) (*operations.Backup, error) {
	target, err := current.target()
	if err := cmp.Or(err, s.config.Source.CheckReady()); err != nil {
		return nil, err
	}
	files, err := target.List(ctx) // an unreachable target fails here, before the expensive part
	if err != nil {
		return nil, err
	}
	name := s.unusedName(files, current.Progress.LastAttempt)
	leftoverErr := deleteLeftovers(ctx, target, files, name.Device)
	made, err := s.config.Source.BackUp(ctx, target.Location(name.String()), func(request backup.Request) (backup.Result, error) {
		request.File = name.String()
		return uploadVerified(ctx, request, target)
	})
	if err != nil {
		return nil, err
	}
	expired := plan.Retention(current.Schedule.Keep).Expired(backupsAmong(files), name, name.At.Location())
	err = cmp.Or(deleteBackups(ctx, target, expired), leftoverErr)
	return &made, fault.Wrap(err, fault.CodeOf(err), op, i18n.T(
		"backup.pruneFailed", "The backup was verified, but expired backups could not be deleted. {{.reason}}",
		"reason", fault.MessageOf(err),
	))
}

// unusedName returns the name for a backup that starts at a time, or a later one if that is taken.
func (s *Service) unusedName(files map[string]int64, at time.Time) plan.Name {
	device := s.config.Folder.Device.ID()
	name := plan.Name{Site: s.config.Site(), Device: hex.EncodeToString(device[:8]), At: at.Truncate(time.Second)}
	for files[name.String()] > 0 {
		name.At = name.At.Add(time.Second)
	}
	return name
}

// uploadVerified stores a backup, verifies it and adds its checksum file. It deletes a backup that does not get that far.
func uploadVerified(ctx context.Context, request backup.Request, target Target) (backup.Result, error) {
	result, checksum, err := backup.Upload(ctx, request, target)
	if err == nil {
		err = putText(ctx, target, request.File+checksumSuffix, fmt.Sprintf("%x  %s\n", checksum, request.File))
	}
	if err != nil {
		cleanupCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
		defer cancel()
		_ = target.Delete(cleanupCtx, request.File) // if it stays, it is listed as unverified until it expires
	}
	return result, err
}

// deleteLeftovers deletes the partial files that a crash of this device has left.
func deleteLeftovers(ctx context.Context, target Target, files map[string]int64, device string) (err error) {
	for file := range files {
		final, isPartial := strings.CutSuffix(file, partialSuffix)
		if name, isBackup := plan.ParseName(strings.TrimSuffix(final, checksumSuffix)); isPartial && isBackup && name.Device == device {
			err = cmp.Or(err, target.Delete(ctx, file))
		}
	}
	return err
}

// deleteBackups deletes backups with their checksum files, and returns the first error. One that is locked does not hold up the others.
func deleteBackups(ctx context.Context, target Target, backups []plan.Stored) (first error) {
	for _, expired := range backups {
		if ctx.Err() != nil {
			break // the next run deletes the rest
		}
		err := target.Delete(ctx, expired.Name.String())
		if err == nil {
			err = target.Delete(ctx, expired.Name.String()+checksumSuffix)
		}
		first = cmp.Or(first, err)
	}
	return first
}
