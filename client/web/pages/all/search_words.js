// Compares text as the server's searches do (common/unicode/search.hpp): without case, accents and punctuation.

/** @type {Record<string, string>} */
const SPELLINGS = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ı: 'i', ς: 'σ' };

/** @param {string} text */
const plainLetters = text =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{Mn}\p{Cf}]/gu, '')
    .replace(/\P{ASCII}/gu, letter => SPELLINGS[letter] ?? letter);

/** Equal for Müller, MUELLER and MULLER, like folded_name in common/unicode/names.hpp. @param {string} name */
export const foldedName = name => plainLetters(name).replace(/([aou])e+/g, '$1');

/** @param {string} text */
const searchPhrase = text =>
  plainLetters(text)
    .replace(/[\u02b9-\u02bf]/g, ' ')
    .replace(/\p{Ideographic}/gu, ' $& ')
    .replace(/[^\p{L}\p{N}\p{Mc}]+/gu, ' ')
    .trim();

/** The text, followed by its spellings that find O'Brien by obrien and Müller by mueller. @param {string} text */
const findablePhrase = text => {
  const spellings = [text, text.replace(/['`´‘’ʻʼ]/g, '')].flatMap(one => [
    one,
    one.normalize('NFD').replace(/([aou])\u0308/gi, '$1e'),
  ]);
  return [...new Set(spellings)].map(searchPhrase).join(' ');
};

/**
 * Whether every term of the search occurs in the text. Punctuation alone matches nothing.
 * @param {string} text @param {string} search
 */
export function containsWords(text, search) {
  if (!search.trim()) return true;
  const [words, terms] = [findablePhrase(text), search.split(/[ ,]/).map(searchPhrase)];
  return terms.some(Boolean) && terms.every(term => words.includes(term));
}
