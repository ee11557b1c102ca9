package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.StationCalls;
import org.mesohub.node.access.Client;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.RevertResponse;
import org.mesohub.proto.v1.ShowResponse;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationInfo;

/** {@code StationService} and the reverts of its edits. Each test has its own network. */
class StationEditsIT {
  private static final String ALL = "all-secret-1";
  private static NodeFixture node;
  private static StationCalls calls;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    node =
        RecoveryRig.start(
            RecoveryRig.configure(
                folder.resolve("data"),
                """
                federation: {policies: {SHUT: private}}
                security:
                  tokens:
                    - {principal: all, token: all-secret-1, rights: [read, put, delete, curate]}
                    - {principal: feed, token: feed-secret-1, rights: [read, put, delete]}
                    - {principal: own, token: own-secret-1, rights: [read, put, delete, curate], networks: [own, shut]}
                """));
    calls = new StationCalls(node, ALL);
    rows(
        "rows.csv",
        "network,station,time,air_temperature[Cel]@2,air_temperature[Cel]@10,relative_humidity[%],mine\n"
            + Stream.of("one,R", "one,TWICE", "two,TWICE", "rule,Q", "retry,T")
                .map(key -> key + ",2020-01-01T00:00:00Z,1.5,2.5,50,7\n")
                .collect(Collectors.joining()));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static void rows(String source, String file) {
    new Client(node.port(), ALL, List.of()).ok("put - --source " + source, file);
  }

