import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';

/** The query for the roles of the draft and their rights. */
export const roleMatrixQuery = { queryKey: [...keys.configAll, 'roles'], queryFn: loaderOf('/config/roles', {}) };
