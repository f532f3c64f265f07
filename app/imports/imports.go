// Package imports runs imports and exports for the API: files come in piece by piece, are planned first, then carried out with progress, and can be cancelled.
package imports

import (
	"bufio"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store/sealedfile"
	"holdfast/backend/exchange"
)

// Store is what imports write to and exports read from.
type Store interface {
	exchange.Views
	exchange.Walker
	exchange.Appender
	History(ctx context.Context, id record.ID) ([]record.Change, error)
}

// Files are the attached files of this device.
type Files interface {
	exchange.Keeper
	exchange.Opener
}

// Config is what imports need.
type Config struct {
	Dir   string // for files on their way in; emptied at start
	Store Store
	Files Files
	Kinds func() record.Catalogue // as the configuration in force has them
	// AroundDevices walks through all people, and the assets whose name, tag or serial number is meant. None of them is archived.
	AroundDevices func(meant func(name string) bool) exchange.Walker
	Actor         desk.Actor
	May           func(permission string) (bool, error)
	// LogMapping reads a mapping of incident logs, the configuration's own when text is empty, and gives it with its text.
	LogMapping func(text string) (config.Mapping, string, error)
	// Initial gives the state that a new record of a kind starts in, Asked the fields that a person who makes one is asked for.
	Initial func(kind string) string
	Asked   func(kind string) []string
	// Choices gives what people can choose in a field of a kind.
	Choices func(kind, field string) []api.Choice
	// Refusal tells why the group would refuse an import's edit; "": it would not.
	Refusal func(record.Draft) (string, error)
	// Phase gives the phase of a state in the life cycle of a kind.
	Phase func(kind, state string) string
	// Kept is the file with the mappings that people used; empty: they are known until the program ends.
	Kept string
	// Zone returns the site's time zone, in which times without a zone are read.
	Zone func() *time.Location
	Wall func() time.Time
	Log  *slog.Logger
}

// Imports are the imports of this run of the program. Close cancels them and waits.
type Imports struct {
	config     Config
	box        *sealedfile.Box // of the files on their way in
	ctx        context.Context
	stop       context.CancelFunc
	running    sync.WaitGroup
	mu         sync.Mutex
	jobs       map[string]*job
	kept       *keptMappings
	unattended sync.Mutex // inventories come in one after the other, so that each knows of the devices before it
}

// job is one import.
type job struct {
	wish     api.ImportWish
	view     api.Import // guarded by Imports.mu
	path     string
	chunks   int
	bytes    int64
	cancel   context.CancelFunc
	begun    time.Time
	started  time.Time
	form     string               // what the file was found to be
	surveyed *exchange.Survey     // of a table that was planned with the mapping in use
	refused  map[record.ID]string // records that the plan found would not be taken, with the reason
	brought  []record.ID          // what the run brought, or found here already; guarded by Imports.mu
}

// keyBytes is the length of the key that the incoming files are sealed with.
const keyBytes = 32

// New makes the folder for incoming files ready. They are sealed with a key that this run of the program alone has: what a crash leaves of them says nothing to
// anybody.
func New(c Config) (*Imports, error) {
	const op = "imports.New"
	if err := errors.Join(os.RemoveAll(c.Dir), os.MkdirAll(c.Dir, 0o700)); err != nil {
		return nil, fault.Wrap(err, fault.ReadOnly, op, "The data folder cannot be written. Check its permissions and start Holdfast again.")
	}
	key := make([]byte, keyBytes)
	if _, err := rand.Read(key); err != nil {
		return nil, err
	}
	kept, err := readKept(c.Kept)
	if err != nil {
		return nil, fault.Wrap(
			err,
			fault.ReadOnly,
			op,
			"The mappings of earlier imports cannot be read. Check the permissions of the data folder and start Holdfast again.",
		)
	}
	ctx, stop := context.WithCancel(context.Background())
	return &Imports{kept: kept, config: c, box: sealedfile.New(key, rand.Reader), ctx: ctx, stop: stop, jobs: map[string]*job{}}, nil
}

// Close cancels what runs and waits for it. What is imported stays.
func (x *Imports) Close() error {
	x.stop()
	x.running.Wait()
	return os.RemoveAll(x.config.Dir)
}

// jobsMax bounds the imports that one run of the program remembers.
const jobsMax = 64

