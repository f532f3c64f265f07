package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ConfigLog is the history, newest first.
type ConfigLog struct {
	Commits []site.ConfigCommit `json:"commits"`
}

// ConfigDiff is the diff between two versions.
type ConfigDiff struct {
	Files []site.ConfigFileDiff `json:"files"`
}

// registerConfig adds the routes that read, edit, compare, merge, revert and publish the configuration, discard its draft, list its
// versions, list and add starter pack updates, and list the published runbooks.
func (s *routes) registerConfig(router *web.Router) {
	web.Handle(router, http.MethodGet, "/config", "config-status", "Get the published configuration and the draft", s.configStatus)
	web.Handle(router, http.MethodGet, "/config/file", "get-config-file", "Get a file of the draft or of a version", s.configFile)
	web.Handle(
		router, http.MethodGet, "/config/shape", "config-shape", "Get the schema of a configuration file, which need not exist yet",
		s.configFileSchema,
	)
	web.Handle(router, http.MethodPut, "/config/file", "put-config-file", "Edit a file of the draft", s.editConfig)
	web.Handle(
		router, http.MethodGet, "/config/starter", "starter-news", "List the starter pack's additions that the draft lacks",
		s.listStarterUpdates,
	)
	web.Handle(
		router, http.MethodPost, "/config/starter", "take-starter-news",
		"Add the starter pack's additions to the draft, keeping existing content",
		s.applyStarterUpdates,
	)
	web.Handle(router, http.MethodGet, "/config/log", "config-log", "List the configuration's versions, newest first", s.configLog)
	web.Handle(
		router, http.MethodGet, "/config/diff", "config-diff", "Compare two versions; to defaults to the draft",
		s.configDiff,
	)
	web.Handle(router, http.MethodPost, "/config/publish", "publish-config", "Publish the draft to all devices", s.publish)
	web.Handle(router, http.MethodPost, "/config/merge", "merge-config", "Merge a superseded version into the draft", s.mergeConfig)
	web.Handle(router, http.MethodPost, "/config/revert", "revert-config", "Revert a version in the draft", s.revertConfig)
	web.Handle(router, http.MethodPost, "/config/discard", "discard-config", "Discard the draft", s.discardConfig)
	web.Handle(router, http.MethodGet, "/runbooks", "list-runbooks", "List the published runbooks", s.listRunbooks)
}

// withConfiguration calls act with the site's configuration and responds with its result.
func withConfiguration[T any](ctx context.Context, s *routes, op string, act func(site.Configuration) (T, error)) (*web.Body[T], error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	return web.Respond(act(v.Config))
}

// configStatus responds with the state of the published configuration and of this device's draft.
func (s *routes) configStatus(ctx context.Context, _ *web.None) (*web.Body[site.ConfigStatus], error) {
	return withConfiguration(ctx, s, "api.configStatus", func(c site.Configuration) (site.ConfigStatus, error) { return c.Status(ctx) })
}

// listStarterUpdates responds with the files of the built-in starter configuration that the draft lacks or that have additions.
func (s *routes) listStarterUpdates(ctx context.Context, _ *web.None) (*web.Body[site.StarterUpdates], error) {
	return withConfiguration(ctx, s, "api.starterNews", func(c site.Configuration) (site.StarterUpdates, error) {
		return c.StarterUpdates(ctx)
	})
}

// applyStarterUpdates adds the files that listStarterUpdates lists to the draft. It does not publish them.
func (s *routes) applyStarterUpdates(ctx context.Context, _ *web.None) (*web.Body[site.ConfigEditResult], error) {
	return withConfiguration(ctx, s, "api.takeStarterNews", func(c site.Configuration) (site.ConfigEditResult, error) {
		return c.ApplyStarterUpdates(ctx)
	})
}

type configFileInput struct {
	Path   string `query:"path" required:"true"`
	Commit string `query:"commit"`
}

// configFile responds with one configuration file from the requested commit, or from the draft if none is named.
func (s *routes) configFile(ctx context.Context, in *configFileInput) (*web.Body[site.ConfigFile], error) {
	return withConfiguration(ctx, s, "api.configFile", func(c site.Configuration) (site.ConfigFile, error) {
		return c.File(ctx, in.Path, in.Commit)
	})
}

