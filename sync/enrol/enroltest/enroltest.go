// Package enroltest creates real devices of a real cluster for tests, without running an enrolment.
package enroltest

import (
	"crypto/rand"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// Cluster is a test cluster with its own authority.
type Cluster struct {
	Authority *enrol.Authority
	Wall      clock.Wall
}

// New creates a cluster that uses the real clock.
func New(t testing.TB) *Cluster { return NewWithClock(t, time.Now) }

// NewWithClock creates a cluster that uses the given clock.
func NewWithClock(t testing.TB, wall clock.Wall) *Cluster {
	t.Helper()
	authority, err := enrol.NewAuthority("Test cluster", wall, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return &Cluster{Authority: authority, Wall: wall}
}

// Node makes an enrolled node at the site.
func (c *Cluster) Node(t testing.TB, name, site string) *enrol.Credentials {
	t.Helper()
	return c.Member(t, enrol.Identity{Role: enrol.Node, Name: name, Sites: []string{site}}, nil)
}

// Desktop creates an enrolled desktop at the site that belongs to a new person.
func (c *Cluster) Desktop(t testing.TB, name, site string) *enrol.Credentials {
	t.Helper()
	return c.Member(t, enrol.Identity{Role: enrol.Desktop, Name: name, Person: uuid.Must(uuid.NewV7()), Sites: []string{site}}, nil)
}

// Member creates a device with any identity. statusOf is its view of other devices; nil means that all are active.
func (c *Cluster) Member(t testing.TB, identity enrol.Identity, statusOf func(record.DeviceID) enrol.DeviceStatus) *enrol.Credentials {
	t.Helper()
	device, err := enrol.NewDevice(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	credentials, err := enrol.NewCredentials(device, c.Membership(t, device, identity), statusOf)
	if err != nil {
		t.Fatal(err)
	}
	return credentials
}

// Membership issues a certificate for the device and returns the membership that it would have received by joining.
func (c *Cluster) Membership(t testing.TB, device *enrol.Device, identity enrol.Identity) *enrol.Membership {
	t.Helper()
	certificate, err := c.Authority.Issue(identity, device.PublicKey(), nil, c.Wall())
	if err != nil {
		t.Fatal(err)
	}
	return &enrol.Membership{
		Cluster: c.Authority.Cluster(), ClusterName: c.Authority.ClusterName(), Certificate: certificate,
		Authority: c.Authority.Certificate(), Joined: c.Wall(),
	}
}

// Revoking returns a status function under which the devices that isRevoked selects are revoked and all others are active.
func Revoking(isRevoked func(record.DeviceID) bool) func(record.DeviceID) enrol.DeviceStatus {
	return func(d record.DeviceID) enrol.DeviceStatus {
		if isRevoked(d) {
			return enrol.Revoked
		}
		return enrol.Active
	}
}
