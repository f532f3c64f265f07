package audit

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"strconv"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// A pack is a dossier followed by two HTML comments: the history, gzipped and in base64, and the seal over everything before it, in
// hex.
const (
	historyBegins = "<!--holdfast-history-1 "
	sealBegins    = "<!--holdfast-seal-1 "
	commentEnds   = " -->\n"
)

// Signer is a device with its key.
type Signer interface {
	PublicKey() ed25519.PublicKey
	Sign(message []byte) []byte
}

// digest detects changes to content, and locates a single changed byte: the change of Weighted is then its offset times the change of
// Sum.
type digest struct {
	Length, Sum, Weighted int64
	Hash                  [sha256.Size]byte
}

// digestOf computes the length and SHA-256 hash of an audit pack's content, and the plain and position-weighted sums of its bytes, from
// which a single altered byte can later be located.
func digestOf(content []byte) digest {
	d := digest{Length: int64(len(content)), Hash: sha256.Sum256(content)}
	for at, b := range content {
		d.Sum += int64(b)
		d.Weighted += int64(at) * int64(b)
	}
	return d
}

// signedMessage returns the bytes to sign. Their prefix keeps them distinct from anything else that a device signs.
func (d digest) signedMessage() []byte {
	return fmt.Appendf(nil, "%s%d %d %d %x", sealBegins, d.Length, d.Sum, d.Weighted, d.Hash)
}

// sealLine returns the last line of a pack: the signed message, the signer's public key and the signature, as an HTML comment.
func (d digest) sealLine(key, signature []byte) []byte {
	return fmt.Appendf(d.signedMessage(), " %x %x%s", key, signature, commentEnds)
}

// Pack returns an audit pack: one HTML file with the dossier, the compressed output of history in a comment, and a last line that signs
// both. The signer must be a device that has edits in that history or, if it is an excerpt, that it lists.
func Pack(dossier *Dossier, history func(io.Writer) error, by Signer) ([]byte, error) {
	var pack bytes.Buffer
	if err := dossier.Write(&pack); err != nil {
		return nil, err
	}
	pack.WriteString(historyBegins)
	encoded := base64.NewEncoder(base64.StdEncoding, &pack)
	zipped, _ := gzip.NewWriterLevel(encoded, gzip.BestSpeed) // the level is valid
	if err := cmp.Or(history(zipped), zipped.Close(), encoded.Close()); err != nil {
		return nil, err
	}
	pack.WriteString(commentEnds)
	d := digestOf(pack.Bytes())
	pack.Write(d.sealLine(by.PublicKey(), by.Sign(d.signedMessage())))
	return pack.Bytes(), nil
}

// IsPack reports whether the first bytes of a file look like HTML, as those of an audit pack do even if one of them was changed. It does
// not tell a pack from other HTML files; VerifyPack does.
func IsPack(beginning []byte) bool {
	return bytes.HasPrefix(beginning, []byte("<!doctype")) || bytes.Contains(beginning, []byte("<html lang"))
}

// VerifyPack checks the seal of a pack, and then its history as Verify does. It fails with Altered, and reports the position of a
// single changed byte, counted from 1.
func VerifyPack(pack []byte) (*Report, error) {
	at := max(bytes.LastIndex(pack, []byte(sealBegins)), 0)
	content, seal := pack[:at], pack[at:]
	var claimed digest
	var hash, key, signature []byte
	_, err := fmt.Fscanf(
		bytes.NewReader(seal), sealBegins+"%d %d %d %x %x %x", &claimed.Length, &claimed.Sum, &claimed.Weighted, &hash, &key, &signature,
	)
	copy(claimed.Hash[:], hash)
	if err != nil || len(key) != ed25519.PublicKeySize || !bytes.Equal(seal, claimed.sealLine(key, signature)) ||
		!ed25519.Verify(key, claimed.signedMessage(), signature) {
		return nil, errPackAltered(
			i18n.T(
				"auditLog.sealInvalid",
				"The seal in its last line is missing or changed. Copy the file as it is: saving it from an editor or a browser changes it.",
			),
		)
	}
	if found := digestOf(content); found != claimed {
		return nil, errPackAltered(claimed.describeDifference(found, content))
	}
	_, encoded, _ := bytes.Cut(bytes.TrimSuffix(content, []byte(commentEnds)), []byte(historyBegins))
	history, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(encoded)))
	if err != nil {
		return nil, errPackAltered(i18n.T("auditLog.packUnreadable", "Its history cannot be read."))
	}
	v := newVerifier()
	report, err := v.read(history)
	signer := record.DeviceOf(key)
	isKnown := v.authors[signer] || report.Head.IsExcerpt() && v.keys[signer] != nil
	if report.SealedBy = signer.String(); err == nil && !isKnown {
		return nil, errPackAltered(i18n.T("auditLog.foreignSeal", "It was sealed by a device that has no edits in its history."))
	}
	return report, err
}

// errPackAltered returns the Altered fault for an audit pack. how describes the difference.
func errPackAltered(how i18n.Text) error {
	return fault.New(Altered, "audit.VerifyPack", i18n.T("auditLog.packAltered", "The pack was altered. {{.finding}}", "finding", how))
}

// describeDifference explains how the content differs from the sealed digest.
func (d digest) describeDifference(found digest, content []byte) i18n.Text {
	if found.Length != d.Length {
		return i18n.T(
			"auditLog.packLength", "There are {{.found}} bytes before its seal instead of {{.expected}}.", "found", found.Length,
			"expected", d.Length,
		)
	}
	by := found.Sum - d.Sum
	if at := (found.Weighted - d.Weighted) / cmp.Or(by, 1); at >= 0 && at < d.Length {
		repaired := bytes.Clone(content)
		if repaired[at] -= byte(by); sha256.Sum256(repaired) == d.Hash {
			line, around := bytes.Count(content[:at], []byte("\n"))+1, content[max(at-20, 0):min(at+20, d.Length)]
			return i18n.T(
				"auditLog.packByte", "Byte {{.position}}, in line {{.line}}, is {{.found}} and was {{.expected}}, within {{.context}}.",
				"position", at+1, "line", line, "found", strconv.QuoteRune(rune(content[at])), "expected",
				strconv.QuoteRune(rune(repaired[at])), "context", strconv.Quote(string(around)),
			)
		}
	}
	return i18n.T("auditLog.packBytes", "Several bytes were changed.")
}
