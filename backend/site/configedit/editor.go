// Package configedit edits the draft of the configuration, and shows what publishing it does: to roles, to automation that may change
// protected facts, and to the records that use a removed item. Package configsync implements its [Repository].
package configedit

import (
	"time"

	"holdfast/backend/core/money"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// Editor edits the configuration for one person, and finds its effects on the records that they may see.
type Editor struct {
	Repository Repository
	Desk       *desk.Desk
	Kinds      record.Catalogue
	View       func(record.ID) (*record.State, error)
	Tables     *query.Tables
	Actor      desk.Actor
	Zone       func() *time.Location
	Currencies func() money.Currencies
	Ref        func(record.ID) *site.Ref
	// CheckPermission and IsUnenforced are those of package site, for the actor.
	CheckPermission func(permission string) error
	IsUnenforced    func(permission string) bool
}

// For returns the editor for the actor of v.
func For(v *site.Services, repository Repository) *Editor {
	return &Editor{
		Repository: repository, Desk: v.Desk, Kinds: v.Kinds, View: v.Store.View, Tables: v.Tables, Actor: v.Actor, Zone: v.Zone,
		Currencies: v.Currencies, Ref: v.Ref,
		CheckPermission: func(permission string) error { return site.CheckPermission(v, permission) },
		IsUnenforced:    func(permission string) bool { return site.IsUnenforced(v, permission) },
	}
}
