package org.mesohub.federation.question;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.api.ApiException;
import org.mesohub.api.Packed;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.grpc.ResultsCodec;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.proto.v1.PackedStatistics;
import org.mesohub.proto.v1.StatsSeriesList;
import org.mesohub.query.question.StationResults;

/**
 * The results that an owner returns to a partner. The input has its pages of statistics
 * uncompressed, so that mutations reach their rows.
 */
class OwnerResultsFuzz {
  private static final String NETWORK = "valley@lab";
  private static final OwnerCheck CHECK =
      new OwnerCheck("lab", LinkNames.of("lab", Set.of()), Set.of(NETWORK), name -> name);

  private static final String REPORT =
      """
      reports {
        station: 'valley@lab/A' heading: 'January' warnings: 'short'
        period {label: '2020-01' days: 31 figures {key: 'mean' value {unit: 'Cel' value: 1.5 days_with_data: 30}}}
        summaries {title: 'Rain' headings {name: 'Total'} body {cells {text: '2' number: 2 unit: 'mm'}}}
        notes {topic: 'flags' text: 'none'}
      }
      """;

  private static final String SERIES =
      """
      series {station {id: 'A'} variable: 'air_temperature' unit: 'Cel' zone: 'UTC'
        periods: '2020' start_us: 1 end_us: 2 coverage: 1 basis: '1 h' values: 4.5}
      """;

  static List<byte[]> seeds() throws TextFormat.ParseException {
    var seeds = new ArrayList<byte[]>();
    for (String place : OwnerCheckTest.PLACES) {
      seeds.add(
          TextFormat.parse(place.replace("NET'", "valley'"), OwnerResults.class).toByteArray());
    }
    seeds.add(TextFormat.parse(REPORT, OwnerResults.class).toByteArray());
    var statistics = OwnerResults.newBuilder();
    statistics.getLayoutBuilder().addVariables("air_temperature").addColumns("mean");
    statistics
        .addStatisticsBuilder()
        .setNetwork("valley")
        .setRows(TextFormat.parse(SERIES, StatsSeriesList.class).toByteString());
    seeds.add(statistics.build().toByteArray());
    return seeds;
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_message_is_refused_or_stays_within_the_requested_network(byte[] input) {
    StationResults results;
    try {
      var sent = OwnerResults.parseFrom(input).toBuilder();
      for (PackedStatistics.Builder page : sent.getStatisticsBuilderList()) {
        page.setRows(ByteString.copyFrom(Packed.pack(page.getRows().toByteArray())));
      }
      results = CHECK.read(sent.build());
    } catch (InvalidProtocolBufferException | ApiException refused) {
      return;
    }
    OwnerResults passedOn = ResultsCodec.write(results);

    var networks = new ArrayList<String>();
    passedOn.getStatisticsList().forEach(page -> networks.add(page.getNetwork()));
    networks.removeIf(String::isEmpty); // Statistics that pool networks name none.
    passedOn.getEventsList().forEach(event -> networks.add(event.getStation().getNetwork()));
    passedOn.getStatesList().forEach(state -> networks.add(state.getStation().getNetwork()));
    passedOn.getCountsList().forEach(counts -> networks.add(counts.getStation().getNetwork()));
    assertThat(networks).allMatch(NETWORK::equals);
  }
}
