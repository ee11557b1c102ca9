package org.mesohub.observation.notice;

/** The notices of edits, reverts, alert rules, tokens and partners. */
public enum ChangeCode implements Code {
  GAUGE_WITHOUT_READINGS(
      Severity.WARNING,
      "{station} has no values of {variable}, to which this kind of gauge applies",
      Remedy.of(
          "if its rain is stored as another variable, correct that with 'mesohub sensors set'",
          "if its rain is stored as another variable, correct that under Sensors")),
  STATION_IS_NEW(Severity.WARNING, "station {station} is new", Remedy.NONE),
  EDIT_OF_UNKNOWN_STATION(
      Severity.ERROR,
      "station '{station}' is not known",
      Remedy.of("see 'mesohub stations'{more}", "the Stations page lists the stations")),
  JOIN_ADDS_GAUGES(
      Severity.ERROR,
      "{station} and {other} report the same rain at different times, which their totals would count twice",
      Remedy.of(
          "nothing was changed: first run 'mesohub flag -s {station} -v precipitation --from {from} --as bad --reason duplicate', or flag the other gauge",
          "first flag the precipitation of {station} from {from} as bad, or that of the other gauge")),
  JOIN_ASSUMES_MOVE(
      Severity.WARNING,
      "{station} has no recorded position, so the move of {moved} is assumed to hold for it too",
      Remedy.of(
          "if it stands elsewhere, record that with 'mesohub station move'",
          "if it stands elsewhere, record that with “Move” on the station's page")),
  JOIN_OVERLAPS(
      Severity.WARNING,
      "both have rows from {from} to {to}: of two values for one time the later put counts unless it is flagged as bad, and totals follow one rain counter at a time",
      Remedy.NONE),
  RULE_WITHOUT_VALUES(
      Severity.WARNING, "{station} has no values of {variable} in this period so far", Remedy.NONE),
  RULE_INCLUDES_STATISTICS(
      Severity.WARNING,
      "{variable} of {station} includes the statistics of {columns}",
      Remedy.everywhere(
          "if these are several instruments, give the others' columns a rule of their own")),
  RULE_OMITS_COLUMNS(
      Severity.WARNING,
      "{variable} of {station} does not include {columns}",
      Remedy.everywhere("name those too that are of the same instrument")),
  RULE_OMITS_COPIES(
      Severity.WARNING,
      "{variable} of {station} does not include {columns}",
      Remedy.everywhere("name those too that have the same values")),
  SEVERAL_SENSORS(
      Severity.ERROR,
      "{station} has several sensors of {variable}",
      Remedy.everywhere("name one of {sensors}")),
  INVALID_VALUE(Severity.ERROR, "{cause}", Remedy.NONE),
  END_BEFORE_START(
      Severity.ERROR,
      "the end is not after the start",
      Remedy.everywhere("give a later time, or withdraw the rule")),
  UNKNOWN_EDIT(
      Severity.ERROR,
      "there is no edit '{id}' to withdraw",
      Remedy.of("--list shows the ids, as in 'mesohub flag --list'", "reload the page")),
  RENAMED_WITHOUT_JOIN(
      Severity.ERROR,
      "{station} was renamed without a join",
      Remedy.of(
          "to make it one, withdraw that rename ('mesohub commits' has its id) and repeat this command",
          "to make it one, undo that rename on the History page, and rename it again")),
  ID_IS_FORMER(
      Severity.ERROR,
      "{id} is a former id of {station}",
      Remedy.of(
          "free it with 'mesohub station release {id} --from TIME', or make the two stations one with --join",
          "choose another id")),
  LATER_EDIT_DEPENDS(
      Severity.ERROR,
      "{edit} depends on it",
      Remedy.of(
          "undo that first with 'mesohub station withdraw {id}'",
          "undo that first on the History page")),
  NOTHING_CHANGED(Severity.ERROR, "nothing was changed: {cause}", Remedy.NONE),
  CANNOT_REVERT(Severity.ERROR, "the change cannot be undone: {cause}", Remedy.NONE),
  HISTORY_EXPIRED(
      Severity.ERROR,
      "the history before commit {commit} has expired, and only commits after {oldest} can be reverted",
      Remedy.of(
          "use delete and put, or restore a backup",
          "upload the correct file, or ask an administrator to restore a backup")),
  NOTHING_TO_REVERT(
      Severity.ERROR,
      "no stored row was put by it at this cluster",
      Remedy.of(
          "see mesohub commits. Objects, copies, rows past retention and station lists of earlier releases cannot be reverted",
          "objects, copies, rows past retention and station lists of earlier releases cannot be undone")),
  COMMIT_IS_SHARED(
      Severity.ERROR,
      "puts of {sources} sources share it",
      Remedy.of(
          "revert one with --put (see mesohub commits --commit {commit}) or --source, or all of them with --all-sources",
          "undo the uploads one by one")),
  LIST_NOT_REVERTIBLE(
      Severity.ERROR,
      "an earlier release stored this station list, or later lists have superseded it",
      Remedy.of(
          "put the correct list, or use 'mesohub station set'",
          "upload the correct list, or use “Edit” on the station's page")),
  OBJECT_NOT_REVERTIBLE(
      Severity.ERROR,
      "objects have no history",
      Remedy.of("use put --object or delete --object", "")),
  NETWORK_RENAME_NOT_REVERTIBLE(
      Severity.ERROR,
      "it renamed a network",
      Remedy.of(
          "rename it back with 'mesohub network rename'",
          "ask an administrator to rename it back")),
  UNKNOWN_CHANGE(Severity.ERROR, "{cause}", Remedy.of("see mesohub commits", "reload the page")),
  NO_ANONYMOUS_ACCESS(
      Severity.ERROR,
      "no anonymous access to {object}",
      Remedy.of("send a token with the right to read", "sign in")),
  ACCESS_IS_LIMITED(
      Severity.ERROR,
      "no access to {object}: your access is limited to {networks}",
      Remedy.of("use those, or another token", "ask an administrator for more")),
  ACCESS_IS_OF_GROUP(
      Severity.ERROR,
      "no access to {object}: your access is limited to the data of a group of stations",
      Remedy.of("use another token", "ask an administrator for more")),
  ALERT_NAME_TAKEN(
      Severity.ERROR,
      "the name '{name}' belongs to the configuration or to another user",
      Remedy.everywhere("choose another")),
  ALERT_OVERRIDES_STORED(
      Severity.WARNING,
      "it overrides a stored rule of this name",
      Remedy.of("rename it, or use 'alerts --remove'", "rename it, or remove the stored one")),
  ALERT_LACKS_PEERS(
      Severity.WARNING,
      "the stations of {clusters} are not watched, for lack of a response",
      Remedy.of("see 'mesohub peer status'", "see the Cluster page")),
  ALERT_PROBLEM(Severity.WARNING, "{rule}: {problem}", Remedy.NONE),
  PRINCIPAL_HAS_OTHER_RIGHTS(
      Severity.ERROR,
      "{principal} has a token with other rights or networks",
      Remedy.of(
          "choose another principal, or {alternative}",
          "choose another name, or revoke that token first")),
  TOKENS_NEED_CERTIFICATES(
      Severity.ERROR,
      "with tls.plaintext, any local process could bypass tokens through the internal port",
      Remedy.of(
          "first give the members certificates (mesohub cert)",
          "the operator must first give the members certificates")),
  FIRST_TOKEN_NEEDS_ADMIN(
      Severity.ERROR,
      "the first token ends all access without one, so it needs the right admin",
      Remedy.of(
          "first run mesohub token create ops --rights read,put,delete,curate,admin",
          "first give access to an administrator")),
  UNKNOWN_TOKEN(
      Severity.ERROR,
      "no token has that id or principal",
      Remedy.of("see mesohub token list", "reload the page")),
  PEER_INVITED(
      Severity.NOTE,
      "send the invitation privately; {cluster} can use it once until {expiry}, and connects to {addresses}",
      Remedy.of("mesohub peer join INVITATION", "")),
  NAME_TAKEN_BY_PARTNER(
      Severity.ERROR,
      "the name {cluster} is taken by a partner, which can read {shares}",
      Remedy.of(
          "if either side was restored or reinstalled, add --replace, which gives its place and its copies here to whoever uses the invitation; otherwise invite another name",
          "invite another name, or first remove {cluster} on the People page")),
  ADDRESS_ASSUMED(
      Severity.NOTE,
      "assumed the address {address}",
      Remedy.of(
          "if the peer knows this node by another, invite again with --address",
          "if the partner knows this server by another, invite again with that “Address”")),
  ADDRESS_IS_LOOPBACK(
      Severity.WARNING,
      "warning: only this machine reaches a loopback address",
      Remedy.of(
          "for a peer elsewhere, invite again with --address",
          "for a partner elsewhere, invite again with another “Address”")),
  CLUSTER_HAS_NO_NAME(
      Severity.ERROR,
      "this cluster has only a generated id, and partners need a name",
      Remedy.of("first run mesohub cluster name NAME", "reload the page, and enter one")),
  NAMED_AFTER_HOST(
      Severity.NOTE,
      "this cluster is now named {name}, after its host",
      Remedy.of(
          "for another name, run mesohub peer remove {cluster} and mesohub cluster name NAME, then invite again",
          "")),
  NODE_INVITED(
      Severity.NOTE,
      "send the invitation privately, since a member gets all data and keys; {node} can use it once until {expiry}, and connects to {addresses}",
      Remedy.of("mesohub serve --join INVITATION", "")),
  NODE_LISTENS_ON_LOOPBACK(
      Severity.WARNING,
      "warning: only this machine reaches {address}",
      Remedy.of(
          "for a node elsewhere, run mesohub token create, listen on 0.0.0.0, and invite again",
          "for a node elsewhere, the operator must first let this one listen on 0.0.0.0")),
  PLAINTEXT_CANNOT_INVITE(
      Severity.ERROR,
      "a cluster with tls.plaintext cannot invite",
      Remedy.of("use mesohub node add", "ask the operator to add the node")),
  AUTHORITY_KEY_UNREADABLE(
      Severity.ERROR,
      "the leader {node} cannot read {file}, the key of the certificate authority, which invited members get",
      Remedy.of("put it there, or use mesohub node add", "ask the operator to put it there")),
  INVITATION_IS_OWN(
      Severity.ERROR,
      "this cluster, or the one whose data folder it was copied from, has issued the invitation",
      Remedy.of(
          "run peer join at {cluster} (--node)", "the administrator of {cluster} must accept it")),
  INVITATION_WAS_USED(
      Severity.ERROR,
      "the invitation was already used: this cluster has joined {cluster}",
      Remedy.of(
          "see mesohub peer status, and change what it reads with mesohub peer share {cluster}",
          "change what it reads on the People page")),
  INVITER_HAS_SAME_NAME(
      Severity.ERROR,
      "the inviter and this cluster are both named {name}",
      Remedy.of(
          "run mesohub cluster name {invited} here, or ask for an invitation under another name",
          "ask for an invitation under another name")),
  INVITATION_FOR_OTHER_NAME(
      Severity.ERROR,
      "the invitation is for {invited}, but this cluster is named {name}",
      Remedy.of(
          "ask {inviter} for the result of mesohub peer invite {name}",
          "ask {inviter} to invite {name}")),
  CLUSTER_KNOWN_BY_ID(
      Severity.ERROR,
      "the invitation is for {invited}, but peers know this cluster by its generated id",
      Remedy.of(
          "first run mesohub cluster name {invited}",
          "ask the operator to name it {invited} first")),
  INVITER_NAME_TAKEN(
      Severity.ERROR,
      "the inviter's name {cluster} is taken here by a partner with another key, which can read {shares}",
      Remedy.of(
          "if that partner was restored or reinstalled, add --replace, which gives its place and its copies here to the inviter; otherwise ask the inviter to take another name",
          "first remove {cluster} on the People page, or ask the inviter to take another name")),
  INVITER_IS_PARTNER(
      Severity.ERROR,
      "the inviter is already the partner {cluster}",
      Remedy.of(
          "first run mesohub peer remove {cluster}", "first remove {cluster} on the People page")),
  LINK_IS_ONE_WAY(
      Severity.WARNING,
      "warning: the link does not work in both directions yet",
      Remedy.of("see mesohub peer status on both sides", "see the Cluster page on both sides")),
  NAME_TAKEN_BY_PEER(
      Severity.ERROR,
      "the name {cluster} is taken by a peer",
      Remedy.of(
          "make that one a partner with mesohub peer separate {cluster}, or first remove it {removal}",
          "invite another name")),
  COPIED_ROWS_REMAIN(
      Severity.NOTE,
      "any copied rows of {networks} remain here",
      Remedy.of("see mesohub delete --help", "")),
  NODE_NEEDS_NO_TOKEN(
      Severity.WARNING,
      "this node requires no token, so whoever reaches its port can read everything",
      Remedy.of("see mesohub token create", "become the administrator on the People page")),
  POLICY_RESTRICTS_SHARE(
      Severity.NOTE,
      "a policy restricts {network} further",
      Remedy.of("see mesohub peer status", "")),
  SHARED_NAME_TOO_LONG(
      Severity.ERROR,
      "{network} would be longer than {bytes} bytes",
      Remedy.of("see mesohub network rename", "ask the operator to rename the network")),
  FORWARDING_NOT_GRANTED(
      Severity.ERROR,
      "{network} cannot be passed on like this",
      Remedy.of(
          "ask {owner} to share it with --allow forward{grants}", "ask {owner} to allow that")),
  NOT_AN_INVITATION(
      Severity.ERROR,
      "that is not a {kind} invitation, which begins with {prefix}",
      Remedy.of(
          "pass the line that mesohub {kind} invite has printed", "paste the whole invitation")),
  PERIOD_IS_FINAL(
      Severity.ERROR,
      "{station} is final {period}",
      Remedy.of(
          "nothing was changed: leave that period out, or reopen it with 'mesohub approve --withdraw {approval}'",
          "leave that period out, or withdraw its approval under History")),
  ROWS_SHIFTED(
      Severity.NOTE, "moves {rows}, the first from {before} to {after}{rules}", Remedy.NONE),
  INVALID_ADDRESS(
      Severity.ERROR,
      "that is not an address",
      Remedy.everywhere(
          "give HOST:PORT, or a URL without credentials such as https://hub.example.org")),