// Begin announces a file.
func (x *Imports) Begin(_ context.Context, wish api.ImportWish) (api.Import, error) {
	const op = "imports.Begin"
	if may, err := x.config.May("ticket.import"); err != nil || !may {
		return api.Import{}, errors.Join(err, fault.New(fault.Forbidden, op, "Your roles do not allow you to import. Ask an administrator of your site."))
	}
	id, err := uuid.NewRandom()
	if err != nil {
		return api.Import{}, err
	}
	j := &job{
		wish:  wish,
		begun: x.config.Wall(),
		path:  filepath.Join(x.config.Dir, id.String()),
		view:  api.Import{ID: id.String(), Name: wish.Name, State: "receiving"},
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.jobs) >= jobsMax && !x.forgetOldest() {
		return api.Import{}, fault.New(fault.Unavailable, op, "Too many imports run at once. Wait for one of them, or cancel it.")
	}
	x.jobs[j.view.ID] = j
	return j.view, nil
}

// forgetOldest lets go of the import that was begun first of those that nothing works on.
func (x *Imports) forgetOldest() bool {
	var oldest *job
	for _, j := range x.jobs {
		if !contains([]string{"receiving", "planning", "running"}, j.view.State) && (oldest == nil || j.begun.Before(oldest.begun)) {
			oldest = j
		}
	}
	if oldest == nil {
		return false
	}
	delete(x.jobs, oldest.view.ID)
	// What stays of the file is sealed, and goes with the next start.
	_ = os.Remove(oldest.path)
	return true
}

func (x *Imports) find(id string) (*job, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if j, ok := x.jobs[id]; ok {
		return j, nil
	}
	return nil, fault.New(fault.NotFound, "imports.find", "This import is over or was never begun. Choose the file again.")
}

// Chunk takes the next piece of the file. A piece that came already is taken as done.
func (x *Imports) Chunk(_ context.Context, id string, number int, chunk []byte) error {
	const op = "imports.Chunk"
	j, err := x.find(id)
	if err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	switch {
	case number < j.chunks:
		return nil
	case number > j.chunks || j.view.State != "receiving":
		return fault.New(fault.Conflict, op, "The pieces of the file came in the wrong order. Choose the file again.")
	case j.bytes+int64(len(chunk)) > j.wish.Size:
		return fault.New(fault.Invalid, op, "The file is larger than it said at first. Choose it again.")
	}
	if err := x.keep(j.path, chunk); err != nil {
		return fault.Wrap(err, fault.DiskFull, op, "The file cannot be kept while it is read in. Free some space and choose it again.")
	}
	j.chunks++
	j.bytes += int64(len(chunk))
	return nil
}

// keep appends a piece to a file on its way in.
func (x *Imports) keep(path string, chunk []byte) error {
	file, err := x.box.Extend(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Append(chunk), file.Close())
}

