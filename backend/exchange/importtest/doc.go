// Package importtest holds the tests of package exchange that use its exported API with the real record kinds. It has no other code.
//
// These tests import the area registry, which itself depends on exchange. Beside the in-package tests of exchange, they would make Go
// compile every area a second time.
package importtest
