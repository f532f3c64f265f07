// Package imports runs imports and exports for the API. A file is uploaded in chunks, planned as a dry run, and then imported in the
// background with progress and cancellation.
package imports

import (
	"bufio"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/priority"
	"holdfast/backend/desk"
	"holdfast/backend/desk/leader"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store/sealedfile"
	"holdfast/backend/exchange"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Store is what imports write to and exports read from.
type Store interface {
	exchange.Views
	exchange.Exportable
	exchange.Appender
	record.Reader
	// EachViewOrPlaceholder is never filtered by reader.
	EachViewOrPlaceholder(ctx context.Context, yield func(*record.State) error) error
	Edit(id record.EditID) (*record.Edit, error)
	PendingEdit(id record.EditID) (*record.Edit, bool)
	Priority() *priority.Gate
	// Redactions counts the erasures and restrictions that the store has applied.
	Redactions() int
}

// Files stores this device's attachments.
type Files interface {
	exchange.BlobWriter
	exchange.BlobOpener
}

// Config holds the dependencies of Imports.
type Config struct {
	Dir   string // holds uploads; emptied at start
	Store Store
	Files Files
	Kinds func() record.Catalogue // from the current configuration
	// Tables returns the lists of all records, and CatchUp waits until they reflect the store.
	Tables        func() *query.Tables
	CatchUp       func(context.Context)
	Configuration func() *config.Configuration // the published one
	Draft         ConfigDraft
	Actor         desk.Actor
	Device        record.DeviceID
	May           func(person record.ID, permission string) (bool, error)
	// HasNumberGaps reports whether a recovery makes the sequences skip numbers. Nil means that none does.
	HasNumberGaps func() bool
	// LogMapping parses a mapping for incident logs and returns it with its text. An empty text selects the configured mapping.
	LogMapping func(text string) (config.Mapping, string, error)
	// Initial returns the initial state of a kind, and RequiredFields the fields that a person must fill in to create a record.
	Initial        func(kind string) string
	RequiredFields func(kind string) []string
	// Choices returns the options of a choice field.
	Choices func(kind, field string) []site.Choice
	// Predict returns what the Raft cluster would do with an import's edit. newTeams are those that the import creates earlier.
	Predict func(draft record.Draft, newTeams ...record.ID) (leader.Prediction, error)
	// ValidateInput fails with fault.Invalid if a person could not enter the values of an edit.
	ValidateInput func(context.Context, record.Draft) error
	// DefaultRestriction returns the team to which the configuration would restrict a record after the mutations, or nil.
	DefaultRestriction func(id record.ID, kind string, mutations []record.Mutation) (*record.State, error)
	// Phase returns the phase of a workflow state.
	Phase func(kind, state string) string
	// MappingsPath is the file of saved mappings. If it is empty, they last only until the program exits.
	MappingsPath string
	// JournalPath is the file that lists past imports. In a folder that IsEncrypted, it omits the names of their files.
	JournalPath string
	IsEncrypted bool
	// Desk is not filtered by reader, so that an undo finds every use of a record.
	Desk *desk.Desk
	// Zone returns the site's time zone, in which times without a zone are read.
	Zone func() *time.Location
	Wall func() time.Time
	Log  *slog.Logger
}

// refusalOf returns why the Raft cluster would reject an import's edit, or the zero Text if it would accept it.
func (c *Config) refusalOf(draft record.Draft) (i18n.Text, error) {
	prediction, err := c.Predict(draft)
	return prediction.Refusal, err
}

// Imports manages the import jobs of this process. Close cancels them and waits.
type Imports struct {
	config Config // see forRequest
	*jobTable
}

// jobTable is the state that the imports of all people share.
type jobTable struct {
	box         *sealedfile.Box // encrypts the uploads
	ctx         context.Context
	stop        context.CancelFunc
	running     sync.WaitGroup
	mu          sync.Mutex
	jobs        map[string]*job
	mappings    *savedMappings
	journal     *journal
	undoMu      sync.Mutex // serialises undos, so that none reverts a count twice
	undoing     sync.Map   // *ImportUndoProgress by the id of the import
	inventoryMu sync.Mutex // serialises inventory imports, so that each sees the devices of the previous ones
	accounts    accountCache
}

// job is one import.
type job struct {
	request   ImportRequest
	view      Import // guarded by Imports.mu
	path      string
	chunks    int
	bytes     int64
	cancel    context.CancelFunc
	createdAt time.Time
	started   time.Time
	format    string // the detected file format
	input     tableInput
	survey    *exchange.Survey        // from the plan of a table with the current mapping
	refused   map[record.ID]i18n.Text // records that failed validation in the plan, with the reason
	imported  []record.ID             // records that the run imported or found to exist; guarded by Imports.mu

	uploader record.ID
	rejected *rejectedRows // nil if there are none; guarded by Imports.mu

	redactions int // the store's count when the last dry run began; guarded by Imports.mu
}

// keyBytes is the length of the key that encrypts uploads.
const keyBytes = 32

// New empties the upload folder and loads the saved mappings. Uploads are encrypted with a key that exists only in this process, so
// files left by a crash are unreadable.
func New(c Config) (*Imports, error) {
	const op = "imports.New"
	if err := errors.Join(os.RemoveAll(c.Dir), diskfile.MakeFolderIfRoom(c.Dir)); err != nil {
		return nil, fault.Wrap(
			err, fault.ReadOnly, op,
			i18n.T("imports.folderNotWritable", "The data folder cannot be written. Check its permissions and start Holdfast again."),
		)
	}
	key := make([]byte, keyBytes)
	if _, err := rand.Read(key); err != nil {
		return nil, err
	}
	mappings, err := loadMappings(c.MappingsPath)
	if err != nil {
		return nil, fault.Wrap(
			err,
			fault.ReadOnly,
			op,
			i18n.T(
				"imports.mappingsUnreadable",
				"The mappings of earlier imports cannot be read. Check the permissions of the data folder and start Holdfast again.",
			),
		)
	}
	past := &journal{path: c.JournalPath, omitsNames: c.IsEncrypted}
	if err := past.load(); err != nil {
		return nil, journalError(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	im := &Imports{c, &jobTable{
		mappings: mappings, journal: past, box: sealedfile.New(key, rand.Reader), ctx: ctx, stop: stop, jobs: map[string]*job{},
	}}
	if err := im.recoverInterrupted(ctx); err != nil { // A full disk must not keep the site from starting.
		c.Log.Warn("an interrupted import could not be recovered", "error", err)
	}
	return im, nil
}

// Close cancels running imports, waits for them and deletes the uploaded files. Records already imported remain.
func (im *Imports) Close() error {
	im.stop()
	im.running.Wait()
	return os.RemoveAll(im.config.Dir)
}

// jobsMax bounds the number of jobs kept in memory.
const jobsMax = 64

// Begin creates an import job that is ready to receive the file, evicting the oldest idle job if there are too many. It fails with
// fault.Forbidden without the permission to import.
func (im *Imports) Begin(ctx context.Context, request ImportRequest) (Import, error) {
	const op = "imports.Begin"
	if allowed, err := im.config.May(site.ActorFrom(ctx, im.config.Actor).Person, "ticket.import"); err != nil || !allowed {
		return Import{}, errors.Join(
			err,
			fault.New(
				fault.Forbidden, op,
				i18n.T("imports.forbidden", "Your roles do not allow you to import. Ask an administrator of your site."),
			),
		)
	}
	if err := CheckDocumentUpload(request); err != nil {
		return Import{}, err
	}
	id, err := uuid.NewRandom()
	if err != nil {
		return Import{}, err
	}
	j := &job{
		request:   request,
		uploader:  site.ActorFrom(ctx, im.config.Actor).Person,
		createdAt: im.config.Wall(),
		path:      filepath.Join(im.config.Dir, id.String()),
		view:      Import{ID: id.String(), Name: request.Name, State: "receiving"},
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	if len(im.jobs) >= jobsMax && !im.evictOldest() {
		return Import{}, fault.New(
			fault.Unavailable, op, i18n.T("imports.tooMany", "Too many imports are running. Wait for one to finish, or cancel one."),
		)
	}
	im.jobs[j.view.ID] = j
	return j.view, nil
}

// evictOldest removes the oldest import job that is not receiving its file, planning or running, deletes its uploaded file and reports
// whether there was one. The caller holds mu.
func (im *Imports) evictOldest() bool {
	var oldest *job
	for _, j := range im.jobs {
		if !contains([]string{"receiving", "planning", "running"}, j.view.State) &&
			(oldest == nil || j.createdAt.Before(oldest.createdAt)) {
			oldest = j
		}
	}
	if oldest == nil {
		return false
	}
	delete(im.jobs, oldest.view.ID)
	oldest.removeUpload()
	return true
}

// find returns the job with the id, or fault.NotFound.
func (im *Imports) find(id string) (*job, error) {
	im.mu.Lock()
	defer im.mu.Unlock()
	if j, ok := im.jobs[id]; ok {
		return j, nil
	}
	return nil, fault.New(
		fault.NotFound, "imports.find", i18n.T("imports.notFound", "This import has ended or does not exist. Choose the file again."),
	)
}

// Chunk appends a chunk, numbered from 0, to the file of the import id. A repeated chunk is ignored. It fails with fault.Conflict if a
// chunk was skipped or the upload is over, and with fault.Invalid if the file would exceed its declared size.
func (im *Imports) Chunk(_ context.Context, id string, number int, chunk []byte) error {
	const op = "imports.Chunk"
	j, err := im.find(id)
	if err != nil {
		return err
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	switch {
	case number < j.chunks:
		return nil
	case number > j.chunks || j.view.State != "receiving":
		return fault.New(
			fault.Conflict, op,
			i18n.T("imports.chunkOrder", "The parts of the file were uploaded in the wrong order. Choose the file again."),
		)
	case j.bytes+int64(len(chunk)) > j.request.Size:
		return fault.New(
			fault.Invalid, op, i18n.T("imports.largerThanDeclared", "The file is larger than its declared size. Choose the file again."),
		)
	}
	if err := im.appendChunk(j.path, chunk); err != nil {
		return fault.Wrap(
			err, fault.DiskFull, op,
			i18n.T("imports.diskFull", "The file cannot be stored for the import. Free some disk space and choose the file again."),
		)
	}
	j.chunks++
	j.bytes += int64(len(chunk))
	return nil
}

// appendChunk appends a chunk to an encrypted upload.
func (im *Imports) appendChunk(path string, chunk []byte) error {
	file, err := im.box.OpenAppend(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Append(chunk), file.Close())
}

// Import returns the state and progress of an import.
func (im *Imports) Import(id string) (Import, error) {
	j, err := im.find(id)
	if err != nil {
		return Import{}, err
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	if (j.view.State == "done" || j.view.State == "cancelled") && j.redactions != im.config.Store.Redactions() {
		dropQuotes(&j.view)
	}
	return j.view, nil
}

// IsRunning reports whether a file is being imported.
func (im *Imports) IsRunning() bool {
	im.mu.Lock()
	defer im.mu.Unlock()
	for _, j := range im.jobs {
		if j.view.State == "running" {
			return true
		}
	}
	return false
}

// ImportedRecords returns the name of an import's file, and the records that it stored or found to exist.
func (im *Imports) ImportedRecords(id string) (name string, records []record.ID, err error) {
	j, err := im.find(id)
	if err != nil {
		return "", nil, err
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	return j.view.Name, j.imported, nil
}

// Cancel stops an import, unless it has finished or failed. Records already imported remain.
func (im *Imports) Cancel(id string) error {
	j, err := im.find(id)
	if err != nil {
		return err
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	switch j.view.State {
	case "planning", "running":
		j.cancel()
	case "receiving", "planned":
		j.view.State = "cancelled"
		j.removeUpload()
	}
	return nil
}

// Plan starts a dry run in the background that reads the whole file with the corrections and mapping, the text of a column mapping; ""
// keeps the job's current one. Its result, the counts of what would be done and any open questions, is available from Import.
func (im *Imports) Plan(ctx context.Context, id, mapping string, corrections ImportCorrections) error {
	im = im.forRequest(ctx)
	corrections.Kind = cmp.Or(corrections.Answers[exchange.QuestionKind], corrections.Kind)
	return im.start(id, "planning", []string{"receiving", "planned", "failed"}, func(ctx context.Context, j *job) error {
		im, store := im.forJob(j)
		j.survey = nil
		input := j.input.with(mapping, corrections, j.view.Table)
		if mapping = cmp.Or(mapping, j.view.Mapping); j.readsTable() {
			mapping, corrections = input.mapping, input.ImportCorrections
		}
		source, err := im.openSource(ctx, j, mapping, &corrections)
		if err != nil {
			return err
		}
		defer source.close()
		if im.update(j, func(*Import) { j.input = input }); source.survey != nil {
			j.survey = source.survey
			im.startRowCheck(j, source.survey.Rows)
		}
		plan, err := im.dryRun(ctx, j, source, store)
		im.update(j, func(view *Import) {
			view.Plan, view.Mapping, view.Columns, view.Table = plan, source.mapping, source.columns, source.view
			view.Total = view.Done
		})
		return err
	})
}

// dryRun returns what importing the source would do. It follows the suggestions for open questions, is empty without one, and incomplete
// after an error.
func (im *Imports) dryRun(ctx context.Context, j *job, source *source, store *runStore) (plan *ImportPlan, err error) {
	summary := exchange.NewSummary()
	if !source.hasNoRows {
		table := source.view
		if source.isInventory {
			table = nil
		}
		items, stop := exchange.ReadAhead(exchange.WithAttachments(ctx, redirectedSource{source, store.undone}, im.config.Files, true))
		summary, err = exchange.Plan(ctx, im.withValidation(ctx, j, items, table, source.hidden), im.progress(j))
		stop()
	}
	if source.documents != nil && err == nil {
		err = source.documents.finish(ctx, j, &summary, nil)
	}
	maps.Copy(summary.NewTitles, source.newTitles)
	plan = im.planOf(&summary)
	plan.Preview = im.formatPreview(&summary)
	if err == nil {
		im.update(j, func(*Import) { j.noteRejectedRows(plan, source, &summary) })
	}
	return plan, err
}

// withValidation wraps source so that it rejects the items that the Raft leader would reject. It saves their reasons in j.refused, so
// that Run leaves them out. It also notes which of the other items get a default restriction. The rows of a table are validated
// like typed input too, whereas an export, for which table is nil, is restored as it was.
func (im *Imports) withValidation(
	ctx context.Context, j *job, source exchange.Source, table *ImportTable, hidden *hiddenRecords,
) exchange.Source {
	j.refused = map[record.ID]i18n.Text{}
	var newTeams []record.ID
	return exchange.WithValidation(source, func(item *exchange.Item) (i18n.Text, error) {
		draft := item.Draft(im.space(), im.config.Actor.Person)
		prediction, err := im.config.Predict(draft, newTeams...)
		reason := prediction.Refusal
		if reason.IsZero() && err == nil && table != nil {
			im.reportOverrides(item, table, prediction.Overridden)
			if err = im.config.ValidateInput(ctx, draft); fault.Is(err, fault.Invalid) {
				reason, err = fault.MessageOf(err), nil
			}
		}
		if !reason.IsZero() {
			j.refused[item.Record] = reason
		} else if err == nil {
			if item.IsNew && item.Kind == identity.Team {
				newTeams = append(newTeams, item.Record)
			}
			var team *record.State
			if team, err = im.config.DefaultRestriction(item.Record, item.Kind, item.Mutations); err == nil {
				team = cmp.Or(team, &record.State{})
				item.RestrictedTo, err = team.Text(identity.FieldTitle), hidden.check(ctx, item, table, team.ID)
			}
		}
		return reason, err
	})
}

// Run saves the mapping and imports the planned file in the background, leaving out the records that the plan rejected. It fails with
// fault.Conflict unless the import has been planned, and with fault.Invalid while a question is open.
func (im *Imports) Run(ctx context.Context, id string) error {
	im = im.forRequest(ctx)
	planned, err := im.Import(id)
	if err = cmp.Or(err, requireReaders(planned.Documents), requireAnswers(planned.Table)); err != nil {
		return err
	}
	return im.start(id, "running", []string{"planned"}, func(ctx context.Context, j *job) error {
		im, store := im.forJob(j)
		source, err := im.openSource(ctx, j, j.view.Mapping, &ImportCorrections{})
		if err != nil {
			return err
		}
		defer source.close()
		if source.documents != nil { // A page that existed during the dry run may be new by now.
			if err := requireReaders(&source.documents.view); err != nil {
				return err
			}
		}
		if err := im.saveMapping(source, id); err != nil {
			return err
		}
		space := record.SiteSpace(im.config.Actor.Site)
		known := exchange.WithValidation(
			exchange.WithAttachments(ctx, redirectedSource{source, store.undone}, im.config.Files, false),
			func(item *exchange.Item) (i18n.Text, error) { return j.refused[item.Record], nil },
		)
		if source.directory != nil {
			source.directory.HasNumberGaps = im.config.HasNumberGaps != nil && im.config.HasNumberGaps()
			known = exchange.WithFormerNumbers(known, im.config.Kinds(), space, source.directory)
		}
		summary, err := exchange.Run(ctx, known, im.config.Store, space, im.config.Actor.Person, im.progress(j))
		if source.documents != nil && err == nil {
			err = source.documents.finish(ctx, j, &summary, store)
		}
		im.config.CatchUp(ctx) // Once the import has ended, every script would wait for the lists' backlog.
		im.update(j, func(view *Import) {
			view.Result = im.planOf(&summary)
			view.Result.Warnings = append(view.Result.Warnings, dryRunWarnings(view.Plan, view.Result)...)
			if j.imported = summary.Records; err == nil {
				j.noteRejectedRows(view.Result, source, &summary)
			}
		})
		return cmp.Or(err, store.finish(&summary))
	})
}

// start moves the job into state and runs work in a goroutine. It fails with fault.Conflict unless the job is in one of the states in
// from.
func (im *Imports) start(id, state string, from []string, work func(context.Context, *job) error) error {
	j, err := im.find(id)
	if err != nil {
		return err
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	if !contains(from, j.view.State) {
		return fault.New(
			fault.Conflict, "imports.start",
			i18n.T("imports.wrongState", "The import cannot do this at its current stage. Wait for it to finish, or start a new import."),
		)
	}
	ctx, cancel := context.WithCancel(im.ctx)
	j.cancel, j.started, j.rejected = cancel, im.config.Wall(), nil
	j.view.State, j.view.Done, j.view.Rate, j.view.Problem = state, 0, 0, nil
	if state == "planning" {
		j.view.Total, j.redactions = 0, im.config.Store.Redactions()
	}
	im.running.Go(func() {
		defer cancel()
		err := work(ctx, j)
		im.update(j, func(view *Import) {
			if applyOutcome(view, err); view.State == "done" || view.State == "cancelled" {
				im.releaseUpload(j)
			}
		})
	})
	return nil
}

// removeUpload deletes the file of a job that cannot be continued. If that fails, the file is encrypted and the next start deletes it.
func (j *job) removeUpload() { _ = os.Remove(j.path) }

// applyOutcome ends a dry run or an import: as planned or done if err is nil, as cancelled if it is context.Canceled, and otherwise as
// failed. The work itself must not set the state, because clients stop polling at the first final state that they see.
func applyOutcome(view *Import, err error) {
	switch {
	case err == nil && view.State == "planning":
		view.State = "planned"
	case err == nil && view.State == "running":
		view.State = "done"
	case err == nil:
	case errors.Is(err, context.Canceled):
		view.State = "cancelled"
	default:
		view.State = "failed"
		view.Problem = web.FailureFrom(err)
	}
}

// update calls change, while holding mu, to modify the status and progress that the API reports for an import job.
func (im *Imports) update(j *job, change func(*Import)) {
	im.mu.Lock()
	defer im.mu.Unlock()
	change(&j.view)
}

// startRowCheck resets the job's progress to 0 of rows. It is called after the first pass over a table, before each row is checked.
func (im *Imports) startRowCheck(j *job, rows int) {
	j.started = im.config.Wall()
	im.update(j, func(view *Import) { view.Done, view.Total, view.Rate = 0, rows, 0 })
}

// progress returns a callback that gives way to requests, and then updates the job's count and its mean rate per second.
func (im *Imports) progress(j *job) func(done int) {
	return func(done int) {
		<-im.config.Store.Priority().Open()
		seconds := im.config.Wall().Sub(j.started).Seconds()
		im.update(j, func(view *Import) {
			view.Done = done
			if seconds > 0 {
				view.Rate = float64(done) / seconds
			}
		})
	}
}

// Export writes all records that the request's principal may read as JSON Lines, followed by the attachments if files is true.
func (im *Imports) Export(ctx context.Context, w io.Writer, files bool) error {
	im = im.forRequest(ctx)
	out := bufio.NewWriterSize(w, 1<<16)
	err := exchange.Write(ctx, im.config.Store, im.config.Kinds(), im.config.Configuration().Currencies.Original, out)
	if err == nil && files {
		err = exchange.WriteFiles(ctx, im.config.Store, im.config.Files, out)
	}
	if err != nil {
		return err
	}
	return out.Flush()
}

// labelsOf returns display labels for the keys in an import summary's counts: the reasons for skipping data, and the fields that were
// left out, are missing or kept their local value.
func (im *Imports) labelsOf(s *exchange.Summary) map[string]i18n.Text {
	labels := map[string]i18n.Text{}
	maps.Copy(labels, s.ReasonTexts)
	for _, counts := range append(slices.Collect(maps.Values(s.LeftOut)), s.MissingFields, s.Kept) {
		for entry := range counts {
			labels[entry] = exchange.EntryLabel(im.config.Kinds(), entry)
		}
	}
	return labels
}

// planOf converts the summary of a dry run or an import to its API form.
func (im *Imports) planOf(s *exchange.Summary) *ImportPlan {
	plan := &ImportPlan{
		Create: s.Create, Change: s.Change, Skip: s.Skip, Steps: s.Steps, Reasons: s.Reasons, Samples: append([]string{}, s.Samples...),
		Errors: []ImportError{}, Failed: s.ProblemCount, MissingFields: s.MissingFields, LeftOut: s.LeftOut, Kept: s.Kept,
		Differences: im.formatDifferences(s), DifferenceCount: s.DifferenceCount, Labels: im.labelsOf(s), ReasonCodes: s.ReasonCodes(),
		Restricted: s.Restricted, ReasonLines: s.ReasonLines,
	}
	for _, warning := range s.Warnings {
		plan.Warnings = append(plan.Warnings, ImportWarning(warning))
	}
	for _, match := range s.Matches {
		plan.Matches = append(plan.Matches, ImportMatch{
			Line: match.Line, Kind: match.Kind, Name: match.Name, ID: match.ID.String(), Title: match.Title,
		})
	}
	for _, problem := range s.Problems {
		_, code, _ := strings.Cut(problem.Reason.ID(), ".")
		plan.Errors = append(plan.Errors, ImportError{Line: problem.Line, Reason: problem.Reason, Code: code})
	}
	return plan
}
