package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/bundle"
)

// bundleExtension is the extension of bundle files that Holdfast names itself.
const bundleExtension = ".bundle"

// expandPartFiles resolves the arguments to files. A name that does not exist stands for its numbered parts, and a folder for the
// automatically named bundles in it.
func expandPartFiles(args []string) ([]string, error) {
	var files []string
	for _, arg := range args {
		info, err := os.Stat(arg)
		if err == nil && !info.IsDir() {
			files = append(files, arg)
			continue
		}
		if err == nil {
			inside, err := filepath.Glob(filepath.Join(escapeGlob(arg), "*"+bundleExtension+"*"))
			if err != nil || len(inside) == 0 {
				return nil, fault.New(
					fault.NotFound, "command.bundle",
					i18n.T(
						"command.noBundleInFolder",
						"The folder {{.folder}} contains no offline bundle. If the file was renamed, specify the file itself.", "folder",
						arg,
					),
				)
			}
			files = append(files, inside...)
			continue
		}
		parts, err := filepath.Glob(escapeGlob(arg) + ".[0-9]*[0-9][0-9]")
		if err != nil || len(parts) == 0 {
			return nil, fault.New(
				fault.NotFound, "command.bundle",
				i18n.T("command.bundleNotFound", "Neither the file {{.path}} nor parts such as {{.path}}.001 exist.", "path", arg),
			)
		}
		files = append(files, parts...)
	}
	return files, nil
}

