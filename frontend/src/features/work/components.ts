export { DirectDecision } from './DirectDecision';
export { RecentActivity } from './RecentActivity';
export { Reminders } from './Reminders';
export { ShiftNoteForm } from './ShiftNoteForm';
