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
)

//go:embed unlock.js
var script string

// unlocking has the line ends that a browser takes its hash of, also where git has written others.
var unlocking = strings.ReplaceAll(script, "\r", "")

// rounds make each guess at a passphrase slow. Browsers have PBKDF2, and nothing better.
const rounds = 600_000

// Lock shuts pages that only a passphrase opens. It holds no secret, so a program can keep it and shut next week's page by itself.
type Lock struct {
	Public  []byte `json:"public"`  // on P-256
	Private []byte `json:"private"` // PKCS #8, encrypted with the passphrase
	Salt    []byte `json:"salt"`
	Rounds  int    `json:"rounds"`
}

// NewLock makes one for a passphrase, in which spaces at the ends and the way that accents are typed do not count.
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
	sealer, err := sealerWith(stretched)
	if err != nil {
		return nil, err
	}
	lock.Private = sealer.Seal(nil, nil, private, nil)
	return lock, nil
}

func sealerWith(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// once gives a cipher for one page, and the public key from which the lock's private one makes the same.
func (l *Lock) once() (sealer cipher.AEAD, sender []byte, err error) {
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
	sealer, err = sealerWith(secret[:])
	return sealer, key.PublicKey().Bytes(), err
}

// WriteLocked writes a file that asks for the passphrase, then shows the page and offers the same as a PDF. Only its title can be read without.
func (p *Page) WriteLocked(to io.Writer, lock *Lock, pdf []byte) error {
	sealer, sender, err := lock.once()
	if err != nil {
		return err
	}
	save, open, wrong := "Save as PDF", "Open", "This is not the passphrase, or the file is damaged."
	if p.letter.German {
		save, open, wrong = "Als PDF speichern", "Öffnen", "Das ist nicht die Passphrase, oder die Datei ist beschädigt."
	}
	text, hash, title := base64.StdEncoding.EncodeToString, sha256.Sum256([]byte(unlocking)), html.EscapeString(p.letter.Title)
	sealed := fmt.Sprintf(`data-rounds="%d" data-salt="%s" data-key="%s" data-sender="%s" data-page="%s" data-pdf="%s"`,
		lock.Rounds, text(lock.Salt), text(lock.Private), text(sender),
		text(sealer.Seal(nil, nil, []byte(p.body.String()), nil)), text(sealer.Seal(nil, nil, pdf, nil)),
	)
	return frame(to, &p.letter, "'sha256-"+text(hash[:])+"'", `<p><a download="`+title+`.pdf" hidden>`+save+`</a></p>
<form `+sealed+`><h1>`+title+`</h1>
<label>Passphrase <input id="passphrase" type="password" autofocus></label> <button>`+open+`</button>
<p role="alert" hidden>`+wrong+`</p></form>
<script>`+unlocking+`</script>`)
}
