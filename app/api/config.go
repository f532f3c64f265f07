package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/web"
)

// ConfigLog is the history, newest first.
type ConfigLog struct {
	Commits []configedit.ConfigCommit `json:"commits"`
}

// ConfigDiff is the diff between two versions.
type ConfigDiff struct {
	Files []site.ConfigFileDiff `json:"files"`
}

// registerConfig adds the routes that read, edit, compare, merge, revert and publish the configuration, discard its draft, list its
// versions, list and add starter pack updates, and list the published runbooks.
func (s *routes) registerConfig(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/config", "config-status", "Get the published configuration and the draft",
		method(s.draft, configedit.Repository.Status),
	)
	web.Handle(
		router, http.MethodGet, "/config/file", "get-config-file", "Get a file of the draft or of a version",
		web.WithReadContext(s.draft, configFile),
	)
	web.Handle(
		router, http.MethodGet, "/config/shape", "config-shape", "Get the schema of a configuration file, which need not exist yet",
		web.WithReadContext(s.draft, configFileSchema),
	)
	web.Handle(
		router, http.MethodPut, "/config/file", "put-config-file", "Edit a file of the draft", web.WithReadContext(s.draft, editConfig),
	)
	web.Handle(
		router, http.MethodGet, "/config/starter", "starter-news", "List the starter pack's additions that the draft lacks",
		method(s.draft, configedit.Repository.StarterUpdates),
	)
	web.Handle(
		router, http.MethodPost, "/config/starter", "take-starter-news",
		"Add the starter pack's additions to the draft, keeping existing content",
		web.WithReadContext(s.draft, applyStarterUpdates),
	)
	web.Handle(
		router, http.MethodGet, "/config/log", "config-log", "List the configuration's versions, newest first",
		web.WithReadContext(s.draft, configLog),
	)
	web.Handle(
		router, http.MethodGet, "/config/diff", "config-diff", "Compare two versions; to defaults to the draft",
		web.WithReadContext(s.draft, configDiff),
	)
	web.Handle(
		router, http.MethodPost, "/config/publish", "publish-config", "Publish the draft to all devices", web.WithBody(s.draft, publish),
	)
	web.Handle(
		router, http.MethodPost, "/config/merge", "merge-config", "Merge a superseded version into the draft",
		web.WithBody(s.draft, mergeConfig),
	)
	web.Handle(
		router, http.MethodPost, "/config/revert", "revert-config", "Revert a version in the draft", web.WithBody(s.draft, revertConfig),
	)
	web.Handle(router, http.MethodPost, "/config/discard", "discard-config", "Discard the draft", web.WithoutInput(s.draft, discardConfig))
	web.Handle(
		router, http.MethodGet, "/runbooks", "list-runbooks", "List the published runbooks", web.WithoutInput(s.draft, listRunbooks),
	)
}

// starterUpdatesInput chooses among the starter pack's additions.
type starterUpdatesInput struct {
	Files []string `query:"file,explode" doc:"adds only these of the listed files; defaults to all"`
}

// applyStarterUpdates adds the starter pack's missing files to the draft. It does not publish them.
func applyStarterUpdates(ctx context.Context, draft configedit.Repository, in *starterUpdatesInput) (configedit.ConfigEditResult, error) {
	return draft.ApplyStarterUpdates(ctx, in.Files)
}

type configFileInput struct {
	Path   string `query:"path" required:"true"`
	Commit string `query:"commit"`
}

// configFile responds with one configuration file from the requested commit, or from the draft if none is named.
func configFile(ctx context.Context, draft configedit.Repository, in *configFileInput) (site.ConfigFile, error) {
	return draft.File(ctx, in.Path, in.Commit)
}

type configFileSchemaInput struct {
	Path string `query:"path" required:"true"`
}

// configFileSchema responds with the purpose, outline and initial text of the configuration file at a path.
func configFileSchema(_ context.Context, draft configedit.Repository, in *configFileSchemaInput) (configedit.ConfigFileSchema, error) {
	return draft.FileSchema(in.Path), nil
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
func editConfig(ctx context.Context, draft configedit.Repository, in *editConfigInput) (configedit.ConfigEditResult, error) {
	return draft.Edit(ctx, in.Path, in.Body.Text, in.Body.Base)
}

type configLogInput struct {
	Limit int `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// configLog responds with the commits that led to the configuration draft, newest first.
func configLog(ctx context.Context, draft configedit.Repository, in *configLogInput) (ConfigLog, error) {
	commits, err := draft.Log(ctx, in.Limit)
	return ConfigLog{commits}, err
}

type configDiffInput struct {
	From string `query:"from"`
	To   string `query:"to"`
}

// configDiff responds with the differences between two configuration versions, by default the published one and the draft.
func configDiff(ctx context.Context, draft configedit.Repository, in *configDiffInput) (ConfigDiff, error) {
	files, err := draft.Diff(ctx, in.From, in.To)
	return ConfigDiff{files}, err
}

type PublishInputBody struct {
	Message      string `json:"message" minLength:"1"`
	AcceptOthers bool   `json:"acceptOthers,omitempty" doc:"also publish the changes by other people that the error shared_draft has named"`
}

// publish validates the configuration draft and submits it to the cluster. The response says whether it was published, is still
// tentative, or has errors or merge conflicts.
func publish(ctx context.Context, draft configedit.Repository, in *PublishInputBody) (configedit.Publication, error) {
	if in.AcceptOthers {
		draft.AcceptOthersEdits(ctx)
	}
	return draft.Publish(ctx, in.Message)
}

type VersionInputBody struct {
	Commit string `json:"commit"`
}

// revertConfig adds a commit to the draft that undoes the named one. It does not publish the draft.
func revertConfig(ctx context.Context, draft configedit.Repository, in *VersionInputBody) (configedit.ConfigEditResult, error) {
	return draft.Revert(ctx, in.Commit)
}

// mergeConfig merges an unpublished configuration version, which another publication overtook, into the draft.
func mergeConfig(ctx context.Context, draft configedit.Repository, in *VersionInputBody) (configedit.Publication, error) {
	return draft.Merge(ctx, in.Commit)
}

// discardConfig drops this device's unpublished configuration draft, and responds with the configuration's status.
func discardConfig(ctx context.Context, draft configedit.Repository) (configedit.ConfigStatus, error) {
	if err := draft.Discard(ctx); err != nil {
		return configedit.ConfigStatus{}, err
	}
	return draft.Status(ctx)
}

// listRunbooks responds with all published runbooks, rendered as HTML.
func listRunbooks(ctx context.Context, draft configedit.Repository) (site.Runbooks, error) {
	runbooks, err := draft.Runbooks(ctx)
	return site.Runbooks{Runbooks: runbooks}, err
}
