package pinlock

import (
	"bytes"
	"crypto/rand"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

var (
	ana, ben, device = record.ID{1}, record.ID{2}, record.ID{3}
	counter          = Computer{Owner: ana, People: []record.ID{ana, ben}, Policy: config.DefaultSignInPolicy()}
)

const anasPIN = "ana 4711"

// fixture is a computer on which Ana has chosen her PIN.
type fixture struct {
	*Lock
	now time.Time
}

func newFixture(t *testing.T) *fixture {
	t.Parallel()
	f := &fixture{now: time.Date(2026, 10, 23, 12, 0, 0, 0, time.UTC)}
	f.Lock = Open(Config{
		File: filepath.Join(t.TempDir(), "pins.json"), Wall: func() time.Time { return f.now }, Random: rand.Reader,
		Log: slog.New(slog.DiscardHandler), OnChange: func() {},
	})
	expect(t, f.ChoosePIN(counter, ana, anasPIN, Proof{}), "")
	return f
}

// expect requires an error with a code, or no error for "".
func expect(t *testing.T, err error, code fault.Code) {
	t.Helper()
	if (code == "") != (err == nil) || err != nil && !fault.Is(err, code) {
		t.Fatalf("got %v, want %q", err, code)
	}
}

// codeProof returns the proof of a new code for a person.
func (f *fixture) codeProof(t *testing.T, person record.ID) Proof {
	text, code, err := f.NewCode(device, person)
	expect(t, err, "")
	return Proof{CodeDigest: CodeDigest(device, person, strings.ToLower(text)+" "), Codes: []identity.SignInCode{code}}
}

func TestDelayGrowsAndSurvivesARestart(t *testing.T) {
	f := newFixture(t)
	for _, want := range []time.Duration{0, 0, 5 * time.Second, 10 * time.Second, 20 * time.Second} {
		f.now = f.now.Add(f.AccountOf(counter, ana).Wait)
		expect(t, f.SignIn(counter, ana, "wrong"), PINWrong)
		f.Lock = Open(f.config)
		if got := f.AccountOf(counter, ana).Wait; got != want {
			t.Fatalf("the delay is %v, want %v", got, want)
		}
	}
	expect(t, f.SignIn(counter, ana, anasPIN), Delayed)
	f.now = f.now.AddDate(-1, 0, 0)
	expect(t, f.SignIn(counter, ana, anasPIN), Delayed)
	f.now = f.now.Add(20 * time.Second)
	expect(t, f.SignIn(counter, ana, anasPIN), "")
	expect(t, f.SignIn(counter, ana, "wrong"), PINWrong)
	expect(t, f.SignIn(counter, ana, anasPIN), "")
	if got := (&storedPIN{Failures: 1000, FailedAt: f.now}).remainingDelay(f.now); got != delayMax {
		t.Errorf("the longest delay is %v", got)
	}
}

func TestCodeWorksOnceAndExpires(t *testing.T) {
	f := newFixture(t)
	expect(t, f.ChoosePIN(counter, ben, "ben 0815", Proof{}), CodeWrong)
	proof := f.codeProof(t, ben)
	expect(t, f.ChoosePIN(counter, ben, "123456", proof), fault.Invalid)
	expect(t, f.ChoosePIN(counter, ben, "b0815", proof), fault.Invalid)
	expect(t, f.ChoosePIN(counter, ben, "ben 0815", proof), "")
	expect(t, f.ChoosePIN(counter, ben, "ben 0816", Proof{CurrentPIN: "ben 0815"}), "")
	f.Lock = Open(f.config)
	expect(t, f.ChoosePIN(counter, ben, "thief 99", proof), CodeWrong)
	expect(t, f.ChoosePIN(counter, ben, "thief 99", Proof{}), PINWrong)
	proof = f.codeProof(t, ben)
	f.now = f.now.Add(codeValidity)
	expect(t, f.ChoosePIN(counter, ben, "thief 99", proof), CodeWrong)
	expect(t, f.SignIn(counter, ben, "ben 0816"), "")
}

func TestSettingTheClockBackLocks(t *testing.T) {
	f := newFixture(t)
	f.now = f.now.Add(-time.Hour)
	if _, signedIn := f.Current(counter); signedIn {
		t.Error("the session lasts")
	}
}

func TestDamagedFileKeepsTheComputerLocked(t *testing.T) {
	f := newFixture(t)
	if raw, err := os.ReadFile(f.config.File); err != nil || bytes.Contains(raw, []byte(anasPIN)) {
		t.Fatalf("the file holds %s, error %v", raw, err)
	}
	expect(t, os.WriteFile(f.config.File, []byte("{"), fileMode), "")
	expect(t, Open(f.config).SignIn(counter, ana, anasPIN), "") // from the spare copy

	for _, path := range []string{f.config.File, f.config.File + diskfile.BackupSuffix} {
		expect(t, os.WriteFile(path, []byte("{"), fileMode), "")
	}
	if f.Lock = Open(f.config); !f.IsEnabled() {
		t.Fatal("the computer opens without a sign-in")
	}
	expect(t, f.ChoosePIN(counter, ana, "thief 99", Proof{}), CodeWrong)
	expect(t, f.ChoosePIN(counter, ana, "ana 4712", f.codeProof(t, ana)), "")
}
