package org.mesohub.http.wire.pages;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import org.mesohub.storage.scan.ValueMark;

/** The background of flagged, adjusted or estimated values in a plot. */
enum Band {
  BAD(ValueMark.BAD, "Flagged bad (omitted)", 0xb3261e, 1),
  SUSPECT(ValueMark.SUSPECT, "Flagged suspect", 0xc98a1b, 0),
  ADJUSTED(Doubts.ADJUSTED, "Adjusted", 0x7b4bb7, -1),
  ESTIMATED(ValueMark.ESTIMATED, "Estimated", 0x1b7f79, -1);

  private static final double SPACING = 6;

  final String word;
  final String label;
  private final int rgb;

  /** Of the hatching: 1 rises to the right, 0 is level. */
  private final int slope;

  Band(String word, String label, int rgb, int slope) {
    this.word = word;
    this.label = label;
    this.rgb = rgb;
    this.slope = slope;
  }

  void fill(Graphics2D graphics, Rectangle2D area) {
    var to = (Graphics2D) graphics.create();
    to.clip(area);
    to.setColor(new Color(0x14 << 24 | rgb, true));
    to.fill(area);
    to.setColor(new Color(0x70 << 24 | rgb, true));
    to.setStroke(new BasicStroke(0.8f));
    double reach = Math.abs(slope) * area.getWidth();
    for (double y = area.getMinY() - reach + 2; y < area.getMaxY() + reach; y += SPACING) {
      to.draw(new Line2D.Double(area.getMinX(), y, area.getMaxX(), y - slope * area.getWidth()));
    }
    to.dispose();
  }
}
