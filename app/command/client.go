package command

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"holdfast/app/api"
	"holdfast/app/desktop/browser"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/web"
)

// client calls the API, either of the Holdfast that is running on the data folder or of an instance opened for this command.
type client struct {
	wrote   bool // a request that may change records has been sent
	http    *http.Client
	running bool // another process has the folder open
	close   func() error

	signInToken string // empty unless the command has signed in by itself

	locale   i18n.Locale // of the responses
	language i18n.Locale // in which the user types values, even with --json

	flags    *pflag.FlagSet // of the command, to name them in errors; may be nil
	warnings io.Writer

	mark    *conflict.EditMark // taken before the first write
	records []string           // the ids of the records that the command changes; none: any record
}

// connect connects to the running Holdfast, or opens the data folder itself, and signs in if HOLDFAST_USER or HOLDFAST_PIN is set. A folder
// without a site is refused, and not created, unless allowNew is true.
func (e *environment) connect(ctx context.Context, allowNew bool) (*client, error) {
	if transport, ok := browser.DialControl(ctx, e.data); ok {
		conn := e.newClient(transport, func() error { return nil })
		conn.running = true
		return signedIn(ctx, conn)
	}
	if !allowNew && !hasSite(e.data) {
		return nil, noSiteError(e.data)
	}
	p, err := e.open(ctx, openOptions{})
	if err != nil {
		return nil, err
	}
	return signedIn(ctx, e.newClient(inProcessTransport{p.Handler()}, p.Close))
}

// awaitSearchIndex waits until the search index is complete for the kinds. Opening the folder or an erasure may have started a rebuild.
func (c *client) awaitSearchIndex(ctx context.Context, kinds []string) error {
	return c.call(ctx, http.MethodGet, "/search?"+url.Values{"complete": {"true"}, "kind": kinds}.Encode(), nil, nil)
}

// newClient returns an API client that sends a command's requests through transport and is closed with closeFunc.
func (e *environment) newClient(transport http.RoundTripper, closeFunc func() error) *client {
	return &client{
		http: &http.Client{Transport: transport}, close: closeFunc, locale: e.locale(), language: e.Language, flags: e.flags,
		warnings: e.Stderr,
	}
}

// noSiteError returns the error for a data folder that holds no site, with advice on what to do.
func noSiteError(dataFolder string) error {
	return fault.New(
		web.CodeNotSetUp,
		"command.connect",
		i18n.T(
			"command.noSite",
			"The data folder {{.folder}} contains no site. If your data is in another folder, specify it with --data. On a new device, first create a site or join one with an invitation.",
			"folder", dataFolder,
		),
	)
}

// hasSite reports whether a data folder holds a site, or once did.
func hasSite(folder string) bool {
	return slices.ContainsFunc(
		[]string{filepath.Join("device", "membership.json"), "wiped.json", "restore-unfinished", "rejoin.json"},
		func(marker string) bool {
			_, err := os.Stat(filepath.Join(folder, marker))
			return !errors.Is(err, fs.ErrNotExist)
		},
	)
}

// awaitCommit waits until the Raft cluster has decided the command's edits, so that the next command sees them committed and numbered.
// After the --wait time it only prints a notice, because nothing is lost; with --wait 0 it checks nothing. It fails if the leader refused
// an edit, or if the edits stay pending and the user is inactive.
func (e *environment) awaitCommit(ctx context.Context, conn *client) error {
	seconds := int(e.wait.Seconds())
	if seconds == 0 {
		return nil
	}
	request := map[string]any{"seconds": seconds}
	if conn.mark != nil {
		request["mark"] = conn.mark
	}
	var result conflict.CommitWaitResult
	if err := conn.call(ctx, http.MethodPost, "/sync/settle", request, &result); err != nil {
		return err
	}
	if err := conn.refusedEditsError(result.Refused); err != nil {
		return err
	}
	if result.Inactive && !result.Committed {
		return fault.New(desk.PersonInactive, "command.settled", result.Sentence)
	}
	if !result.Committed {
		e.stderr().println(i18n.N(
			"command.savedLocally", result.Waiting,
			"Saved on this device. {{.count}} edit is not synced yet; new records get their numbers after syncing. {{.status}}",
			"Saved on this device. {{.count}} edits are not synced yet; new records get their numbers after syncing. {{.status}}", "status",
			result.Sentence,
		))
	}
	return nil
}

