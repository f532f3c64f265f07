package config

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// Branches that every repository has a use for.
const (
	Main  = "main"  // what is published: a projection of the replicated branch table
	Draft = "draft" // what people at this desktop are preparing
)

// Hash names a commit: 40 hexadecimal digits. The empty Hash names none.
type Hash string

// ParseHash reads a commit's name.
func ParseHash(text string) (Hash, error) {
	if !plumbing.IsHash(text) || len(text) != 40 {
		return "", fault.Newf(fault.Invalid, "config.ParseHash", "%q is not the name of a version.", text)
	}
	return Hash(text), nil
}

func (h Hash) object() plumbing.Hash { return plumbing.NewHash(string(h)) }

// Repository is a bare git repository in a folder of its own. Native git can read it. It is safe for concurrent use; only one
// Repository may write to a folder.
type Repository struct {
	dir string
	log *slog.Logger
	mu  sync.Mutex // go-git's object access is not safe for concurrent use
}

// KeptEnding stands in place of ".git" in the name of the folder that has the copies of the branches.
const KeptEnding = ".kept"

var errDamagedHead = errors.New("not the name of a commit")

// branchName is deliberately narrower than what git allows: names become files, also on Windows.
var branchName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,40}$`)

// Open opens the repository in dir, making an empty one where there is none.
func Open(ctx context.Context, dir string, log *slog.Logger) (*Repository, error) {
	const op = "config.Open"
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if err := makeFolders(dir, "objects", filepath.Join("refs", "heads")); err != nil {
		return nil, fault.Wrap(err, diskfile.Code(err), op, "The folder "+dir+" for the configuration could not be made. Check the disk and the rights on it.")
	}
	for _, file := range []struct{ name, sign, content string }{
		{"HEAD", "ref: refs/", "ref: refs/heads/" + Main + "\n"},
		{"config", "bare = true", "[core]\n\trepositoryformatversion = 0\n\tfilemode = false\n\tbare = true\n"},
	} {
		if err := provide(filepath.Join(dir, file.name), file.sign, file.content); err != nil {
			return nil, err
		}
	}
	return &Repository{dir: dir, log: log}, nil
}

// makeFolders makes the parts of a folder that are not there. What lies in the way is set aside: a repaired disk may have a file where a folder was.
func makeFolders(dir string, parts ...string) error {
	for _, part := range parts {
		err := os.MkdirAll(filepath.Join(dir, part), 0o755)
		if errors.Is(err, syscall.ENOTDIR) {
			if err := setAside(dir); err != nil {
				return err
			}
			return makeFolders(dir, parts...)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// provide writes one of the files without which native git takes the folder for no repository, unless it is there and has what no such file lacks.
func provide(path, sign, content string) error {
	now, err := os.ReadFile(path)
	if err == nil && strings.Contains(string(now), sign) {
		return nil
	}
	return diskfile.Replace(path, []byte(content), 0o644)
}

// Empty reports whether nothing was ever written to the repository. Where copies of its branches are left, it was lost.
func (r *Repository) Empty() (bool, error) {
	objects, err := os.ReadDir(filepath.Join(r.dir, "objects"))
	if err != nil {
		return false, fault.Wrap(err, fault.Unavailable, "config.Empty", "The folder of the configuration's objects could not be read. Check the rights on it.")
	}
	_, missing := os.Stat(r.keptFile(Main))
	return len(objects) == 0 && missing != nil, nil
}

// Init commits the tree as the first version and points Main at it, unless Main exists already; it gives Main's commit. The same tree and
// entry give the same commit everywhere.
func (r *Repository) Init(ctx context.Context, tree Tree, entry Entry) (Hash, error) {
	head, err := r.Head(Main)
	if err == nil || !fault.Is(err, fault.NotFound) {
		return head, err
	}
	changes := make([]FileEdit, 0, len(tree))
	for _, path := range sortedKeys(tree) {
		changes = append(changes, FileEdit{Path: path, Content: tree[path]})
	}
	first, err := r.Commit(ctx, nil, changes, entry)
	if err != nil {
		return "", err
	}
	return first, r.SetHead(Main, first)
}

// storage opens go-git's view of the folder. Each operation takes a new one, so that nothing stale is cached.
func (r *Repository) storage() *filesystem.Storage {
	return filesystem.NewStorage(osfs.New(r.dir, osfs.WithBoundOS()), cache.NewObjectLRU(4*cache.MiByte))
}

// Head gives the commit of a branch, or a NotFound fault. A damaged reference is a Corrupt fault; SetHead repairs it.
func (r *Repository) Head(branch string) (Hash, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.head(branch)
}

func (r *Repository) head(branch string) (Hash, error) {
	const op = "config.Head"
	if !branchName.MatchString(branch) {
		return "", badBranch(op, branch)
	}
	content, err := os.ReadFile(filepath.Join(r.dir, "refs", "heads", branch))
	if errors.Is(err, fs.ErrNotExist) {
		return r.packedHead(branch)
	}
	hash, parseErr := ParseHash(strings.TrimSpace(string(content)))
	if err := errors.Join(err, parseErr); err != nil || hash.object().IsZero() {
		return "", fault.Wrap(errors.Join(err, errDamagedHead), fault.Corrupt, op,
			"The file that names the version of the branch "+branch+" is damaged. Holdfast writes it anew from the published version.")
	}
	return hash, nil
}

// packedHead looks for a branch that native git has put into its list of packed references.
func (r *Repository) packedHead(branch string) (Hash, error) {
	const op = "config.Head"
	ref, err := r.storage().Reference(plumbing.NewBranchReferenceName(branch))
	if errors.Is(err, plumbing.ErrReferenceNotFound) {
		return "", fault.Newf(fault.NotFound, op, "There is no branch %q.", branch)
	}
	if err != nil {
		return "", damaged(err, op)
	}
	return Hash(ref.Hash().String()), nil
}

// SetHead points a branch at a commit, whatever it pointed at before: atomically and durably. The commit must be here.
func (r *Repository) SetHead(branch string, commit Hash) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.setHead(branch, commit)
}

// MoveHead is SetHead for a branch that must still be at from, or not exist when from is empty; else it gives a Conflict fault.
func (r *Repository) MoveHead(branch string, from, to Hash) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	now, err := r.head(branch)
	if err != nil && !fault.Is(err, fault.NotFound) {
		return err
	}
	if now != from {
		return fault.Newf(fault.Conflict, "config.MoveHead", "The branch %s has changed meanwhile. Look at the new version, then try again.", branch)
	}
	return r.setHead(branch, to)
}

func (r *Repository) setHead(branch string, commit Hash) error {
	const op = "config.SetHead"
	if !branchName.MatchString(branch) {
		return badBranch(op, branch)
	}
	if _, err := readCommit(r.storage(), commit); err != nil {
		return err
	}
	folder := filepath.Join(r.dir, "refs", "heads")
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return fault.Wrap(err, diskfile.Code(err), op, "The folder of the configuration's branches could not be made.")
	}
	return diskfile.Replace(filepath.Join(folder, branch), []byte(string(commit)+"\n"), 0o644)
}

// Keep writes what a branch has beyond the commits in have, which are kept elsewhere, into one file beside the repository, unless it is there: should an object
// be damaged or the whole folder be gone, Kept has it.
func (r *Repository) Keep(ctx context.Context, branch string, have []Hash) error {
	head, err := r.Head(branch)
	if err != nil {
		return err
	}
	before, err := os.ReadFile(r.keptFile(branch))
	if name, pack, _ := bytes.Cut(before, []byte("\n")); err == nil && Hash(name) == head && endsInItsHash(pack) {
		return nil
	}
	pack, err := r.Pack(ctx, have, []Hash{head})
	if err != nil {
		return err
	}
	if err := makeFolders(r.keptFolder(), ""); err != nil {
		return fault.Wrap(err, diskfile.Code(err), "config.Keep", "The folder for copies of the configuration could not be made.")
	}
	if err := diskfile.Replace(r.keptFile(branch), append([]byte(string(head)+"\n"), pack...), 0o644); err != nil {
		return err
	}
	_ = os.Remove(r.keptWithin(branch)) // if it stays, nobody reads it any more
	return nil
}

// Kept brings back what Keep wrote and gives the commit that the branch stood at; NotFound when there is none.
func (r *Repository) Kept(ctx context.Context, branch string) (Hash, error) {
	const op = "config.Kept"
	content, err := os.ReadFile(r.keptFile(branch))
	if errors.Is(err, fs.ErrNotExist) {
		content, err = os.ReadFile(r.keptWithin(branch))
	}
	if err != nil {
		return "", fault.Wrap(err, diskfile.Code(err), op, "There is no copy of the branch "+branch+".")
	}
	name, pack, _ := bytes.Cut(content, []byte("\n"))
	head, err := ParseHash(string(name))
	if err != nil {
		return "", fault.Wrap(err, fault.Corrupt, op, "The copy of the branch "+branch+" is damaged too.")
	}
	return head, r.Unpack(ctx, pack)
}

func (r *Repository) keptFolder() string { return strings.TrimSuffix(r.dir, ".git") + KeptEnding }

func (r *Repository) keptFile(branch string) string { return filepath.Join(r.keptFolder(), branch) }

// keptWithin is where older programs put the copies.
func (r *Repository) keptWithin(branch string) string { return filepath.Join(r.dir, "kept-"+branch) }

func badBranch(op, branch string) error {
	return fault.Newf(fault.Invalid, op, "%q cannot be the name of a branch.", branch)
}