  // Parts of other notices.
  RULE_NAMED(Severity.NOTE, "the {kind} of {variable} at {station} {period}", Remedy.NONE),
  EDIT_NAMED(Severity.NOTE, "the {kind} of {station} {period}", Remedy.NONE),
  EDIT_OF_PARTNER(Severity.NOTE, "{edit}, which {cluster} has entered,", Remedy.NONE),
  BETWEEN_TIMES(Severity.NOTE, "from {from} to {to}", Remedy.NONE),
  FROM_TIME(Severity.NOTE, "from {from} on", Remedy.NONE),
  UNTIL_TIME(Severity.NOTE, "until {to}", Remedy.NONE),
  AT_TIME(Severity.NOTE, "for {time}", Remedy.NONE),
  AT_ALL_TIMES(Severity.NOTE, "for all times", Remedy.NONE),
  AT_STATION(Severity.ERROR, "{station}: {cause}", Remedy.NONE),

  // Flags, adjustments and estimates.
  ADJUSTMENT_OVERLAPS(
      Severity.WARNING,
      "{adjustment} overlaps this one, and both apply",
      Remedy.everywhere("withdraw it if this one replaces it")),
  ADJUSTMENT_IS_EQUAL(
      Severity.WARNING,
      "{adjustment} has the same effect as this one; where they overlap, it applies once",
      Remedy.NONE),
  REPEAT_STILL_APPLIES(
      Severity.WARNING,
      "{adjustment} repeats {withdrawn}, and still applies",
      Remedy.everywhere("withdraw it too if it is the same correction")),
  RULE_OVERRIDDEN(Severity.WARNING, "{rule} is overridden where the periods overlap", Remedy.NONE),
  RULE_ENTERED_TWICE(
      Severity.ERROR,
      "{rule} was entered twice",
      Remedy.everywhere("withdraw one of the two first")),
  PUBLIC_MARK_FIXED(
      Severity.ERROR,
      "the public mark of {adjustment} cannot change, because it would then apply after {other}",
      Remedy.everywhere("withdraw both, and enter them again in their order")),
  RULE_KEEPS_ROWS(Severity.WARNING, "{rule} keeps covering the rows of {stations}", Remedy.NONE),
  RULE_COVERS_ONE_ID(
      Severity.WARNING,
      "{rule} covers only the rows that are put as {station}, future ones too",
      Remedy.everywhere("repeat it if it holds for all, or withdraw it")),
  RULE_OMITS_COPY(Severity.WARNING, "the copy {variable} is not covered: {cause}", Remedy.NONE),
  TEXT_NOT_CHANGEABLE(Severity.ERROR, "{variable} is text, and cannot be {changed}", Remedy.NONE),
  NOT_A_DIRECTION(
      Severity.ERROR,
      "{variable} is not a direction in degrees",
      Remedy.everywhere("use an offset or a gain")),
  IS_A_DIRECTION(Severity.ERROR, "{variable} is a direction", Remedy.everywhere("rotate it")),
  VARIABLE_HAS_NO_UNIT(
      Severity.ERROR, "{variable} has no unit", Remedy.everywhere("give the {amount} without one")),
  AMOUNT_IN_OTHER_UNIT(
      Severity.ERROR,
      "the {amount} of {variable} needs a unit that converts to {unit}",
      Remedy.of("write it as '{number} {unit}'", "give it in such a unit")),
  COUNTER_NOT_ESTIMATED(
      Severity.ERROR,
      "{variable} is a counter",
      Remedy.everywhere("estimate the precipitation of a day or an interval instead")),
  POSITION_NOT_ESTIMATED(
      Severity.ERROR,
      "{variable} is part of the position",
      Remedy.everywhere("record a move instead")),
  ESTIMATE_IMPOSSIBLE(
      Severity.ERROR,
      "the estimate {number} {unit} is no possible value of {variable}",
      Remedy.everywhere("check the number and its unit")),
  ESTIMATE_NEEDS_DAY(
      Severity.ERROR,
      "{station} has no values of {variable} within a day",
      Remedy.of(
          "give a date, or name the interval as in {variable}/3600s",
          "estimate the value of a whole day")),
  ESTIMATE_BETWEEN_ROWS(
      Severity.ERROR,
      "{station} has no value of {variable} that ends at that time",
      Remedy.everywhere("give the end of one of its intervals of {interval}")),
  SEVERAL_SERIES(
      Severity.ERROR,
      "{station} has several series of {variable}",
      Remedy.everywhere("estimate one of {series}")),
  APPROVAL_WITHOUT_END(
      Severity.ERROR, "the approval has no end", Remedy.of("set to_us", "give its last day")),

