package configsync

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/configsync/fileformat"
)

// actor returns who edits or publishes: the request's principal, or else the person who works on this device.
func (se *Service) actor(ctx context.Context) desk.Actor { return site.ActorFrom(ctx, se.env.Actor()) }

// commitInfo returns the author, time and message for a commit that is made now. The author's id takes the place of their email address.
func (se *Service) commitInfo(ctx context.Context, message string) config.CommitInfo {
	return se.commitBy(se.actor(ctx).Person, message)
}

func (se *Service) commitBy(author record.ID, message string) config.CommitInfo {
	name := "Holdfast"
	if state, err := se.env.Store.View(author); err == nil && state != nil {
		name = state.Shown("title").AsText()
	}
	return config.CommitInfo{Author: name, Email: author.String(), At: se.env.Wall(), Message: message}
}

// problemViews converts configuration errors or warnings to their API form.
func problemViews(problems []config.Problem) []configedit.ConfigProblem {
	views := make([]configedit.ConfigProblem, 0, len(problems))
	for _, p := range problems {
		views = append(views, configedit.ConfigProblem{
			File: p.File, Line: p.Line, Column: p.Column, What: p.What, Allowed: joinAllowed(p.Allowed), Suggestion: p.Meant,
		})
	}
	return views
}

// Status describes the published configuration and the draft on top of it.
func (se *Service) Status(ctx context.Context) (configedit.ConfigStatus, error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	current := se.current.Load()
	draft, tree, err := se.readDraft(ctx)
	if err != nil {
		return configedit.ConfigStatus{}, err
	}
	version, err := se.repository.Version(current.Commit)
	if err != nil {
		return configedit.ConfigStatus{}, err
	}
	published := se.displayTime(version.At)
	baseTree := current.Tree
	base, err := se.repository.ForkPoint(current.Commit, draft)
	if err == nil && base != current.Commit {
		baseTree, err = se.repository.ReadTree(ctx, base)
	}
	if err != nil {
		return configedit.ConfigStatus{}, err
	}
	_, problems, notices := se.env.Schema.Check(tree)
	notices = append(publishedSinceNotices(baseTree, tree, current.Tree), notices...)
	status := configedit.ConfigStatus{
		Branch: branchMain, Commit: string(current.Commit), PublishedAt: &published, By: version.Author,
		Problems: problemViews(config.WithOverlaps(tree, problems)), Notices: problemViews(notices),
		Files: fileInfos(tree, baseTree), Unused: []configedit.ConfigLocation{},
		Incomparable: len(se.env.Schema.PreventingComparison(problems)) > 0,
	}
	for _, place := range se.env.Schema.UnusedFiles(tree) {
		status.Unused = append(status.Unused, configedit.ConfigLocation{Pattern: place.Pattern, Purpose: place.Means})
	}
	status.Draft.Changed = len(EditsBetween(baseTree, tree))
	status.Draft.Waiting = se.hasPendingPublication()
	overtaken, err := se.OvertakenPublications(ctx)
	status.Draft.Overtaken = len(overtaken) > 0 && !status.Draft.Waiting && status.Draft.Changed > 0
	return status, err
}

// displayTime returns the time to show for a commit. The starter commit has a fixed date, so the site's founding time is shown instead.
func (se *Service) displayTime(at time.Time) time.Time {
	if !at.Equal(starterEntry.At) {
		return at
	}
	if site, err := se.env.Store.View(desk.RepositoryID); err == nil && site != nil {
		return site.Created.At.Time()
	}
	return at
}

// hasPendingPublication reports whether a publication of this device is still tentative.
func (se *Service) hasPendingPublication() bool {
	return slices.ContainsFunc(se.env.Store.PendingOf(desk.RepositoryID), func(e *record.Edit) bool { return e.ID.Device == se.env.Device })
}

// fileInfos lists the files of tree by path, marking those that differ from the published ones.
func fileInfos(tree, published config.Tree) []configedit.ConfigFileInfo {
	files := make([]configedit.ConfigFileInfo, 0, len(tree))
	for name, text := range tree {
		before, had := published[name]
		files = append(files, configedit.ConfigFileInfo{
			Path: name, Size: len(text), Kind: fileGroup(name), Changed: !had || before != text, Label: config.NameOf(name, text),
		})
	}
	slices.SortFunc(files, func(a, b configedit.ConfigFileInfo) int { return strings.Compare(a.Path, b.Path) })
	return files
}

// fileGroup returns the heading under which a file is listed.
func fileGroup(name string) string {
	if folder := path.Dir(name); folder != "." {
		return folder
	}
	return "general"
}

