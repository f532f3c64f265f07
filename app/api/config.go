package api

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/core/i18n"
)

// ConfigProblem is an error or a warning in a configuration file.
type ConfigProblem struct {
	File       string    `json:"file"`
	Line       int       `json:"line"`
	Column     int       `json:"column"`
	What       i18n.Text `json:"what"`
	Allowed    string    `json:"allowed,omitempty"`
	Suggestion string    `json:"meant,omitempty" doc:"the most similar valid value"`
}

// ConfigStatus is the published configuration and the draft on top of it.
type ConfigStatus struct {
	Branch      string           `json:"branch"`
	Commit      string           `json:"commit"`
	PublishedAt *time.Time       `json:"publishedAt"`
	By          string           `json:"by,omitempty"`
	Draft       DraftStatus      `json:"draft"`
	Problems    []ConfigProblem  `json:"problems"`
	Notices     []ConfigProblem  `json:"notices" doc:"ignored content, such as keys of a newer version"`
	Files       []ConfigFileInfo `json:"files"`
	Unused      []ConfigLocation `json:"unused" doc:"supported files that the draft does not have"`
}

// ConfigLocation is a file or folder that the configuration supports.
type ConfigLocation struct {
	Pattern string    `json:"pattern" doc:"the file's path, where * stands for a name of your choice"`
	Purpose i18n.Text `json:"means"`
}

// DraftStatus summarises the unpublished edits.
type DraftStatus struct {
	Changed int  `json:"changed"`
	Waiting bool `json:"waiting" doc:"a publication is not committed yet"`
}

// ConfigFileInfo is one file in the list.
type ConfigFileInfo struct {
	Path    string `json:"path"`
	Size    int    `json:"size"`
	Kind    string `json:"kind"`
	Changed bool   `json:"changed"`
	Label   string `json:"label,omitempty" doc:"the file's top-level label, if it has one"`
}

// ConfigFile is one file with its text.
type ConfigFile struct {
	Path   string    `json:"path"`
	Text   string    `json:"text"`
	Commit string    `json:"commit"`
	Schema i18n.Text `json:"schema,omitzero" doc:"a description of what the file may contain"`
}

// ConfigFileSchema describes what a configuration file may contain.
type ConfigFileSchema struct {
	Purpose  i18n.Text   `json:"means" doc:"the file's purpose; empty if the path is not supported"`
	Outline  string      `json:"outline" doc:"every key that it may contain, with its type"`
	Template string      `json:"begin" doc:"the initial text of a new file, such as a kind's built-in workflow; usually empty"`
	Keys     []ConfigKey `json:"keys,omitempty" doc:"the explanation of every key, in the order of the outline"`
}

// ConfigKey explains one key of a configuration file.
type ConfigKey struct {
	Path    string           `json:"path" doc:"the names of the enclosing keys and its own, joined by dots"`
	Meaning i18n.Text        `json:"meaning"`
	Values  []ConfigKeyValue `json:"values,omitempty" doc:"the allowed values, if they are a fixed set"`
}

// ConfigKeyValue explains one allowed value of a key.
type ConfigKeyValue struct {
	Name    string    `json:"name"`
	Meaning i18n.Text `json:"meaning"`
}

// ConfigEditResult is the result of editing the draft.
type ConfigEditResult struct {
	Commit   string          `json:"commit"`
	Problems []ConfigProblem `json:"problems"`
	Notices  []ConfigProblem `json:"notices" doc:"ignored content, such as keys of a newer version"`
}

// StarterUpdates lists the starter pack's files that the configuration does not have.
type StarterUpdates struct {
	Files []string `json:"files"`
}

// ConfigCommit is one version in the history.
type ConfigCommit struct {
	Hash      string    `json:"hash"`
	Author    string    `json:"author"`
	At        time.Time `json:"at"`
	Message   i18n.Text `json:"message"`
	Published bool      `json:"published"`
}

// ConfigLog is the history, newest first.
type ConfigLog struct {
	Commits []ConfigCommit `json:"commits"`
}

// ConfigDiffLine is one line of a diff.
type ConfigDiffLine struct {
	Op   string `json:"op" enum:" ,+,-"`
	Old  int    `json:"old,omitempty"`
	New  int    `json:"new,omitempty"`
	Text string `json:"text"`
}

// ConfigFileDiff is the diff of one file.
type ConfigFileDiff struct {
	Path   string           `json:"path"`
	Status string           `json:"status" enum:"added,removed,changed"`
	Lines  []ConfigDiffLine `json:"lines"`
}

