package config

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/sla"
)

// Folder is one version of the configuration as read from disk.
type Folder struct {
	Tree Tree
	// Version is the published commit. For plain files without a history, it is "files " followed by the start of their checksum.
	Version string
}

// ReadFolder reads a configuration without modifying it. dir may hold the files themselves, or be a Holdfast data folder or its
// repository.
func (s *Schema) ReadFolder(ctx context.Context, dir string) (Folder, error) {
	const op = "config.ReadFolder"
	info, err := os.Stat(dir)
	if err != nil {
		return Folder{}, fault.Wrap(
			err, fault.NotFound, op, i18n.T("config.folderNotFound", "The configuration folder {{.folder}} does not exist.", "folder", dir),
		)
	}
	if !info.IsDir() {
		return Folder{}, fault.New(
			fault.Invalid, op, i18n.T("config.notAFolder", "{{.path}} is a file. Specify the configuration folder.", "path", dir),
		)
	}
	for _, repository := range []string{filepath.Join(dir, "configuration.git"), dir} {
		if isBareRepository(repository) {
			return readPublished(ctx, repository)
		}
	}
	tree, err := s.readFiles(ctx, dir)
	if err != nil {
		return Folder{}, err
	}
	return Folder{Tree: tree, Version: "files " + checksum(tree)}, nil
}

// isBareRepository reports whether a folder is a bare git repository.
func isBareRepository(dir string) bool {
	for _, sign := range []string{"HEAD", "objects", "refs"} {
		if _, err := os.Stat(filepath.Join(dir, sign)); err != nil {
			return false
		}
	}
	return true
}

// readPublished reads the Main branch of a repository.
func readPublished(ctx context.Context, dir string) (Folder, error) {
	r := newRepository(dir, slog.New(slog.DiscardHandler))
	head, err := r.Head(Main)
	if err != nil {
		return Folder{}, err
	}
	tree, err := r.ReadTree(ctx, head)
	return Folder{Tree: tree, Version: string(head)}, err
}

// readFiles reads the files that the schema describes, and skips all others.
func (s *Schema) readFiles(ctx context.Context, dir string) (Tree, error) {
	const op = "config.ReadFolder"
	tree := Tree{}
	err := filepath.WalkDir(dir, func(file string, entry fs.DirEntry, err error) error {
		if err = errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		relative, err := filepath.Rel(dir, file)
		if err != nil {
			return err
		}
		name := filepath.ToSlash(relative)
		if entry.IsDir() {
			if name != "." && (strings.HasPrefix(entry.Name(), ".") || strings.Count(name, "/") >= maxFolderDepth) {
				return fs.SkipDir
			}
			return nil
		}
		if _, known := s.Describe(s.StoredPath(name)); !known {
			return nil
		}
		content, err := readBounded(file)
		if _, isFormer := currentPath(name); !isFormer {
			name = s.StoredPath(name)
		}
		tree[name] = content
		return err
	})
	if err != nil {
		return nil, fault.Wrap(
			err, diskfile.Code(err), op,
			i18n.T(
				"config.folderUnreadable", "The configuration in {{.folder}} cannot be read. Check the permissions of its files.", "folder",
				dir,
			),
		)
	}
	return tree.withCurrentPaths(), nil
}

// readBounded reads a regular file of at most maxFileBytes, and converts its line endings to LF.
func readBounded(file string) (string, error) {
	info, err := os.Stat(file)
	if err != nil {
		return "", err
	}
	if !info.Mode().IsRegular() || info.Size() > maxFileBytes {
		return "", fault.New(
			fault.Invalid, "config.ReadFolder",
			i18n.T(
				"config.notAConfigurationFile", "{{.file}} is not a configuration file: it is too large or not a regular file.", "file",
				file,
			),
		)
	}
	content, err := os.ReadFile(file)
	return strings.ReplaceAll(string(content), "\r\n", "\n"), err
}

// checksum returns a short hash that identifies a set of files.
func checksum(tree Tree) string {
	sum := sha256.New()
	for _, name := range sortedKeys(tree) {
		sum.Write([]byte(name + "\x00" + tree[name] + "\x00"))
	}
	const shown = 8
	return hex.EncodeToString(sum.Sum(nil)[:shown])
}

// CalendarNamed loads one calendar by its key or label. Problems in other files do not affect it.
func (t Tree) CalendarNamed(name string) (*sla.Calendar, error) {
	const op = "config.CalendarNamed"
	l := &Loader{schema: &Schema{}, tree: t, config: &Configuration{Calendars: map[string]*sla.Calendar{}}}
	l.loadEach(filesCalendar, l.loadCalendar)
	keys := sortedKeys(l.config.Calendars)
	if len(keys) == 0 {
		return nil, fault.New(
			fault.NotFound, op,
			i18n.T("config.noCalendars", "There is no calendar in this folder. Calendars are files such as calendars/office.yaml."),
		)
	}
	at := slices.Index(keys, name)
	if at < 0 {
		at = slices.IndexFunc(keys, func(key string) bool { c := l.config.Calendars[key]; return c != nil && c.Label() == name })
	}
	if at < 0 {
		return nil, fault.New(
			fault.NotFound, op,
			i18n.T(
				"config.calendarNotFound", "There is no calendar “{{.name}}”. Available calendars: {{.available}}.", "name", name,
				"available", strings.Join(keys, ", "),
			),
		)
	}
	if calendar := l.config.Calendars[keys[at]]; calendar != nil {
		return calendar, nil
	}
	for _, p := range l.problems {
		if KeyOf(p.File) == keys[at] {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"config.calendarInvalid", "The calendar has an error in {{.file}}, line {{.line}}: {{.problem}}", "file", p.File,
					"line", p.Line, "problem", p.What,
				),
			)
		}
	}
	return nil, fault.New(
		fault.Invalid, op, i18n.T("config.calendarUnreadable", "The calendar “{{.name}}” cannot be read.", "name", keys[at]),
	)
}
