package pinlock

import (
	"maps"
	"math"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Proof is what entitles a person to choose a PIN. The zero value is enough only for the owner's first PIN; see Account.NeedsCode.
type Proof struct {
	CurrentPIN  string
	CodeDigest  string                // of the code that they typed
	Codes       []identity.SignInCode // that were issued to them for this computer
	CodeIssued  record.Origin         // the edit that issued the code that they typed
	RecoveryKey bool                  // they typed the cluster's recovery key, which the caller has verified
}

// ChoosePIN sets a person's first or new PIN if proof entitles them to, clears their delay, invalidates their command tokens, and signs
// them in. A code that it accepts is used up.
func (l *Lock) ChoosePIN(c Computer, person record.ID, pin string, proof Proof) error {
	const op = "pinlock.ChoosePIN"
	if err := checkListed(op, c, person); err != nil {
		return err
	}
	if err := validatePIN(op, pin, c.Policy.MinLength); err != nil {
		return err
	}
	l.attempts.Lock()
	defer l.attempts.Unlock()
	if err := l.checkProof(op, c, person, proof); err != nil {
		return err
	}
	hash, err := newPINHash(pin, l.config.Random)
	if err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	next := pinFile{People: maps.Clone(l.stored.People), Damaged: l.stored.Damaged}
	next.People[person] = &storedPIN{Hash: hash, UsedCodes: l.usedCodes(person)}
	if proof.CodeDigest != "" {
		next.People[person].UsedCodes = append(next.People[person].UsedCodes, proof.CodeDigest)
		next.People[person].Code = proof.CodeIssued
	} else if replaced := l.stored.People[person]; replaced != nil {
		next.People[person].Code = replaced.Code
	}
	if err := next.save(l.config.File); err != nil {
		return err
	}
	l.stored = next
	maps.DeleteFunc(l.commands, func(_ string, s *session) bool { return s.person == person })
	l.begin(person)
	return nil
}

// usedCodes returns a copy of the digests of the codes that a person has used. The caller holds mu.
func (l *Lock) usedCodes(person record.ID) []string {
	if pin := l.stored.People[person]; pin != nil {
		return slices.Clone(pin.UsedCodes)
	}
	return nil
}

// checkProof fails unless the proof entitles a person to choose a PIN. The caller holds attempts.
func (l *Lock) checkProof(op string, c Computer, person record.ID, proof Proof) error {
	account := l.AccountOf(c, person)
	switch {
	case proof.RecoveryKey, !account.HasPIN && !account.NeedsCode:
		return nil
	case account.HasPIN && proof.CodeDigest == "":
		return l.verify(op, c, person, proof.CurrentPIN)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	isValid := func(code identity.SignInCode) bool {
		return code.Digest == proof.CodeDigest && l.now().Before(code.Expires)
	}
	if proof.CodeDigest != "" && slices.ContainsFunc(proof.Codes, isValid) && !slices.Contains(l.usedCodes(person), proof.CodeDigest) {
		return nil
	}
	return fault.New(CodeWrong, op, i18n.T(
		"pinlock.codeWrong",
		"The sign-in code is wrong, used or expired, or has not been synced to this computer yet. Check it, or create a new one.",
	))
}

// validatePIN refuses a PIN that is too short, or that is one repeated character or one run such as 123456.
func validatePIN(op, pin string, minLength int) error {
	runes := []rune(pin)
	if len(runes) < max(2, minLength) {
		return fault.New(
			fault.Invalid, op,
			i18n.T("pinlock.tooShort", "The PIN is too short. Use at least {{.minimum}} characters.", "minimum", minLength),
		)
	}
	step := runes[1] - runes[0]
	isRun := step >= -1 && step <= 1
	for i := 2; i < len(runes); i++ {
		isRun = isRun && runes[i]-runes[i-1] == step
	}
	if isRun {
		return fault.New(
			fault.Invalid, op, i18n.T("pinlock.tooSimple", "The PIN is too easy to guess. Avoid repetitions and sequences such as 123456."),
		)
	}
	return nil
}

// verify checks a person's PIN, unless they must still wait, and counts a wrong one. The caller holds attempts.
func (l *Lock) verify(op string, c Computer, person record.ID, pin string) error {
	if err := checkListed(op, c, person); err != nil {
		return err
	}
	l.mu.Lock()
	stored := l.stored.People[person]
	l.mu.Unlock()
	account := l.AccountOf(c, person)
	if !account.HasPIN {
		return fault.New(
			PINWrong, op, i18n.T("pinlock.noPIN", "This person has no PIN on this computer yet. Choose one on the sign-in screen."),
		)
	}
	if wait := account.Wait; wait > 0 {
		return fault.New(Delayed, op, i18n.N(
			"pinlock.delayed", Seconds(wait), "Too many wrong attempts. Try again in {{.count}} second.",
			"Too many wrong attempts. Try again in {{.count}} seconds.",
		))
	}
	matches := stored.Hash.matches(pin)
	l.mu.Lock()
	defer l.mu.Unlock()
	if matches && stored.Failures == 0 {
		return nil
	}
	stored.Failures, stored.FailedAt = stored.Failures+1, l.now()
	if matches {
		stored.Failures, stored.FailedAt = 0, time.Time{}
	}
	if err := l.stored.save(l.config.File); err != nil { // people must be able to sign in on a full disk; the count stays in memory
		l.config.Log.Warn("the count of wrong PINs could not be saved", "error", err)
	}
	if matches {
		return nil
	}
	return fault.New(PINWrong, op, i18n.T("pinlock.wrong", "The PIN is wrong. Try again, or choose a new one with a sign-in code."))
}

// Seconds rounds a waiting time up to whole seconds.
func Seconds(wait time.Duration) int { return int(math.Ceil(wait.Seconds())) }

// Disable deletes all PINs, so that the computer opens without a sign-in again. It needs the owner's PIN, and fails while the computer
// needs PINs.
func (l *Lock) Disable(c Computer, ownersPIN string) error {
	const op = "pinlock.Disable"
	if c.NeedsPINs() {
		return fault.New(fault.Forbidden, op, i18n.T(
			"pinlock.stillNeeded", "The PIN cannot be removed, because this computer is shared or your organisation requires a sign-in.",
		))
	}
	l.attempts.Lock()
	defer l.attempts.Unlock()
	if err := l.verify(op, c, c.Owner, ownersPIN); err != nil {
		return err
	}
	if err := (pinFile{People: map[record.ID]*storedPIN{}}).save(l.config.File); err != nil {
		return err
	}
	l.Reload()
	l.config.OnChange()
	return nil
}