// ConfigDiff is the diff between two versions.
type ConfigDiff struct {
	Files []ConfigFileDiff `json:"files"`
}

// Publication is the result of publishing the draft.
type Publication struct {
	State     string          `json:"state" enum:"published,waiting,merged,conflict,refused,nothing"`
	Commit    string          `json:"commit"`
	Problems  []ConfigProblem `json:"problems,omitempty"`
	Conflicts []string        `json:"conflicts,omitempty" doc:"files that two people changed in the same lines"`
}

// Runbook is a published runbook, rendered.
type Runbook struct {
	Path  string `json:"path"`
	Title string `json:"title"`
	HTML  string `json:"html"`
	Text  string `json:"-"` // Markdown without the front matter
}

// Runbooks lists all published runbooks.
type Runbooks struct {
	Runbooks []Runbook `json:"runbooks"`
}

// registerConfig adds the routes that read, edit, compare, merge, revert and publish the configuration, discard its draft, list its
// versions, list and add starter pack updates, and list the published runbooks.
func (s configRoutes) registerConfig(router *Router) {
	Handle(router, http.MethodGet, "/config", "config-status", "Get the published configuration and the draft", s.configStatus)
	Handle(router, http.MethodGet, "/config/file", "get-config-file", "Get a file of the draft or of a version", s.configFile)
	Handle(
		router, http.MethodGet, "/config/shape", "config-shape", "Get the schema of a configuration file, which need not exist yet",
		s.configFileSchema,
	)
	Handle(router, http.MethodPut, "/config/file", "put-config-file", "Edit a file of the draft", s.editConfig)
	Handle(
		router, http.MethodGet, "/config/starter", "starter-news", "List the starter pack's additions that the draft lacks",
		s.listStarterUpdates,
	)
	Handle(
		router, http.MethodPost, "/config/starter", "take-starter-news",
		"Add the starter pack's additions to the draft, keeping existing content",
		s.applyStarterUpdates,
	)
	Handle(router, http.MethodGet, "/config/log", "config-log", "List the configuration's versions, newest first", s.configLog)
	Handle(
		router, http.MethodGet, "/config/diff", "config-diff", "Compare two versions; to defaults to the draft",
		s.configDiff,
	)
	Handle(router, http.MethodPost, "/config/publish", "publish-config", "Publish the draft to all devices", s.publish)
	Handle(router, http.MethodPost, "/config/merge", "merge-config", "Merge a superseded version into the draft", s.mergeConfig)
	Handle(router, http.MethodPost, "/config/revert", "revert-config", "Revert a version in the draft", s.revertConfig)
	Handle(router, http.MethodPost, "/config/discard", "discard-config", "Discard the draft", s.discardConfig)
	Handle(router, http.MethodGet, "/runbooks", "list-runbooks", "List the published runbooks", s.listRunbooks)
}

// withConfiguration calls act with the site's configuration and responds with its result.
func withConfiguration[T any](ctx context.Context, s *Server, op string, act func(Configuration) (T, error)) (*Body[T], error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	return Respond(act(v.Config))
}

// configStatus responds with the state of the published configuration and of this device's draft.
func (s configRoutes) configStatus(ctx context.Context, _ *None) (*Body[ConfigStatus], error) {
	return withConfiguration(ctx, s.Server, "api.configStatus", func(c Configuration) (ConfigStatus, error) { return c.Status(ctx) })
}

// listStarterUpdates responds with the files of the built-in starter configuration that the draft lacks or that have additions.
func (s configRoutes) listStarterUpdates(ctx context.Context, _ *None) (*Body[StarterUpdates], error) {
	return withConfiguration(ctx, s.Server, "api.starterNews", func(c Configuration) (StarterUpdates, error) {
		return c.StarterUpdates(ctx)
	})
}

// applyStarterUpdates adds the files that listStarterUpdates lists to the draft. It does not publish them.
func (s configRoutes) applyStarterUpdates(ctx context.Context, _ *None) (*Body[ConfigEditResult], error) {
	return withConfiguration(ctx, s.Server, "api.takeStarterNews", func(c Configuration) (ConfigEditResult, error) {
		return c.ApplyStarterUpdates(ctx)
	})
}

type configFileInput struct {
	Path   string `query:"path" required:"true"`
	Commit string `query:"commit"`
}

// configFile responds with one configuration file from the requested commit, or from the draft if none is named.
func (s configRoutes) configFile(ctx context.Context, in *configFileInput) (*Body[ConfigFile], error) {
	return withConfiguration(ctx, s.Server, "api.configFile", func(c Configuration) (ConfigFile, error) {
		return c.File(ctx, in.Path, in.Commit)
	})
}

