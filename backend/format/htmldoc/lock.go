package htmldoc

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"strings"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/i18n"
)

//go:embed unlock.js
var script string

// unlockScript has LF line endings even if git checked it out with CRLF, so that its hash matches the one a browser computes.
var unlockScript = strings.ReplaceAll(script, "\r", "")

// rounds is the PBKDF2 iteration count, which slows down guessing. Browsers offer no stronger key derivation.
const rounds = 600_000

// Lock encrypts pages so that only a passphrase opens them. It holds no secret in the clear, so the program can store it and encrypt
// later pages unattended.
type Lock struct {
	Public  []byte `json:"public"`  // on P-256
	Private []byte `json:"private"` // PKCS #8, encrypted with the passphrase
	Salt    []byte `json:"salt"`
	Rounds  int    `json:"rounds"`
}

// NewLock creates a key pair for encrypting HTML pages, with the private key encrypted under the passphrase that readers must enter.
// Spaces around the passphrase and the Unicode composition of its accents are ignored.
func NewLock(passphrase string) (*Lock, error) {
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	lock := &Lock{Public: key.PublicKey().Bytes(), Salt: []byte(rand.Text()), Rounds: rounds}
	stretched, err := pbkdf2.Key(sha256.New, norm.NFC.String(strings.TrimSpace(passphrase)), lock.Salt, rounds, sha256.Size)
	if err != nil {
		return nil, err
	}
	sealer, err := newAEAD(stretched)
	if err != nil {
		return nil, err
	}
	lock.Private = sealer.Seal(nil, nil, private, nil)
	return lock, nil
}

// newAEAD returns an AES-GCM cipher that generates a random nonce for each message.
func newAEAD(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// newPageCipher returns a cipher for one page, and the ephemeral public key from which the lock's private key derives the same cipher.
func (l *Lock) newPageCipher() (sealer cipher.AEAD, sender []byte, err error) {
	public, err := ecdh.P256().NewPublicKey(l.Public)
	if err != nil {
		return nil, nil, err
	}
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	shared, err := key.ECDH(public)
	if err != nil {
		return nil, nil, err
	}
	secret := sha256.Sum256(shared)
	sealer, err = newAEAD(secret[:])
	return sealer, key.PublicKey().Bytes(), err
}

// WriteLocked writes an encrypted file that asks for the passphrase, then shows the page and offers it as a PDF. Only the title is
// readable without the passphrase.
func (p *Page) WriteLocked(to io.Writer, lock *Lock, pdf []byte) error {
	sealer, sender, err := lock.newPageCipher()
	if err != nil {
		return err
	}
	translate := func(text i18n.Text) string { return html.EscapeString(p.options.Locale.Text(text)) }
	save, open := translate(i18n.T("htmldoc.saveAsPDF", "Save as PDF")), translate(i18n.T("htmldoc.open", "Open"))
	label := translate(i18n.T("htmldoc.passphrase", "Passphrase"))
	wrong := translate(i18n.T("htmldoc.wrongPassphrase", "The passphrase is incorrect, or the file is damaged."))
	text, hash, title := base64.StdEncoding.EncodeToString, sha256.Sum256([]byte(unlockScript)), html.EscapeString(p.options.Title)
	sealed := fmt.Sprintf(`data-rounds="%d" data-salt="%s" data-key="%s" data-sender="%s" data-page="%s" data-pdf="%s"`,
		lock.Rounds, text(lock.Salt), text(lock.Private), text(sender),
		text(sealer.Seal(nil, nil, []byte(p.body.String()), nil)), text(sealer.Seal(nil, nil, pdf, nil)),
	)
	return writeDocument(to, &p.options, "'sha256-"+text(hash[:])+"'", `<p><a download="`+title+`.pdf" hidden>`+save+`</a></p>
<form `+sealed+`><h1>`+title+`</h1>
<label>`+label+` <input id="passphrase" type="password" autofocus></label> <button>`+open+`</button>
<p role="alert" hidden>`+wrong+`</p></form>
<script>`+unlockScript+`</script>`)
}
