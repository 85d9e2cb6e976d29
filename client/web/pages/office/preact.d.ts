export * from '../../../../tests/web/node_modules/preact/src/index.js';
