package api

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/app/device/drafts"
	"holdfast/app/device/prefs"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// Settings holds this device's local preferences.
type Settings struct {
	Theme    string          `json:"theme" enum:"system,light,dark"`
	Density  string          `json:"density" enum:"comfortable,compact"`
	Language languageSetting `json:"language"`
	Nearby   bool            `json:"nearby" doc:"look for devices of the site on the local network"`
}

// Status is the device status for scripts and monitoring.
type Status struct {
	site.SyncStatus
	Records map[string]int     `json:"records" doc:"records by kind"`
	Backup  *operations.Backup `json:"backup,omitempty" doc:"the newest verified backup of this device"`
	Checks  []site.Check       `json:"checks" nullable:"true"`
}

// registerDevice adds the routes for the current user, local preferences, record metadata, device status and the full data check.
func (s *routes) registerDevice(router *web.Router) {
	web.Handle(router, http.MethodGet, "/me", "me", "Get the current user and their permissions", web.WithoutInput(s.Server, site.GetMe))
	web.Handle(router, http.MethodGet, "/prefs", "get-prefs", "Get this device's settings", s.getPrefs)
	web.Handle(router, http.MethodPut, "/prefs", "put-prefs", "Update this device's settings", s.putPrefs)
	web.Handle(
		router, http.MethodGet, "/meta", "meta", "Get the record types, fields, choices and sites",
		web.WithoutInput(s.Server, site.GetMeta),
	)
	web.Handle(
		router, http.MethodGet, "/status", "status", "Get this device's status and health checks", web.WithoutInput(s.monitor, getStatus),
	)
	web.Handle(
		router, http.MethodPost, "/doctor", "doctor", "Verify all data on this device", web.WithoutInput(s.monitor, operations.RunDoctor),
	)
}

// systemLanguage selects the operating system's language. The settings file stores it as "".
const systemLanguage = "system"

// settingsOf converts stored preferences to their JSON form, filling in the defaults.
func settingsOf(p prefs.Settings) Settings {
	return Settings{
		Theme: cmp.Or(p.Theme, "system"), Density: cmp.Or(p.Density, "comfortable"),
		Language: languageSetting(cmp.Or(p.Language, systemLanguage)),
		Nearby:   p.Nearby,
	}
}

// getPrefs responds with the user's theme, density and language, and this device's local network discovery.
func (s *routes) getPrefs(ctx context.Context, _ *web.None) (*web.Body[Settings], error) {
	settings := s.program.Prefs().Get()
	personal, isOwner := s.personalStore(ctx)
	if isOwner {
		return web.Respond(settingsOf(settings), nil)
	}
	chosen, err := personal.Preferences()
	settings.Theme, settings.Density, settings.Language = chosen.Theme, chosen.Density, chosen.Language
	return web.Respond(settingsOf(settings), err)
}

type prefsInput struct{ Body Settings }

// putPrefs saves the user's theme, density and language, and responds with the saved settings. Only somebody who works at the device can
// change its local network discovery.
func (s *routes) putPrefs(ctx context.Context, in *prefsInput) (*web.Body[Settings], error) {
	chosen := drafts.Preferences{Theme: in.Body.Theme, Density: in.Body.Density, Language: string(in.Body.Language)}
	if chosen.Language == systemLanguage {
		chosen.Language = ""
	}
	principal, _ := site.PrincipalFrom(ctx)
	personal, isOwner := s.personalStore(ctx)
	if !isOwner {
		v, err := s.Services(ctx, "api.putPrefs")
		if err == nil {
			err = personal.SavePreferences(chosen, v.Now())
		}
		if err != nil {
			return nil, err
		}
	}
	if isOwner || principal.Channel == site.Local {
		if err := s.program.Prefs().Update(func(p *prefs.Settings) {
			if isOwner {
				p.Theme, p.Density, p.Language = chosen.Theme, chosen.Density, chosen.Language
			}
			if principal.Channel == site.Local {
				p.Nearby = in.Body.Nearby
			}
		}); err != nil {
			return nil, err
		}
	}
	return s.getPrefs(ctx, nil)
}

// getStatus responds with the sync status, record counts, newest backup and health checks, for scripts and monitoring.
func getStatus(ctx context.Context, monitor *operations.Monitor) (Status, error) {
	sync, err := operations.SyncStatusView(ctx, monitor)
	if err != nil {
		return Status{}, err
	}
	health, err := operations.BuildClusterHealth(ctx, monitor)
	return Status{sync, monitor.Tables.Counts(), health.Backup, health.Checks}, err
}
