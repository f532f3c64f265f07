package identity

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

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
	return record.Text(fmt.Sprintf("%s %d %s", c.Person, c.Expires.Unix(), c.Digest))
}

// SignInCodeFrom reads an element of FieldSignInCodes. Any other value yields a code for nobody.
func SignInCodeFrom(value record.Value) SignInCode {
	parts := strings.SplitN(value.AsText(), " ", 3)
	if len(parts) != 3 {
		return SignInCode{}
	}
	person, personErr := uuid.Parse(parts[0])
	expires, expiresErr := strconv.ParseInt(parts[1], 10, 64)
	if personErr != nil || expiresErr != nil {
		return SignInCode{}
	}
	return SignInCode{Person: person, Digest: parts[2], Expires: time.Unix(expires, 0)}
}
