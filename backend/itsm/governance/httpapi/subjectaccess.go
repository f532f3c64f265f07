package httpapi

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// PrivacyStatus says how far the work on a privacy request, a privacy task or a retention rule has come.
type PrivacyStatus struct {
	Sentence   i18n.Text `json:"sentence"`
	Actionable bool      `json:"actionable" doc:"of a task: it is open, and no erasure is waiting"`
	Revision   string    `json:"revision,omitempty" doc:"of a task: changes when matches are selected or erased"`
	Unattended string    `json:"unattended,omitempty" enum:"on,paused" doc:"of a retention rule; absent while unattended runs are off"`
	Settings   string    `json:"settings,omitempty" doc:"of a retention rule: the value that turns unattended runs on, if the user may"`
}

type privacyRequestInput struct {
	site.LocaleParams
	Body struct {
		Type   string   `json:"type" enum:"access,erasure,retention"`
		Person string   `json:"person,omitempty" doc:"the id of their record, where they have one"`
		Also   []string `json:"also,omitempty" doc:"further spellings, former names, numbers"`
		Rule   string   `json:"rule,omitempty" doc:"the retention rule, for the type retention"`
	}
}

// registerPrivacyRequests adds the routes through which teams deal with the matches in their restricted records.
func (s routes) registerPrivacyRequests(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/privacy-requests", "open-privacy-request", "Have other teams' restricted records searched",
		web.WithReadContext(s.Server, web.Localized(openPrivacyRequest)),
	)
	web.Handle(
		router, http.MethodGet, "/privacy-status/{id}", "privacy-status", "Get the progress of a privacy request, task or retention rule",
		web.WithReadContext(s.Server, getPrivacyStatus),
	)
	web.Handle(
		router, http.MethodGet, "/privacy-tasks/{id}/matches", "privacy-task-matches", "List the matches of your team's privacy task",
		web.WithReadContext(s.Server, web.Localized(getTaskMatches)),
	)
	web.HandleDownload(
		router, "/privacy-tasks/{id}/file", "privacy-task-file", "Download the matches of your team's privacy task", "text/html",
		web.WithDocument(s.Server, exportTaskMatches),
	)
	web.Handle(
		router, http.MethodPost, "/privacy-tasks/{id}/removals", "privacy-task-removals", "Have matches of a privacy task erased",
		web.WithReadContext(s.Server, selectForErasure),
	)
}

func openPrivacyRequest(
	ctx context.Context, r *site.ReadContext, in *privacyRequestInput, localizer site.Localizer,
) (none site.RecordSummary, _ error) {
	fields := map[string]record.Value{
		trait.FieldTitle: record.Text(localizer.Term(r.Label(governance.KindPrivacyRequest, governance.FieldRequestType, in.Body.Type))),
		trait.FieldOwner: record.Ref(r.Actor.Person), governance.FieldRequestType: record.Text(in.Body.Type),
	}
	if in.Body.Type == governance.ForRetention {
		if _, err := dryRunRetention(ctx, r, &web.LocalizedByID{ByID: web.ByID{ID: in.Body.Rule}}, localizer); err != nil {
			return none, err // a request with an invalid rule could never be finished
		}
		rule, err := r.Find(ctx, governance.KindRetention, in.Body.Rule)
		if err != nil {
			return none, err
		}
		for _, name := range []string{governance.FieldRetainedKind, governance.FieldRetentionMonths} {
			fields[name] = rule.Shown(name)
		}
	} else {
		person, _, err := governanceservice.FindSubject(ctx, r, in.Body.Person, in.Body.Also)
		if err != nil {
			return none, err
		}
		terms := governance.TermsOf(cmp.Or(r.Cache.Get(person), &record.State{}), in.Body.Also)
		if terms == "" {
			return none, fault.New(fault.Invalid, "api.openPrivacyRequest", governance.NameRequiredMessage)
		}
		fields[governance.FieldSubject] = record.Ref(person)
		fields[governance.FieldTerms] = record.Text(terms)
	}
	request, err := r.Desk.Create(ctx, r.Actor, desk.Creation{Kind: governance.KindPrivacyRequest, Fields: fields})
	if err != nil {
		return none, err
	}
	return site.RecordSummary{ID: request.ID.String(), Kind: request.Kind, Title: request.Text(trait.FieldTitle)}, nil
}

func getPrivacyStatus(ctx context.Context, r *site.ReadContext, in *web.ByID) (status PrivacyStatus, _ error) {
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return status, err
	}
	switch state.Kind {
	case governance.KindPrivacyRequest:
	case governance.KindPrivacyTask:
		status.Actionable = !r.Desk.IsFinished(state) && len(governance.ListedIDs(state, governance.FieldSelected)) == 0
		status.Revision = state.Origin(governance.FieldSelected).Edit.String()
	case governance.KindRetention:
		if governanceservice.RunsUnattended(r.Cache, state) {
			status.Unattended = "on"
		} else if state.Text(governance.FieldUnattended) != "" {
			status.Unattended = "paused"
		}
		if governanceservice.MayRunUnattended(r.Cache, r.Actor.Person) {
			status.Settings = governance.RetentionSettings(state)
		}
	default:
		return status, r.NotFoundError(ctx, "api.privacyStatus", state.ID)
	}
	status.Sentence = governanceservice.PrivacyStatus(r.Cache, state)
	return status, nil
}

func getTaskMatches(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (governanceservice.PersonalData, error) {
	found, err := governanceservice.SearchTask(ctx, r, in.ID, localizer)
	return found.Shortened(), err
}

func exportTaskMatches(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	found, err := governanceservice.SearchTask(ctx, r, in.ID, localizer)
	if err != nil {
		return nil, err
	}
	return subjectAccessFile(r, found, localizer), nil
}

// exportSubjectAccess searches for a person's data and returns it as an HTML download that answers a subject access request: the purposes
// and retention periods, then every match, with the matched files enclosed.
func exportSubjectAccess(
	ctx context.Context, r *site.ReadContext, in *governanceservice.PersonalInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	found, err := governanceservice.SearchPersonalData(ctx, r, in, localizer)
	if err != nil {
		return nil, err
	}
	return subjectAccessFile(r, found, localizer), nil
}

func subjectAccessFile(r *site.ReadContext, found governanceservice.PersonalData, localizer site.Localizer) *huma.StreamResponse {
	b := &governanceservice.DossierBuilder{ReadContext: r, Localizer: localizer}
	b.Title, b.Locale, b.Notes = localizer.Text(i18n.T("governance.personalData", "Personal data")), localizer.Locale,
		[]string{localizer.DateTime(r.AsOf), localizer.Text(found.Coverage)}
	b.AddProcessingActivities()
	b.AddChapter(cmp.Or(r.Desk.NameOf(found.Person), strings.Join(found.Names, ", ")))
	for rest := found.Places; len(rest) > 0; {
		count := 1
		for count < len(rest) && rest[count].Record.ID == rest[0].Record.ID {
			count++
		}
		b.AddMatches(rest[:count])
		rest = rest[count:]
	}
	return web.Download("text/html", "personal-data.html", func(_ context.Context, w io.Writer) error { return b.Write(w) })
}
