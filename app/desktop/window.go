package desktop

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"sync"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Window is bound into the interface as window.go.desktop.Window, which calls its exported methods by name. They only take and return
// flat values of strings, numbers and booleans, because a result that JSON cannot encode would end the program.
type Window struct {
	shell       shell
	pid         int
	pendingLink *PendingLink
	handler     http.Handler // serves the API for downloads that bypass the page

	handedOver func() // called when the page has saved everything before the window closes

	readyFile string
	once      sync.Once
	failed    func(error)        // called if the ready file cannot be written
	locale    func() i18n.Locale // the language of downloads; nil for English
}

// FileDialogOptions configure a file dialog.
type FileDialogOptions struct {
	Title      string   `json:"title"`
	Name       string   `json:"name"`       // the file name to start with; may be empty
	Kind       string   `json:"kind"`       // what such files are called, such as "Incident log"; may be empty
	Extensions []string `json:"extensions"` // without a dot, such as "csv"; none means any file
}

// DialogResult is the outcome of a dialog.
type DialogResult struct {
	Path      string `json:"path"` // absolute; empty when cancelled
	Cancelled bool   `json:"cancelled"`
}

// BindingError is an error as the interface receives it. Wails only passes on a message, so a bound method's promise is rejected with
// an Error whose message is this value as JSON.
type BindingError struct {
	Code     string `json:"code"`
	Sentence string `json:"sentence"`
}

// OpenFile shows the system's dialog for opening a file and returns the chosen path. It does not read the file.
func (w *Window) OpenFile(q FileDialogOptions) (DialogResult, error) {
	return runDialog("desktop.OpenFile", func() (string, error) { return w.shell.openFile(q.literal()) })
}

// SaveFile shows the system's dialog for saving a file and returns the chosen path, with an extension added as in withExtension. It
// writes nothing.
func (w *Window) SaveFile(q FileDialogOptions) (DialogResult, error) {
	result, err := runDialog("desktop.SaveFile", func() (string, error) { return w.shell.saveFile(q.literal()) })
	result.Path = withExtension(result.Path, q.Extensions)
	return result, err
}

// withExtension adds the first extension to a name that has none. Not every system's dialog does this, and without it the open dialog
// would not list the file. The name is left alone if the result exists, because the user has not agreed to replace that file.
func withExtension(path string, extensions []string) string {
	if path == "" || len(extensions) == 0 || filepath.Ext(path) != "" {
		return path
	}
	named := path + "." + extensions[0]
	if _, err := os.Lstat(named); !errors.Is(err, fs.ErrNotExist) {
		return path
	}
	return named
}

// SaveText asks where to save and writes the text there. It exists because a page in a window cannot download files.
func (w *Window) SaveText(q FileDialogOptions, text string) (DialogResult, error) {
	result, err := w.SaveFile(q)
	if err != nil || result.Cancelled {
		return result, err
	}
	if err := diskfile.Replace(result.Path, []byte(text), 0o644); err != nil {
		return DialogResult{}, err
	}
	return result, nil
}

// OpenFolder shows the system's dialog for choosing a folder and returns its path.
func (w *Window) OpenFolder(title string) (DialogResult, error) {
	return runDialog("desktop.OpenFolder", func() (string, error) { return w.shell.openFolder(title) })
}

// Notify shows a notification outside the window. It fails with code Unavailable where the system does not allow it; the
// interface must therefore show the same thing inside the window too. On Windows, a click opens the record with the number, if any.
func (w *Window) Notify(title, body, number string) error {
	const op = "desktop.Notify"
	return recoverAsFault(op, func() error {
		err := w.shell.notify(plainText(title), plainText(body), number)
		return fault.Wrap(err, fault.Unavailable, op,
			i18n.T(
				"desktop.noNotifications", "This computer does not show notifications from Holdfast. Allow them in the system settings.",
			))
	})
}

// OpenLink opens an http, https, mailto or tel address in the system's default program for it. Any other address is fault.Invalid.
func (w *Window) OpenLink(address string) error {
	const op = "desktop.OpenLink"
	return recoverAsFault(op, func() error {
		link, err := url.Parse(address)
		if err != nil || !isExternalLink(link) {
			return &fault.Fault{Code: fault.Invalid, Op: op, Err: err,
				Message: i18n.T(
					"desktop.unsupportedLink",
					"Only web addresses (http, https), email addresses (mailto) and phone numbers (tel) can be opened.",
				)}
		}
		return fault.Wrap(w.shell.browse(withoutMailAttachments(address)), fault.Unavailable, op,
			i18n.T("desktop.linkFailed", "The link could not be opened. Choose a default browser or email program in the system settings."))
	})
}

