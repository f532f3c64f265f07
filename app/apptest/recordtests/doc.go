// Package recordtests holds the tests of the API's generic record routes, which serve every kind of record. They run against the real
// program through package apptest.
package recordtests
