package s3

import (
	"crypto/x509"
	"encoding/xml"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/remote"
	"holdfast/backend/remote/retry"
)

// errorCode returns the code of an S3 error document, or "". The rest of the document is ignored, because it can repeat credentials.
func errorCode(body []byte) string {
	var document struct {
		XMLName struct{} `xml:"Error"`
		Code    string
	}
	if xml.Unmarshal(body, &document) != nil || !namePattern.MatchString(document.Code) {
		return ""
	}
	return document.Code
}

// refusalFault explains an error response to a request for the named object.
func (b *Bucket) refusalFault(name string, status int, code string) error {
	kind, advice := adviceFor(status, code)
	return fault.New(kind, op, i18n.T(
		"backup.s3Refused", "{{.endpoint}} refused the request for {{.location}} ({{.response}}). {{.advice}}",
		"endpoint", b.config.Endpoint, "location", b.Location(name), "response", strings.TrimSpace(strconv.Itoa(status)+" "+code),
		"advice", advice,
	))
}

// adviceFor classifies an error response. Only fault.Unavailable is worth repeating at once.
func adviceFor(status int, code string) (fault.Code, i18n.Text) {
	switch {
	case code == "InvalidAccessKeyId" || code == "SignatureDoesNotMatch":
		return fault.Invalid, i18n.T("backup.s3CheckKeys", "Check the access key ID, the secret access key and the region.")
	case code == "RequestTimeTooSkewed":
		return fault.Invalid, i18n.T("backup.s3CheckClock", "Check the clocks of this computer and the server.")
	case status == http.StatusForbidden || status == http.StatusUnauthorized:
		return fault.Invalid, i18n.T("backup.s3CheckPolicy", "Check that the access key may list, read, write and delete objects there.")
	case status == http.StatusNotFound:
		return fault.NotFound, i18n.T("backup.s3CheckName", "Check the name, and that the bucket exists.")
	case status/100 == 5 || status/100 == 2 || status == http.StatusTooManyRequests || code == "RequestTimeout":
		return fault.Unavailable, i18n.T("backup.s3CheckServer", "Check the server's status and free space.")
	}
	return fault.Invalid, i18n.T("backup.s3CheckEndpoint", "Check that the endpoint and the region are those of the bucket.")
}

// refusal is the fault for an error response, with the pause that the server asks for.
type refusal struct {
	error
	retryAfter time.Duration
}

func (r refusal) Unwrap() error { return r.error }

func classify(err error) retry.Failure {
	if refused, _ := errors.AsType[refusal](err); fault.Is(err, fault.Unavailable) {
		return retry.Failure{Class: retry.Transient, RetryAfter: refused.retryAfter}
	}
	return retry.Failure{}
}

// networkFault explains a failed connection and names the endpoint.
func (b *Bucket) networkFault(err error) error {
	if _, isUntrusted := errors.AsType[x509.UnknownAuthorityError](err); isUntrusted {
		return fault.Wrap(err, fault.Unavailable, op, i18n.T(
			"backup.s3Untrusted",
			"The certificate of {{.endpoint}} is not trusted. If the server is your own, enter its private CA certificate in the schedule, or pass it with --ca-file.",
			"endpoint", b.config.Endpoint,
		))
	}
	err = remote.NetworkFault(err)
	return fault.Wrap(err, fault.Unavailable, op, i18n.Join(": ", i18n.Verbatim(b.config.Endpoint), fault.MessageOf(err)))
}

// protocolFault is the error for a response that is not what S3 specifies.
func (b *Bucket) protocolFault() error {
	return fault.New(fault.Invalid, op, i18n.T(
		"backup.s3Protocol", "{{.endpoint}} did not respond like an S3 server. Enter the address of its API, not of its web console.",
		"endpoint", b.config.Endpoint,
	))
}
