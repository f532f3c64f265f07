export { ContractNav } from './ContractNav';
export { ContractTerms } from './ContractTerms';
export { LicencePosition } from './LicencePosition';
export { RenewalsScreen } from './RenewalsScreen';
export { SupplierScorecard } from './SupplierScorecard';
