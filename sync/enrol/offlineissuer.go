package enrol

import (
	"cmp"
	"context"
	"crypto/ed25519"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// InviteOffline creates an invite with which a spare laptop joins through this laptop instead of a node, and records it in the ledger with
// the signed grant that permits this. The invite is valid for at most OfflineInviteValidity, and no longer than the grant. It fails with
// fault.Invalid unless it is for a desktop of a named person, and with fault.Forbidden if the grant has expired or does not cover this
// laptop, the person or the site.
func (i *Issuer) InviteOffline(ctx context.Context, req InviteRequest, signedGrant []byte) (Invite, error) {
	const op = "enrol.Issuer.InviteOffline"
	if req.Role != Desktop || req.Person == uuid.Nil {
		return Invite{}, fault.New(fault.Invalid, op, i18n.T(
			"enrol.offlineInviteScope", "Without a node, you can invite only a desktop for an existing person. Select the device's user.",
		))
	}
	grant, err := i.Credentials.VerifyGrant(signedGrant)
	if err != nil {
		return Invite{}, err
	}
	own, remaining := i.Credentials.Identity(), grant.ExpiresAt().Sub(i.Wall())
	if remaining <= 0 || !grant.IsFor(own.Device, own.Person) {
		return Invite{}, fault.New(fault.Forbidden, op, i18n.T(
			"enrol.grantExpired", "This laptop's authorisation to admit spare laptops has expired. Use the recovery key instead.",
		))
	}
	if !grant.covers(Identity{Role: req.Role, Person: req.Person, Sites: []string{req.Site}}) {
		return Invite{}, fault.New(
			fault.Forbidden, op, i18n.T("enrol.siteBeyondGrant", "A laptop can admit spare laptops only to its own sites."),
		)
	}
	req.ValidFor = cmp.Or(req.ValidFor, OfflineInviteValidity)
	req.ValidFor = min(req.ValidFor, OfflineInviteValidity, remaining)
	return i.recordInvite(ctx, req, Invite{
		Cluster: own.Cluster, ClusterName: i.Credentials.Membership().ClusterName,
		Authority: i.Credentials.current.Load().trust.Fingerprint(),
	}, signedGrant)
}

// certifyProvisionally answers a spare laptop's request to join: it signs a provisional certificate under the grant stored with the invite,
// has OnAdmit record the device, and returns the certificate with the cluster's details and peers.
func (i *Issuer) certifyProvisionally(ctx context.Context, identity Identity, r *request, issued IssuedInvite) (*response, error) {
	membership := i.Credentials.Membership()
	identity.Cluster = membership.Cluster
	certificate, err := IssueProvisional(i.Credentials.Device(), issued.Grant, identity, r.Key, i.Wall(), i.Random)
	if err != nil {
		return nil, err
	}
	if identity, err = i.Credentials.Verify(certificate); err != nil {
		return nil, err
	}
	admission := Admission{Identity: identity, PublicKey: r.Key, Addresses: r.Addresses, Invite: issued.ID, Certificate: certificate}
	if err := i.OnAdmit(ctx, admission); err != nil {
		return nil, err
	}
	peers := i.Peers()
	return &response{
		Cluster: membership.Cluster, ClusterName: membership.ClusterName, Certificate: certificate, Authority: membership.Authority,
		Peers: peers[:min(len(peers), peersSentMax)], Recovery: i.Recovery(),
	}, nil
}

// exchangeProvisional replaces a verified provisional certificate with an ordinary one for a desktop. The person and the sites come from
// the device's committed record, never from the certificate.
func (i *Issuer) exchangeProvisional(ctx context.Context, provisional Identity, r *request, key ed25519.PublicKey) (*response, error) {
	if i.Register == nil {
		return nil, revokedError("enrol.Issuer.exchange")
	}
	recorded, err := i.Register(ctx, r.Certificate)
	if err != nil {
		return nil, err
	}
	if err := i.checkNotRevoked(provisional.Device); err != nil {
		return nil, err
	}
	identity := Identity{Role: Desktop, Name: provisional.Name, Person: recorded.Person, Sites: recorded.Sites}
	return i.certify(ctx, identity, r, key, InviteID{})
}