  // Shifts.
  SHIFT_REPEATED(
      Severity.ERROR,
      "{shift} has already moved rows of that period by {amount}",
      Remedy.of(
          "nothing was changed: leave its period out, or withdraw it",
          "leave its period out, or withdraw it")),
  RULE_OLDER_THAN_JOIN(
      Severity.ERROR,
      "{rule} is older than a join, and cannot follow its rows",
      Remedy.of(
          "nothing was changed: withdraw it, shift, and enter it again",
          "withdraw it, shift, and enter it again")),
  EDIT_HAS_MOVED_ROWS(
      Severity.ERROR,
      "{edit} is part of a commit that has moved rows",
      Remedy.of(
          "nothing was changed: revert commit {commit}", "undo that change on the History page")),
  SHIFTED_INTO_PERIOD(
      Severity.ERROR,
      "{shift} has moved rows into its period since",
      Remedy.everywhere("withdraw that first")),
  SHIFTED_SINCE(
      Severity.ERROR, "{shift} has moved its rows since", Remedy.everywhere("withdraw that first")),
  ROW_IS_COPY(
      Severity.ERROR,
      "the row of {time} was copied from cluster {cluster}",
      Remedy.of("nothing was changed: shift the rows there", "shift the rows there")),
  ROW_IS_DAILY(
      Severity.ERROR,
      "the row of {time} is of a daily table, which has a date and no clock",
      Remedy.of(
          "nothing was changed: shift the periods before and after it",
          "shift the periods before and after it")),
  ROW_WOULD_LEAVE_RANGE(
      Severity.ERROR,
      "the row of {time} would move to {moved}",
      Remedy.of("nothing was changed: check the amount", "check the amount")),
  ROW_WOULD_OVERWRITE(
      Severity.ERROR,
      "the row of {time} would overwrite the row of {other}",
      Remedy.of(
          "nothing was changed: correct the period, or delete one of the two rows",
          "correct the period")),

