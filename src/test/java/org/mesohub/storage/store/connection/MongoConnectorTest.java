package org.mesohub.storage.store.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.store.ChunkStoreContract.await;

import com.mongodb.MongoClientSettings;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import io.vertx.core.Vertx;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.storage.store.MongoOptions;

/** From a URI to the driver's settings; nothing is contacted. */
class MongoConnectorTest {
  private static final String BASE = "mongodb://127.0.0.1/db?";
  private static final Vertx VERTX = Vertx.vertx();

  @AfterAll
  static void close() throws Exception {
    await(VERTX.close());
  }

  private static MongoClientSettings settings(String uri) {
    return MongoConnector.settings(VERTX, MongoOptions.of(uri));
  }

  @Test
  void appliesTheOptionsOfTheUri() {
    String uri =
        "mongodb://me:p%40ss@127.0.0.1:1,[::1]:2?appName=@feed@&replicaSet=rs;MAXPOOLSIZE=3&w=majority"
            + "&heartbeatFrequencyMS=700&wtimeoutMS=900&compressors=zstd&readConcernLevel=majority";
    MongoClientSettings settings = settings(uri);

    assertThat(new MongoUri(uri).warnings()).isEmpty();
    assertThat(settings.getApplicationName()).isEqualTo("@feed@");
    assertThat(settings.getCredential().getPassword()).isEqualTo("p@ss".toCharArray());
    assertThat(settings.getClusterSettings().getHosts()).hasSize(2);
    assertThat(settings.getClusterSettings().getRequiredReplicaSetName()).isEqualTo("rs");
    assertThat(settings.getConnectionPoolSettings().getMaxSize()).isEqualTo(3);
    assertThat(settings.getServerSettings().getHeartbeatFrequency(TimeUnit.MILLISECONDS))
        .isEqualTo(700);
    assertThat(settings.getCompressorList()).hasSize(1);
    assertThat(settings.getSslSettings().isEnabled()).isFalse();
    assertThat(settings.getWriteConcern())
        .isEqualTo(
            WriteConcern.MAJORITY.withJournal(true).withWTimeout(900, TimeUnit.MILLISECONDS));
  }

  @Test
  void leavesTheTlsDefaultOfAnSrvUriToTheDriver() {
    String uri = "mongodb+srv://me:pw@db.example.invalid/db?retryWrites=true";
    assertThat(new MongoUri(uri).forDriver()).isEqualTo(uri);
  }

  @ParameterizedTest
  @CsvSource({
    "w=0, w=0",
    "w=1, w=1",
    "journal=false, journal",
    "readPreference=secondary, primary",
    "readConcernLevel=available, readConcernLevel",
    "replicaSett=rs, replicaSett",
    "compressors=snappy, snappy",
    "tlsInsecure=true, not verified"
  })
  void warnsOfAnOptionThatIsIneffectiveOrUnsafeAndStaysDurable(String option, String warning) {
    MongoClientSettings settings = settings(BASE + option);

    assertThat(new MongoUri(BASE + option).warnings()).singleElement().asString().contains(warning);
    assertThat(settings.getWriteConcern().getWString()).isEqualTo("majority");
    assertThat(settings.getWriteConcern().getJournal()).isTrue();
    assertThat(settings.getReadPreference()).isEqualTo(ReadPreference.primary());
    assertThat(settings.getCompressorList()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "tls=ture, true or false",
    "tls=true&ssl=false, contradict",
    "tls=false&tlsCAFile=a, contradicts",
    "tlsCRLFile=a, tlsCRLFile is not supported",
    "proxyHost=127.0.0.1, proxyHost",
    "tlsCertificateKeyFilePassword=a, without",
    "tlsCAFile=%2Fno+such, /no+such",
    "tlsCAFile=pom.xml, tlsCAFile pom.xml must hold",
    "tlsCertificateKeyFile=pom.xml, must hold",
    "maxPoolSize=many, maxpoolsize"
  })
  void refusesWhatItCannotHonour(String options, String message) {
    assertThatThrownBy(() -> settings(BASE + options))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("invalid mongo URI", message);
  }

  @Test
  void neverShowsAPasswordThatLacksItsEncoding() {
    String[] pieces = {"@", ":", "/", "?", "&", "=", "%", ",", "#", ";", "QQ", "QQ", "77"};
    for (int seed = 0; seed < 3_000; seed++) {
      var random = new Random(seed);
      String password =
          random
              .ints(1 + seed % 7, 0, pieces.length)
              .mapToObj(i -> pieces[i])
              .collect(Collectors.joining());
      String uri = "mongodb://me:" + password + "@127.0.0.1/db?appName=x";
      String shown;
      try {
        shown = settings(uri) + " " + new MongoUri(uri).warnings() + MongoOptions.of(uri);
      } catch (IllegalArgumentException refused) {
        shown = DriverFailure.causes(refused);
      }
      assertThat(shown).as("seed %d", seed).doesNotContainIgnoringCase("QQ");
    }
  }
}