// Import tells how far an import is.
func (x *Imports) Import(id string) (api.Import, error) {
	j, err := x.find(id)
	if err != nil {
		return api.Import{}, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	return j.view, nil
}

// Brought gives the records that an import brought, or found here already.
func (x *Imports) Brought(id string) ([]record.ID, error) {
	j, err := x.find(id)
	if err != nil {
		return nil, err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	return j.brought, nil
}

// Cancel stops an import. What is imported stays.
func (x *Imports) Cancel(id string) error {
	j, err := x.find(id)
	if err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if j.cancel != nil {
		j.cancel()
	} else {
		j.view.State = "cancelled"
	}
	return nil
}

// Plan reads the whole file and counts what would be done.
func (x *Imports) Plan(_ context.Context, id, mapping string, corrections api.ImportCorrections) error {
	corrections.Kind = cmp.Or(corrections.Answers[exchange.QuestionKind], corrections.Kind)
	return x.start(id, "planning", []string{"receiving", "planned", "failed"}, func(ctx context.Context, j *job) error {
		j.surveyed = nil
		source, err := x.source(ctx, j, cmp.Or(mapping, j.view.Mapping), &corrections)
		if err != nil {
			return err
		}
		defer source.close()
		if source.surveyed != nil {
			j.surveyed = source.surveyed
			x.check(j, source.surveyed.Rows)
		}
		summary := exchange.NewSummary()
		if !source.open {
			summary, err = exchange.Plan(ctx, x.foreseen(j, exchange.Keeping(ctx, source, x.config.Files, true)), x.progress(j))
		}
		x.update(j, func(view *api.Import) {
			view.Plan = x.planOf(&summary)
			view.Mapping, view.Columns, view.Table = source.mapping, source.columns, source.view
			view.Total = view.Done
			view.State = "planned"
		})
		return err
	})
}

// foreseen has the items refused that the group would refuse, and notes them for the run.
func (x *Imports) foreseen(j *job, source exchange.Source) exchange.Source {
	j.refused = map[record.ID]string{}
	return exchange.Refusing(source, func(item *exchange.Item) (string, error) {
		reason, err := x.config.Refusal(item.Draft(x.space(), x.config.Actor.Person))
		if reason != "" {
			j.refused[item.Record] = reason
		}
		return reason, err
	})
}

// Run carries the planned import out.
func (x *Imports) Run(_ context.Context, id string) error {
	return x.start(id, "running", []string{"planned"}, func(ctx context.Context, j *job) error {
		source, err := x.source(ctx, j, j.view.Mapping, &api.ImportCorrections{})
		if err != nil {
			return err
		}
		defer source.close()
		if source.open {
			return fault.New(fault.Invalid, "imports.Run", "The file can be read in two ways. Answer the questions in the plan, and have it checked again.")
		}
		if err := x.remember(source); err != nil {
			return err
		}
		space := record.SiteSpace(x.config.Actor.Site)
		known := exchange.Refusing(
			exchange.Keeping(ctx, source, x.config.Files, false),
			func(item *exchange.Item) (string, error) { return j.refused[item.Record], nil },
		)
		if source.here != nil {
			known = exchange.KeepingNumbers(known, x.config.Kinds(), space, source.here)
		}
		summary, err := exchange.Run(ctx, known, x.config.Store, space, x.config.Actor.Person, x.progress(j))
		x.update(j, func(view *api.Import) {
			view.Result = x.planOf(&summary)
			view.State = "done"
			j.brought = summary.Records
		})
		return err
	})
}

// start runs work on a goroutine of its own when the import is in one of the states.
func (x *Imports) start(id, state string, from []string, work func(context.Context, *job) error) error {
	j, err := x.find(id)
	if err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if !contains(from, j.view.State) {
		return fault.New(fault.Conflict, "imports.start", "The import is "+j.view.State+" at the moment. Wait for it, or begin another.")
	}
	ctx, cancel := context.WithCancel(x.ctx)
	j.cancel, j.started = cancel, x.config.Wall()
	j.view.State, j.view.Done, j.view.Rate, j.view.Problem = state, 0, 0, nil
	if state == "planning" {
		j.view.Total = 0
	}
	x.running.Go(func() {
		defer cancel()
		err := work(ctx, j)
		x.update(j, func(view *api.Import) { conclude(view, err) })
	})
	return nil
}

func conclude(view *api.Import, err error) {
	switch {
	case err == nil:
	case errors.Is(err, context.Canceled):
		view.State = "cancelled"
	default:
		view.State = "failed"
		view.Problem = &api.Failure{Type: "about:blank", Title: "Import failed", Code: string(fault.CodeOf(err)), Detail: fault.SentenceOf(err), Op: "imports"}
	}
}

func (x *Imports) update(j *job, change func(*api.Import)) {
	x.mu.Lock()
	defer x.mu.Unlock()
	change(&j.view)
}

// check notes that all rows of a table were looked at, and are now checked one by one.
func (x *Imports) check(j *job, rows int) {
	j.started = x.config.Wall()
	x.update(j, func(view *api.Import) { view.Done, view.Total, view.Rate = 0, rows, 0 })
}

// progress notes how far an import is, with its mean rate.
func (x *Imports) progress(j *job) func(done int) {
	return func(done int) {
		seconds := x.config.Wall().Sub(j.started).Seconds()
		x.update(j, func(view *api.Import) {
			view.Done = done
			if seconds > 0 {
				view.Rate = float64(done) / seconds
			}
		})
	}
}

// Export writes everything as JSON Lines, the attached files behind all records where they are wanted.
func (x *Imports) Export(ctx context.Context, w io.Writer, files bool) error {
	out := bufio.NewWriterSize(w, 1<<16)
	err := exchange.Write(ctx, x.config.Store, x.config.Kinds(), out)
	if err == nil && files {
		err = exchange.WriteFiles(ctx, x.config.Store, x.config.Files, out)
	}
	if err != nil {
		return err
	}
	return out.Flush()
}

func (x *Imports) planOf(s *exchange.Summary) *api.ImportPlan {
	plan := &api.ImportPlan{
		Create: s.Create, Change: s.Change, Skip: s.Skip, Steps: s.Steps, Reasons: s.Reasons, Samples: append([]string{}, s.Samples...),
		Errors: []api.ImportError{}, Failed: s.ProblemCount, Lacking: s.Lacks, LeftOut: s.LeftOut, Kept: s.Kept,
		Differences: x.differences(s), DifferenceCount: s.DifferenceCount,
	}
	for _, warning := range s.Warnings {
		plan.Warnings = append(plan.Warnings, api.ImportWarning(warning))
	}
	for _, match := range s.Matches {
		plan.Matches = append(plan.Matches, api.ImportMatch{Line: match.Line, Kind: match.Kind, Name: match.Name, ID: match.ID.String(), Title: match.Title})
	}
	for _, problem := range s.Problems {
		plan.Errors = append(plan.Errors, api.ImportError{Line: problem.Line, Reason: problem.Reason})
	}
	return plan
}
