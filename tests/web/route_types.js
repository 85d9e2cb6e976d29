// Turns the OpenAPI paths into tables with one line for each route. The `paths` type of openapi-typescript would take
// thousands of lines for the same facts.

/**
 * @typedef {{$ref?: string, type?: string, enum?: string[], oneOf?: Schema[], items?: Schema,
 *   properties?: Record<string, Schema>, required?: string[]}} Schema
 * @typedef {{content: Record<string, {schema: Schema} | undefined>}} Payload
 * @typedef {{name: string, in: string, required?: boolean, schema: Schema}} Parameter
 * @typedef {{parameters?: Parameter[], requestBody?: Payload, responses: Record<string, Payload>}} Operation
 */

/** @param {Schema} schema @returns {string} */
function typeOf(schema) {
  const { $ref, type = '', oneOf, items, properties, required } = schema;
  if ($ref) return `Api["${$ref.split('/').at(-1)}"]`;
  if (oneOf) return oneOf.map(typeOf).join(' | ');
  if (schema.enum) return schema.enum.map(word => JSON.stringify(word)).join(' | ');
  if (items) return `Array<${typeOf(items)}>`;
  if (properties) {
    const fields = Object.entries(properties).map(([name, field]) => `${name}${required?.includes(name) ? '' : '?'}: ${typeOf(field)}`);
    return fields.length ? `{ ${fields.join('; ')} }` : '{}';
  }
  if (type === 'integer') return 'number';
  if (['string', 'number', 'boolean', 'null', 'object'].includes(type)) return type;
  throw new Error(`cannot convert the schema ${JSON.stringify(schema)}: its form is not supported. Add it to typeOf in route_types.js.`);
}

/** @param {Operation} operation @returns {Schema} */
function queryOf({ parameters = [] }) {
  const query = parameters.filter(parameter => parameter.in === 'query');
  return {
    properties: Object.fromEntries(query.map(({ name, schema }) => [name, schema])),
    required: query.filter(({ required }) => required).map(({ name }) => name),
  };
}

/** @param {Payload} [payload] */
const jsonOf = payload => payload?.content['application/json']?.schema;

/** Omits the routes that the client cannot call, such as downloads. @param {Record<string, Record<string, Operation | undefined>>} paths */
export function routeTypes(paths) {
  /** @param {string} name @param {string} method @param {(operation: Operation) => Schema | undefined} requestOf */
  const table = (name, method, requestOf) => {
    const rows = Object.entries(paths).flatMap(([path, { [method]: operation }]) => {
      const [request, reply] = operation ? [requestOf(operation), jsonOf(operation.responses[200])] : [];
      return request && reply ? `    "${path.replace(/\{\w+\}/g, '{}')}": { request: ${typeOf(request)}; reply: ${typeOf(reply)} };\n` : [];
    });
    return `export interface ${name} {\n${rows.sort().join('')}}\n`;
  };
  return [
    'import type { components } from "./api.js";\ntype Api = components["schemas"];\n',
    table('GetRoutes', 'get', queryOf),
    table('PostRoutes', 'post', ({ requestBody }) => (requestBody ? jsonOf(requestBody) : { properties: {} })),
    table('UploadRoutes', 'post', operation => operation.requestBody?.content['application/octet-stream'] && queryOf(operation)),
  ].join('');
}