// escapeGlob escapes the wildcard characters in a path.
func escapeGlob(path string) string {
	if os.PathSeparator == '\\' {
		return path // Windows patterns have no escape character
	}
	return strings.NewReplacer(`\`, `\\`, "*", `\*`, "?", `\?`, "[", `\[`).Replace(path)
}

// readBundles uploads bundle files, imports them or only inspects them if inspect is true, and prints the result. If a file is refused,
// the others are still read, and it returns the reasons as an error.
func (e *environment) readBundles(ctx context.Context, conn *client, args []string, inspect bool) error {
	files, err := expandPartFiles(args)
	if err != nil {
		return err
	}
	zone, err := conn.zone(ctx)
	if err != nil {
		return err
	}
	request := operations.ReadBundleRequest{InspectOnly: inspect}
	for _, file := range files {
		id, err := uploadBundleFile(ctx, conn, file)
		if err != nil {
			return err
		}
		request.Files = append(request.Files, id)
	}
	var j operations.BundleJob
	if err := conn.call(ctx, http.MethodPost, "/bundles/read", request, &j); err != nil {
		return err
	}
	if j, err = e.waitForBundleJob(ctx, conn, j.ID); err != nil {
		return err
	}
	if err := e.print(j.Read, func(w printer) { printReadResult(w, j.Read, inspect, newSpaceLabels(ctx, conn), zone) }); err != nil {
		return err
	}
	return readError(j.Read, inspect)
}

// readError returns an error with the reason for each rejected file and the code of the first, or else, unless the bundles are only
// inspected, the first bundle's problem. The other files were read regardless.
func readError(read *operations.BundleReadResult, inspect bool) error {
	var code fault.Code
	var reasons []i18n.Text
	for _, file := range read.Files {
		if file.Trouble != nil {
			code, reasons = cmp.Or(code, fault.Code(file.Trouble.Code)), append(reasons, withSubject(file.Name, file.Trouble.Sentence))
		}
	}
	if len(reasons) > 0 {
		return fault.New(code, "command.bundle", i18n.Join("\n", reasons...))
	}
	for i := range read.Bundles {
		if trouble := read.Bundles[i].Trouble; trouble != nil && !inspect {
			return fault.New(fault.Code(trouble.Code), "command.bundle", trouble.Sentence)
		}
	}
	return nil
}

// uploadBundleFile uploads a file in chunks and returns its id.
func uploadBundleFile(ctx context.Context, conn *client, path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", unreadableFileError(err, "command.bundle", path)
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return "", err
	}
	announced := operations.BundleFile{Name: filepath.Base(path), Size: info.Size()}
	if err := conn.call(ctx, http.MethodPost, "/bundles/files", announced, &announced); err != nil {
		return "", err
	}
	readErr, err := sendChunks(file, func(number int, data []byte) error {
		chunkPath := fmt.Sprintf("/bundles/files/%s/chunks/%d", announced.ID, number)
		return conn.call(ctx, http.MethodPut, chunkPath, map[string][]byte{"data": data}, nil)
	})
	if readErr != nil {
		return "", fault.Wrap(readErr, fault.Unavailable, "command.bundle", i18n.T(
			"command.readInterrupted",
			"The file {{.path}} could not be read completely. Check that the USB drive is still connected.", "path", path,
		))
	}
	return announced.ID, err
}

// partHeader is the unencrypted information in a part, which a device outside the organisation can read too.
type partHeader struct {
	Name    string          `json:"name"`
	Bundle  string          `json:"bundle,omitempty"`
	Number  int             `json:"number,omitempty"`
	Parts   int             `json:"parts,omitempty"`
	Made    string          `json:"made,omitempty"`
	Cluster string          `json:"cluster,omitempty"`
	Device  string          `json:"device,omitempty"`
	Bytes   int64           `json:"bytes,omitempty"`
	Trouble *site.SyncError `json:"trouble,omitempty"`
}

// inspectHeaders prints the unencrypted header of each part. It needs no data folder.
func (e *environment) inspectHeaders(ctx context.Context, args []string) error {
	files, err := expandPartFiles(args)
	if err != nil {
		return err
	}
	views := []partHeader{}
	var failure error
	for _, path := range files {
		view, err := readPartHeader(ctx, path)
		views = append(views, view)
		failure = errors.Join(failure, err)
	}
	printErr := e.print(map[string]any{"files": views}, func(w printer) {
		for _, v := range views {
			if v.Trouble == nil {
				w.println(i18n.T(
					"command.partIntact",
					"{{.file}}: part {{.number}} of {{.parts}} of a bundle created {{.at}} by device {{.device}} of cluster {{.cluster}}. The part is intact.",
					"file", v.Name, "number", v.Number, "parts", v.Parts, "at", v.Made, "device", v.Device, "cluster", v.Cluster,
				))
			}
		}
		w.println(i18n.T(
			"command.bundleContentsHidden",
			"The contents cannot be shown, because the bundle is encrypted and this device belongs to no organisation.",
		))
	})
	return errors.Join(failure, printErr)
}

// readPartHeader verifies a bundle part and returns its unencrypted header. For a damaged part the header's Trouble is set as well as
// the error.
func readPartHeader(ctx context.Context, path string) (partHeader, error) {
	view := partHeader{Name: filepath.Base(path)}
	file, err := os.Open(path)
	if err != nil {
		return view, unreadableFileError(err, "command.bundle", path)
	}
	defer file.Close()
	part, err := bundle.Check(ctx, file)
	if err != nil {
		view.Trouble = &site.SyncError{Code: string(fault.CodeOf(err)), Sentence: fault.MessageOf(err)}
		return view, fault.Wrap(err, fault.CodeOf(err), "command.bundle", withSubject(view.Name, fault.MessageOf(err)))
	}
	view.Bundle, view.Number, view.Parts, view.Made = part.Bundle.String(), part.Number, part.Parts, part.Made.Format(timeFormat)
	view.Cluster, view.Device, view.Bytes = part.Cluster, part.Device.String(), part.Bytes
	return view, nil
}

const timeFormat = "2006-01-02 15:04:05Z07:00"

// printExportResult prints the files that were written, their size and content, and how many devices can read them.
func printExportResult(w printer, written *operations.BundleWriteResult, paths []string, labels spaceLabels) {
	size := int64(0)
	for _, part := range written.Parts {
		size += part
	}
	where := i18n.Verbatim(paths[0])
	if len(paths) > 1 {
		where = i18n.T("command.partRange", "{{.first}} to {{.last}}", "first", paths[0], "last", filepath.Base(paths[len(paths)-1]))
	}
	w.println(i18n.N(
		"command.bundleWritten", len(paths), "Wrote {{.path}} ({{.count}} part, {{.size}}).",
		"Wrote {{.path}} ({{.count}} parts, {{.size}}).", "path", where, "size", w.size(size),
	))
	printSpaces(w, written.Spaces, written.Files, labels)
	if written.FilesAbsent > 0 {
		w.println(i18n.N(
			"command.attachmentsAbsent", written.FilesAbsent, "{{.count}} attachment is not on this device and was not included.",
			"{{.count}} attachments are not on this device and were not included.",
		))
	}
	w.println(i18n.N(
		"command.bundleReaders", written.Readers, "{{.count}} other device can read the bundle; nobody else can.",
		"{{.count}} other devices can read the bundle; nobody else can.",
	))
}

// printSpaces prints how many tentative and committed edits a bundle holds for each space, and its number of attachments.
func printSpaces(w printer, spaces []operations.BundleSpace, files int, labels spaceLabels) {
	for _, s := range spaces {
		var committed i18n.Text
		switch {
		case s.Snapshot:
			committed = i18n.T("command.bundleSnapshotUpTo", "all committed data (up to {{.last}})", "last", s.To)
		case s.Committed > 0:
			committed = i18n.N(
				"command.bundleCommitted", s.Committed, "{{.count}} committed edit ({{.first}} to {{.last}})",
				"{{.count}} committed edits ({{.first}} to {{.last}})", "first", s.From, "last", s.To,
			)
		}
		printSpaceLine(
			w, w.text(labels(s.Space)), pendingEditCount(s.Tentative), committed,
			i18n.T("command.bundleGeneration", "generation {{.generation}}", "generation", s.Generation),
		)
		if s.Incomplete {
			printSpaceLine(
				w, "", i18n.T("command.bundleCompacted", "older committed edits are no longer stored individually and are not included"),
			)
		}
	}
	if files > 0 {
		w.printIndented(attachmentCount(files))
	}
}

// printSpaceLine prints the name of a space and a list of facts about it.
func printSpaceLine(w printer, space string, facts ...i18n.Text) {
	fmt.Fprintf(w, "  %-11s  %s\n", space, w.text(i18n.Join(", ", facts...)))
}

// describeOrigin says who made a bundle, as far as that is known, and when.
func describeOrigin(info *operations.BundleInfo, zone *time.Location) i18n.Text {
	author := i18n.Verbatim(info.Device.Name)
	if author.IsZero() {
		author = i18n.T("command.unnamedDevice", "device {{.id}}", "id", info.Device.ID)
	}
	if info.Person != nil && info.Person.Title != "" {
		author = i18n.T("command.personOnDevice", "{{.person}} ({{.device}})", "person", info.Person.Title, "device", author)
	}
	return i18n.T(
		"command.bundleOrigin", "{{.author}}, created {{.at}}", "author", author, "at", formatZonedTime(info.Made, zone),
	)
}

// printReadResult prints the refused files and then, for each bundle, its content if inspect is true or else what was imported.
func printReadResult(w printer, read *operations.BundleReadResult, inspect bool, labels spaceLabels, zone *time.Location) {
	for _, file := range read.Files {
		if file.Trouble != nil {
			w.println(i18n.T("command.fileRejected", "{{.file}} was rejected.", "file", file.Name)) // readError gives the reason
		}
	}
	for i := range read.Bundles {
		info := &read.Bundles[i]
		w.println(i18n.N(
			"command.bundleHeading", info.Parts, "Bundle from {{.origin}}, {{.count}} part.", "Bundle from {{.origin}}, {{.count}} parts.",
			"origin", describeOrigin(info, zone),
		))
		if inspect {
			printInspection(w, info, labels)
			continue
		}
		printImported(w, info, labels)
	}
}

// printInspection prints a bundle's content or why it cannot be read, the sections encrypted for others, and the missing parts.
func printInspection(w printer, info *operations.BundleInfo, labels spaceLabels) {
	if info.Trouble != nil {
		fmt.Fprintln(w, info.Trouble.Sentence)
	} else {
		printSpaces(w, info.Spaces, info.Files, labels)
	}
	if info.Closed > 0 {
		w.printIndented(i18n.N(
			"command.closedSections", info.Closed, "{{.count}} section is encrypted for other devices",
			"{{.count}} sections are encrypted for other devices",
		))
	}
	printMissingParts(w, info)
}

// printMissingParts lists the missing and the present parts of an incomplete bundle. It prints nothing for a complete one.
func printMissingParts(w printer, info *operations.BundleInfo) {
	if len(info.Missing) == 0 {
		return
	}
	line := i18n.N(
		"command.missingParts", len(info.Missing), "Missing: part {{.parts}}.", "Missing: parts {{.parts}}.", "parts",
		bundle.FormatPartNumbers(info.Missing),
	)
	if present := slices.Clone(info.Here); len(present) > 0 {
		line = i18n.Join(" ", line, i18n.T("command.presentParts", "Received: {{.parts}}.", "parts", bundle.FormatPartNumbers(present)))
	}
	w.println(line)
}

// printImported prints what a bundle added, parked or skipped in each space, its new attachments and its missing parts.
func printImported(w printer, info *operations.BundleInfo, labels spaceLabels) {
	if !info.Changed && len(info.Missing) == 0 && info.Trouble == nil && !hasSkippedData(info) {
		w.println(i18n.T("command.bundleKnown", "This device already has everything in the bundle. Nothing was changed."))
	}
	for i := range info.Taken {
		t := &info.Taken[i]
		facts := []i18n.Text{i18n.N("command.newPendingEdits", t.New, "{{.count}} new pending edit", "{{.count}} new pending edits")}
		if t.Snapshot {
			facts = append(facts, i18n.T("command.bundleSnapshot", "all committed data"))
		}
		if t.CommittedNew > 0 {
			facts = append(
				facts,
				i18n.N("command.newCommittedEdits", t.CommittedNew, "{{.count}} new committed edit", "{{.count}} new committed edits"),
			)
		}
		if t.Parked > 0 {
			facts = append(facts, i18n.T("command.bundleNotApplied", "{{.number}} not applied and kept for review", "number", t.Parked))
		}
		if skipped := t.Skipped + t.CommittedSkipped; skipped > 0 {
			facts = append(facts, i18n.T("command.bundleSkipped", "{{.number}} skipped", "number", skipped))
		}
		printSpaceLine(w, w.text(labels(t.Space)), facts...)
		for _, why := range t.Why {
			printSpaceLine(w, "", why.Sentence)
		}
	}
	if info.NewFiles > 0 {
		w.printIndented(attachmentCount(info.NewFiles))
	}
	printMissingParts(w, info)
}

// hasSkippedData reports whether importing a bundle skipped anything. A skipped snapshot or section has a reason but no count.
func hasSkippedData(info *operations.BundleInfo) bool {
	return slices.ContainsFunc(info.Taken, func(t operations.BundleSpaceResult) bool {
		return t.Skipped+t.CommittedSkipped > 0 || len(t.Why) > 0
	})
}
