package cluster

import "holdfast/sync/enrol"

// SealEnvelope encrypts data so that only the cluster's nodes can read it.
func (r *Replica) SealEnvelope(plain []byte) ([]byte, error) {
	return r.Trust.Membership().SealEnvelope(plain)
}

// OpenEnvelope decrypts what SealEnvelope returned on any device. It fails with fault.NotFound unless this device holds the cluster's
// authority, and with fault.Corrupt for other data.
func (r *Replica) OpenEnvelope(sealed []byte) ([]byte, error) {
	authority, err := enrol.LoadAuthority(r.folder.Path("device", "authority"), r.device, r.random)
	if err != nil {
		return nil, err
	}
	return authority.OpenEnvelope(sealed)
}
