import js from '@eslint/js';
import globals from 'globals';

export default [{ ignores: ['**/preact.js'] }, js.configs.recommended, {
  languageOptions: { globals: { ...globals.browser, ...globals.node } },
  rules: {
    eqeqeq: 'error',
    // What somebody typed is never markup.
    'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(property => ({ property }))],
  },
}];
