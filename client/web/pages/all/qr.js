// Draws the QR codes that the server encodes.

/** Returns the attributes of an `svg` element and of its `path`. @param {string[]} rows of the digits 0 and 1 */
export function qrShape(rows) {
  const margin = 4;
  const size = rows.length + 2 * margin;
  const d = rows
    .flatMap((row, y) => [...row].map((dark, x) => (dark === '1' ? `M${x + margin} ${y + margin}h1v1h-1z` : '')))
    .join('');
  return { viewBox: `0 0 ${size} ${size}`, d };
}
