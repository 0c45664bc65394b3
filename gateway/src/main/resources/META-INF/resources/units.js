/** Formats times and sizes for display. Times are always in UTC. */

/**
 * @param {string} at ISO 8601
 * @return {string} the time of day, to the second
 */
export function clock(at) {
  return at.slice(11, 19) + 'Z';
}

/**
 * @param {string} at ISO 8601
 * @return {string} the date and time
 */
export function day(at) {
  return at.slice(0, 10) + ' ' + clock(at);
}

/**
 * Returns the approximate time that has passed since an instant.
 * @param {string} at ISO 8601
 * @param {string} now
 * @return {string}
 */
export function ago(at, now) {
  const seconds = Math.max(0, Math.round((Date.parse(now) - Date.parse(at)) / 1000));
  if (seconds < 120) {
    return seconds + ' s';
  }
  if (seconds < 7200) {
    return Math.floor(seconds / 60) + ' min';
  }
  return seconds < 172800 ? Math.floor(seconds / 3600) + ' h' : Math.floor(seconds / 86400) + ' days';
}

/**
 * @param {number} bytes
 * @return {string}
 */
export function size(bytes) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  let at = 0;
  let number = bytes;
  while (number >= 1000 && at < units.length - 1) {
    number /= 1000;
    at++;
  }
  return (number < 10 && at > 0 ? number.toFixed(1) : Math.round(number)) + ' ' + units[at];
}