// OpenLinkButton opens the address of a link button in the system's program for it, if an administrator has allowed its scheme.
func (w *Window) OpenLinkButton(address string) error {
	const op = "desktop.OpenLinkButton"
	return recoverAsFault(op, func() error {
		request, err := http.NewRequest(http.MethodGet, "/api/v1/link-buttons/check?address="+url.QueryEscape(address), nil)
		if err != nil {
			return err
		}
		answer := &fileWriter{file: io.Discard, head: http.Header{}}
		answer.serve(w.handler, request)
		if err := answer.failure(op); err != nil {
			return err
		}
		return fault.Wrap(w.shell.browse(withoutMailAttachments(address)), fault.Unavailable, op,
			i18n.T("desktop.linkButtonFailed", "The link could not be opened. Install the program that it is meant for."))
	})
}

// SetTheme colours the window's frame: "light", "dark", anything else follows the system.
func (w *Window) SetTheme(theme string) error {
	return recoverAsFault("desktop.SetTheme", func() error { w.shell.setTheme(theme); return nil })
}

// SetTitle sets the window's title.
func (w *Window) SetTitle(title string) error {
	return recoverAsFault("desktop.SetTitle", func() error { w.shell.setTitle(plainText(title)); return nil })
}

// Print shows the print dialog. The page cannot do that itself on macOS, whose web view ignores window.print.
func (w *Window) Print() error {
	return recoverAsFault("desktop.Print", func() error { w.shell.printPage(); return nil })
}

// HandedOver lets the window finish closing. The page calls it in reply to EventClosing, once it has saved everything that was typed.
func (w *Window) HandedOver() error {
	return recoverAsFault("desktop.HandedOver", func() error { w.handedOver(); return nil })
}

// Rendered writes the title, path and text of the first screen to the ready file, if one is configured, for scripts that wait for the
// window. The page calls it; later calls do nothing.
func (w *Window) Rendered(title, path, text string) error {
	return recoverAsFault("desktop.Rendered", func() error {
		if w.readyFile != "" {
			w.once.Do(func() {
				if err := writeReady(w.readyFile, Ready{Pid: w.pid, Title: title, Path: path, Text: text}); err != nil {
					w.failed(err)
				}
			})
		}
		return nil
	})
}

// isExternalLink reports whether a link is a complete http, https, mailto or tel address.
func isExternalLink(link *url.URL) bool {
	switch link.Scheme {
	case "http", "https":
		return link.Host != ""
	case "mailto", "tel":
		return link.Opaque != ""
	}
	return false
}

// runDialog shows a file or folder dialog and returns the chosen path. An empty path means cancelled, and an error or panic becomes a
// fault.
func runDialog(op string, show func() (string, error)) (result DialogResult, err error) {
	err = recoverAsFault(op, func() error {
		path, err := show()
		result = DialogResult{Path: path, Cancelled: path == ""}
		return fault.Wrap(err, fault.Unavailable, op, i18n.T("desktop.dialogFailed", "The file dialog could not be opened. Try again."))
	})
	if err != nil {
		result = DialogResult{}
	}
	return result, err
}

// recoverAsFault runs work and turns a panic into an error, because the interface would otherwise wait for ever.
func recoverAsFault(op string, work func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = &fault.Fault{Code: fault.Internal, Op: op, Err: fmt.Errorf("panic: %v", cause),
				Message: i18n.T(
					"desktop.actionFailed", "The action failed. No data was lost. Try again, and report the error if it happens again.",
				)}
		}
	}()
	return work()
}

// formatBindingError returns the error of a Window method as a JSON string for the frontend, with its fault code and translated message.
func formatBindingError(err error, locale i18n.Locale) any {
	raw, marshalErr := json.Marshal(BindingError{Code: string(fault.CodeOf(err)), Sentence: locale.Text(fault.MessageOf(err))})
	if marshalErr != nil {
		return err.Error()
	}
	return string(raw)
}

// writeReady writes the JSON file that tells waiting scripts that the window has rendered its first screen. It writes atomically, so
// that they never read half of it.
func writeReady(path string, ready Ready) error {
	raw, err := json.Marshal(ready)
	if err != nil {
		return err
	}
	return diskfile.Replace(path, append(raw, '\n'), 0o600)
}
