package sim

import "testing"

// regressionSeeds are seeds that once failed. A seed reproduces its run only while the events, their order and the number of rare
// events stay the same, so each bug also has its own test where it was fixed.
var regressionSeeds = []struct {
	name  string
	seed  uint64
	steps int
	rare  int
	why   string
}{
	{
		"a table is written while the disk is copied", 22, 250, 6,
		"the copy mixed two instants, so that the device had lost its agreed changes",
	},
	{"a node is repaired", 32, 250, 6, "it stood within an entry of its log, where nothing later applied"},
	{"a commit sets a whole continuation aside", 5102, 250, 6, "the peer with the other continuation was not told, and kept it for itself"},
	{
		"a fork is seen behind where it begins",
		7589,
		250,
		6,
		"the node that saw it waited for the commit of the edit that it saw, and let those before pass, so that their device kept them for ever",
	},
	{
		"a device's journal outlives a creation",
		7568,
		250,
		6,
		"the simulation took the only copy of a record's creation from a device whose own journal kept a change of the record",
	},
	{"a record is refused that others work on", 147, 250, 6, "they waited for it for ever, with all that they wrote afterwards"},
	{
		"a device is behind a recovery", 19, 250, 6,
		"the commits that it lacked were no longer kept, and the whole state of a later generation was not for it",
	},
	{"edits lose their ids on a full disk", 7, 1500, 6, "they were not offered again when the disk had room"},
	{
		"the continuation that was refused is committed", 10180, 250, 6,
		"its device had sent the rest before the commit, and was not asked for it again",
	},
	{"a table loses all that it held", 11054, 250, 6, "the folder was said to be unusable instead of being repaired"},
	{
		"a lost edit comes back to its device", 20370, 250, 6,
		"what was noted of it was written over, so that nobody knew as what it had been offered again",
	},
	{
		"a copied device's edits were agreed by a group that is left behind", 40101, 250, 6,
		"what hung on an edit that had lost its id waited for ever",
	},
	{
		"the group begins anew amid a first copy", 50420, 250, 6,
		"the device that began it waited for the rest of the copy and applied nothing",
	},
	{
		"a device is revoked between two edits of one record",
		103407,
		250,
		6,
		"the simulation let the others wait for the first of them, with nobody to let the device in or give the other up",
	},
	{
		"a database gives back a later edit and not the ones before it",
		105996,
		250,
		6,
		"the node told of it as if it held the whole incarnation, and nobody sent it the rest",
	},
	{
		"edits after a gap depend on a copy's edits", 107812, 250, 6,
		"it stayed tentative when the other copy's were committed up to it",
	},
	{"a node that was left behind loses its database", 2037, 250, 8, "the simulation asked for the numbers that it had given"},
	{"a device that was left behind loses its database", 128009, 250, 7, "as above"},
	{
		"a node asks for a continuation whose place it held another one in",
		133487,
		250,
		10,
		"whoever had sent the other one left the place alone, and what had come to stand on its own stayed with it",
	},
	{"who is to let a device in waits for it", 3123, 250, 10, "the simulation let it be said behind the change that waited"},
	{
		"a recovery leaves a ticket's arrival behind", 15, 250, 11,
		"its old site pointed to it all the same, so that it never arrived again and was at no site",
	},
	{
		"a ticket arrives before the move that sent it is decided anew",
		79,
		250,
		11,
		"it was passed over, and who had worked on it at the new site waited for it for ever",
	},
	{
		"a ticket moves on from a site that a recovery takes it back from", 203, 250, 11,
		"as above, with all that a node had to do at that site",
	},
	{
		"what was said and followed a move is decided anew",
		175,
		250,
		11,
		"the two sites disagree on its time by what the new leader makes of the author's clock, which the simulation took for a loss",
	},
	{"a ticket's arrival is lost with all who held it", 307602, 250, 11, "its old site went on pointing to it, and it was at none"},
	{
		"a ticket that was moved is refused by a recovery",
		305992,
		250,
		11,
		"what was to point from it waited for somebody's decision, although it was the system's own",
	},
	{
		"what a newer program changed is agreed in a log that is trimmed",
		309211,
		250,
		11,
		"whoever took the state over could not tell it from another edit under its id, and set it aside as a copy's",
	},
	{"a ticket is lost where it came from", 311233, 250, 11, "the simulation asked from where it had been moved"},
	{
		"two copies of a device tag a record under one id", 108370, 250, 6,
		"the simulation took out the tag of the one when the other's was removed",
	},
}

func TestKeptSeeds(t *testing.T) {
	for _, k := range regressionSeeds {
		t.Run(k.name, func(t *testing.T) {
			t.Parallel()
			run(t, Config{Seed: k.seed, Steps: k.steps, RareEvents: k.rare})
		})
	}
}
