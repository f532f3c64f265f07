package backups

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"time"

	"holdfast/app/device/datafolder"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// state is the schedule and the result of its last run. It is stored outside the database, so that it survives a rebuild, and is
// encrypted to the device's key like the secrets of connections.
type state struct {
	Schedule  operations.BackupSchedule `json:"schedule"`
	SecretKey string                    `json:"secretKey"`
	Progress  progress                  `json:"progress"`
	Last      *operations.Backup        `json:"last"`
	Problem   storedText                `json:"problem"`
}

// storedText keeps a message translatable across a restart.
type storedText struct {
	Encoded string `json:"encoded"`
	English string `json:"english"`
}

func storeText(text i18n.Text) storedText { return storedText{text.Encode(), text.String()} }

func (t storedText) text() i18n.Text { return i18n.Decode(t.Encoded, t.English) }

// DefaultSchedule returns the settings that are offered for a new schedule.
func DefaultSchedule() operations.BackupSchedule {
	return operations.BackupSchedule{
		At: "02:00", EveryHours: 24, Keep: operations.BackupRetention{Last: 3, Daily: 7, Weekly: 4, Monthly: 12},
	}
}

func (s state) isEnabled() bool { return s.Schedule.Target.Location != "" }

// due returns when the next run should start, or false if there is no schedule.
func (s state) due(now time.Time) (time.Time, bool) {
	schedule, err := parseSchedule(s.Schedule.At, s.Schedule.EveryHours)
	if err != nil {
		return time.Time{}, false
	}
	return s.Progress.due(schedule, now), true
}

// target returns the schedule's target, and fails if there is no schedule.
func (s state) target() (Target, error) {
	if !s.isEnabled() {
		return nil, fault.New(fault.NotFound, op, NotScheduled)
	}
	return NewTarget(s.Schedule.Target, s.SecretKey)
}

// NotScheduled says that a device has no schedule.
var NotScheduled = i18n.T(
	"backup.notScheduled", "No backups are scheduled on this device. Set them up under Administration → Backups or with holdfast backups schedule.",
)

var unreadableSchedule = i18n.T(
	"backup.scheduleUnreadable", "The backup schedule cannot be read, so no backups are being made. Set it up again.",
)

const sealingPurpose = "holdfast backup schedule"

func stateFile(data *datafolder.Folder) string { return data.Path("device", "backup-schedule") }

// loadState reads the saved state. A file that cannot be read becomes a visible problem, and does not prevent the start.
func loadState(data *datafolder.Folder) state {
	loaded, err := diskfile.Load(stateFile(data), 0o600, func(path string) (saved state, err error) {
		sealed, err := os.ReadFile(path)
		if err != nil {
			return saved, err
		}
		plain, err := data.Device.OpenSealed(sealed, sealingPurpose)
		if err == nil {
			err = json.Unmarshal(plain, &saved)
		}
		return saved, fault.Wrap(err, fault.Corrupt, op, unreadableSchedule)
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return state{Problem: storeText(unreadableSchedule)}
	}
	return loaded
}

// save writes the state and its spare copy.
func (s state) save(data *datafolder.Folder) error {
	plain, err := json.Marshal(s)
	if err != nil {
		return err
	}
	sealed, err := enrol.SealTo(data.Device.BoxKey(), plain, sealingPurpose)
	if err != nil {
		return err
	}
	return diskfile.ReplaceWithBackup(stateFile(data), sealed, 0o600)
}
