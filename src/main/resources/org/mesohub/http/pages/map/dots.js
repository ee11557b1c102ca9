/** Many dots at once: to set their pixels here takes a third of the time that a canvas takes to draw each. */

/** Pixels of a dot: place from its corner on, and how much of them it covers, of 255. */
function shape(radius, side, width) {
  const at = [];
  const covered = [];
  for (let y = 0; y < side; y++) {
    for (let x = 0; x < side; x++) {
      const part = Math.min(1, radius + 0.5 - Math.hypot(x + 0.5 - side / 2, y + 0.5 - side / 2));
      if (part <= 0) continue;
      at.push(y * width + x);
      covered.push(Math.round(255 * part));
    }
  }
  return [Int32Array.from(at), Uint8Array.from(covered)];
}

/**
 * Draws dots, later ones on top.
 *
 * @param places three numbers for each: the colour's position among the colours, x and y
 * @param colours as "rgb(1 2 3)"
 */
export function drawDots(c, { width, height, ratio }, radius, places, colours) {
  const side = Math.ceil((2 * radius + 1) * ratio);
  const [w, h] = [Math.ceil(width * ratio) + 2 * side, Math.ceil(height * ratio) + 2 * side]; // with those half in sight
  const [at, covered] = shape(radius * ratio, side, w);
  const image = new ImageData(w, h);
  const pixels = new Uint32Array(image.data.buffer);
  const inks = colours.map((colour) => colour.match(/\d+/g).map(Number));
  const mix = (ink, below, part) => Math.round((ink * part + below * (255 - part)) / 255);
  for (let n = 0; n < places.length; n += 3) {
    const [r, g, b] = inks[places[n]];
    const x = Math.round(places[n + 1] * ratio + side / 2);
    const y = Math.round(places[n + 2] * ratio + side / 2);
    if (x < 0 || y < 0 || x + side > w || y + side > h) continue;
    const corner = y * w + x;
    for (let i = 0; i < at.length; i++) {
      const [part, below] = [covered[i], pixels[corner + at[i]]];
      const empty = below >>> 24 === 0;
      pixels[corner + at[i]] = part === 255 || empty
        ? (part << 24) | (b << 16) | (g << 8) | r
        : (Math.max(part, below >>> 24) << 24) | (mix(b, (below >> 16) & 255, part) << 16) | (mix(g, (below >> 8) & 255, part) << 8) | mix(r, below & 255, part);
    }
  }
  const layer = new OffscreenCanvas(w, h);
  layer.getContext("2d").putImageData(image, 0, 0);
  c.drawImage(layer, -side / ratio, -side / ratio, w / ratio, h / ratio);
}