// maxWait is the longest wait that the API accepts.
const maxWait = 10 * time.Minute

var unreadableResponse = i18n.T("command.unreadableResponse", "The response from Holdfast could not be read.")

// call sends in as JSON and decodes the response into out. Either may be nil.
func (c *client) call(ctx context.Context, method, path string, in, out any) error {
	response, err := c.send(ctx, method, path, in)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if out == nil {
		return nil
	}
	return fault.Wrap(json.NewDecoder(response.Body).Decode(out), fault.Internal, "command.call", unreadableResponse)
}

// send makes an API request and returns a successful response, whose body the caller closes. It turns an error response into a fault.
// Before the first request other than a GET, it takes the edit mark for awaitCommit.
func (c *client) send(ctx context.Context, method, path string, in any) (*http.Response, error) {
	var content io.Reader
	if in != nil {
		raw, err := json.Marshal(in)
		if err != nil {
			return nil, err
		}
		content = bytes.NewReader(raw)
	}
	request, err := http.NewRequestWithContext(ctx, method, "http://holdfast"+web.Base+path, content)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("User-Agent", api.CommandUserAgent)
	request.Header.Set(web.FailureTrailer, "accept")
	if c.signInToken != "" {
		request.Header.Set(api.CommandHeader, c.signInToken)
	}
	if !c.locale.IsZero() {
		request.Header.Set("Accept-Language", c.locale.Tag())
	}
	if !c.wrote && method != http.MethodGet {
		c.wrote = true
		c.markEdits(ctx)
	}
	response, err := c.http.Do(request)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Unavailable, "command.call",
			i18n.T("command.notResponding", "Holdfast stopped responding. Restart it and run the command again."),
		)
	}
	if response.StatusCode < http.StatusBadRequest {
		response.Body = checkedBody{response.Body, response}
		return response, nil
	}
	defer response.Body.Close()
	var problem site.Failure
	err = json.NewDecoder(response.Body).Decode(&problem)
	if err != nil && response.StatusCode == http.StatusNotFound {
		return nil, fault.Wrap(
			err, fault.Unavailable, "command.call",
			i18n.T(
				"command.olderVersionRunning",
				"An older version of Holdfast is still running on this data folder. Quit it and start it again.",
			),
		)
	}
	if err != nil {
		return nil, fault.Wrap(err, fault.Internal, "command.call", unreadableResponse)
	}
	if len(problem.Errors) > 0 {
		return nil, fault.New(fault.Code(problem.Code), cmp.Or(problem.Op, "command.call"), describeViolations(problem.Errors, c.flags))
	}
	if problem.Record != nil {
		return nil, fault.Wrap(&restrictedRecord{*problem.Record}, desk.Restricted, problem.Op, i18n.Verbatim(problem.Detail))
	}
	return nil, fault.New(fault.Code(problem.Code), problem.Op, i18n.Verbatim(problem.Detail))
}

// download writes the response to a GET request into a file, atomically, and prints its warnings.
func (c *client) download(ctx context.Context, path, file string, stderr printer) error {
	response, err := c.send(ctx, http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	for _, header := range response.Header.Values(web.WarningHeader) {
		decoded, _ := new(mime.WordDecoder).DecodeHeader(header) // one that cannot be decoded is printed as it is
		stderr.warn(i18n.Verbatim(cmp.Or(decoded, header)))
	}
	return saveDownload(file, response.Body, copyAll)
}
