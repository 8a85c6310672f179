/** Returns an address without the user name and the password that it may contain. */
export const withoutPassword = (url = '') => url.replace(/^(\w+:\/\/)[^/?#]*@/, '$1…@');
