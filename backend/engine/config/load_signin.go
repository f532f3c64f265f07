package config

import "holdfast/backend/core/i18n"

// fileSignIn holds the SignInPolicy.
const fileSignIn = "computers/sign-in.yaml"

// SignInPolicy says how people sign in on desktops.
type SignInPolicy struct {
	Required    bool `yaml:"required"` // also on a computer that only one person uses
	IdleMinutes int  `yaml:"idle_minutes"`
	MinLength   int  `yaml:"min_length"` // of a PIN or passphrase, in characters
}

// The limits of a SignInPolicy.
const (
	idleMinutesMax             = 480
	minLengthMin, minLengthMax = 4, 64
)

// DefaultSignInPolicy returns the policy of a configuration without the file.
func DefaultSignInPolicy() SignInPolicy { return SignInPolicy{IdleMinutes: 10, MinLength: 6} }

// signInShape describes the file with the sign-in policy.
func signInShape() Shape {
	return Object("",
		Optional("required", Flag("also computers that only one person uses need a PIN; default: false")),
		Optional("idle_minutes", Integer("a computer with a PIN locks after this many minutes without input; default: 10")),
		Optional("min_length", Integer("the minimum length of a new PIN or passphrase; default: 6")),
	)
}

// loadSignIn loads the sign-in policy and reports the file's problems. Whatever the file leaves out keeps its default.
func (l *Loader) loadSignIn(file string) {
	policy := &l.config.SignIn
	d := l.Read(file, policy)
	if d == nil {
		return
	}
	defer l.Collect(d)
	if policy.IdleMinutes < 1 || policy.IdleMinutes > idleMinutesMax {
		d.AddProblem("idle_minutes", i18n.T(
			"config.signInIdle", "The idle time must be between 1 and {{.max}} minutes.", "max", idleMinutesMax,
		), nil)
	}
	if policy.MinLength < minLengthMin || policy.MinLength > minLengthMax {
		d.AddProblem("min_length", i18n.T(
			"config.signInLength", "The minimum length must be between {{.min}} and {{.max}}.", "min", minLengthMin, "max", minLengthMax,
		), nil)
	}
}
