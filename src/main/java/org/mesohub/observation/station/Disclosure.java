package org.mesohub.observation.station;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.VariableDictionary;

/**
 * What a reader gets of a network. It is the one definition of what leaves the organisation, for
 * visitors, partners and packages: weather variables, the standard fields of stations, and whatever
 * else the owner has chosen or marked public. Equal ones have equal texts, for cache keys.
 *
 * @param isWhole whether the reader belongs to the organisation, and gets everything
 * @param indoor whether indoor sensors are shown
 * @param shown the further variables that are shown
 * @param withheld the weather variables that are not shown
 * @param attributes the names of the free attributes that are shown
 */
public record Disclosure(
    boolean isWhole,
    boolean indoor,
    Set<String> shown,
    Set<String> withheld,
    Set<String> attributes,
    Guard guard) {
  /** Whether it guards this cluster's copy of a partner's network against its own readers. */
  public enum Guard {
    NONE,
    /** The edits that this cluster has made are its own, and stay whole. */
    COPY,
    /** Also, superseded values may be private, although the copy has no such variable. */
    PRESENT_ONLY
  }

  public static final Disclosure WHOLE = new Disclosure(true, true, Set.of(), Set.of(), Set.of());

  /** Of an owner who has chosen nothing. */
  public static final Disclosure DEFAULT =
      new Disclosure(false, false, Set.of(), Set.of(), Set.of());

  /** Stands for the private reason of a rule, because peers refuse a rule without one. */
  public static final String PRIVATE_REASON = "(private)";

  public Disclosure {
    shown = Collections.unmodifiableSortedSet(new TreeSet<>(shown));
    withheld = Collections.unmodifiableSortedSet(new TreeSet<>(withheld));
    attributes = Collections.unmodifiableSortedSet(new TreeSet<>(attributes));
  }

  public Disclosure(
      boolean isWhole,
      boolean indoor,
      Set<String> shown,
      Set<String> withheld,
      Set<String> attributes) {
    this(isWhole, indoor, shown, withheld, attributes, Guard.NONE);
  }

  public Disclosure withIndoor(boolean isShown) {
    return new Disclosure(isWhole, isShown, shown, withheld, attributes, guard);
  }

  public Disclosure as(Guard other) {
    return new Disclosure(isWhole, indoor, shown, withheld, attributes, other);
  }

  /**
   * These choices for another owner's network, together with what that owner shows to everybody.
   * Indoor sensors need the choice of both.
   */
  public Disclosure passingOn(Disclosure owner) {
    var variables = new TreeSet<>(shown);
    variables.addAll(owner.shown);
    variables.removeIf(name ->
        !owner.shows(name)
            || withheld.contains(name)
            || (Sensitivity.of(name) == Sensitivity.INDOOR && !shows(name)));
    var hidden = new TreeSet<>(withheld);
    hidden.addAll(owner.withheld);
    var names = new TreeSet<>(attributes);
    names.addAll(owner.attributes);
    return new Disclosure(false, indoor && owner.indoor, variables, hidden, names);
  }

  /** What both show. */
  public Disclosure and(Disclosure other) {
    if (isWhole || other.isWhole) {
      return isWhole ? other : this;
    }
    return new Disclosure(
        false,
        indoor && other.indoor,
        Stream.concat(shown.stream(), other.shown.stream())
            .filter(this::shows)
            .filter(other::shows)
            .collect(Collectors.toSet()),
        Stream.concat(withheld.stream(), other.withheld.stream()).collect(Collectors.toSet()),
        attributes.stream().filter(other.attributes::contains).collect(Collectors.toSet()));
  }

  public boolean shows(String variable) {
    if (isWhole) {
      return true;
    }
    String measured = Sensitivity.measured(variable);
    return switch (Sensitivity.of(measured)) {
      case WEATHER -> withheld.isEmpty() || !isWithheld(measured);
      case INDOOR -> indoor || shown.contains(measured);
      case UNKNOWN -> shown.contains(measured);
      case PRIVATE -> false;
    };
  }

  /**
   * A logger's extreme is also read as the dictionary's, and the text of a report has all values.
   */
  private boolean isWithheld(String variable) {
    return variable.equals("raw_report")
        || withheld.contains(variable)
        || LoggedStatistic.extremeNamed(variable).filter(withheld::contains).isPresent();
  }

  /** The attributes that say how to read the values go with them. */
  public boolean showsAttribute(String name) {
    return isWhole || attributes.contains(name) || Period.isOfReading(name);
  }

  /** What it shows of an edit, which keeps its id; empty for nothing. */
  public Optional<Edit> edit(Edit edit) {
    if (isWhole || (guard != Guard.NONE && edit.stamp().cluster().isEmpty())) {
      return Optional.of(edit);
    }
    Edit bare = withoutPrivateText(edit);
    Optional<Change> shownChange =
        edit.change() instanceof Change.Note note && !edit.bindsPuts()
            ? note(note, edit.isPublic())
            : change(edit.change());
    return shownChange.map(change ->
        new Edit(
            edit.station(),
            edit.period(),
            change,
            bare.reason(),
            bare.stamp(),
            edit.index(),
            edit.isPublic()));
  }

  /** An edit without its author, and without its reason unless that is public. */
  public static Edit withoutPrivateText(Edit edit) {
    Stamp own = edit.stamp();
    var stamp =
        new Stamp(own.batch(), own.cluster(), own.commit(), own.timeMicros(), "", own.source());
    boolean needsReason = edit.change() instanceof Change.Rule && !edit.reason().isEmpty();
    String reason = edit.isPublic() ? edit.reason() : needsReason ? PRIVATE_REASON : "";
    return new Edit(
        edit.station(), edit.period(), edit.change(), reason, stamp, edit.index(), edit.isPublic());
  }

  /** A reason as people read it: without the text that stands for a private one. */
  public static String readable(String reason) {
    return reason.startsWith(PRIVATE_REASON)
        ? reason.substring(PRIVATE_REASON.length()).strip()
        : reason;
  }

  private Optional<Change> change(Change change) {
    if (change instanceof Change.Describe fields) {
      return Optional.of(
          new Change.Describe(
              fields.values(),
              fields.cleared(),
              fields.identifiers(),
              attributes(fields.attributes()),
              fields.keepsHistory()));
    }
    boolean isShown = true;
    if (change instanceof Change.Sensor sensor) {
      isShown = shows(sensor.variable());
    } else if (change instanceof Change.Rule rule) {
      // The rule of a withheld weather variable also covers others, such as its extremes.
      String variable = rule.variable().split("[@#/]", 2)[0];
      isShown = variable.equals("all") || shows(variable) || withheld.contains(variable);
    }
    return isShown ? Optional.of(change) : Optional.empty();
  }

  /**
   * Maintenance and dismissed findings change results, so they are shown without the mark. Anyone
   * can type a note in the form of a dismissal, so only its known words are kept.
   */
  private Optional<Change> note(Change.Note note, boolean isPublic) {
    Dismissal dismissal = Dismissal.of(note).orElse(null);
    List<String> checks =
        dismissal == null
            ? List.of()
            : dismissal.checks().stream().filter(Dismissal.CHECKS::contains).toList();
    if (dismissal == null || checks.isEmpty()) {
      return isPublic || note.equals(Maintenance.NOTE) ? Optional.of(note) : Optional.empty();
    }
    List<String> variables =
        dismissal.variables().stream().filter(name -> isKnown(name) && shows(name)).toList();
    return variables.isEmpty()
        ? Optional.empty()
        : Optional.of(new Dismissal(checks, variables, "").note());
  }

  /** Whether a text is the name of a variable for certain. */
  private boolean isKnown(String name) {
    return shown.contains(name)
        || VariableDictionary.variable(name).isPresent()
        || VariableDictionary.everydayLabels().containsKey(name);
  }

  private Map<String, String> attributes(Map<String, String> all) {
    var kept = new HashMap<>(all);
    kept.keySet().removeIf(name -> !showsAttribute(name));
    return kept.size() == all.size() ? all : Map.copyOf(kept);
  }

  /** What it shows of a history; the same instance if that is all of it. */
  public RecordHistory history(RecordHistory history) {
    if (isWhole) {
      return history;
    }
    RecordHistory facts = history.mapPeriods(this::period);
    return history.notes().isEmpty()
        ? facts
        : new RecordHistory(
            facts.periods(),
            history.notes().stream().flatMap(note -> edit(note).stream()).toList(),
            history.formerIds());
  }

  private Period period(Period whole) {
    return whole.attributes().isEmpty() && whole.sensors().isEmpty()
        ? whole
        : new Period(
            whole.range(),
            whole.description(),
            whole.identifiers(),
            attributes(whole.attributes()),
            whole.sensors().stream().filter(sensor -> shows(sensor.variable())).toList());
  }
}
