/** Reports whether a text is a day as YYYY-MM-DD, between 1970 and 2999. */
export const isDay = (text: string): boolean => /^[12]\d{3}-\d\d-\d\d$/.test(text) && Date.parse(text) >= 0;