type configFileSchemaInput struct {
	Path string `query:"path" required:"true"`
}

// configFileSchema responds with the purpose, outline and initial text of the configuration file at a path.
func (s *routes) configFileSchema(ctx context.Context, in *configFileSchemaInput) (*web.Body[site.ConfigFileSchema], error) {
	return withConfiguration(ctx, s, "api.configShape", func(c site.Configuration) (site.ConfigFileSchema, error) {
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
func (s *routes) editConfig(ctx context.Context, in *editConfigInput) (*web.Body[site.ConfigEditResult], error) {
	return withConfiguration(ctx, s, "api.editConfig", func(c site.Configuration) (site.ConfigEditResult, error) {
		return c.Edit(ctx, in.Path, in.Body.Text, in.Body.Base)
	})
}

type configLogInput struct {
	Limit int `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// configLog responds with the commits that led to the configuration draft, newest first.
func (s *routes) configLog(ctx context.Context, in *configLogInput) (*web.Body[ConfigLog], error) {
	return withConfiguration(ctx, s, "api.configLog", func(c site.Configuration) (ConfigLog, error) {
		commits, err := c.Log(ctx, in.Limit)
		return ConfigLog{commits}, err
	})
}

type configDiffInput struct {
	From string `query:"from"`
	To   string `query:"to"`
}

// configDiff responds with the differences between two configuration versions, by default the published one and the draft.
func (s *routes) configDiff(ctx context.Context, in *configDiffInput) (*web.Body[ConfigDiff], error) {
	return withConfiguration(ctx, s, "api.configDiff", func(c site.Configuration) (ConfigDiff, error) {
		files, err := c.Diff(ctx, in.From, in.To)
		return ConfigDiff{files}, err
	})
}

type publishInput struct {
	Body struct {
		Message      string `json:"message" minLength:"1"`
		AcceptOthers bool   `json:"acceptOthers,omitempty" doc:"also publish the changes by other people that the error shared_draft has named"`
	}
}

// publish validates the configuration draft and submits it to the cluster. The response says whether it was published, is still
// tentative, or has errors or merge conflicts.
func (s *routes) publish(ctx context.Context, in *publishInput) (*web.Body[site.Publication], error) {
	return withConfiguration(ctx, s, "api.publish", func(c site.Configuration) (site.Publication, error) {
		if in.Body.AcceptOthers {
			c.AcceptOthersEdits(ctx)
		}
		return c.Publish(ctx, in.Body.Message)
	})
}

type versionInput struct {
	Body struct {
		Commit string `json:"commit"`
	}
}

// revertConfig adds a commit to the draft that undoes the named one. It does not publish the draft.
func (s *routes) revertConfig(ctx context.Context, in *versionInput) (*web.Body[site.ConfigEditResult], error) {
	return withConfiguration(ctx, s, "api.revertConfig", func(c site.Configuration) (site.ConfigEditResult, error) {
		return c.Revert(ctx, in.Body.Commit)
	})
}

// mergeConfig merges an unpublished configuration version, which another publication overtook, into the draft.
func (s *routes) mergeConfig(ctx context.Context, in *versionInput) (*web.Body[site.Publication], error) {
	return withConfiguration(ctx, s, "api.mergeConfig", func(c site.Configuration) (site.Publication, error) {
		return c.Merge(ctx, in.Body.Commit)
	})
}

// discardConfig drops this device's unpublished configuration draft, and responds with the configuration's status.
func (s *routes) discardConfig(ctx context.Context, _ *web.None) (*web.Body[site.ConfigStatus], error) {
	return withConfiguration(ctx, s, "api.discardConfig", func(c site.Configuration) (site.ConfigStatus, error) {
		if err := c.Discard(ctx); err != nil {
			return site.ConfigStatus{}, err
		}
		return c.Status(ctx)
	})
}

// listRunbooks responds with all published runbooks, rendered as HTML.
func (s *routes) listRunbooks(ctx context.Context, _ *web.None) (*web.Body[site.Runbooks], error) {
	return withConfiguration(ctx, s, "api.runbooks", func(c site.Configuration) (site.Runbooks, error) {
		runbooks, err := c.Runbooks(ctx)
		return site.Runbooks{Runbooks: runbooks}, err
	})
}
