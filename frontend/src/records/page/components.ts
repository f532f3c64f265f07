export { CreateForm } from '../form/CreateForm';
export { RecordsScreen } from '../list/RecordsScreen';
export { RecordScreen } from './RecordScreen';
