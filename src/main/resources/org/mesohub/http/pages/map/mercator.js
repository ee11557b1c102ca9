/** Web Mercator, in which the world is the square from 0 to 1. */

/** @typedef {{x: number, y: number, width: number}} View The centre, and the world's width in CSS pixels. */
/** @typedef {{width: number, height: number}} Size */

export const TILE_PIXELS = 256;

/** @param {number} longitude */
export const worldX = (longitude) => (longitude + 180) / 360;

/** @param {number} latitude */
export const worldY = (latitude) =>
  0.5 - Math.atanh(Math.sin((Math.max(-85, Math.min(85, latitude)) * Math.PI) / 180)) / (2 * Math.PI);

/** @param {number} y */
export const latitudeAt = (y) => (Math.atan(Math.sinh(Math.PI * (1 - 2 * y))) * 180) / Math.PI;

/**
 * A view as `latitude,longitude,zoom`.
 * @param {View} view
 */
export const formatView = ({ x, y, width }) =>
  [latitudeAt(y).toFixed(4), (x * 360 - 180).toFixed(4), Math.log2(width / TILE_PIXELS).toFixed(2)].join();

/** @returns {View | null} null if the text is no view */
export function parseView(text = "") {
  const [latitude, longitude, zoom] = text.split(",").map(Number);
  const valid = Math.abs(latitude) <= 90 && Math.abs(longitude) <= 360 && zoom >= 0 && zoom <= 20;
  return valid ? { x: worldX(longitude), y: worldY(latitude), width: TILE_PIXELS * 2 ** zoom } : null;
}
