// Validates the API description against OpenAPI 3.1: node test/description.mjs FILE
import { readFile } from 'node:fs/promises';
import { createConfig, lintFromString } from '@redocly/openapi-core';

// /tickets/form may coexist with /tickets/{id}, because the specification matches literal paths first.
const rules = {
  struct: 'error',
  'no-identical-paths': 'error',
  'no-ambiguous-paths': 'off',
  'path-parameters-defined': 'error',
  'operation-operationId-unique': 'error',
  'operation-parameters-unique': 'error',
  'no-unresolved-refs': 'error',
  'security-defined': 'error',
  'no-undefined-server-variable': 'error',
  'spec-components-invalid-map-name': 'error',
  'no-invalid-schema-examples': 'error',
};
const file = process.argv[2];
const problems = await lintFromString({
  source: await readFile(file, 'utf8'),
  absoluteRef: file,
  config: await createConfig({ rules }),
});
for (const one of problems.slice(0, 50))
  process.stderr.write(`${one.ruleId}: ${one.message} (${one.location[0]?.pointer ?? ''})\n`);
process.stdout.write(`${problems.length} faults in the description of the API\n`);
process.exitCode = problems.length === 0 ? 0 : 1;