type configFileSchemaInput struct {
	Path string `query:"path" required:"true"`
}

// configFileSchema responds with the purpose, outline and initial text of the configuration file at a path.
func (s configRoutes) configFileSchema(ctx context.Context, in *configFileSchemaInput) (*Body[ConfigFileSchema], error) {
	return withConfiguration(ctx, s.Server, "api.configShape", func(c Configuration) (ConfigFileSchema, error) {
		return c.FileSchema(in.Path), nil
	})
}

type editConfigInput struct {
	Path string `query:"path" required:"true"`
	Body struct {
		Text string `json:"text"`
		Base string `json:"base" doc:"the commit that the author saw; empty for a new file"`
	}
}

// editConfig saves one file in this device's configuration draft, or deletes it if the text is empty, and responds with the draft's
// problems. It fails with fault.Conflict if the file has changed since the commit that the author saw.
func (s configRoutes) editConfig(ctx context.Context, in *editConfigInput) (*Body[ConfigEditResult], error) {
	return withConfiguration(ctx, s.Server, "api.editConfig", func(c Configuration) (ConfigEditResult, error) {
		return c.Edit(ctx, in.Path, in.Body.Text, in.Body.Base)
	})
}

type configLogInput struct {
	Limit int `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// configLog responds with the commits that led to the configuration draft, newest first.
func (s configRoutes) configLog(ctx context.Context, in *configLogInput) (*Body[ConfigLog], error) {
	return withConfiguration(ctx, s.Server, "api.configLog", func(c Configuration) (ConfigLog, error) {
		commits, err := c.Log(ctx, in.Limit)
		return ConfigLog{commits}, err
	})
}

type configDiffInput struct {
	From string `query:"from"`
	To   string `query:"to"`
}

// configDiff responds with the differences between two configuration versions, by default the published one and the draft.
func (s configRoutes) configDiff(ctx context.Context, in *configDiffInput) (*Body[ConfigDiff], error) {
	return withConfiguration(ctx, s.Server, "api.configDiff", func(c Configuration) (ConfigDiff, error) {
		files, err := c.Diff(ctx, in.From, in.To)
		return ConfigDiff{files}, err
	})
}

type publishInput struct {
	Body struct {
		Message string `json:"message" minLength:"1"`
	}
}

// publish validates the configuration draft and submits it to the cluster. The response says whether it was published, is still
// tentative, or has errors or merge conflicts.
func (s configRoutes) publish(ctx context.Context, in *publishInput) (*Body[Publication], error) {
	return withConfiguration(ctx, s.Server, "api.publish", func(c Configuration) (Publication, error) {
		return c.Publish(ctx, in.Body.Message)
	})
}

type versionInput struct {
	Body struct {
		Commit string `json:"commit"`
	}
}

// revertConfig adds a commit to the draft that undoes the named one. It does not publish the draft.
func (s configRoutes) revertConfig(ctx context.Context, in *versionInput) (*Body[ConfigEditResult], error) {
	return withConfiguration(ctx, s.Server, "api.revertConfig", func(c Configuration) (ConfigEditResult, error) {
		return c.Revert(ctx, in.Body.Commit)
	})
}

// mergeConfig merges an unpublished configuration version, which another publication overtook, into the draft.
func (s configRoutes) mergeConfig(ctx context.Context, in *versionInput) (*Body[Publication], error) {
	return withConfiguration(ctx, s.Server, "api.mergeConfig", func(c Configuration) (Publication, error) {
		return c.Merge(ctx, in.Body.Commit)
	})
}

// discardConfig drops this device's unpublished configuration draft, and responds with the configuration's status.
func (s configRoutes) discardConfig(ctx context.Context, _ *None) (*Body[ConfigStatus], error) {
	return withConfiguration(ctx, s.Server, "api.discardConfig", func(c Configuration) (ConfigStatus, error) {
		if err := c.Discard(ctx); err != nil {
			return ConfigStatus{}, err
		}
		return c.Status(ctx)
	})
}

// listRunbooks responds with all published runbooks, rendered as HTML.
func (s configRoutes) listRunbooks(ctx context.Context, _ *None) (*Body[Runbooks], error) {
	return withConfiguration(ctx, s.Server, "api.runbooks", func(c Configuration) (Runbooks, error) {
		runbooks, err := c.Runbooks(ctx)
		return Runbooks{runbooks}, err
	})
}
