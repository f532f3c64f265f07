package api

import (
	"context"
	"net/http"

	"holdfast/app/device/pinlock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// LocalSignIn says whether people sign in on this computer, and who has.
type LocalSignIn struct {
	Enabled     bool           `json:"enabled" doc:"somebody has a PIN here, so the computer can be locked"`
	Required    bool           `json:"required" doc:"the computer is shared, or the policy requires a sign-in"`
	User        string         `json:"user,omitempty" doc:"the id of the person who works here now; absent while the computer is locked"`
	Suggested   string         `json:"suggested,omitempty" doc:"the id of the person whom the sign-in screen offers first"`
	People      []LocalAccount `json:"people" doc:"who may sign in, the owner first"`
	MinLength   int            `json:"minLength" doc:"of a new PIN"`
	IdleMinutes int            `json:"idleMinutes"`

	BlocksCommands bool `json:"blocksCommands,omitempty" doc:"the policy requires a PIN on this desktop; commands fail until it has one"`
}

// LocalAccount is a person who may sign in on this computer.
type LocalAccount struct {
	site.NamedID
	HasPIN      bool `json:"hasPin"`
	NeedsCode   bool `json:"needsCode" doc:"choosing their first PIN needs a sign-in code"`
	WaitSeconds int  `json:"waitSeconds" doc:"until their next attempt, after wrong ones"`
}

// PINCredentials name a person of this computer and their PIN or passphrase.
type PINCredentials struct {
	Person string `json:"person"`
	PIN    string `json:"pin" maxLength:"256"`
}

// ChoosePINRequest sets a person's PIN. It needs a code or the current PIN, except for the owner's first PIN on a computer without any.
type ChoosePINRequest struct {
	PINCredentials
	Code    string `json:"code,omitempty" maxLength:"512" doc:"a sign-in code, or the cluster's recovery key"`
	Current string `json:"current,omitempty" maxLength:"256" doc:"the PIN that is being replaced"`
}

// CommandToken lets a command act as a person who is not signed in at the window.
type CommandToken struct {
	Token string `json:"token" doc:"send it in the header Holdfast-Command; it expires after the idle time without a request"`
}

type lockInput struct {
	Body struct {
		Switch bool `json:"switch,omitempty" doc:"somebody else is about to sign in"`
	}
}

type removePINInput struct {
	Body struct {
		PIN string `json:"pin" maxLength:"256" doc:"the owner's PIN"`
	}
}

// registerLocalSignIn adds the routes with which people sign in at this computer, lock it and choose their PINs.
func (s *routes) registerLocalSignIn(router *web.Router) {
	web.Handle(router, http.MethodGet, "/sign-in", "local-sign-in", "Get who may sign in on this computer, and who has", s.getLocalSignIn)
	web.Handle(router, http.MethodPost, "/sign-in", "sign-in-locally", "Sign in on this computer with a PIN", s.signInLocally)
	web.Handle(router, http.MethodPost, "/sign-in/pin", "choose-pin", "Choose a PIN for this computer, and sign in", s.choosePIN)
	web.Handle(router, http.MethodPost, "/sign-in/pin/remove", "remove-pin", "Turn off the sign-in of an unshared computer", s.removePIN)
	web.Handle(router, http.MethodPost, "/sign-in/lock", "lock-computer", "Lock this computer", s.lockComputer)
	web.Handle(
		router, http.MethodPost, "/sign-in/activity", "note-activity", "Postpone the idle lock after the user's input", s.noteActivity,
	)
	web.Handle(router, http.MethodPost, "/sign-in/command", "sign-in-command", "Get a token for a command with a PIN", s.signInCommand)
}

// localComputer returns the device's own services and its people. It fails while no site is open.
func (s *routes) localComputer(op string) (*site.Services, pinlock.Computer, error) {
	v := s.program.Services()
	if v == nil {
		return nil, pinlock.Computer{}, fault.New(
			web.CodeNotSetUp, op, i18n.T("api.signInNoSite", "Nobody can sign in yet. Set up this device or unlock its data folder first."),
		)
	}
	return v, computerOf(v), nil
}

// getLocalSignIn responds with who may sign in on this computer and who has. The response is empty without an open site, for a remote
// request, and on a node that belongs to no person.
func (s *routes) getLocalSignIn(ctx context.Context, _ *web.None) (*web.Body[LocalSignIn], error) {
	status := LocalSignIn{People: []LocalAccount{}}
	principal, _ := site.PrincipalFrom(ctx)
	if v, computer, err := s.localComputer("api.localSignIn"); err == nil && principal.Channel == site.Local &&
		computer.Owner != (record.ID{}) {
		lock := s.program.PINLock()
		status.Enabled, status.Required = lock.IsEnabled(), computer.NeedsPINs()
		// A node is exempt, because its backups and monitoring run unattended.
		status.BlocksCommands = computer.Policy.Required && !status.Enabled && site.OwnDesktop(v) != nil
		status.MinLength, status.IdleMinutes = computer.Policy.MinLength, computer.Policy.IdleMinutes
		user, _ := lock.Current(computer)
		if !status.Enabled {
			user = computer.Owner
		}
		status.User, status.Suggested = site.IDOrEmpty(user), site.IDOrEmpty(lock.Suggested())
		for _, person := range computer.People {
			account := lock.AccountOf(computer, person)
			status.People = append(status.People, LocalAccount{
				NamedID: site.NamedID{ID: person.String(), Name: v.Desk.NameOf(person)},
				HasPIN:  account.HasPIN, NeedsCode: account.NeedsCode, WaitSeconds: pinlock.Seconds(account.Wait),
			})
		}
	}
	return web.Respond(status, nil)
}

// signInLocally makes a person the computer's user, and responds with the new state.
func (s *routes) signInLocally(ctx context.Context, in *web.Body[PINCredentials]) (*web.Body[LocalSignIn], error) {
	_, computer, err := s.localComputer("api.signIn")
	if err != nil {
		return nil, err
	}
	person, err := site.ParseID(in.Body.Person)
	if err != nil {
		return nil, err
	}
	if err := s.program.PINLock().SignIn(computer, person, in.Body.PIN); err != nil {
		return nil, err
	}
	return s.getLocalSignIn(ctx, nil)
}

// choosePIN sets a person's PIN and signs them in, and responds with the new state.
func (s *routes) choosePIN(ctx context.Context, in *web.Body[ChoosePINRequest]) (*web.Body[LocalSignIn], error) {
	v, computer, err := s.localComputer("api.choosePIN")
	if err != nil {
		return nil, err
	}
	person, err := site.ParseID(in.Body.Person)
	if err != nil {
		return nil, err
	}
	device, err := v.Store.View(identity.DeviceRecord(v.Device))
	if err != nil {
		return nil, err
	}
	proof := pinlock.Proof{CurrentPIN: in.Body.Current}
	if in.Body.Code != "" {
		proof.CodeDigest = pinlock.CodeDigest(identity.DeviceRecord(v.Device), person, in.Body.Code)
		proof.RecoveryKey = s.program.IsRecoveryKey(in.Body.Code)
	}
	if device != nil {
		records := v.Desk.CommittedRecords()
		issued := membership.CodeOrigin(records, device, proof.CodeDigest)
		if !identity.HasLeftSince(records.Get(issued.Author), issued.At) && !membership.KnownLosses(records).Revokes(issued) {
			proof.Codes, proof.CodeIssued = membership.SignInCodes(v.Desk, device, person), issued
		}
		if err := records.Err(); err != nil {
			return nil, err
		}
	}
	if err := s.program.PINLock().ChoosePIN(computer, person, in.Body.PIN, proof); err != nil {
		return nil, err
	}
	return s.getLocalSignIn(ctx, nil)
}

// removePIN turns the sign-in off, and responds with the new state.
func (s *routes) removePIN(ctx context.Context, in *removePINInput) (*web.Body[LocalSignIn], error) {
	_, computer, err := s.localComputer("api.removePIN")
	if err != nil {
		return nil, err
	}
	if err := s.program.PINLock().Disable(computer, in.Body.PIN); err != nil {
		return nil, err
	}
	return s.getLocalSignIn(ctx, nil)
}

// lockComputer ends the current session, and responds with the new state.
func (s *routes) lockComputer(ctx context.Context, in *lockInput) (*web.Body[LocalSignIn], error) {
	s.program.PINLock().SignOut(in.Body.Switch)
	return s.getLocalSignIn(ctx, nil)
}

// noteActivity postpones the idle lock. No other request does, because pages also fetch and save in the background.
func (s *routes) noteActivity(context.Context, *web.None) (*web.Body[emptyResponse], error) {
	_, computer, err := s.localComputer("api.noteActivity")
	if err == nil {
		s.program.PINLock().NoteActivity(computer)
	}
	return web.Respond(emptyResponse{}, err)
}

// signInCommand responds with a token for a command of the person whose PIN is given.
func (s *routes) signInCommand(_ context.Context, in *web.Body[PINCredentials]) (*web.Body[CommandToken], error) {
	_, computer, err := s.localComputer("api.signInCommand")
	if err != nil {
		return nil, err
	}
	person, err := site.ParseID(in.Body.Person)
	if err != nil {
		return nil, err
	}
	token, err := s.program.PINLock().SignInCommand(computer, person, in.Body.PIN)
	return web.Respond(CommandToken{token}, err)
}
