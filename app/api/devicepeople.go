package api

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// DevicePeople says who works on a device, and what adding somebody would mean.
type DevicePeople struct {
	People      []site.Ref `json:"people" doc:"the owner first"`
	Unavailable i18n.Text  `json:"unavailable,omitzero" doc:"why nobody can be added or get a sign-in code"`
	MayJoin     bool       `json:"mayJoin" doc:"the user may add themselves without the permission to invite devices"`
	Excluding   []site.Ref `json:"excluding" doc:"the teams whose restricted records a desktop stops holding if the newcomer is added"`
}

// IssuedSignInCode is a one-time code with which a person chooses their PIN on one device. It is shown only once.
type IssuedSignInCode struct {
	Code    string    `json:"code"`
	Expires time.Time `json:"expires"`
}

type devicePeopleInput struct {
	ID       string `path:"id"`
	Newcomer string `query:"newcomer" doc:"the id of a person who is about to be added"`
}

type devicePersonInput struct {
	ID     string `path:"id"`
	Person string `path:"person"`
}

// registerDevicePeople adds the routes that share a device with further people and issue their sign-in codes.
func (s *routes) registerDevicePeople(router *web.Router) {
	web.Handle(router, http.MethodGet, "/sync/devices/{id}/people", "device-people", "List the people who work on a device", s.devicePeople)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/people/{person}/code", "issue-sign-in-code",
		"Create a person's sign-in code for a device, and add them to it if necessary", s.issueSignInCode,
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/people/{person}/remove", "remove-device-person",
		"Stop sharing a device with a person", s.removeDevicePerson,
	)
}

// loadDevice returns the principal's services and the record of a device.
func (s *routes) loadDevice(ctx context.Context, op, id string) (*site.Services, *record.State, error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, nil, err
	}
	device, err := record.ParseDevice(id)
	if err != nil {
		return nil, nil, err
	}
	state, err := v.Desk.Find(op, identity.DeviceRecord(device))
	if err == nil && state.Kind != identity.Device {
		err = fault.New(fault.NotFound, op, i18n.T("api.notADevice", "This device is not known here."))
	}
	return v, state, err
}

// devicePeople responds with a device's people and, if a newcomer is named, with what adding them would cost.
func (s *routes) devicePeople(ctx context.Context, in *devicePeopleInput) (*web.Body[DevicePeople], error) {
	v, device, err := s.loadDevice(ctx, "api.devicePeople", in.ID)
	if err != nil {
		return nil, err
	}
	sharing, people := v.Desk, identity.PeopleOf(device)
	view := DevicePeople{
		People: v.Refs(people), Unavailable: membership.WhyNotShareable(sharing, device), Excluding: []site.Ref{},
		MayJoin: !slices.Contains(people, v.Actor.Person) && sharing.MayShareDevice(v.Desk.Views(), device, v.Actor.Person),
	}
	if in.Newcomer == "" {
		return web.Respond(view, nil)
	}
	newcomer, err := site.ParseID(in.Newcomer)
	view.Excluding = v.Refs(sharing.TeamsExcluding(v.Desk.Views(), device, newcomer))
	return web.Respond(view, err)
}

// issueSignInCode creates a person's sign-in code for a device and adds them to it if necessary. It works offline.
func (s *routes) issueSignInCode(ctx context.Context, in *devicePersonInput) (*web.Body[IssuedSignInCode], error) {
	const op = "api.issueSignInCode"
	v, device, err := s.loadDevice(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	person, err := site.ParseID(in.Person)
	if err != nil {
		return nil, err
	}
	principal, _ := site.PrincipalFrom(ctx)
	switch isHere := principal.Channel == site.Local && device.ID == identity.DeviceRecord(v.Device); {
	case isHere && person == v.Actor.Person: // otherwise a passer-by could replace the PIN of whoever is signed in
		return nil, fault.New(fault.Forbidden, op, i18n.T(
			"api.ownCodeHere", "You cannot create your own sign-in code on the computer that it is for. Change your PIN in the settings.",
		))
	case isHere && !s.program.PINLock().IsEnabled():
		return nil, fault.New(fault.Conflict, op, i18n.T(
			"api.ownPINFirst", "Choose your own PIN in the settings before you share this computer, so that you can still sign in.",
		))
	}
	text, code, err := s.program.PINLock().NewCode(device.ID, person)
	if err != nil {
		return nil, err
	}
	return web.Respond(
		IssuedSignInCode{Code: text, Expires: code.Expires}, membership.IssueCode(ctx, v.Desk, v.Actor, device, code),
	)
}

// removeDevicePerson stops sharing a device with a person.
func (s *routes) removeDevicePerson(ctx context.Context, in *devicePersonInput) (*web.Body[emptyResponse], error) {
	v, device, err := s.loadDevice(ctx, "api.removeDevicePerson", in.ID)
	if err != nil {
		return nil, err
	}
	person, err := site.ParseID(in.Person)
	if err != nil {
		return nil, err
	}
	return web.Respond(emptyResponse{}, membership.RemovePerson(ctx, v.Desk, v.Actor, device, person))
}
