// Random secrets that no person has to remember.

/** It has 64 characters, which is the highest minimum length that a house can set for passwords. */
export const randomSecret = () => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(48))));
