package org.mesohub.grpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.proto.v1.Announcement;
import org.mesohub.proto.v1.NetworksResponse;

/** Converts the networks that a cluster announces to and from their messages. */
public final class AnnouncementCodec {
  private AnnouncementCodec() {}

  public static Announcement write(List<AnnouncedNetwork> networks) {
    var message = Announcement.newBuilder();
    for (AnnouncedNetwork one : networks) {
      message.addShares(Partner.share(one.network(), one.grants()));
      one.former()
          .forEach(name -> message.addFormerNamesBuilder().setName(name).setNetwork(one.network()));
      TimeRange ruled = one.ruled();
      if (ruled != null) {
        message
            .addRuledBuilder()
            .setNetwork(one.network())
            .setFromUs(ruled.fromMicros())
            .setToUs(ruled.toMicros());
      }
      Disclosure disclosure = one.disclosure();
      if (disclosure != null) {
        message.addDisclosures(StoredDisclosures.write(one.network(), disclosure));
      }
      if (!one.description().equals(NetworkDescription.NONE)) {
        message.addDescriptions(write(one.network(), one.description()));
      }
    }
    return message.build();
  }

  public static List<AnnouncedNetwork> read(String peer, Announcement message) {
    var descriptions = new HashMap<String, NetworkDescription>();
    message.getDescriptionsList().forEach(one -> descriptions.put(one.getNetwork(), read(one)));
    var disclosures = new HashMap<String, Disclosure>();
    message
        .getDisclosuresList()
        .forEach(one -> disclosures.put(one.getNetwork(), StoredDisclosures.read(one)));
    var ruled = new HashMap<String, TimeRange>();
    message.getRuledList().stream()
        .filter(one -> one.getFromUs() < one.getToUs())
        .forEach(one -> ruled.put(one.getNetwork(), new TimeRange(one.getFromUs(), one.getToUs())));
    var former = new HashMap<String, List<String>>();
    message
        .getFormerNamesList()
        .forEach(one ->
            former
                .computeIfAbsent(one.getNetwork(), absent -> new ArrayList<>())
                .add(one.getName()));
    return message.getSharesList().stream()
        .map(share ->
            new AnnouncedNetwork(
                share.getNetwork(),
                peer,
                Partner.grants(share),
                descriptions.getOrDefault(share.getNetwork(), NetworkDescription.NONE),
                former.getOrDefault(share.getNetwork(), List.of()),
                disclosures.get(share.getNetwork()),
                ruled.get(share.getNetwork())))
        .toList();
  }

  public static NetworksResponse.Entry write(String network, NetworkDescription about) {
    return NetworksResponse.Entry.newBuilder()
        .setNetwork(network)
        .setTitle(about.title())
        .setInstitution(about.institution())
        .setContact(about.contact())
        .setLicence(about.licence())
        .setCitation(about.citation())
        .setDoi(about.doi())
        .build();
  }

  public static NetworkDescription read(NetworksResponse.Entry one) {
    return new NetworkDescription(
        one.getTitle(),
        one.getInstitution(),
        one.getContact(),
        one.getLicence(),
        one.getCitation(),
        one.getDoi());
  }
}
