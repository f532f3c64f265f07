export { FindingsScreen } from './FindingsScreen';
export { MapScreen } from './MapScreen';
export { RangeScreen } from './RangeScreen';
export { RangesScreen } from './RangesScreen';
