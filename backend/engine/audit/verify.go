package audit

import (
	"bufio"
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Report summarises a verified history.
type Report struct {
	Head     Head          `json:"head"`
	Devices  int           `json:"devices"`
	Spaces   []SpaceReport `json:"spaces"`
	SealedBy string        `json:"sealedBy,omitempty"` // for a pack: the device that made it
}

// SpaceReport says how far a space was verified.
type SpaceReport struct {
	Space    record.Space `json:"space"`
	Commits  uint64       `json:"commits"`
	Last     uint64       `json:"last"`     // the number of the last commit; in an excerpt it may exceed Commits
	Chain    string       `json:"chain"`    // to compare with a device's chain hash at the same commit number
	Redacted int          `json:"redacted"` // edits whose content was erased; their hashes and signatures are still valid
	// Unsigned counts the edits of batches that are only partly committed. A batch is signed on its last edit.
	Unsigned int `json:"unsigned"`
}

// lineBytesMax bounds a line: an edit and its outcome in base64, with room for what an outcome adds.
const lineBytesMax = 4 * limit.FrameBytesMax

const opVerify = "audit.Verify"

// Verify reads a history and checks every hash and signature in it. It fails with Altered, naming the first entry that differs from
// what was committed; with fault.Invalid if the file is not a history; and with fault.NewerFormat if a newer Holdfast wrote it. Memory
// use does not grow with the history.
func Verify(r io.Reader) (*Report, error) { return newVerifier().read(r) }

func newVerifier() *verifier {
	return &verifier{
		report: &Report{Spaces: []SpaceReport{}}, keys: map[record.DeviceID]ed25519.PublicKey{}, authors: map[record.DeviceID]bool{},
	}
}

// read verifies a history line by line, up to the first error, and returns the report of what it has verified. A file without a head,
// or one that ends inside a space, is an error.
func (v *verifier) read(r io.Reader) (*Report, error) {
	lines := bufio.NewScanner(r)
	lines.Buffer(make([]byte, 0, 64<<10), lineBytesMax)
	for v.number = 1; lines.Scan(); v.number++ {
		if err := v.verifyLine(lines.Bytes()); err != nil {
			return v.report, err
		}
	}
	if err := lines.Err(); err != nil {
		if errors.Is(err, bufio.ErrTooLong) {
			return v.report, v.errAltered(i18n.T("auditLog.lineTooLong", "The line is longer than any valid entry."))
		}
		return v.report, fault.Wrap(
			err, fault.Unavailable, opVerify,
			i18n.T("auditLog.readFailed", "The file could not be read completely. Copy it again and repeat the check."),
		)
	}
	switch {
	case v.report.Head.Format == 0:
		return v.report, notAHistory(nil)
	case v.space != nil:
		return v.report, fault.New(
			Altered,
			opVerify,
			i18n.T(
				"auditLog.truncated",
				"The file ends after entry {{.number}} of “{{.space}}”: its end is missing. Everything up to that point is as it was committed.",
				"number", v.space.commits, "space", v.space.name,
			),
		)
	}
	return v.report, nil
}

// notAHistory returns the fault.Invalid error for a file that does not start with a Head. err is the cause, and may be nil.
func notAHistory(err error) error {
	return fault.Wrap(
		errors.Join(errors.New("missing header"), err),
		fault.Invalid,
		opVerify,
		i18n.T("auditLog.notAHistory", "This is not a history exported by Holdfast. Create one with “holdfast audit export”."),
	)
}

// verifier holds the state of a verification between lines.
type verifier struct {
	report  *Report
	number  int // the current line number
	authors map[record.DeviceID]bool
	keys    map[record.DeviceID]ed25519.PublicKey
	space   *spaceState // the space being verified
}

// spaceState is the state of the space being verified.
type spaceState struct {
	name       record.Space
	commits    uint64
	chain      record.Hash
	redacted   int
	skipped    uint64 // the commits so far that an excerpt leaves out or withholds
	editChains map[record.Incarnation]*editChain
	// removed holds the erased commits, with the chain hashes around them, until the commit that erased them confirms those.
	removed map[uint64]record.RedactedCommit
}

// editChain is the state of one incarnation's chain of edits.
type editChain struct {
	last     record.Hash
	sequence uint64
	unsigned []record.Sealed // headers only, since the last signature
}

// verifyLine strictly decodes one line and verifies it as the head, a device, a commit or the end of a space.
func (v *verifier) verifyLine(raw []byte) error {
	var l line
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(&l)
	if _, rest := decoder.Token(); err == nil && rest != io.EOF {
		err = errors.New("more than one value on a line")
	}
	if v.number == 1 {
		return v.verifyHead(l.Head, err)
	}
	switch {
	case err != nil:
		return v.errAltered(i18n.T("auditLog.lineUnreadable", "The line cannot be read."))
	case l.Device.ID != "":
		return v.addDevice(&l.Device)
	case l.Commit.Space != "":
		return v.verifyCommit(&l.Commit)
	case l.End.Space != "":
		return v.verifyEnd(&l.End)
	}
	return v.errAltered(i18n.T("auditLog.lineUnknown", "The line is of an unknown type."))
}

// verifyHead checks that the first line is a head in a supported format, and stores it in the report. err is the error from decoding
// that line.
func (v *verifier) verifyHead(h Head, err error) error {
	switch {
	case err != nil || h.Format == 0:
		return notAHistory(err)
	case h.Format > ExcerptFormat:
		return fault.New(
			fault.NewerFormat, opVerify,
			i18n.T(
				"auditLog.newer", "This history was exported by a newer version of Holdfast. Verify it with that version or a later one.",
			),
		)
	}
	v.report.Head = h
	return nil
}

// addDevice checks that a device's id is derived from its public key, and keeps the key for verifying its edits.
func (v *verifier) addDevice(d *Device) error {
	id, err := record.ParseDevice(d.ID)
	if err != nil || len(d.Key) != ed25519.PublicKeySize || record.DeviceOf(d.Key) != id {
		return v.errAltered(i18n.T("auditLog.wrongKey", "The key does not belong to the device."))
	}
	v.keys[id] = d.Key
	v.report.Devices = len(v.keys)
	return nil
}

// verifyCommit checks that a commit is the next of its space, matches its signed edit and continues the hash chain. It then advances the
// verifier's chains past the commit and notes its author. The first commit opens the space.
func (v *verifier) verifyCommit(c *Commit) error {
	if v.space == nil {
		v.space = &spaceState{name: c.Space, editChains: map[record.Incarnation]*editChain{}, removed: map[uint64]record.RedactedCommit{}}
	}
	s := v.space
	isExcerpt := v.report.Head.IsExcerpt()
	if before, isHash := parseHash(c.Before); isExcerpt && isHash && c.Number > s.commits+1 {
		s.skipped += c.Number - 1 - s.commits
		s.commits, s.chain = c.Number-1, before
	}
	if isExcerpt && c.Before != s.chain.String() || !isExcerpt && (c.Before != "" || c.Withheld) || c.Space != s.name ||
		c.Number != s.commits+1 {
		return v.errAlteredAt(
			c,
			i18n.T(
				"auditLog.outOfOrder", "The entry does not follow entry {{.number}} of “{{.space}}”: entries are missing or out of order.",
				"number", s.commits, "space", s.name,
			),
		)
	}
	sealed := record.Sealed{Header: c.Header, Payload: c.Payload, Signature: c.Signature}
	edit, err := record.Open(sealed)
	if err != nil {
		return v.errAlteredAt(c, i18n.T("auditLog.contentAltered", "The content of the edit is not what its author signed."))
	}
	if isExcerpt {
		s.editChainOf(edit.ID.Incarnation).skipTo(edit)
	}
	if c.Withheld {
		return v.verifyWithheld(c, edit)
	}
	var outcome record.Outcome
	if err := record.Decode(c.Outcome, &outcome); err != nil {
		return v.errAlteredAt(c, i18n.T("auditLog.outcomeUnreadable", "The decision cannot be read."))
	}
	if outcome.Commit != c.Number || outcome.Edit != edit.ID || outcome.Hash != sealed.Hash() || edit.Space != c.Space {
		return v.errAlteredAt(c, i18n.T("auditLog.outcomeMismatch", "The decision belongs to another edit."))
	}
	if why := s.editChainOf(edit.ID.Incarnation).extend(edit, v.keys[edit.ID.Device]); !why.IsZero() {
		return v.errAlteredAt(c, why)
	}
	if edit.Redacted() != c.Removed {
		return v.errAlteredAt(
			c,
			i18n.T(
				"auditLog.erasureMismatch",
				"The content is missing without being marked as erased, or is present although it is marked as erased.",
			),
		)
	}
	v.authors[edit.ID.Device] = true
	return v.verifyChain(c, &outcome)
}

// verifyWithheld checks the header of a commit whose content an excerpt withholds. Its chain hash cannot be recomputed, and is accepted.
func (v *verifier) verifyWithheld(c *Commit, edit *record.Edit) error {
	s := v.space
	after, isHash := parseHash(c.Chain)
	if !isHash || edit.Space != c.Space || len(c.Payload) > 0 || len(c.Outcome) > 0 {
		return v.errAlteredAt(c, i18n.T("auditLog.lineUnreadable", "The line cannot be read."))
	}
	if why := s.editChainOf(edit.ID.Incarnation).extend(edit, v.keys[edit.ID.Device]); !why.IsZero() {
		return v.errAlteredAt(c, why)
	}
	s.skipped++
	s.commits, s.chain = c.Number, after
	return nil
}

// parseHash reads a hash in hex, and reports whether the text is one.
func parseHash(text string) (record.Hash, bool) {
	raw, err := hex.DecodeString(text)
	if err != nil || len(raw) != len(record.Hash{}) {
		return record.Hash{}, false
	}
	return record.Hash(raw), true
}

// verifyChain extends the space's hash chain by a commit and checks the result against the commit's chain hash. The hash of an erased
// commit cannot be recomputed, so it is accepted until the redaction that erased it confirms it.
func (v *verifier) verifyChain(c *Commit, o *record.Outcome) error {
	s := v.space
	before := s.chain
	s.commits, s.chain = c.Number, record.ChainHash(before, c.Outcome)
	if c.Removed {
		after, isHash := parseHash(c.Chain)
		if !isHash {
			return v.errAlteredAt(c, i18n.T("auditLog.chainMissing", "The erased entry has no valid chain hash."))
		}
		s.redacted++
		s.chain = after
		s.removed[c.Number] = record.RedactedCommit{Number: c.Number, Before: before, After: s.chain}
	}
	if c.Chain != s.chain.String() {
		return v.errAlteredAt(c, i18n.T("auditLog.outcomeAltered", "The decision is not the one that was committed."))
	}
	if o.Redacts == nil {
		return nil
	}
	for _, pinned := range o.Redacts.Commits {
		if found, waits := s.removed[pinned.Number]; waits && found == pinned {
			delete(s.removed, pinned.Number)
		}
	}
	return nil
}

// editChainOf returns the chain of an incarnation's edits in this space, and starts an empty one on first use.
func (s *spaceState) editChainOf(i record.Incarnation) *editChain {
	if s.editChains[i] == nil {
		s.editChains[i] = &editChain{}
	}
	return s.editChains[i]
}

// skipTo lets the chain continue at a later edit, as it may in an excerpt, unless earlier edits still wait for their signature.
func (c *editChain) skipTo(edit *record.Edit) {
	if len(c.unsigned) == 0 && edit.ID.Sequence > c.sequence+1 {
		c.sequence, c.last = edit.ID.Sequence-1, edit.Previous
	}
}

// extend adds the device's next edit and checks the signature that covers it. It returns what is wrong, or the empty text.
func (c *editChain) extend(edit *record.Edit, key ed25519.PublicKey) i18n.Text {
	switch {
	case key == nil:
		return i18n.T("auditLog.unknownDevice", "The entry names a device that is not listed in the history.")
	case edit.ID.Sequence != c.sequence+1:
		return i18n.T("auditLog.editSequence", "The entry is not its device's next edit: an edit is missing, duplicated or out of order.")
	case edit.Previous != c.last:
		return i18n.T("auditLog.editChain", "The entry does not follow its device's previous edit.")
	}
	c.sequence, c.last = edit.ID.Sequence, edit.Sealed.Hash()
	c.unsigned = append(c.unsigned, record.Sealed{Header: edit.Sealed.Header, Signature: edit.Sealed.Signature})
	if len(edit.Sealed.Signature) == 0 {
		return i18n.Text{}
	}
	if err := record.VerifyBatch(key, c.unsigned); err != nil {
		return i18n.T("auditLog.badSignature", "The entry is not signed by the device that it names.")
	}
	c.unsigned = nil
	return i18n.Text{}
}

// verifyEnd checks that the verified commits match what the replica reported for the space, and that a later commit has confirmed each
// erasure. It then adds the space to the report.
func (v *verifier) verifyEnd(e *End) error {
	s := v.space
	switch {
	case s == nil:
		return v.errAltered(i18n.T("auditLog.emptySection", "The line ends a section that has no entries."))
	case e.Space != s.name || e.Last != s.commits:
		return v.errAltered(i18n.T(
			"auditLog.entryCount", "The line says that “{{.space}}” has {{.claimed}} entries, but there are {{.found}}.", "space", e.Space,
			"claimed", e.Last, "found", s.commits,
		))
	case len(s.removed) > 0:
		first := slices.Min(slices.Collect(maps.Keys(s.removed)))
		return v.errAltered(i18n.T(
			"auditLog.unconfirmedErasure", "The line ends “{{.space}}”, but no decision in it erased the content of entry {{.number}}.",
			"space", e.Space, "number", first,
		))
	case e.Chain != s.chain.String():
		return v.errAltered(i18n.T("auditLog.wrongEnd", "The line does not name the last entry of “{{.space}}”.", "space", e.Space))
	}
	report := SpaceReport{Space: s.name, Commits: s.commits - s.skipped, Last: s.commits, Chain: e.Chain, Redacted: s.redacted}
	for _, r := range s.editChains {
		report.Unsigned += len(r.unsigned)
	}
	v.report.Spaces = append(v.report.Spaces, report)
	v.space = nil
	return nil
}

// errAltered returns the Altered fault for the current line. why says what is wrong with it.
func (v *verifier) errAltered(why i18n.Text) error {
	return fault.New(
		Altered, opVerify,
		i18n.T("auditLog.altered", "The history was altered at line {{.line}}. {{.finding}}", "line", v.number, "finding", why),
	)
}

// errAlteredAt is errAltered for a line that holds a commit, and also names the commit's number and space.
func (v *verifier) errAlteredAt(c *Commit, why i18n.Text) error {
	return fault.New(
		Altered, opVerify,
		i18n.T(
			"auditLog.alteredAt", "The history was altered at entry {{.number}} of “{{.space}}” (line {{.line}}). {{.finding}}", "number",
			c.Number, "space", c.Space, "line", v.number, "finding", why,
		),
	)
}
