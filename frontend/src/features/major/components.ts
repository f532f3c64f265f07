export { CommandPanel } from './CommandPanel';
