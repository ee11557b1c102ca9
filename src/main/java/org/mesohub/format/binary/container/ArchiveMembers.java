package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.StationRecord;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.SourceRules;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * Combines the files of an archive, or the sheets of a workbook, into one input. Rejects, warnings
 * and errors name their member. A put stores either observations or stations, so station lists are
 * held back and delivered only if no member has observations.
 */
public final class ArchiveMembers {
  private static final int NAME_CHARS_MAX = 200;

  /** Distinct warnings that are merged across members; further ones are passed on at once. */
  private static final int WARNINGS_MAX = 100;

  /** Heap of a held station, bytes. */
  private static final int STATION_BYTES = 400;

  private final Layer layer;
  private final BatchJoiner batches;
  private final Set<String> rowFormats = new TreeSet<>();
  private final Set<String> otherFormats = new TreeSet<>();
  private final Map<Notice, Names> warnings = new LinkedHashMap<>();
  private final List<StationRecord> stations = new ArrayList<>();
  private final Names lists = new Names();
  private final Names skipped = new Names();
  private @Nullable SourceRules mapped;

  public ArchiveMembers(Layer layer) {
    this.layer = layer;
    this.batches = new BatchJoiner(layer.sink(), layer.options().batchRowsMax());
  }

  /** The format of the members with observations; several are joined by {@code +}. */
  public String format() {
    return String.join("+", rowFormats.isEmpty() ? otherFormats : rowFormats);
  }

  /** Whether a regular file of an archive is to be read. The others are named at the end. */
  boolean wants(String path, long size) {
    MemberKind kind = MemberKind.of(path);
    if (kind == MemberKind.SYSTEM) {
      return false;
    }
    if (kind == MemberKind.DOCUMENT || size == 0 || isExcluded(path)) {
      skipped.add(label(path) + (size == 0 ? " (empty)" : ""));
      return false;
    }
    return true;
  }

  /** Reads a file of an archive to its end. */
  void read(String path, InputStream content) throws IOException {
    Member member = open(label(path));
    ReaderOptions options = layer.options().withHints(layer.options().hints().withName(path));
    String format;
    try {
      format = layer.openContent(options, member.sink()).read(content);
    } catch (FormatException e) {
      throw member.refusal(e);
    }
    member.finish(format);
  }

  /** By the mapping's rules if it names members, else also by those of the profiles. */
  private boolean isExcluded(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    SourceRules rules = mapped;
    if (rules == null) {
      rules = ColumnMapping.parse(layer.options().hints().mapping()).source();
      mapped = rules;
    }
    return rules.skipsMember(name)
        || (rules.members().isEmpty() && layer.options().profiles().skipsMember(name));
  }

  /** A member with the given name in messages. */
  public Member open(String label) {
    return new Member(label);
  }

  /** Ends an archive, which must have had a file to read. */
  void finishArchive(String archive) {
    if (rowFormats.isEmpty() && otherFormats.isEmpty()) {
      throw new FormatException(
          "the %s holds no data files%s; check its content"
              .formatted(archive, skipped.count == 0 ? "" : ", only " + skipped));
    }
    if (skipped.count > 0) {
      layer.sink().warn("skipped as not being data: " + skipped);
    }
    finish();
  }

  /** Delivers what was held back. */
  public void finish() {
    batches.flush();
    RowSink sink = layer.sink();
    if (!stations.isEmpty() && rowFormats.isEmpty()) {
      sink.stations(stations);
    } else if (!stations.isEmpty()) {
      sink.warn(
          "%s: the station list was not stored, because a put holds either observations or stations; put it separately"
              .formatted(lists));
    }
    warnings.forEach((notice, names) -> sink.warn(PutCode.IN_MEMBER.of(names, notice)));
  }

  /** A member's name as messages show it. */
  public static String label(String name) {
    return printable(name.startsWith("./") ? name.substring(2) : name, NAME_CHARS_MAX);
  }

  static String printable(String text, int charsMax) {
    return LongValues.truncate(text, charsMax).replaceAll("\\p{Cc}", "?");
  }

  /** The first few names of a group of members, and their number. */
  private static final class Names {
    private static final int SHOWN_MAX = 5;

    private final List<String> shown = new ArrayList<>();
    private String last = "";
    private long count;

    void add(String name) {
      if (count > 0 && name.equals(last)) {
        return;
      }
      last = name;
      if (count++ < SHOWN_MAX) {
        shown.add(name);
      }
    }

    @Override
    public String toString() {
      return String.join(", ", shown)
          + (count > shown.size() ? " and " + (count - shown.size()) + " more" : "");
    }
  }

  /** One file or sheet. */
  public final class Member {
    private final String label;
    private boolean hasRows;
    private boolean hasStations;
    private boolean refused;
    private @Nullable Reject firstReject;

    private Member(String label) {
      this.label = label;
    }

    /** Where its reader delivers. */
    public RowSink sink() {
      return new Sink();
    }

    /** Whether observations or stations of this member have been accepted. */
    public boolean hasDelivered() {
      return hasRows || hasStations;
    }

    /** Whether the member's own reader failed, and not the container around it. */
    public boolean wasRefused() {
      return refused;
    }

    /** Ends a member that was read. Fails if it has rows and none of them is readable. */
    public void finish(String format) {
      if (firstReject != null && !hasDelivered()) {
        throw refusal(
            new FormatException(
                "none of its rows can be read; line %d: %s"
                    .formatted(firstReject.line(), firstReject.reason())));
      }
      (hasRows ? rowFormats : otherFormats).addAll(List.of(format.split("\\+", -1)));
    }

    /** The failure of its reader, with its name. */
    public FormatException refusal(FormatException e) {
      refused = true;
      return e.inMember(label);
    }

    private Reject withMemberName(Reject reject) {
      return new Reject(reject.line(), label + ": " + reject.reason(), reject.text());
    }

    private final class Sink extends ForwardingSink {
      Sink() {
        super(layer.sink());
      }

      @Override
      public void batch(ObservationBatch batch) {
        hasRows = true;
        batches.add(batch);
      }

      @Override
      public void stations(List<StationRecord> more) {
        hasStations = true;
        lists.add(label);
        layer.reserve(
            layer.reserved()
                + more.stream().mapToLong(one -> STATION_BYTES + one.details().weight()).sum(),
            "the station list",
            "put it separately");
        stations.addAll(more);
      }

      @Override
      public void reject(Reject reject) {
        if (firstReject == null) {
          firstReject = reject;
        }
        super.reject(withMemberName(reject));
      }

      @Override
      public void rejectCell(Reject reject) {
        super.rejectCell(withMemberName(reject));
      }

      @Override
      public void warn(String text) {
        warn(Notice.warning(text));
      }

      @Override
      public void warn(Notice notice) {
        if (warnings.size() < WARNINGS_MAX || warnings.containsKey(notice)) {
          warnings.computeIfAbsent(notice, key -> new Names()).add(label);
        } else {
          super.warn(PutCode.IN_MEMBER.of(label, notice));
        }
      }
    }
  }
}
