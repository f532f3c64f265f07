package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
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
				return nil, fault.Newf(
					fault.NotFound, "command.bundle", "No bundle is in the folder %s. Name the file itself if it is called otherwise.", arg,
				)
			}
			files = append(files, inside...)
			continue
		}
		parts, err := filepath.Glob(escapeGlob(arg) + ".[0-9]*[0-9][0-9]")
		if err != nil || len(parts) == 0 {
			return nil, fault.Newf(
				fault.NotFound, "command.bundle", "There is no file %s, and there are no parts %s.001 and so on.", arg, arg,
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

// readBundles uploads bundle files and imports them, or only describes them if inspect is true.
func (e *environment) readBundles(ctx context.Context, conn *client, args []string, inspect bool) error {
	files, err := expandPartFiles(args)
	if err != nil {
		return err
	}
	request := api.ReadBundleRequest{InspectOnly: inspect}
	for _, file := range files {
		id, err := uploadBundleFile(ctx, conn, file)
		if err != nil {
			return err
		}
		request.Files = append(request.Files, id)
	}
	var j api.BundleJob
	if err := conn.call(ctx, http.MethodPost, "/bundles/read", request, &j); err != nil {
		return err
	}
	if j, err = e.waitForBundleJob(ctx, conn, j.ID); err != nil {
		return err
	}
	if err := e.print(j.Read, func(w io.Writer) { printReadResult(w, j.Read, inspect) }); err != nil {
		return err
	}
	return firstReadError(j.Read, inspect)
}

// firstReadError returns the first problem in the result. The other files were read regardless.
func firstReadError(read *api.BundleReadResult, inspect bool) error {
	for _, file := range read.Files {
		if file.Trouble != nil {
			return fault.New(fault.Code(file.Trouble.Code), "command.bundle", file.Name+": "+file.Trouble.Sentence.String())
		}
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
		return "", fault.Wrap(err, fault.NotFound, "command.bundle", "The file "+path+" cannot be read.")
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return "", err
	}
	announced := api.BundleFile{Name: filepath.Base(path), Size: info.Size()}
	if err := conn.call(ctx, http.MethodPost, "/bundles/files", announced, &announced); err != nil {
		return "", err
	}
	chunk := make([]byte, chunkBytes)
	for number := 0; ; number++ {
		n, err := io.ReadFull(file, chunk)
		if n > 0 {
			chunkPath := fmt.Sprintf("/bundles/files/%s/chunks/%d", announced.ID, number)
			if err := conn.call(ctx, http.MethodPut, chunkPath, map[string][]byte{"data": chunk[:n]}, nil); err != nil {
				return "", err
			}
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return announced.ID, nil
		}
		if err != nil {
			return "", fault.Wrap(
				err, fault.Unavailable, "command.bundle", "The file "+path+" cannot be read to its end. Is the stick still there?",
			)
		}
	}
}

// partHeader is the unencrypted information in a part, which a device outside the organisation can read too.
type partHeader struct {
	Name    string         `json:"name"`
	Bundle  string         `json:"bundle,omitempty"`
	Number  int            `json:"number,omitempty"`
	Parts   int            `json:"parts,omitempty"`
	Made    string         `json:"made,omitempty"`
	Cluster string         `json:"cluster,omitempty"`
	Device  string         `json:"device,omitempty"`
	Bytes   int64          `json:"bytes,omitempty"`
	Trouble *api.SyncError `json:"trouble,omitempty"`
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
	printErr := e.print(map[string]any{"files": views}, func(w io.Writer) {
		for _, v := range views {
			if v.Trouble == nil {
				fmt.Fprintf(
					w,
					"%s: part %d of %d of a bundle made %s by device %s of cluster %s. It is whole.\n",
					v.Name,
					v.Number,
					v.Parts,
					v.Made,
					v.Device,
					v.Cluster,
				)
			}
		}
		fmt.Fprintln(w, "What is inside only a device that it is encrypted for can tell; this one belongs to no organisation.")
	})
	return errors.Join(failure, printErr)
}

// readPartHeader verifies a bundle part and returns its unencrypted header. For a damaged part the header's Trouble is set as well as
// the error.
func readPartHeader(ctx context.Context, path string) (partHeader, error) {
	view := partHeader{Name: filepath.Base(path)}
	file, err := os.Open(path)
	if err != nil {
		return view, fault.Wrap(err, fault.NotFound, "command.bundle", "The file "+path+" cannot be read.")
	}
	defer file.Close()
	part, err := bundle.Check(ctx, file)
	if err != nil {
		view.Trouble = &api.SyncError{Code: string(fault.CodeOf(err)), Sentence: fault.MessageOf(err)}
		return view, fault.Wrap(err, fault.CodeOf(err), "command.bundle", view.Name+": "+fault.SentenceOf(err))
	}
	view.Bundle, view.Number, view.Parts, view.Made = part.Bundle.String(), part.Number, part.Parts, part.Made.Format(timeFormat)
	view.Cluster, view.Device, view.Bytes = part.Cluster, part.Device.String(), part.Bytes
	return view, nil
}

const timeFormat = "2006-01-02 15:04:05Z07:00"

// printExportResult prints the files that were written, their size and content, and how many devices can read them.
func printExportResult(w io.Writer, written *api.BundleWriteResult, paths []string) {
	size := int64(0)
	for _, part := range written.Parts {
		size += part
	}
	where := paths[0]
	if len(paths) > 1 {
		where = fmt.Sprintf("%s to %s", paths[0], filepath.Base(paths[len(paths)-1]))
	}
	fmt.Fprintf(w, "Wrote %s (%s, %.1f MB).\n", where, pluralise(len(paths), "part", "parts"), float64(size)/1e6)
	printSpaces(w, written.Spaces, written.Files)
	if written.FilesAbsent > 0 {
		fmt.Fprintf(w, "%s not on this device and not in it.\n", pluralise(written.FilesAbsent, "attached file is", "attached files are"))
	}
	fmt.Fprintf(w, "%s can read it; nobody else can.\n", pluralise(written.Readers, "other device", "other devices"))
}

// printSpaces prints how many tentative and committed edits a bundle holds for each space, and its number of attachments.
func printSpaces(w io.Writer, spaces []api.BundleSpace, files int) {
	for _, s := range spaces {
		fmt.Fprintf(w, "  %-12s %s", s.Space, pluralise(s.Tentative, "change that waits", "changes that wait"))
		switch {
		case s.Snapshot:
			fmt.Fprintf(w, ", all that is agreed (up to %s)", s.To)
		case s.Committed > 0:
			fmt.Fprintf(w, ", %s (%s to %s)", pluralise(s.Committed, "agreed change", "agreed changes"), s.From, s.To)
		}
		fmt.Fprintf(w, ", generation %s\n", s.Generation)
		if s.Incomplete {
			fmt.Fprintf(w, "  %-12s older agreed changes are no longer kept one by one and are not in it\n", "")
		}
	}
	if files > 0 {
		fmt.Fprintf(w, "  %s\n", pluralise(files, "attached file", "attached files"))
	}
}

// pluralise formats a count with the singular or plural noun.
func pluralise(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// describeOrigin says who made a bundle, as far as that is known, and when.
func describeOrigin(info *api.BundleInfo) string {
	text := info.Device.Name
	if text == "" {
		text = "device " + info.Device.ID
	}
	if info.Person != nil && info.Person.Title != "" {
		text = fmt.Sprintf("%s (%s)", info.Person.Title, text)
	}
	return fmt.Sprintf("%s, made %s", text, info.Made.Local().Format("2006-01-02 15:04 MST"))
}

// printReadResult prints the refused files and then, for each bundle, its content if inspect is true or else what was imported.
func printReadResult(w io.Writer, read *api.BundleReadResult, inspect bool) {
	for _, file := range read.Files {
		if file.Trouble != nil {
			fmt.Fprintf(w, "%s was refused: %s\n", file.Name, file.Trouble.Sentence)
		}
	}
	for i := range read.Bundles {
		info := &read.Bundles[i]
		fmt.Fprintf(w, "Bundle from %s, %s.\n", describeOrigin(info), pluralise(info.Parts, "part", "parts"))
		if inspect {
			printInspection(w, info)
			continue
		}
		printImported(w, info)
	}
}

// printInspection prints a bundle's content or why it cannot be read, the sections encrypted for others, and the missing parts.
func printInspection(w io.Writer, info *api.BundleInfo) {
	if info.Trouble != nil {
		fmt.Fprintln(w, info.Trouble.Sentence)
	} else {
		printSpaces(w, info.Spaces, info.Files)
	}
	if info.Closed > 0 {
		fmt.Fprintf(w, "  %s for others\n", pluralise(info.Closed, "section is", "sections are"))
	}
	printMissingParts(w, info)
}

// printMissingParts lists the missing and the present parts of an incomplete bundle. It prints nothing for a complete one.
func printMissingParts(w io.Writer, info *api.BundleInfo) {
	if len(info.Missing) > 0 {
		fmt.Fprintf(
			w, "Missing: %s %s.", map[bool]string{true: "part", false: "parts"}[len(info.Missing) == 1],
			bundle.FormatPartNumbers(info.Missing),
		)
		if present := slices.Clone(info.Here); len(present) > 0 {
			fmt.Fprintf(w, " Here: %s.", bundle.FormatPartNumbers(present))
		}
		fmt.Fprintln(w)
	}
}

// printImported prints what a bundle added, parked or skipped in each space, its new attachments and its missing parts.
func printImported(w io.Writer, info *api.BundleInfo) {
	if !info.Changed && len(info.Missing) == 0 && info.Trouble == nil && !hasSkippedEdits(info) {
		fmt.Fprintln(w, "Everything in it was here already. Nothing was changed.")
	}
	for i := range info.Taken {
		t := &info.Taken[i]
		fmt.Fprintf(w, "  %-12s %s", t.Space, pluralise(t.New, "new change that waits", "new changes that wait"))
		if t.Snapshot {
			fmt.Fprint(w, ", all that is agreed")
		}
		if t.CommittedNew > 0 {
			fmt.Fprintf(w, ", %s", pluralise(t.CommittedNew, "new agreed change", "new agreed changes"))
		}
		if t.Parked > 0 {
			fmt.Fprintf(w, ", %d set aside for a person", t.Parked)
		}
		if left := t.Skipped + t.CommittedSkipped; left > 0 {
			fmt.Fprintf(w, ", %d left out", left)
		}
		fmt.Fprintln(w)
		for _, why := range t.Why {
			fmt.Fprintf(w, "  %-12s %s\n", "", why.Sentence)
		}
	}
	if info.NewFiles > 0 {
		fmt.Fprintf(w, "  %s\n", pluralise(info.NewFiles, "attached file", "attached files"))
	}
	printMissingParts(w, info)
}

// hasSkippedEdits reports whether importing a bundle skipped any tentative or committed edits.
func hasSkippedEdits(info *api.BundleInfo) bool {
	return slices.ContainsFunc(info.Taken, func(t api.BundleSpaceResult) bool { return t.Skipped+t.CommittedSkipped > 0 })
}
