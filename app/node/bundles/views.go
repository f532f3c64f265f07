package bundles

import (
	"cmp"
	"slices"
	"strconv"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/bundle"
	"holdfast/sync/generation"
)

// formatCommitNumber returns the number in decimal, or "" for zero.
func formatCommitNumber(n uint64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(n, 10)
}

// errorView converts an error to its API form: a code and a message for users.
func errorView(err error) *site.SyncError {
	return &site.SyncError{Code: string(fault.CodeOf(err)), Sentence: fault.MessageOf(err)}
}

// exportView converts the result of exporting an offline bundle to its API form.
func exportView(w *bundle.ExportResult) *operations.BundleWriteResult {
	return &operations.BundleWriteResult{
		Bundle: w.Bundle.String(), Parts: w.Parts, Readers: w.Readers, Spaces: spaceViews(w.Spaces), Files: w.Files,
		FilesAbsent: w.FilesAbsent,
	}
}

// spaceViews converts what a bundle holds of each space to its API form.
func spaceViews(spaces []bundle.SpaceContent) []operations.BundleSpace {
	views := make([]operations.BundleSpace, 0, len(spaces))
	for i := range spaces {
		s := &spaces[i]
		views = append(views, operations.BundleSpace{
			Space: string(s.Space), Generation: generation.Name(s.Generation), Tentative: s.Edits, Committed: s.Commits,
			From: formatCommitNumber(s.From), To: formatCommitNumber(s.To), Snapshot: s.Snapshot, Incomplete: s.Incomplete,
		})
	}
	return views
}

// info returns what is known about a bundle without decrypting it.
func (b *Bundles) info(w *bundle.PendingBundle) operations.BundleInfo {
	orNone := func(numbers []int) []int { return append([]int{}, numbers...) }
	return operations.BundleInfo{
		Bundle: w.Bundle.String(), Made: w.Made, Cluster: w.Cluster, Parts: w.Parts,
		Device: site.NamedID{ID: w.Device.String(), Name: b.config.Device(w.Device)},
		Read:   orNone(w.Read), Here: orNone(w.Here), Missing: orNone(w.Missing), Spaces: []operations.BundleSpace{},
		Taken: []operations.BundleSpaceResult{},
	}
}

// addAuthor fills info with who wrote an offline bundle: the device's name, site and person, and how far it is trusted. It does nothing
// if the author is unknown.
func (b *Bundles) addAuthor(info *operations.BundleInfo, a *bundle.Author) {
	if a.Device.IsZero() {
		return
	}
	info.Site, info.Trust = a.Site, string(a.Trust)
	info.Device.Name = cmp.Or(info.Device.Name, a.Name)
	if a.Person != (record.ID{}) {
		info.Person = b.config.Person(a.Person)
	}
}

// addInspected adds what one part of an offline bundle contains (its author, its file count and its edit counts for each space) to
// info, the summary of the whole bundle.
func (b *Bundles) addInspected(info *operations.BundleInfo, inside *bundle.Inspection) {
	b.addAuthor(info, &inside.Author)
	info.Files += inside.Files
	for _, more := range spaceViews(inside.Spaces) {
		at := slices.IndexFunc(info.Spaces, func(s operations.BundleSpace) bool { return s.Space == more.Space })
		if at < 0 {
			info.Spaces = append(info.Spaces, more)
			continue
		}
		s := &info.Spaces[at]
		s.Tentative += more.Tentative
		s.Committed += more.Committed
		s.Snapshot, s.Incomplete = s.Snapshot || more.Snapshot, s.Incomplete || more.Incomplete
		s.From = cmp.Or(s.From, more.From)
		if more.To != "" {
			s.To = more.To
		}
	}
}

// importView converts the result of importing a bundle to its API form: its author, its content, and what was new, known, parked or
// skipped in each space.
func (b *Bundles) importView(r *bundle.ImportResult) operations.BundleInfo {
	info := b.info(&r.PendingBundle)
	b.addAuthor(&info, &r.Author)
	info.Spaces, info.Files, info.Closed = spaceViews(r.Spaces), r.Content.Files, r.Closed
	info.NewFiles, info.Changed = r.Files, r.Changed()
	for i := range r.Results {
		t := &r.Results[i]
		view := operations.BundleSpaceResult{
			Space: string(t.Space), New: t.NewEdits, Known: t.KnownEdits, Parked: t.Quarantined, Skipped: t.SkippedEdits,
			CommittedNew: t.NewCommits, CommittedKnown: t.KnownCommits, CommittedSkipped: t.SkippedCommits, Snapshot: t.Snapshot,
			Why: []site.SyncError{},
		}
		for _, reason := range t.Reasons {
			view.Why = append(view.Why, site.SyncError{Code: string(reason.Code), Sentence: reason.Message})
		}
		info.Taken = append(info.Taken, view)
	}
	return info
}
