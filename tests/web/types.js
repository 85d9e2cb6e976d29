// What belongs into client/js/types, from the OpenAPI document and the client's sources. `make generate` writes it there.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import openapiTS, { astToString } from 'openapi-typescript';
import ts from 'typescript';
import { programs, root } from './house.js';
import { routeTypes } from './route_types.js';

/** @param {(path: string, text: string) => void} take */
export async function types(take) {
  const document = JSON.parse(execFileSync(`${programs}/gavel-web`, ['--openapi']));
  const add = (name, text) => take(`${root}client/js/types/${basename(name)}`, `// Written by \`make generate\`.\n${text}`);
  add('api.d.ts', astToString(await openapiTS({ ...document, paths: {} })));
  add('routes.d.ts', routeTypes(document.paths));
  ts.createProgram([`${root}client/js/src/gavel.js`], {
    allowJs: true, strict: true, declaration: true, emitDeclarationOnly: true, target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext, types: [],
  }).emit(undefined, add);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await types(writeFileSync);
