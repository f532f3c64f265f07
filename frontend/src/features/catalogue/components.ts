export { RequestScreen } from './RequestItems';
export { ServiceCard } from './ServiceCard';
export { NewServiceScreen, ServiceScreen } from './ServiceScreen';