// File returns one file of a commit, or of the draft if commit is empty.
func (se *Service) File(ctx context.Context, name, commit string) (site.ConfigFile, error) {
	const op = "program.File"
	name = se.env.Schema.StoredPath(name)
	from, err := se.resolveCommit(commit)
	if err != nil {
		return site.ConfigFile{}, err
	}
	tree, err := se.repository.ReadTree(ctx, from)
	if err != nil {
		return site.ConfigFile{}, err
	}
	text, ok := tree[name]
	if !ok {
		return site.ConfigFile{}, fault.New(
			fault.NotFound, op, i18n.T("configsync.fileNotFound", "This version of the configuration has no file {{.file}}.", "file", name),
		)
	}
	file := site.ConfigFile{Path: name, Text: text, Commit: string(from)}
	if schema, ok := se.env.Schema.Describe(name); ok {
		file.Schema = schema.Means
	}
	return file, nil
}

// FileSchema returns the purpose, outline and keys of the configuration file with that name, and the initial text of a new one.
func (se *Service) FileSchema(name string) configedit.ConfigFileSchema {
	schema, _ := se.env.Schema.Describe(se.env.Schema.StoredPath(name))
	described := configedit.ConfigFileSchema{Purpose: schema.Means, Outline: schema.Outline(), Template: se.env.Schema.InitialText(name)}
	for _, key := range fileformat.Keys(se.env.Schema, schema) {
		explained := configedit.ConfigKey{Path: key.Path, Meaning: key.Meaning}
		for _, value := range key.Values {
			explained.Values = append(explained.Values, configedit.ConfigKeyValue(value))
		}
		described.Keys = append(described.Keys, explained)
	}
	return described
}

// resolveCommit resolves a branch name or a hash. An empty name means the draft, and the published branch's name means the version that
// is in force on this device.
func (se *Service) resolveCommit(commit string) (config.Hash, error) {
	if commit == "" || commit == branchDraft {
		return se.repository.Head(branchDraft)
	}
	if commit == branchMain {
		return se.current.Load().Commit, nil
	}
	return config.ParseHash(commit)
}

// Edit saves one file in the draft; an empty text deletes it. base is the commit that the author saw, or "" for a new file. It fails
// with fault.Conflict if the file was changed or created since.
func (se *Service) Edit(ctx context.Context, name, text, base string) (configedit.ConfigEditResult, error) {
	const op = "program.Edit"
	name = se.env.Schema.StoredPath(name)
	se.mu.Lock()
	defer se.mu.Unlock()
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	if base != string(draft) {
		var seen site.ConfigFile
		if base != "" {
			seen, err = se.File(ctx, name, base)
		}
		if err != nil && !fault.Is(err, fault.NotFound) {
			return configedit.ConfigEditResult{}, err
		}
		if now, err := se.File(ctx, name, ""); err == nil && now.Text != seen.Text {
			return configedit.ConfigEditResult{}, fault.New(
				fault.Conflict,
				op,
				i18n.T(
					"configsync.editedElsewhere",
					"The file was changed in another window since you opened it. Your text is kept here; open the file again to compare.",
				),
			)
		}
	}
	commit, err := se.repository.Commit(
		ctx, []config.Hash{draft}, []config.FileEdit{{Path: name, Content: text, Remove: text == ""}}, se.commitInfo(ctx, "Edit "+name),
	)
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	return se.setDraft(ctx, commit)
}

// Files returns the files of a commit, or of the draft if commit is empty.
func (se *Service) Files(ctx context.Context, commit string) (config.Tree, error) {
	from, err := se.resolveCommit(commit)
	if err != nil {
		return nil, err
	}
	return se.repository.ReadTree(ctx, from)
}

// EditFiles saves what edit makes of the draft's commit and files, as one commit by editor. edit must not modify the tree that it gets.
func (se *Service) EditFiles(ctx context.Context, editor record.ID, edit func(config.Hash, config.Tree) (config.Tree, error)) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	draft, tree, err := se.readDraft(ctx)
	if err != nil {
		return err
	}
	edited, err := edit(draft, tree)
	if err != nil {
		return err
	}
	edits := EditsBetween(tree, edited)
	if len(edits) == 0 {
		return nil
	}
	commit, err := se.repository.Commit(ctx, []config.Hash{draft}, edits, se.commitBy(editor, "Edit "+edits[0].Path))
	if err != nil {
		return err
	}
	if err := se.moveBranch(ctx, branchDraft, commit); err != nil {
		return err
	}
	published := se.current.Load().Commit
	return se.updateDraft(ctx, published, published)
}

