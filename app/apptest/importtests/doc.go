// Package importtests holds the tests of imports and exports that belong to no single ITSM area. They run against the real program
// through package apptest.
package importtests
