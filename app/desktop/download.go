package desktop

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// SaveAnswers asks where to save, and streams the API's response to a GET of each address to disk. A single response gets the chosen
// name, and the dialog confirms replacing a file. Several get the suffixes .001, .002 and so on, and never replace a file.
func (w *Window) SaveAnswers(q FileDialogOptions, addresses []string) (DialogResult, error) {
	answer, err := w.SaveFile(q)
	if err != nil || answer.Cancelled {
		return answer, err
	}
	err = recoverAsFault("desktop.SaveAnswers", func() error { return w.saveAll(answer.Path, addresses) })
	if err != nil {
		answer = DialogResult{}
	}
	return answer, err
}

// saveAll downloads a single address to path, or several to path.001, path.002 and so on. It writes nothing if one of the numbered
// files exists.
func (w *Window) saveAll(path string, addresses []string) error {
	targets := []string{path}
	if len(addresses) != 1 {
		targets = targets[:0]
		for i := range addresses {
			targets = append(targets, fmt.Sprintf("%s.%03d", path, i+1))
		}
		for _, target := range targets {
			if _, err := os.Lstat(target); !errors.Is(err, fs.ErrNotExist) {
				return fault.New(
					fault.Conflict, "desktop.SaveAnswers",
					i18n.T(
						"desktop.fileExists", "The file {{.path}} already exists. Choose another name or delete the file.", "path", target,
					),
				)
			}
		}
	}
	for i, target := range targets {
		if err := w.download(addresses[i], target); err != nil {
			return err
		}
	}
	return nil
}

// download requests address, which must be a path of Holdfast's own API, and saves the response as the file target. It writes a temporary
// file and then renames it, so that the target is never incomplete or without its mark as a download.
func (w *Window) download(address, target string) error {
	const op = "desktop.SaveAnswers"
	link, err := url.Parse(address)
	if err != nil || link.Host != "" || link.Scheme != "" || !strings.HasPrefix(link.Path, "/api/") {
		return fault.New(fault.Invalid, op, i18n.T("desktop.foreignDownload", "Only files from Holdfast itself can be saved."))
	}
	request, err := http.NewRequest(http.MethodGet, link.String(), nil)
	if err != nil {
		return err
	}
	if w.locale != nil {
		request.Header.Set("Accept-Language", w.locale().Tag())
	}
	file, err := os.CreateTemp(filepath.Dir(target), "."+filepath.Base(target)+".*")
	if err != nil {
		return writeFault(err, target)
	}
	defer os.Remove(file.Name()) // already renamed, or useless
	answer := &fileWriter{file: file, name: file.Name(), head: http.Header{}}
	answer.serve(w.handler, request)
	err = answer.failure(op)
	if err == nil {
		err = writeFault(file.Sync(), target)
	}
	closeErr := file.Close()
	if err != nil {
		return err
	}
	if closeErr == nil {
		// Like a browser, Holdfast also saves to file systems that cannot hold the mark, such as FAT.
		_ = MarkAsDownloaded(file.Name())
		closeErr = diskfile.Rename(file.Name(), target)
	}
	return writeFault(closeErr, target)
}

// writeFault wraps a file error with advice for the user. It returns nil for nil.
func writeFault(err error, target string) error {
	return diskfile.Wrap(
		err,
		"desktop.SaveAnswers",
		i18n.T(
			"desktop.fileNotWritten",
			"The file {{.path}} could not be written: the disk is full or access was denied. Choose another location.", "path", target,
		),
	)
}

// fileWriter is an http.ResponseWriter that writes a successful response to a file and buffers an error response.
type fileWriter struct {
	file      io.Writer
	name      string // of the file
	head      http.Header
	status    int
	writeErr  error // the file could not be written, or the response was cut short
	errorBody []byte
}

// errorBodyBytesMax limits how much of an error response is kept.
const errorBodyBytesMax = 64 << 10

// serve runs the handler with f as its response writer, and records a panic as an incomplete response.
func (f *fileWriter) serve(handler http.Handler, r *http.Request) {
	defer func() {
		if recover() != nil && f.writeErr == nil {
			f.writeErr = errors.New("the response was truncated")
		}
	}()
	handler.ServeHTTP(f, r)
}

func (f *fileWriter) Header() http.Header { return f.head }

// WriteHeader implements http.ResponseWriter. It remembers the first status code and writes nothing to the file.
func (f *fileWriter) WriteHeader(status int) {
	f.status = cmp.Or(f.status, status)
}

// Write writes the body of a 200 response to the file. Of any other response it keeps the first errorBodyBytesMax bytes in memory.
func (f *fileWriter) Write(p []byte) (int, error) {
	f.WriteHeader(http.StatusOK)
	if f.status != http.StatusOK {
		f.errorBody = append(f.errorBody, p[:min(len(p), errorBodyBytesMax-len(f.errorBody))]...)
		return len(p), nil
	}
	n, err := f.file.Write(p)
	if err != nil {
		f.writeErr = err
	}
	return n, err
}

// failure returns what went wrong, with the API's own message if there is one.
func (f *fileWriter) failure(op string) error {
	if f.writeErr != nil {
		return writeFault(f.writeErr, f.name)
	}
	if f.status == 0 || f.status == http.StatusOK {
		return nil
	}
	var problem struct{ Code, Detail string }
	if json.Unmarshal(f.errorBody, &problem) != nil || problem.Code == "" {
		return fault.New(
			fault.Internal, op,
			i18n.T(
				"desktop.downloadFailed", "The download failed with status {{.status}}. Nothing was saved. Try again.", "status", f.status,
			),
		)
	}
	return fault.New(fault.Code(problem.Code), op, i18n.Verbatim(problem.Detail))
}
