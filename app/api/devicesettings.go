package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// NodeAddressRequest sets the address of a node.
type NodeAddressRequest struct {
	Address string `json:"address" minLength:"3" maxLength:"255" doc:"host:port"`
}

// RenameDeviceRequest sets the name of a device.
type RenameDeviceRequest struct {
	Name string `json:"name" minLength:"1" maxLength:"64"`
}

// MayAdmitRequest authorises a laptop to admit spare laptops without a node, or withdraws that.
type MayAdmitRequest struct {
	Allowed bool `json:"allowed"`
}

// registerDeviceSettings adds the routes that set a device's sites, name and right to admit spare laptops, and a node's address.
func (s *routes) registerDeviceSettings(router *web.Router) {
	web.Handle(
		router,
		http.MethodPut,
		"/sync/devices/{id}/sites",
		"set-device-sites",
		"Set the sites that a device syncs; this takes effect without a restart",
		s.setDeviceSites,
	)
	web.Handle(router, http.MethodPut, "/sync/devices/{id}/name", "rename-device", "Rename a device", s.renameDevice)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/may-admit", "set-device-may-admit",
		"Authorise a laptop to admit spare laptops without a node, or withdraw that", s.setMayAdmit,
	)
	web.Handle(
		router, http.MethodPut, "/sync/members/{id}/address", "set-member-address", "Change the address of a node",
		s.setNodeAddress,
	)
}

type sitesInput struct {
	ID   string `path:"id"`
	Body site.DeviceSitesRequest
}

// setDeviceSites assigns a device to a home site and further sites, and responds with the device list.
func (s *routes) setDeviceSites(ctx context.Context, in *sitesInput) (*web.Body[Devices], error) {
	v, err := s.Services(ctx, "api.setSites")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.SetSites(ctx, in.ID, in.Body); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return web.Respond(Devices{devices}, err)
}

type mayAdmitInput struct {
	ID   string `path:"id"`
	Body MayAdmitRequest
}

// setMayAdmit gives or withdraws a laptop's authorisation to admit spare laptops, and responds with the device list.
func (s *routes) setMayAdmit(ctx context.Context, in *mayAdmitInput) (*web.Body[Devices], error) {
	v, err := s.Services(ctx, "api.setMayAdmit")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.SetMayAdmit(ctx, in.ID, in.Body.Allowed); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return web.Respond(Devices{devices}, err)
}

type nameInput struct {
	ID   string `path:"id"`
	Body RenameDeviceRequest
}

// renameDevice changes the name under which a device is shown, and responds with the device list.
func (s *routes) renameDevice(ctx context.Context, in *nameInput) (*web.Body[Devices], error) {
	v, err := s.Services(ctx, "api.rename")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.Rename(ctx, in.ID, in.Body.Name); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return web.Respond(Devices{devices}, err)
}

type addressInput struct {
	ID   string `path:"id"`
	Body NodeAddressRequest
}

// setNodeAddress changes the address at which a node of the Raft cluster is reached, and responds with the members.
func (s *routes) setNodeAddress(ctx context.Context, in *addressInput) (*web.Body[site.Members], error) {
	v, err := s.Services(ctx, "api.setAddress")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.SetAddress(ctx, in.ID, in.Body.Address); err != nil {
		return nil, err
	}
	return web.Respond(v.Sync.Members(ctx))
}
