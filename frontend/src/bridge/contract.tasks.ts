import type { Ref } from './contract';
import type { LinkedRecord } from './contract.kinds';

/** Something that has to be done for a record. */
export interface Task extends LinkedRecord {
  assignee: Ref | null;
  team: Ref | null;
  dueOn: string | null;
  pending: boolean;
  /** the merged ticket that it belongs to */
  on?: Ref;
  /** the titles of the tasks that have to be done before it and are not */
  after: string[];
  /** what it is done among, such as Test; may be empty */
  part: string;
  /** the record may not go on without it */
  compulsory: boolean;
  /** when it came to its state, and through whom */
  steppedAt: string | null;
  steppedBy: string;
}
