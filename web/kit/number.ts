/**
 * Reports whether a typed number would lose digits before its decimal point, as a parcel number does. The server
 * could not tell, because it would get the rounded one.
 */
export const losesDigits = (text: string): boolean => Math.abs(Number(text)) > Number.MAX_SAFE_INTEGER;