// setDraft moves the draft to a commit and returns that commit's problems.
func (se *Service) setDraft(ctx context.Context, commit config.Hash) (configedit.ConfigEditResult, error) {
	if err := se.moveBranch(ctx, branchDraft, commit); err != nil {
		return configedit.ConfigEditResult{}, err
	}
	tree, err := se.repository.ReadTree(ctx, commit)
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	_, problems, notices := se.env.Schema.Check(tree)
	problems = config.WithOverlaps(tree, problems)
	return configedit.ConfigEditResult{Commit: string(commit), Problems: problemViews(problems), Notices: problemViews(notices)}, nil
}

// Log returns the commits that led to the draft, newest first.
func (se *Service) Log(ctx context.Context, limit int) ([]configedit.ConfigCommit, error) {
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return nil, err
	}
	versions, err := se.repository.Log(ctx, draft, "", limit)
	if err != nil {
		return nil, err
	}
	commits := make([]configedit.ConfigCommit, 0, len(versions))
	for _, v := range versions {
		published, err := se.repository.IsAncestor(v.Hash, se.current.Load().Commit)
		if err != nil {
			return nil, err
		}
		commits = append(commits, configedit.ConfigCommit{
			Hash: string(v.Hash), Author: v.Author, At: se.displayTime(v.At), Message: commitMessageText(v.Message), Published: published,
		})
	}
	return commits, nil
}

// Diff compares two versions, by default the published one and the draft.
func (se *Service) Diff(ctx context.Context, from, to string) ([]site.ConfigFileDiff, error) {
	from = cmp.Or(from, branchMain)
	old, err := se.resolveCommit(from)
	if err != nil {
		return nil, err
	}
	newer, err := se.resolveCommit(to)
	if err == nil && to == "" && old == se.current.Load().Commit {
		old, err = se.repository.ForkPoint(old, newer) // publishing keeps what others have published since
	}
	if err != nil {
		return nil, err
	}
	diffs, err := se.repository.Diff(ctx, old, newer)
	if err != nil {
		return nil, err
	}
	views := make([]site.ConfigFileDiff, 0, len(diffs))
	for _, diff := range diffs {
		view := site.ConfigFileDiff{Path: diff.Path, Status: string(diff.Change), Lines: make([]site.ConfigDiffLine, 0, len(diff.Lines))}
		for _, line := range diff.Lines {
			view.Lines = append(
				view.Lines, site.ConfigDiffLine{Op: diffMarkers[line.Change], Old: line.Old, New: line.New, Text: line.Text},
			)
		}
		views = append(views, view)
	}
	return views, nil
}

// diffMarkers are the prefixes of the lines of a diff.
var diffMarkers = map[textmerge.LineChange]string{textmerge.Same: " ", textmerge.Added: "+", textmerge.Removed: "-"}

// Revert adds a commit to the draft that undoes the given one. It fails with fault.Conflict if later versions changed the same lines.
func (se *Service) Revert(ctx context.Context, commit string) (configedit.ConfigEditResult, error) {
	const op = "program.Revert"
	se.mu.Lock()
	defer se.mu.Unlock()
	hash, err := config.ParseHash(commit)
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	reverted, err := se.repository.Revert(ctx, draft, hash, se.commitInfo(ctx, "Revert "+shortHash(hash)))
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	if len(reverted.Conflicts) > 0 {
		return configedit.ConfigEditResult{}, fault.New(
			fault.Conflict,
			op,
			i18n.T(
				"configsync.revertConflict", "Later versions changed the same lines of {{.file}}. Edit the file manually instead.", "file",
				reverted.Conflicts[0].Path,
			),
		)
	}
	return se.setDraft(ctx, reverted.Commit)
}

// Discard resets the draft to the version in force.
func (se *Service) Discard(ctx context.Context) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	return se.moveBranch(ctx, branchDraft, se.current.Load().Commit)
}

// Runbooks returns the published runbooks, rendered as HTML.
func (se *Service) Runbooks(context.Context) ([]site.Runbook, error) {
	runbooks := []site.Runbook{}
	for _, runbook := range se.current.Load().Value.Runbooks {
		runbooks = append(runbooks, site.Runbook{
			Path: runbook.Path, Title: runbook.Title, HTML: markdown.WithAnchors(se.markdown.HTML(runbook.Body)), Text: runbook.Body,
		})
	}
	return runbooks, nil
}

// joinAllowed lists the allowed values of a setting. If one contains a comma, all are quoted so that they can be told apart.
func joinAllowed(values []string) string {
	if slices.ContainsFunc(values, func(value string) bool { return strings.Contains(value, ",") }) {
		return `"` + strings.Join(values, `", "`) + `"`
	}
	return strings.Join(values, ", ")
}

// readDraft returns the draft's commit and its files.
func (se *Service) readDraft(ctx context.Context) (config.Hash, config.Tree, error) {
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return "", nil, err
	}
	tree, err := se.repository.ReadTree(ctx, draft)
	return draft, tree, err
}
