package pinlock

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// pinFile is the content of the file with the PINs.
type pinFile struct {
	People map[record.ID]*storedPIN `json:"people"`
	// Damaged says that PINs were lost with an unreadable file. The computer then stays locked, even for an owner without a PIN.
	Damaged bool `json:"damaged,omitempty"`
}

// storedPIN is one person's PIN, with their wrong attempts since the last correct one.
type storedPIN struct {
	Hash      pinHash   `json:"hash"`
	Failures  int       `json:"failures,omitempty"`
	FailedAt  time.Time `json:"failedAt,omitzero"`
	UsedCodes []string  `json:"usedCodes,omitempty"` // the digests of used sign-in codes
	// Code is the edit that issued the last of them. Its device's history loses the code if the leader refuses that edit.
	Code record.Origin `json:"code,omitzero"`
}

const fileMode = 0o600

// loadPINs reads the file or its spare copy. A missing file means that nobody has a PIN. With an error, the result is marked as damaged.
func loadPINs(path string) (pinFile, error) {
	stored, err := diskfile.Load(path, fileMode, readPINs)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	if err != nil || stored.People == nil {
		stored = pinFile{People: map[record.ID]*storedPIN{}, Damaged: err != nil}
	}
	return stored, err
}

// readPINs parses one file. Invalid content is fault.Corrupt.
func readPINs(path string) (stored pinFile, err error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return pinFile{}, err
	}
	isIntact := json.Unmarshal(raw, &stored) == nil && stored.People != nil
	for _, pin := range stored.People {
		isIntact = isIntact && pin != nil && pin.Hash.hasSafeParameters()
	}
	if !isIntact {
		return pinFile{}, fault.New(fault.Corrupt, "pinlock.Open", i18n.T("pinlock.damaged", "The file with the PINs is damaged."))
	}
	return stored, nil
}

// save replaces the file and its spare copy.
func (f pinFile) save(path string) error {
	raw, err := json.Marshal(f)
	if err != nil {
		return err
	}
	return diskfile.ReplaceWithBackup(path, raw, fileMode)
}

// The delay begins with the third wrong attempt in a row, and doubles with each further one.
const (
	freeAttempts = 2
	firstDelay   = 5 * time.Second
	delayMax     = 15 * time.Minute
)

// remainingDelay returns how long the person must wait before their next attempt. If the clock was set back, it resets p.FailedAt to now,
// so that the delay starts again instead of lasting until the clock has caught up.
func (p *storedPIN) remainingDelay(now time.Time) time.Duration {
	if p.Failures <= freeAttempts {
		return 0
	}
	p.FailedAt = clock.Earlier(p.FailedAt, now)
	delay := firstDelay
	for n := freeAttempts + 1; n < p.Failures && delay < delayMax; n++ {
		delay *= 2
	}
	return max(0, p.FailedAt.Add(min(delay, delayMax)).Sub(now))
}
