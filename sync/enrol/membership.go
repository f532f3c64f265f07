package enrol

import (
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Membership is what a device receives when it joins a cluster. None of it is secret.
type Membership struct {
	Cluster     uuid.UUID `json:"cluster"`
	ClusterName string    `json:"clusterName"`
	Certificate []byte    `json:"certificate"` // the device's, DER
	Authority   []byte    `json:"authority"`   // the authority's, DER
	Peers       []Peer    `json:"peers,omitempty"`
	Joined      time.Time `json:"joined"`
	Recovery    []byte    `json:"recovery,omitempty"` // the signed statement of the cluster's newest recovery when the device joined
}

// Peer is a device of the cluster with the addresses ("host:port") at which it was last known.
type Peer struct {
	Device    record.DeviceID `json:"-" cbor:"1,keyasint"`
	ID        string          `json:"device" cbor:"-"`
	Role      Role            `json:"role" cbor:"2,keyasint"`
	Name      string          `json:"name" cbor:"3,keyasint"`
	Addresses []string        `json:"addresses" cbor:"4,keyasint"`
}

// ClusterSpec describes a new cluster. The founder is its first device.
type ClusterSpec struct {
	ClusterName string
	Founder     Identity // Role, Name, Person and Sites
	Hosts       []string // as in Authority.Issue
}

// CreateCluster creates a new cluster with the device as its first member and holder of the authority.
func CreateCluster(device *Device, spec ClusterSpec, wall clock.Wall, random io.Reader) (*Authority, *Membership, error) {
	authority, err := NewAuthority(spec.ClusterName, wall, random)
	if err != nil {
		return nil, nil, err
	}
	now := wall()
	certificate, err := authority.Issue(spec.Founder, device.PublicKey(), spec.Hosts, now)
	if err != nil {
		return nil, nil, err
	}
	return authority, &Membership{
		Cluster:     authority.Cluster(),
		ClusterName: authority.ClusterName(),
		Certificate: certificate,
		Authority:   authority.Certificate(),
		Joined:      now.UTC(),
	}, nil
}

// SaveMembership writes a membership to path as JSON, durably and atomically, and keeps a spare copy.
func SaveMembership(path string, m *Membership) error {
	stored := *m
	stored.Peers = nil
	for _, peer := range m.Peers {
		peer.ID = peer.Device.String()
		stored.Peers = append(stored.Peers, peer)
	}
	raw, err := json.MarshalIndent(stored, "", "  ")
	if err != nil {
		return err
	}
	return diskfile.ReplaceWithBackup(path, append(raw, '\n'), secretMode)
}

// LoadMembership reads what SaveMembership wrote. It returns fault.NotFound if the device has not joined a cluster. A damaged file is
// restored from its spare copy.
func LoadMembership(path string) (*Membership, error) {
	return diskfile.Load(path, secretMode, readMembership)
}

// readMembership reads one membership file and checks that its peers and certificates can be parsed. Errors: fault.NotFound,
// fault.Corrupt, and those of the disk.
func readMembership(path string) (*Membership, error) {
	raw, err := readStored(
		path, "enrol.LoadMembership",
		i18n.T("enrol.notJoined", "This device has not joined a cluster yet. Create a site, or join with an invitation."),
	)
	if err != nil {
		return nil, err
	}
	damaged := i18n.T(
		"enrol.membershipDamaged",
		"The membership file {{.path}} is damaged. Restore it from a copy, or join again with a new invitation. The file was not changed.",
		"path", path,
	)
	var m Membership
	if err := json.Unmarshal(raw, &m); err != nil {
		return nil, fault.Wrap(err, fault.Corrupt, "enrol.LoadMembership", damaged)
	}
	for i := range m.Peers {
		if m.Peers[i].Device, err = record.ParseDevice(m.Peers[i].ID); err != nil {
			return nil, fault.Wrap(err, fault.Corrupt, "enrol.LoadMembership", damaged)
		}
	}
	_, err = NewTrust(m.Authority)
	if err == nil {
		_, err = x509.ParseCertificate(m.Certificate)
	}
	if err != nil {
		return nil, fault.Wrap(err, fault.Corrupt, "enrol.LoadMembership", damaged)
	}
	return &m, nil
}

// SaveAuthority writes the authority to path, encrypted to the device, so that a copy of the folder does not reveal it.
func SaveAuthority(path string, device *Device, a *Authority) error {
	sealed, err := a.Seal(device.BoxKey())
	if err != nil {
		return err
	}
	return diskfile.ReplaceWithBackup(path, sealed, secretMode)
}

// LoadAuthority reads and decrypts the cluster's certificate authority from its file. It returns fault.NotFound if this device does not
// hold the authority. A damaged file is restored from its spare copy.
func LoadAuthority(path string, device *Device, random io.Reader) (*Authority, error) {
	return diskfile.Load(path, secretMode, func(path string) (*Authority, error) {
		sealed, err := readStored(
			path, "enrol.LoadAuthority",
			i18n.T(
				"enrol.noAuthority", "This device cannot enrol other devices because it does not have the cluster's CA key. Use a node.",
			),
		)
		if err != nil {
			return nil, err
		}
		authority, err := OpenAuthority(device, sealed, random)
		if fault.Is(err, fault.Corrupt) {
			err = fault.Wrap(
				err, fault.Corrupt, "enrol.LoadAuthority",
				i18n.T(
					"enrol.authorityFileDamaged",
					"The file {{.path}}, which this device needs to enrol other devices, is damaged or belongs to another device. Restore it from a copy of this folder, or run holdfast rejoin if the cluster has other nodes. The file was not changed.",
					"path", path,
				),
			)
		}
		return authority, err
	})
}

// readStored reads a file. If it is missing, the error is fault.NotFound with the message absent.
func readStored(path, op string, absent i18n.Text) ([]byte, error) {
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fault.Wrap(err, fault.NotFound, op, absent)
	}
	return raw, fault.Wrap(
		err, diskfile.Code(err), op,
		i18n.T(
			"enrol.fileUnreadable", "The file {{.path}} could not be read. Give this user read permission. The file was not changed.",
			"path", path,
		),
	)
}