  private static void assertRefused(GrpcStatus status, String text, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            NodeFixture.Refused.class,
            e -> assertThat(e.status).as(e.getMessage()).isEqualTo(status))
        .hasMessageContaining(text);
  }

  @Test
  void every_kind_of_record_is_stored_once_and_a_dry_run_stores_none() {
    String[] edits = {
      "network: 'kinds' station: 'K' describe {name: ' Old  roof' latitude: '+040.50' longitude: '7' state: 'UT' identifiers {key: 'WMO' value: '1'}}",
      "network: 'kinds' station: 'K' from_us: 10 describe {latitude: '41' state: ''}",
      "network: 'kinds' station: 'K' from_us: 10 sensor {variable: 'relative_humidity' serial: 'x'}",
      "network: 'kinds' station: 'K' from_us: 10 note: 'moved'",
      "network: 'kinds' station: 'K' rename: 'L'"
    };
    EditResponse dry = calls.edit(true, edits);
    assertThat(dry.getCommit()).isZero();
    assertThat(dry.getWarningsList()).containsExactly("station kinds/K is new");
    assertThat(calls.periods("K")).isEmpty();

    EditResponse done = calls.edit(edits);

    assertThat(calls.edits("networks: 'kinds'"))
        .map(StationEdit::getStamp)
        .hasSize(5)
        .containsOnly(done.getEdits(0).getStamp());
    assertThat(calls.periods("K"))
        .isEqualTo(calls.periods("kinds/L"))
        .map(at ->
            List.of(
                    at.getFields().getName(),
                    at.getFields().getLatitude(),
                    at.getFields().getState(),
                    at.getFields().getIdentifiersMap(),
                    at.getSensorsCount())
                .toString())
        .containsExactly("[Old roof, 40.50, UT, {wmo=1}, 0]", "[Old roof, 41, , {wmo=1}, 1]");
    ShowResponse.Entry shown = calls.show("stations: 'K'").get(0);
    assertThat(shown.getHistory().getFormerIdsList()).containsExactly("K");
    assertThat(shown.getHistory().getNotesList())
        .map(StationEdit::getNote)
        .containsExactly("moved");
    assertThat(calls.edit(edits))
        .returns(0L, EditResponse::getCommit)
        .returns(5, EditResponse::getUnchanged);
  }

  @Test
  void rules_are_commits_that_can_be_withdrawn_reverted_and_listed_as_of_a_commit() {
    EditResponse flag = calls.edit(StationCalls.flag("Q", "BAD"));
    String adjust =
        "station: 'Q' reason: 'r' adjust {variable: 'air_temperature@2' offset: '%s' unit: 'K'}";
    EditResponse first = calls.edit(adjust.formatted("-1.2"));
    assertThat(calls.edit(adjust.formatted("-1.20")).getUnchanged()).isOne();
    assertThat(calls.edit(true, adjust.formatted("1")).getWarningsList())
        .singleElement()
        .asString()
        .contains(first.getEdits(0).getId(), "both apply");
    String withdrawal = "withdraw: '" + flag.getEdits(0).getId() + "'";

    EditResponse withdrawn = calls.edit(withdrawal, withdrawal);

    assertThat(withdrawn.getEditsList()).isEqualTo(flag.getEditsList());
    assertThat(calls.edit(withdrawal).getCommit()).isZero();
    assertThat(calls.edits("stations: 'Q'")).isEqualTo(first.getEditsList());
    assertThat(calls.edits("stations: 'Q' as_of_commit: " + flag.getCommit()))
        .isEqualTo(flag.getEditsList());
    assertThat(calls.commits("network: 'rule' first_commit: " + flag.getCommit()))
        .map(
            commit -> commit.getKind() + " " + commit.getPrincipal() + " " + commit.getRevertedBy())
        .containsExactly("revert all 0", "adjust all 0", "flag all " + withdrawn.getCommit());

    calls.revert("commit: " + withdrawn.getCommit());
    calls.revert("commit: " + first.getCommit());
    assertThat(calls.edits("stations: 'Q'")).isEqualTo(flag.getEditsList());
  }

  @Test
  void flags_of_one_request_apply_in_its_order_and_a_retry_changes_nothing() {
    String bad = StationCalls.flag("T", "BAD");
    String good = StationCalls.flag("T", "GOOD") + " from_us: 5 to_us: 9";
    calls.edit(good);

    assertThat(calls.edit(bad, good, good).getEditsList())
        .map(edit -> edit.getFlag().getGrade().name())
        .containsExactly("BAD", "GOOD");
    assertThat(calls.edit(bad, good).getCommit()).isZero();
    assertThat(calls.edit(bad).getWarningsList())
        .isNotEmpty()
        .allMatch(text -> text.contains("(good) is overridden"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          station: 'TWICE' note: 'n' | INVALID_ARGUMENT | one/TWICE, two/TWICE
          station: 'NONE' note: 'n' | NOT_FOUND | 'NONE' is not known
          note: 'n' | NOT_FOUND | is not known
          station: 'NONE' describe {name: 'n'} | NOT_FOUND | NETWORK/ID
          network: 'one' station: 'NONE' describe {status: 'INACTIVE'} | NOT_FOUND | name or position
          station: 'R' | INVALID_ARGUMENT | no change
          station: 'R' from_us: 9 to_us: 5 note: 'n' | INVALID_ARGUMENT | period is empty
          station: 'R' from_us: 9 rename: 'S' | INVALID_ARGUMENT | leave out the period
          station: 'R' rename: '' | INVALID_ARGUMENT | new id is empty
          station: 'R' describe {latitude: '91'} | INVALID_ARGUMENT | -90 to 90
          station: 'R' describe {latitude: '41.123456789012345678'} | INVALID_ARGUMENT | 18 digits
          station: 'R' describe {identifiers {key: 'WIGOS' value: '7'}} | INVALID_ARGUMENT | not a WIGOS
          station: 'R' describe {time_zone: 'Mars'} | INVALID_ARGUMENT | time zone
          station: 'R' flag {variable: 'mine' grade: BAD} | INVALID_ARGUMENT | needs a reason
          station: 'R' reason: 'r' flag {variable: 'mine'} | INVALID_ARGUMENT | grade
          station: 'R' reason: 'r' from_us: 9 to_us: 5 flag {variable: 'mine' grade: BAD} | INVALID_ARGUMENT | period is empty
          station: 'R' reason: 'r' flag {variable: 'air_temprature' grade: BAD} | INVALID_ARGUMENT | air_temperature
          station: 'R' reason: 'r' adjust {variable: 'air_temperature' gain: '2'} | INVALID_ARGUMENT | several sensors
          station: 'R' reason: 'r' adjust {variable: 'air_temperature@2' offset: '1'} | INVALID_ARGUMENT | needs a unit
          station: 'R' reason: 'r' adjust {variable: 'air_temperature@2' offset: '1' unit: 'hPa'} | INVALID_ARGUMENT | needs a unit
          station: 'R' reason: 'r' adjust {variable: 'air_temperature@2' rotate: '1'} | INVALID_ARGUMENT | not a direction
          station: 'R' reason: 'r' adjust {variable: 'mine' gain: '1e3'} | INVALID_ARGUMENT | not a decimal
          withdraw: 'nothing' | NOT_FOUND | no edit 'nothing'
          """)
  void a_doubtful_edit_refuses_its_whole_request(String edit, GrpcStatus status, String text) {
    assertRefused(status, text, () -> calls.edit("station: 'R' note: 'valid'", edit));
    assertThat(calls.edits("networks: 'one'")).isEmpty();
  }

  @Test
  void a_misspelt_variable_is_found_in_a_long_request_too() {
    String[] flags =
        IntStream.range(0, 40)
            .mapToObj(i ->
                "station: 'R' reason: 'r' from_us: %d flag {variable: 'mien' grade: BAD}"
                    .formatted(i))
            .toArray(String[]::new);
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "mien", () -> calls.edit(flags));
  }

  @Test
  void a_wrong_list_is_reverted_by_commit_put_or_source_and_a_later_list_stays() {
    long right = calls.list("right.csv", "list,A,Right,40,7\nlist,C,Same,40,7\n").getCommit();
    String wrong = StationCalls.longList("list", "New") + "list,A,Wrong,41,7\nlist,C,Same,40,7\n";
    for (int form = 0; form < 3; form++) {
      PutResponse put = calls.list("wrong.csv", wrong);
      assertThat(calls.stations("stations: ['list/A', 'list/C']"))
          .map(StationInfo::getSource)
          .containsExactly("wrong.csv", "right.csv");
      String target =
          List.of(
                  "commit: " + put.getCommit(),
                  "put_id: '" + put.getPutId() + "'",
                  "source: 'wrong.csv'")
              .get(form);
      assertThat(calls.revert(target + " dry_run: true").getEdits()).isEqualTo(1_002);
      assertThat(calls.names("list/A")).containsExactly("Wrong");

      assertThat(calls.revert(target).getEdits()).isEqualTo(1_002);

      assertThat(calls.stations("networks: 'list'"))
          .map(StationInfo::getName)
          .containsExactly("Right", "Same");
      assertThat(calls.revert(target).getAlreadyReverted()).isTrue();
      assertThat(calls.show("stations: 'list/S1' as_of_commit: " + put.getCommit())).hasSize(1);
    }
    calls.list("later.csv", "list,A,Right,40,7\nlist,D,More,40,7\n");
    calls.revert("commit: " + right);
    assertThat(calls.stations("networks: 'list'"))
        .map(StationInfo::getName)
        .containsExactly("Right", "More");
  }

  @Test
  void a_source_with_rows_and_a_list_is_reverted_whole() {
    calls.list("both", "both,A,Name,40,7\n");
    rows("both", "network,station,time,mine\nboth,A,2020-01-01T00:00:00Z,1\n");

    RevertResponse done = calls.revert("source: 'both'");

    assertThat(List.of(done.getRemoved(), done.getEdits())).containsExactly(1L, 1L);
    assertThat(calls.stations("networks: 'both'")).isEmpty();
    assertThat(calls.revert("source: 'both'").getAlreadyReverted()).isTrue();
  }

  @Test
  void a_removed_station_is_new_to_the_next_list() {
    calls.list("gone.csv", "gone,G,Old,40,7\n");
    calls.edit("station: 'G' describe {state: 'UT'}");
    calls.edit("station: 'G' remove: true");
    assertThat(calls.stations("networks: 'gone'")).isEmpty();

    assertThat(calls.list("gone.csv", "gone,G,Old,40,7\n").getStored()).isOne();

    assertThat(calls.stations("networks: 'gone'"))
        .map(one -> one.getName() + one.getState())
        .containsExactly("Old");
  }

  @Test
  void commands_and_their_reverts_need_curate_and_lists_do_not() {
    var feed = new StationCalls(node, "feed-secret-1");
    long list = feed.list("feed.csv", "feed,F,Name,40,7\n").getCommit();
    assertRefused(
        GrpcStatus.PERMISSION_DENIED, "curate", () -> feed.edit("station: 'F' note: 'n'"));
    long note = calls.edit("station: 'F' note: 'n'").getCommit();
    assertRefused(GrpcStatus.PERMISSION_DENIED, "curate", () -> feed.revert("commit: " + note));
    long undone = calls.revert("commit: " + note).getCommit();
    assertRefused(GrpcStatus.PERMISSION_DENIED, "curate", () -> feed.revert("commit: " + undone));

    feed.revert("commit: " + feed.revert("commit: " + list).getCommit());

    assertThat(feed.names("F")).containsExactly("Name");
  }

  @Test
  void a_token_neither_changes_nor_sees_other_networks() {
    var own = new StationCalls(node, "own-secret-1");
    long list = calls.list("mixed.csv", "own,M,Mine,40,7\nother,M,Secret,40,7\n").getCommit();
    EditResponse other = calls.edit(StationCalls.flag("other/M", "BAD"));

    assertThat(own.edit(StationCalls.flag("M", "BAD")).getEdits(0).getNetwork()).isEqualTo("own");
    assertThat(own.names("M")).containsExactly("Mine");
    assertThat(own.edits("stations: 'M' withdrawn: true"))
        .map(StationEdit::getNetwork)
        .containsExactly("own", "own");
    assertRefused(
        GrpcStatus.PERMISSION_DENIED,
        "other",
        () -> own.edit(StationCalls.flag("other/M", "GOOD")));
    assertRefused(GrpcStatus.PERMISSION_DENIED, "other", () -> own.periods("other/M"));
    assertRefused(
        GrpcStatus.NOT_FOUND,
        "no edit",
        () -> own.edit("withdraw: '" + other.getEdits(0).getId() + "'"));
    for (long commit : List.of(list, other.getCommit())) {
      assertRefused(
          GrpcStatus.PERMISSION_DENIED, "may not change", () -> own.revert("commit: " + commit));
    }

    own.edit("withdraw: '" + own.edits("stations: 'M'").get(0).getStamp().getBatch() + "'");
    assertThat(calls.names("M")).containsExactly("Secret");
  }

  @Test
  void another_spelling_of_a_network_is_shown_unless_it_has_a_policy() {
    calls.list("spelt.csv", "OPEN,P,Open,40,7\nSHUT,P,Secret,40,7\n");
    var own = new StationCalls(node, "own-secret-1");

    assertThat(calls.names("open/P")).containsExactly("Open");
    assertThat(own.list("own.csv", "shut,P,,41,7\n").getStored()).isOne();
    assertThat(own.names("shut/P")).containsExactly("");
  }

  @Test
  void edits_are_audited() {
    try (var log = new CapturedLog()) {
      calls.edit("network: 'audit' station: 'U' reason: 'surveyed' describe {name: 'Audited'}");
      assertThat(log.lines())
          .anySatisfy(line -> assertThat(line).contains("StationService/Edit", "surveyed", "all"));
    }
  }

  @Test
  void maintenance_and_dismissals_have_fields_and_are_stored_as_notes() {
    String station = "network: 'typed' station: 'N' ";
    calls.edit(
        station + "describe {name: 'N'}",
        station + "from_us: 1 to_us: 9 maintenance: true",
        station
            + "from_us: 2 to_us: 9 dismissal {checks: ['spike', 'step'] variables: 'wind_speed'}",
        station + "from_us: 3 to_us: 9 dismissal {alert: 'frost'}",
        station + "from_us: 4 to_us: 9 note: '[dismissed]'");

    List<StationEdit> notes = calls.show("stations: 'typed/N'").get(0).getHistory().getNotesList();
    assertThat(notes)
        .map(StationEdit::getNote)
        .containsExactly(
            "[maintenance]",
            "[dismissed] spike,step wind_speed",
            "[dismissed] alert frost",
            "[dismissed]");
    for (List<StationEdit> listed :
        List.of(notes, calls.edits("networks: 'typed' kinds: 'note'"))) {
      assertThat(listed)
          .map(StationEdit::getMaintenance)
          .containsExactly(true, false, false, false);
      assertThat(listed).map(StationEdit::hasDismissal).containsExactly(false, true, true, false);
      assertThat(listed.get(1).getDismissal().getChecksList()).containsExactly("spike", "step");
      assertThat(listed.get(1).getDismissal().getVariablesList()).containsExactly("wind_speed");
      assertThat(listed.get(2).getDismissal().getAlert()).isEqualTo("frost");
    }
    Map.of(
            "maintenance: true",
            "has no end",
            "to_us: 9 maintenance: true rename: 'M'",
            "several changes",
            "dismissal {checks: 'spike'}",
            "either checks and variables",
            "dismissal {checks: 'spoke' variables: 'wind_speed'}",
            "unknown check")
        .forEach((edit, cause) ->
            assertRefused(GrpcStatus.INVALID_ARGUMENT, cause, () -> calls.edit(station + edit)));
  }
}
