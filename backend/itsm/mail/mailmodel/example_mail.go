package mailmodel

// The test of an email template uses two progress records of a mailbox, so that the administrator and the leader never write the same
// field. These are their names for ProgressID.
const (
	ExampleRequestJob = "example mail request"
	ExampleResultJob  = "example mail result"
)

// ExampleMail describes a mail about an invented ticket, with texts and a branding that need not be published.
type ExampleMail struct {
	Template string            `json:"template" maxLength:"40" doc:"a key of mail/wording.yaml, such as receipt"`
	Language string            `json:"language" maxLength:"20"`
	Texts    map[string]string `json:"texts,omitzero" required:"false" doc:"the custom templates of the language; default: the published ones"`
	Branding *ExampleBranding  `json:"branding,omitempty" doc:"default: the published one"`
}

// ExampleBranding has the keys of the branding's configuration file.
type ExampleBranding struct {
	Name   string `json:"name" maxLength:"1000"`
	Colour string `json:"colour" maxLength:"1000"`
	Logo   string `json:"logo" maxLength:"100000"`
}

// ExampleRequest asks the leader to send an ExampleMail.
type ExampleRequest struct {
	ExampleMail
	ID, To string
	Zone   string // the time zone of the times in the mail
}

// ExampleResult is the leader's answer to an ExampleRequest.
type ExampleResult struct {
	Request string // the ID of the request
	// Message and English hold the reason of a failure, for i18n.Decode. They are empty if the server has accepted the mail.
	Message, English string `json:",omitempty"`
	Response         string `json:",omitempty"` // the server's own words
}
