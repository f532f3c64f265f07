package api

import (
	"context"
	"net/http"
)

// DeviceSitesRequest assigns a device to sites.
type DeviceSitesRequest struct {
	Site  string   `json:"site" minLength:"1" maxLength:"32" doc:"the code of the device's home site"`
	Sites []string `json:"sites" maxItems:"7" doc:"codes of further sites whose data it receives"`
}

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
func (s syncRoutes) registerDeviceSettings(router *Router) {
	Handle(
		router,
		http.MethodPut,
		"/sync/devices/{id}/sites",
		"set-device-sites",
		"Set the sites that a device syncs; this takes effect without a restart",
		s.setDeviceSites,
	)
	Handle(router, http.MethodPut, "/sync/devices/{id}/name", "rename-device", "Rename a device", s.renameDevice)
	Handle(
		router, http.MethodPost, "/sync/devices/{id}/may-admit", "set-device-may-admit",
		"Authorise a laptop to admit spare laptops without a node, or withdraw that", s.setMayAdmit,
	)
	Handle(
		router, http.MethodPut, "/sync/members/{id}/address", "set-member-address", "Change the address of a node",
		s.setNodeAddress,
	)
}

type sitesInput struct {
	ID   string `path:"id"`
	Body DeviceSitesRequest
}

// setDeviceSites assigns a device to a home site and further sites, and responds with the device list.
func (s syncRoutes) setDeviceSites(ctx context.Context, in *sitesInput) (*Body[Devices], error) {
	v, err := s.Services(ctx, "api.setSites")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.SetSites(ctx, in.ID, in.Body); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return Respond(Devices{devices}, err)
}

type mayAdmitInput struct {
	ID   string `path:"id"`
	Body MayAdmitRequest
}

// setMayAdmit gives or withdraws a laptop's authorisation to admit spare laptops, and responds with the device list.
func (s syncRoutes) setMayAdmit(ctx context.Context, in *mayAdmitInput) (*Body[Devices], error) {
	v, err := s.Services(ctx, "api.setMayAdmit")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.SetMayAdmit(ctx, in.ID, in.Body.Allowed); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return Respond(Devices{devices}, err)
}

type nameInput struct {
	ID   string `path:"id"`
	Body RenameDeviceRequest
}

// renameDevice changes the name under which a device is shown, and responds with the device list.
func (s syncRoutes) renameDevice(ctx context.Context, in *nameInput) (*Body[Devices], error) {
	v, err := s.Services(ctx, "api.rename")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.Rename(ctx, in.ID, in.Body.Name); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return Respond(Devices{devices}, err)
}

type addressInput struct {
	ID   string `path:"id"`
	Body NodeAddressRequest
}

// setNodeAddress changes the address at which a node of the Raft cluster is reached, and responds with the members.
func (s syncRoutes) setNodeAddress(ctx context.Context, in *addressInput) (*Body[Members], error) {
	v, err := s.Services(ctx, "api.setAddress")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.SetAddress(ctx, in.ID, in.Body.Address); err != nil {
		return nil, err
	}
	return Respond(v.Sync.Members(ctx))
}
