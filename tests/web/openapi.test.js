// The OpenAPI document is valid and passes Redocly's lint, and the types of client/js are those of today.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Validator } from '@seriousme/openapi-schema-validator';
import { programs, root } from './house.js';
import { types } from './types.js';

const document = execFileSync(`${programs}/gavel-web`, ['--openapi']);
assert.deepEqual(await new Validator().validate(JSON.parse(document)), { valid: true });

const directory = mkdtempSync(`${tmpdir()}/gavel-openapi-`);
try {
  writeFileSync(`${directory}/openapi.json`, document);
  // The strict rules count every warning as an error.
  execFileSync(`${root}tests/web/node_modules/.bin/redocly`, ['lint', '--extends', 'recommended-strict', 'openapi.json'],
    { cwd: directory, stdio: 'inherit', env: { ...process.env, REDOCLY_TELEMETRY: 'off', REDOCLY_SUPPRESS_UPDATE_NOTICE: 'true' } });
} finally {
  rmSync(directory, { recursive: true });
}

await types((path, text) => assert.ok(String(readFileSync(path)) === text, `${path} is out of date: run make generate`));