  // Sensors.
  STATION_WITHOUT_VALUES(
      Severity.ERROR,
      "this cluster has no values of station '{station}'",
      Remedy.of(
          "see 'mesohub stations', or ask the partner that owns it",
          "its sensors are listed once it has reported, or by the partner that owns it")),
  UNKNOWN_SENSOR(
      Severity.ERROR,
      "there is no sensor '{sensor}'",
      Remedy.of("see 'mesohub sensors list'", "open Sensors again")),
  UNKNOWN_HEADING(
      Severity.ERROR,
      "table {table} has no heading '{heading}'",
      Remedy.of("see 'mesohub sensors list'", "open Sensors again")),
  SENSOR_WITHOUT_VALUES(
      Severity.WARNING,
      "no stored values are known to be of '{sensor}'",
      Remedy.of("check its spelling with 'mesohub sensors list'", "")),
  NOT_A_COLUMN(
      Severity.ERROR,
      "{meaning} is no column",
      Remedy.of("write {forms}", "check the “Height (m)” and the “Sensor number”")),
  INVALID_MEANING(Severity.ERROR, "the meaning of '{sensor}': {cause}", Remedy.NONE),
  SENSORS_WOULD_BE_EQUAL(
      Severity.ERROR,
      "'{sensor}' and '{other}' would both be {meaning}",
      Remedy.of(
          "change both at once, or add a height or a sensor number, as in {example}",
          "give one of them another “Height (m)” or “Sensor number”")),
  COLUMN_IS_SHARED(
      Severity.WARNING,
      "'{other}' of another table is stored in the same column as '{sensor}', so its values move too",
      Remedy.of("limit the period or the source", "limit the period")),
  VALUE_EXISTS(
      Severity.ERROR, "{station} already has another value of {meaning} at {time}", Remedy.NONE),
  VALUES_WOULD_COLLIDE(
      Severity.ERROR,
      "{collision}",
      Remedy.of(
          "nothing was changed: change that column in the same command, choose another sensor as in air_temperature[Cel]#1, or limit the period",
          "choose another “Height (m)” or “Sensor number”, or limit the period")),
  VALUES_CANNOT_MOVE(Severity.WARNING, "the stored values cannot move: {collision}", Remedy.NONE),
  SOME_STORED_VALUES(Severity.WARNING, "{count} of the stored values {cause}", Remedy.NONE),
  STORED_WITHOUT_HEADING(
      Severity.WARNING,
      "were stored without their heading, as by release 0.5.0, and stay because another table has their column too",
      Remedy.of("name their files with --source", "upload their files again")),
  RULE_COVERS_MOVED_VALUES(
      Severity.WARNING,
      "{rule} also applies to the moved values",
      Remedy.everywhere("withdraw it if it should not")),
  ESTIMATE_FOLLOWS_VALUE(
      Severity.WARNING,
      "{estimate} follows only a stored value",
      Remedy.everywhere("if it filled a gap, enter it again")),
  ADJUSTMENT_CANNOT_FOLLOW(
      Severity.ERROR,
      "{adjustment} cannot follow its values: {cause}",
      Remedy.of("nothing was changed: withdraw it first", "withdraw it first")),

