package remote

import (
	"strconv"
	"strings"
	"time"

	"github.com/go-ldap/ldap/v3"
)

// accountStateAttributes are where Active Directory, OpenLDAP and FreeIPA record that an account is disabled or when it expires.
var accountStateAttributes = []string{
	"userAccountControl", "accountExpires", "pwdAccountLockedTime", "pwdEndTime", "shadowExpire", "nsAccountLock", "krbPrincipalExpiration",
}

// isInactive reports whether a directory account is disabled, or has expired at now.
func isInactive(e *ldap.Entry, now time.Time) bool {
	const (
		disabledBit   = 2
		permanentLock = "000001010000Z" // any other time is a lockout after wrong passwords, which makes nobody a leaver

		ticksPerSecond    = 10_000_000 // accountExpires counts 100 ns since 1601; 0 and the largest value mean never
		secondsBefore1970 = 11_644_473_600
		secondsPerDay     = 24 * 60 * 60 // shadowExpire counts days since 1970; -1 means never
	)
	number := func(name string) int64 {
		value, _ := strconv.ParseInt(e.GetEqualFoldAttributeValue(name), 10, 64) // zero where the server has no such attribute
		return value
	}
	hasPassed := func(name string) bool {
		at, err := time.Parse("20060102150405Z0700", e.GetEqualFoldAttributeValue(name))
		return err == nil && !now.Before(at)
	}
	ticks, days := number("accountExpires"), number("shadowExpire")
	disabled := number("userAccountControl")&disabledBit != 0 ||
		e.GetEqualFoldAttributeValue("pwdAccountLockedTime") == permanentLock ||
		strings.EqualFold(e.GetEqualFoldAttributeValue("nsAccountLock"), "true")
	expired := ticks > 0 && ticks/ticksPerSecond-secondsBefore1970 <= now.Unix() ||
		days > 0 && days <= now.Unix()/secondsPerDay ||
		hasPassed("pwdEndTime") || hasPassed("krbPrincipalExpiration")
	return disabled || expired
}
