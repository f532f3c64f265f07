export { NewStocktakeScreen } from './NewStocktakeScreen';
export { StockScreen } from './StockScreen';
export { StocktakeScreen } from './StocktakeScreen';
export { SupplyStock } from './Supplies';