  // Spellings.
  STATION_DIFFERS_BY_CASE(
      Severity.WARNING,
      "station '{station}' differs from '{other}' only by case, and is stored separately",
      Remedy.of(
          "if they are one station, join them with 'mesohub station rename'",
          "if they are one station, correct the id, or join them with “Rename” on the station's page")),
  NETWORK_DIFFERS_BY_CASE(
      Severity.WARNING,
      "network '{network}' differs from '{other}' only by case: station lists describe both, but their rows are selected separately",
      Remedy.of(
          "to keep them together, delete these rows, add the alias {network}: {other} to networks.aliases, and put them again",
          "if they are one network, enter '{other}' as the “Network”")),
  NEW_NETWORK_DIFFERS_BY_CASE(
      Severity.WARNING,
      "network '{network}' is new, and differs from '{other}' only by case",
      Remedy.everywhere("if they are one network, write '{other}'")),

  // Alerts, tokens and partners.
  UNKNOWN_ALERT(
      Severity.ERROR,
      "no rule '{name}' that this token may remove",
      Remedy.of("a configured rule is removed from its file", "reload the page")),
  PUBLISHING_NEEDS_TOKENS(
      Severity.ERROR,
      "everybody can already read everything here",
      Remedy.everywhere("first become the administrator on the People page")),
  PUBLISHING_NOT_GRANTED(
      Severity.ERROR,
      "'{network}' may not be shown to the public",
      Remedy.everywhere("ask its owner to allow that")),
  NETWORK_IS_PUBLIC(
      Severity.NOTE,
      "visitors get the values and records that you have chosen, but no notes or reasons that are not marked as public",
      Remedy.NONE),
  ITEMS_WITHHELD(Severity.NOTE, "withheld of {network}: {items}", Remedy.NONE),
  GRANTS_ENDED(Severity.NOTE, "some permissions for {network} have ended", Remedy.NONE),
  SHARES_PAUSED(
      Severity.NOTE,
      "paused since a restore: {shares}",
      Remedy.everywhere("ask the server's operator to resume access")),
  PRIVATE_PARTS_NEED_COPY(
      Severity.ERROR,
      "only a copy of {network} can hold private parts",
      Remedy.everywhere("also let them keep a copy")),
  SHARE_FORBIDDEN_BY_POLICY(
      Severity.ERROR,
      "a policy withholds {network} from {cluster}",
      Remedy.everywhere("ask the server's operator to change it")),
  UNKNOWN_PARTNER(
      Severity.ERROR,
      "{cluster} is not a partner",
      Remedy.everywhere("reload the page, and invite it if you want to share with it")),
  ALREADY_A_PARTNER(
      Severity.ERROR,
      "{cluster} is already a partner, because it has joined this cluster, and its invitation is no longer valid",
      Remedy.of("see mesohub peer status", "change what it reads on the People page")),
  INVITATION_REFUSED(
      Severity.ERROR,
      "{cluster} does not accept the invitation, which may have expired, or been withdrawn or used",
      Remedy.everywhere("ask its administrator for a new one")),
  INVITER_UNREACHABLE(
      Severity.ERROR,
      "{cluster} cannot be reached at {addresses}",
      Remedy.everywhere(
          "try again later, or ask its administrator whether it is running at that address")),
  CLIENTS_NEED_TOKENS(
      Severity.NOTE,
      "everybody now needs a token to sign in or to send data, except invited partners",
      Remedy.NONE),
  ALERT_NOT_DELIVERED(
      Severity.WARNING, "delivery to {destination} failed and is retried: {cause}", Remedy.NONE),
  NO_COPY_TO_DELIVER(
      Severity.ERROR,
      "this cluster has no copy of the network {network} to deliver from",
      Remedy.of("run 'mesohub peer copy' first", "ask the server's operator to keep one")),
  DELIVERY_NOT_GRANTED(
      Severity.ERROR,
      "the network {network} has rows of another cluster, which does not allow passing them on",
      Remedy.of("ask for 'mesohub peer share --allow forward'", "ask its owner to allow that")),
  DELIVERED_COLUMN_EMPTY(
      Severity.WARNING,
      "the column {column} has no value in the latest rows",
      Remedy.of(
          "check its variable, and that 'mesohub access show' does not withhold it",
          "check its variable, and that it is not withheld")),
  DELIVERED_IDS_EQUAL(
      Severity.ERROR,
      "the stations {station} and {other} would both be sent as {id}",
      Remedy.of(
          "give them distinct identifiers for --station-ids", "give them distinct identifiers")),
  STATIONS_NOT_DELIVERED(
      Severity.WARNING,
      "stations without an identifier {scheme} are not sent: {stations}{more}",
      Remedy.of(
          "set it with 'mesohub station set --id {scheme}=ID'",
          "ask the server's operator to record it")),
  SENSOR_IS_PRIVATE(
      Severity.ERROR,
      "{variable} is marked as private",
      Remedy.everywhere("give it another meaning with “Sensors” on its station's page")),
  UNKNOWN_DISCLOSED_ITEM(
      Severity.ERROR,
      "network {network} no longer has '{name}'",
      Remedy.everywhere("reload the page")),
  MAIL_NOT_SET_UP(
      Severity.ERROR, "mail is not set up on this server", Remedy.everywhere("ask its operator")),
  DELIVERY_IS_PAUSED(
      Severity.ERROR,
      "{name} is paused since a restore",
      Remedy.everywhere("ask the server's operator to resume access")),
  UNKNOWN_DELIVERY(
      Severity.ERROR,
      "there is no delivery '{name}'",
      Remedy.of("list them again", "reload the page"));

  private final Template template;

  ChangeCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
