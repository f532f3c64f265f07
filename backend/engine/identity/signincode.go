package identity

import (
	"time"

	"holdfast/backend/engine/record"
)

// FieldSignInCodes is the set of a device's SignInCodes.
const FieldSignInCodes = "sign_in_codes"

// SignInCode is the replicated part of a one-time code with which a person chooses their PIN on one device. The code is random and too long
// to guess, so every device may hold its digest. The PIN never leaves that device.
type SignInCode struct {
	Person  record.ID
	Digest  string
	Expires time.Time
}

// Value returns the code as an element of FieldSignInCodes.
func (c SignInCode) Value() record.Value {
	return record.Named(map[string]record.Value{
		"person": record.Ref(c.Person), "digest": record.Text(c.Digest), "expires": record.Integer(c.Expires.Unix()),
	})
}

// SignInCodeFrom reads an element of FieldSignInCodes. Any other value yields a code for nobody.
func SignInCodeFrom(value record.Value) SignInCode {
	named := value.AsNamed()
	expires := time.Unix(named["expires"].AsInteger(), 0)
	return SignInCode{Person: named["person"].AsRef(), Digest: named["digest"].AsText(), Expires: expires}
}
