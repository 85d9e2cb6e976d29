// The OpenAPI document is valid, and the types of client/js are those of today.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Validator } from '@seriousme/openapi-schema-validator';
import { programs } from './house.js';
import { types } from './types.js';

assert.deepEqual(await new Validator().validate(JSON.parse(execFileSync(`${programs}/gavel-web`, ['--openapi']))), { valid: true });
await types((path, text) => assert.ok(String(readFileSync(path)) === text, `${path} is old: npm run types`));
