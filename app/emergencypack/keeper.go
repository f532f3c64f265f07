// Package emergencypack keeps an emergency pack current in a folder that a person has chosen.
package emergencypack

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/format/htmldoc"
)

// The names of a pack's files.
const (
	PaperName = "emergency-pack.pdf"
	PageName  = "emergency-pack.html"
)

const (
	renewAfter = 7 * 24 * time.Hour
	// passphraseMin is in characters. Whoever finds the stick can guess at leisure.
	passphraseMin = 12
)

// Order says what goes into this device's pack, and where it is kept.
type Order struct {
	Site     string `json:"site,omitempty" doc:"a site's code; all when left out"`
	Role     string `json:"role,omitempty" doc:"an emergency role's id: only the plans in which it has a step"`
	Language string `json:"language,omitempty" enum:"en,de"`
	Zone     string `json:"zone,omitempty"`
	Folder   string `json:"folder,omitempty" doc:"of this computer, in which it is written anew each week"`
}

// Kept is an order with how it stands.
type Kept struct {
	Order
	Lock    *htmldoc.Lock `json:"lock,omitempty"`
	Written time.Time     `json:"written,omitzero"`
	Trouble string        `json:"-"` // why the last try failed
}

// Files are a pack. One with a lock has no Paper: that lies in its page.
type Files struct{ Paper, Page []byte }

// Keeper is safe for concurrent use.
type Keeper struct {
	File string // in which the order is kept
	Make func(context.Context, Kept) (Files, error)
	Now  func() time.Time

	writing sync.Mutex
	trouble atomic.Value // a sentence
}

// Kept gives the order in force. Faults: fault.Corrupt, after which nothing is written until there is a new order: the old one may have had a lock.
func (k *Keeper) Kept() (kept Kept, err error) {
	raw, err := os.ReadFile(k.File)
	if errors.Is(err, fs.ErrNotExist) {
		return kept, nil
	}
	if err == nil {
		err = json.Unmarshal(raw, &kept)
	}
	if err != nil {
		return Kept{}, fault.Wrap(err, fault.Corrupt, "pack.Kept", "What goes into the emergency pack cannot be read any more. Choose it again.")
	}
	kept.Trouble, _ = k.trouble.Load().(string)
	return kept, nil
}

// Place takes a new order and carries it out at once. An encrypted one without a passphrase keeps that of the order before. Faults: fault.Invalid, and those of
// the disk; the order before stands then.
func (k *Keeper) Place(ctx context.Context, order Order, encrypted bool, passphrase string) (err error) {
	const op = "pack.Place"
	k.writing.Lock()
	defer k.writing.Unlock()
	before, _ := k.Kept() // one that cannot be read is replaced
	kept := Kept{Order: order}
	if kept.Folder = strings.Trim(order.Folder, ` "`); kept.Folder != "" && !filepath.IsAbs(kept.Folder) {
		return fault.New(fault.Invalid, op, "Give the whole path of the folder.")
	}
	switch {
	case !encrypted:
	case passphrase == "" && before.Lock != nil:
		kept.Lock = before.Lock
	case utf8.RuneCountInString(strings.TrimSpace(passphrase)) < passphraseMin:
		return fault.New(fault.Invalid, op, "The passphrase of a pack has at least 12 characters. Take four words.")
	default:
		if kept.Lock, err = htmldoc.NewLock(passphrase); err != nil {
			return err
		}
	}
	return k.carryOut(ctx, kept)
}

// Renew writes the pack anew where it is a week old, or where the folder lacks it, as another stick does. What fails stands in Kept until it works.
func (k *Keeper) Renew(ctx context.Context) {
	k.writing.Lock()
	defer k.writing.Unlock()
	kept, err := k.Kept()
	if err != nil || kept.Folder == "" {
		return
	}
	_, lacking := os.Stat(filepath.Join(kept.Folder, PageName))
	if k.Now().Sub(kept.Written).Abs() < renewAfter && (lacking == nil || !isFolder(kept.Folder)) {
		return // a stick may lie in the safe while it is current
	}
	if err := k.carryOut(ctx, kept); err != nil {
		k.trouble.Store(fault.SentenceOf(err))
	}
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func (k *Keeper) carryOut(ctx context.Context, kept Kept) error {
	if kept.Folder != "" {
		if err := k.write(ctx, kept); err != nil {
			return err
		}
		kept.Written = k.Now()
	}
	raw, err := json.Marshal(kept)
	if err != nil {
		return err
	}
	k.trouble.Store("")
	return unwritten(diskfile.Replace(k.File, raw, 0o600))
}

func (k *Keeper) write(ctx context.Context, kept Kept) error {
	if !isFolder(kept.Folder) {
		return fault.New(fault.Invalid, "pack.write", "The folder for the emergency pack is not there. Plug the stick in, or choose another folder.")
	}
	files, err := k.Make(ctx, kept)
	if err != nil {
		return err
	}
	const readable = 0o644 // it is for the day on which its writer is not there
	if err := diskfile.Replace(filepath.Join(kept.Folder, PageName), files.Page, readable); err != nil {
		return unwritten(err)
	}
	paper := filepath.Join(kept.Folder, PaperName)
	if kept.Lock == nil {
		return unwritten(diskfile.Replace(paper, files.Paper, readable))
	}
	if err := os.Remove(paper); !errors.Is(err, fs.ErrNotExist) { // of the time before the lock
		return unwritten(err)
	}
	return nil
}

func unwritten(err error) error {
	return fault.Wrap(err, diskfile.Code(err), "pack.write", "The emergency pack could not be written. Check that its folder has room and can be written.")
}
