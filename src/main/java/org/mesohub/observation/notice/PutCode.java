package org.mesohub.observation.notice;

/** The notices of puts and their previews. */
public enum PutCode implements Code {
  IN_MEMBER(Severity.WARNING, "{members}: {notice}", Remedy.NONE),
  PROPOSAL_ACCEPTED(Severity.WARNING, "{reason}; accepted: {answer}", Remedy.NONE),
  NETWORK_NOT_ALLOWED(
      Severity.ERROR,
      "nothing was stored: the rows would go to network '{network}', and this token is limited to the networks {allowed}",
      Remedy.of(
          "give one of those with --network, or remove the rows that name another",
          "choose one of those as the “Network”, or remove the rows that name another")),
  SERIES_CONTINUED(
      Severity.WARNING,
      "'{heading}' names {column}, but continues the station's series in another column",
      Remedy.of(
          "move the series with 'mesohub sensors set' and --apply",
          "move the series with “Sensors” on the station's page")),
  ARRAY_NOT_READ(
      Severity.WARNING,
      "numbers in an array are not read, such as {fields}",
      Remedy.of(
          "name them so in a mapping or with 'mesohub sensors set --network NETWORK'",
          "name them so in a “Mapping”")),
  HIDDEN_SHEETS_SKIPPED(
      Severity.WARNING,
      "skipped the hidden {noun} {sheets}",
      Remedy.of("--sheet NAME reads one", "to read one, choose it as the “Sheet”")),
  ANSWERS_NOT_APPLIED(
      Severity.WARNING,
      "the answers on columns and units were not applied, because the format or the mapping defines the columns",
      Remedy.of(
          "correct stored values with 'mesohub sensors set'",
          "correct stored values with “Sensors” on the station's page")),
  ANSWERS_REMEMBERED(
      Severity.NOTE,
      "the answers are remembered for later files with these headings in network '{network}'",
      Remedy.NONE),
  REPLACEMENT_UNREADABLE(
      Severity.ERROR,
      "replacing would remove all rows of the earlier file, because no row of this one can be read",
      Remedy.everywhere("see why its rows are rejected")),
  REPLACEMENT_OF_LIST(
      Severity.ERROR,
      "a station list replaces nothing",
      Remedy.of("put it without --replace", "press Store instead")),
  COLUMNS_LISTED(Severity.NOTE, "{use}{columns}", Remedy.NONE),
  MAY_BE(Severity.NOTE, "it may be {column}", Remedy.NONE),
  PROPOSAL_NOT_APPLIED(
      Severity.WARNING,
      "{reason}",
      Remedy.of(
          "proposed, but not applied: {proposal}; confirm it with --accept, or answer on a terminal or with --{option}",
          "without an answer, it is not read as such")),
  QUESTION_NOT_ANSWERED(
      Severity.WARNING,
      "{reason}",
      Remedy.of(
          "answer on a terminal or with --{option}{answers}",
          "without an answer, it is not read as such")),
  REMEMBERED_ANSWER_UNFIT(
      Severity.WARNING, "a remembered answer does not fit: {reason}", Remedy.NONE),
  STATED_READING_DOUBTED(
      Severity.WARNING,
      "{reason}",
      Remedy.of(
          "it was stored as stated: if that is wrong, undo this put with 'mesohub revert --put ID', correct it{correction} and put the file again",
          "correct it above, unless you are sure")),
  READING_DOUBTED(
      Severity.WARNING, "column '{heading}' was read as {column}, but {evidence}", Remedy.NONE),
  CHOICE(Severity.NOTE, "{choice}", Remedy.NONE),
  VALUES_EXCEED_UNIT(
      Severity.WARNING,
      "most of its values exceed {limit} {unit}, which suggests another unit",
      Remedy.NONE),
  VALUES_FIT_UNIT(Severity.WARNING, "hardly any value exceeds {limit}, as in {unit}", Remedy.NONE),
  READING_ASSUMED(
      Severity.WARNING,
      "that is an assumption: its heading and values also fit {variable}",
      Remedy.NONE),
  CHOICE_TO_KEEP(Severity.NOTE, "keep it as {column}", Remedy.NONE),
  COLUMN_LACKS_UNIT(
      Severity.WARNING, "'{heading}' has no unit, and may be {column}, {reason}", Remedy.NONE),
  COLUMN_IS_PROBABLY(Severity.WARNING, "'{heading}' is probably {column}, {reason}", Remedy.NONE),
  COLUMN_MAY_BE(Severity.WARNING, "'{heading}' may be {column}, {reason}", Remedy.NONE),
  COLUMN_READ_AS(Severity.NOTE, "{headings} is {meaning}", Remedy.NONE),
  MEASUREMENT_UNKNOWN(
      Severity.WARNING,
      "no heading names a known measurement",
      Remedy.of(
          "give '{heading}' a variable, such as air_temperature[Cel], or keep it",
          "choose what it measures; rarer variables are under Columns")),
  VARIABLES_UNKNOWN(
      Severity.WARNING,
      "no heading names a known variable, so all columns were stored under their own names",
      Remedy.of("use --mapping to name their variables", "name their variables under Columns")),
  NUMBERS_UNKNOWN(
      Severity.WARNING,
      "the table has no known temperature, and these numbers keep their own names: {headings}",
      Remedy.of(
          "if one is a known variable, give it --column HEADING=MEANING, or correct it with 'mesohub sensors set'",
          "if one is a known variable, choose it under Columns")),
  HEADINGS_NAME_STATIONS(
      Severity.WARNING,
      "the headings probably name stations, such as '{heading}'",
      Remedy.of("if they do not, pass --station ID", "if they do not, enter the “Station”")),
  REPORT_DATES_ASSUMED(
      Severity.WARNING,
      "{assumption}",
      Remedy.of(
          "if that is wrong, undo this put with 'mesohub revert --put ID', and put the file with a --date within its period, or with the period in its name, as in KSLC_20230701_20230831.txt",
          "if that is wrong, enter a “Date” within its period")),
  ZONE_CONTRADICTED(
      Severity.ERROR,
      "the zone {given} was given, but the file states {stated}",
      Remedy.of("put it without --zone", "clear the “Time zone”")),
  ZONES_DIFFER(
      Severity.ERROR,
      "the zone {given} was given, but the mapping's zone is {mapped}",
      Remedy.of("remove one of them", "remove one of them")),
  STATIONS_ARE_NAMED(
      Severity.ERROR,
      "a station was given, but the rows name several stations",
      Remedy.of("put it without --station", "clear the “Station”")),
  ATTRIBUTES_NEED_CURATE(
      Severity.WARNING,
      "the attributes {names} were left out: they make groups, so they need the right curate",
      Remedy.of("put the list with a token that has it", "ask an administrator for it")),
  LIST_IS_TRANSPOSED(
      Severity.ERROR,
      "this table has a line for each property of a station",
      Remedy.of(
          "a station list needs a column for each", "a station list needs a column for each")),
  TABLE_IS_ALIGNED(
      Severity.ERROR,
      "the input is a table that was aligned for reading",
      Remedy.of("get it with --format csv or json", "download it as CSV")),
  TABLE_LACKS_HEADING(
      Severity.ERROR,
      "the table has no heading, as ERDDAP's .csv0 and .tsv0 have none",
      Remedy.of(
          "nothing was stored: request .csvp instead, or name the columns in a --mapping with 'header : none'",
          "request .csvp instead, or name the columns in a “Mapping” with 'header : none'")),
  FORMAT_UNKNOWN(
      Severity.ERROR,
      "{finding}",
      Remedy.of(
          "supported formats are CSV and other tables with a heading or a --mapping, station lists, JSON rows, NCCSV, TOA5, METAR, SYNOP, BUFR, MADIS netCDF, Synoptic JSON and CSV, IEM, Oklahoma MDF and MTS, MesoWest .out and .dat, and the others in docs/reference/profiles.md, plain or compressed",
          "upload a table with a heading or a “Mapping”, a station list, or another format that the manual lists")),
  PROFILE_UNFIT(
      Severity.ERROR,
      "the input is none of the variants of {profile}",
      Remedy.of(
          "nothing was stored: put the file as its producer wrote it, or with a --mapping",
          "upload the file as its producer wrote it, or with a “Mapping”")),
  NETCDF_LACKS_IDS(
      Severity.ERROR,
      "no variable of the netCDF file identifies its {stations} stations",
      Remedy.of(
          "mark one with cf_role = timeseries_id, or name it in a --mapping",
          "mark one with cf_role = timeseries_id, or name it in a “Mapping”")),
  NETCDF_ZONE_IGNORED(
      Severity.WARNING,
      "the netCDF attribute TimeZone is {zone}, but the times were read by their units, as UTC unless those have an offset",
      Remedy.of(
          "if they are local, undo this put with 'mesohub revert --put ID', add the offset to the units and put the file again",
          "if they are local, add the offset to the units")),
  NETCDF_NUMBERS_STATIONS(
      Severity.WARNING,
      "the netCDF variable {name} only numbers the stations, so their ids are {first} to {last}, which other files may use for other stations",
      Remedy.of(
          "mark a variable of ids with cf_role = timeseries_id, name it in a --mapping, or give the file its own --network",
          "mark a variable of ids with cf_role = timeseries_id, name it in a “Mapping”, or give the file its own “Network”")),
  NETCDF_UNITS_UNFIT(
      Severity.WARNING,
      "has the units {units}, which are none of {variable}, so it is stored under its own name",
      Remedy.of("correct them, or use a --mapping", "correct them, or use a “Mapping”")),
  NETCDF_FURTHER_SENSOR(
      Severity.WARNING,
      "is described like {other}, so it is stored as a further sensor",
      Remedy.of(
          "if it is something else, use a --mapping", "if it is something else, use a “Mapping”")),
  NETCDF_VARIABLE(Severity.WARNING, "the variable {name} {finding}", Remedy.NONE),
  SHEETS_ARE_STATIONS(
      Severity.WARNING,
      "no column names the station, so each sheet's name is its station: {sheets}",
      Remedy.of(
          "for another id, give --sheet NAME --station ID",
          "for another id, choose a “Sheet” and enter the “Station”")),
  SHEET_SKIPPED(
      Severity.WARNING,
      "skipped {reason}",
      Remedy.of(
          "if it holds observations, put the file again with --sheet {sheet}, which says how to store them",
          "if it holds observations, upload the file again and choose {sheet} as the “Sheet”")),
  UNKNOWN_SHEET(
      Severity.ERROR,
      "the workbook has no sheet '{sheet}'",
      Remedy.of("give --sheet one of {sheets}", "choose one of {sheets} as the “Sheet”")),
  VALUES_MARKED_ADJUSTED(
      Severity.ERROR,
      "{mark} says that values of {variables} are adjusted; they would replace the originals, and be adjusted again",
      Remedy.of(
          "nothing was stored: get the rows with --raw (&.raw=true; raw=1 in /v2), or remove the mark to store them where no adjustment applies",
          "upload values that were downloaded without adjustments")),
  ENCODING_USED(Severity.NOTE, "read the text as {encoding}", Remedy.NONE),
  ENCODING_GUESSED(
      Severity.NOTE,
      "read the text as {encoding}",
      Remedy.of(
          "if letters are wrong, pass --encoding", "if letters are wrong, set the “Encoding”")),
  ENCODING_REMEMBERED(
      Severity.NOTE, "{encoding} was stated for an earlier file with these headings", Remedy.NONE),
  TIMES_READ_AS_UTC(
      Severity.WARNING,
      "times without an offset were read as UTC",
      Remedy.of("pass --zone if they are local", "set the “Time zone” if they are local")),
  PERIODS_READ_AS_UTC(
      Severity.WARNING,
      "the dates of the periods were read as UTC",
      Remedy.of("pass --zone if they are local", "set the “Time zone” if they are local")),
  INTERVAL_UNKNOWN(
      Severity.WARNING,
      "neither the name of table '{table}' nor its one record shows its interval, so its averages and totals {consequence}",
      Remedy.of("pass --table-interval", "enter the “Interval”")),
  LCD_VERSION_UNKNOWN(
      Severity.ERROR,
      "the station ids and pressures of this LCD table do not show whether it is version 1 (°F, inches) or version 2 (°C, mm)",
      Remedy.of(
          "nothing was stored: put the original file, or state the units with --mapping",
          "upload the original file, or state the units in a “Mapping”")),
  KEYS_ARE_FIXED(
      Severity.ERROR,
      "this format has its time in '{heading}' and its station in its header",
      Remedy.of(
          "nothing was stored: correct only its variables, or pass --station",
          "correct only its variables, or enter the “Station”")),
  INTERVALS_DIFFER(
      Severity.ERROR,
      "the table's interval is {seconds} s, but the mapping's is {mapped} s",
      Remedy.of(
          "nothing was stored: save a mapping for this table, or pass --table-interval",
          "save a mapping for this table, or enter the “Interval”")),
  LOGGER_HAS_DEFAULT_NAME(
      Severity.WARNING,
      "the logger has the default name {name}, so its station is {station}",
      Remedy.of("pass --station to name it", "enter a “Station” to name it")),
  STATION_IS_LOGGER(
      Severity.WARNING,
      "the station is {station}, the logger's name, although column '{heading}' says {value}",
      Remedy.of("pass --station to choose", "enter a “Station” to choose")),
  NDBC_NOT_STANDARD(
      Severity.ERROR,
      "this NDBC file is not of standard meteorological data",
      Remedy.of(
          "nothing was stored: describe its columns with --mapping",
          "describe its columns in a “Mapping”")),
  STATION_NOT_IN_FILE_NAME(
      Severity.WARNING,
      "ISD-Lite names its station only in a file name such as 720000-99999-2023; the rows are stored as station '{station}'",
      Remedy.of("pass --station for another", "enter a “Station” for another")),
  COLUMNS_NOT_FOUND(
      Severity.ERROR,
      "the table has none of the columns that {mapping} stores",
      Remedy.of(
          "nothing was stored: put it with a --mapping that names its columns",
          "name its columns in a “Mapping”")),
  DAYLIGHT_SAVING_ASSUMED(
      Severity.WARNING,
      "the heading of the time says standard time, which may only name the zone, so the times were read with the daylight saving time of {zone}",
      Remedy.of(
          "only if the clock ignored that, undo this put with 'mesohub revert --put ID', and put the file with a fixed offset",
          "only if the clock ignored that, enter a fixed offset as the “Time zone”")),
  DATES_REPEAT(
      Severity.ERROR,
      "{repeats} of the first {rows} rows repeat a date, and would replace each other",
      Remedy.of(
          "nothing was stored: put one file for each station, or a --mapping with 'station = COLUMN'",
          "upload one file for each station, or choose the column of the station under Columns")),
  FLAG_CODES_UNKNOWN(
      Severity.WARNING,
      "the flags {codes} of '{heading}' {consequence}",
      Remedy.of(
          "to declare the codes that fail, put the file with a --mapping that has the line 'failed : CODE, CODE'",
          "to declare the codes that fail, add the line 'failed : CODE, CODE' to the “Mapping”")),
  ROWS_TAKEN_AS_DAYS(
      Severity.WARNING,
      "all times are midnight, so each row was taken to summarize the date that it shows",
      Remedy.of(
          "if the rows are readings, or close the day before, state that with --mapping",
          "if the rows are readings, or close the day before, state that in a “Mapping”")),
  VALUES_TAKEN_AS_READINGS(
      Severity.WARNING,
      "{reason}; values without an interval were stored as readings, and replace those of the same time",
      Remedy.of("state their interval with --mapping", "state their interval under Columns")),
  OTHER_TIME_COLUMN_READ(
      Severity.WARNING,
      "the times were read from '{read}', which shows that '{other}' is not in UTC",
      Remedy.of(
          "to read the latter, name it with --mapping",
          "to read the latter, choose it as the time under Columns")),
  OTHER_OFFSET_SHOWN(
      Severity.WARNING,
      "the times were read in {zone}, as given, but '{heading}' shows another offset",
      Remedy.of(
          "to use that column, leave out --zone", "to use that column, clear the “Time zone”")),
  INDOOR_MODULE(
      Severity.WARNING,
      "'CO2' and 'Noise' suggest an indoor module, but {humidity} and {temperature} are for outdoor air",
      Remedy.of(
          "if it is one, undo this put with 'mesohub revert --put ID', and put the file with a --mapping that gives those columns other names",
          "if it is one, give those columns other meanings under Columns")),
  COLUMN_WITHOUT_UNIT(
      Severity.WARNING,
      "column '{heading}' has no unit, and was stored as {column} rather than as a known variable",
      Remedy.of(
          "add the unit to its heading, or use --mapping",
          "add the unit to its heading, or choose its meaning under Columns")),
  OWN_NAME_KEPT(
      Severity.WARNING,
      "column '{name}' was stored under its own name, so totals, checks and alerts of the known variable do not read it",
      Remedy.of(
          "if it is that variable, write {column} as its heading or mapping target",
          "if it is {column}, choose that under Columns")),
  SHAPE_UNREADABLE(
      Severity.ERROR,
      "the table has a column for each {kind}, a shape that cannot be read",
      Remedy.of(
          "nothing was stored: {operation} it in a spreadsheet program, so that each {kind} has a row, or name the variables with --mapping if the columns are sensors",
          "{operation} it in a spreadsheet program, so that each {kind} has a row, or name the variables in a “Mapping” if the columns are sensors")),
  FORMER_ID_IS_ATTRIBUTE(
      Severity.WARNING,
      "column '{heading}' is only an attribute",
      Remedy.of(
          "'mesohub station rename' joins the rows of two ids",
          "“Rename” on the station's page joins the rows of two ids")),
  ZONE_NOT_APPLIED(
      Severity.WARNING, "the zone {zone} is not applied: INT96 timestamps are UTC", Remedy.NONE),
  TABLES_DISAGREE(
      Severity.ERROR,
      "{reason}",
      Remedy.of(
          "nothing was stored: put each table alone, or state the column in a --mapping, such as {proposal}",
          "upload each table alone")),
  OPTION_UNUSED(
      Severity.ERROR,
      "the option {option} does not apply to this {format} input, because {reason}",
      Remedy.of("put it without --{option}", "clear it")),
  LIST_DIFFERS_FROM_RECORDS(
      Severity.WARNING,
      "the list differs from the dated records of {stations}{more}, which a line without a date does not change",
      Remedy.of(
          "add a column 'from', or use 'mesohub station move' or 'set'",
          "add a column 'from', or use “Move” or “Edit” on the station's page")),
  FILE_READ_DIFFERENTLY(
      Severity.WARNING,
      "this file, or its beginning, was stored before under other columns, stations or times (commit {commit}), and that reading stays",
      Remedy.of(
          "it may be right, as for two stations with equal files; only if it is wrong, {undoing}",
          "if that was wrong, press Replace or ask a manager to undo it first, or the wrong values stay")),
  HEADINGS_READ_DIFFERENTLY(
      Severity.WARNING,
      "these headings were read with other columns or another zone for this station and period, from '{source}'{more}, and those values may remain",
      Remedy.of(
          "only if that reading is wrong, run 'mesohub revert --put {put}', which undoes all its rows, and repeat this put",
          "if that was wrong, first undo that upload on the History page or ask a manager to, or the wrong values stay")),
  ROWS_CONTRADICT(
      Severity.WARNING,
      "{finding}; the later values are stored, and {kept} are kept as rejected rows",
      Remedy.of(
          "check the stations, times and --zone, or put the parts separately{sheets}",
          "check the stations, times and “Time zone”, or upload the parts separately")),
  TOO_MANY_ROWS_CONTRADICT(
      Severity.ERROR,
      "{finding}, which is more than can be kept as rejected rows",
      Remedy.of(
          "nothing was stored: check the stations, times and --zone, or put the parts separately{sheets}",
          "check the stations, times and “Time zone”, or upload the parts separately")),
  VALUES_LOOK_ADJUSTED(
      Severity.ERROR,
      "{finding}, and would be adjusted twice",
      Remedy.of(
          "nothing was stored: get the rows with --raw (&.raw=true); if these are new readings, put them together with more unchanged rows, or first delete the stored ones",
          "upload values that were downloaded without adjustments; if these are new readings, upload them together with more unchanged rows")),
  VALUES_LOOK_HELD(
      Severity.ERROR,
      "{count} of the values were never sent, but are held values that reads fill in ({example})",
      Remedy.of(
          "nothing was stored: get the rows with --raw (&.raw=true), and correct those",
          "upload rows that were downloaded as they were sent, without held values")),
  VALUES_MAY_BE_ADJUSTED(
      Severity.WARNING,
      "{finding}",
      Remedy.of(
          "if the input is a download, they are now adjusted twice: revert this put, and get the rows with --raw",
          "if the file is a download, they would be adjusted twice: upload values that were downloaded without adjustments")),
  ADJUSTMENT_APPLIES(
      Severity.WARNING,
      "{adjustment} applies in the period of this put",
      Remedy.of(
          "rows of that station that were downloaded without --raw (&.raw=true) would be adjusted twice: if so, revert the put, and get them raw",
          "rows of that station that were downloaded with adjustments would be adjusted twice: if so, upload values that were downloaded without adjustments")),
  COORDINATES_OF_MOVE(
      Severity.WARNING,
      "stored rows of {station} now have the coordinates of its move, and keep them if the move is withdrawn",
      Remedy.of(
          "if the input is a download, revert this put, and get the rows with --raw",
          "if the file is a download, upload values that were downloaded without adjustments")),
  EARLIER_ROWS_UNDER_OWN_NAME(
      Severity.WARNING,
      "earlier rows of the network stay under '{column}', so queries of the variable omit them",
      Remedy.of(
          "move them with 'mesohub sensors set' and --apply",
          "move them with “Sensors” on the station's page")),
  ROWS_EXTENDED(
      Severity.NOTE, "some of the new values were added to rows that already exist", Remedy.NONE),
  COUNTER_BESIDE_AMOUNTS(
      Severity.WARNING,
      "a rain counter was stored in existing rows, and any amounts in them still count in totals",
      Remedy.of(
          "if an earlier put took the counter for amounts, undo it with 'mesohub revert --put ID' (see mesohub commits) and repeat this put",
          "if an earlier upload took the counter for amounts, undo it on the History page and repeat this one")),
  ANSWER_USED(
      Severity.NOTE,
      "used the remembered answers of table {answer}",
      Remedy.of("'mesohub sensors list' shows them", "")),
  STATIONS_NAMED(Severity.NOTE, "named {stations}", Remedy.NONE),
  RECORD_USED(
      Severity.NOTE,
      "read as earlier files of this station were: {readings}",
      Remedy.of("'mesohub sensors list' shows the records", "")),
  RECORD_BORROWED(
      Severity.WARNING,
      "read as other stations of the network are: {readings}",
      Remedy.of(
          "if this station differs, correct it with 'mesohub sensors set'",
          "if this station differs, correct it under Columns")),
  CORRECTIONS_KEPT(
      Severity.WARNING,
      "not stored: {values} that this source had sent before, and that somebody has corrected since",
      Remedy.of(
          "to take a correction back, use 'mesohub revert'",
          "to take a correction back, undo its upload")),
  ROWS_SET_ASIDE(
      Severity.WARNING,
      "set aside: {rows} that would change a final period, as {station} is final {period}",
      Remedy.of(
          "see them with 'mesohub aside'; to store them, run 'mesohub approve --withdraw {approval}' and 'mesohub aside --apply'",
          "to store them, withdraw the approval on the station's page, and choose “Rows set aside” there")),
  FINAL_ROWS_KEPT(
      Severity.WARNING,
      "not removed: {rows} of a final period that the input lacks, wholly or in part",
      Remedy.of(
          "to remove them, withdraw the approval and repeat the put",
          "to remove them, withdraw the approval and upload the file again")),
  FORMER_TIMES_REPEATED(
      Severity.NOTE, "unchanged: {rows} that were moved by {amount} with {shift}", Remedy.NONE),
  FORMER_TIMES_SET_ASIDE(
      Severity.WARNING,
      "set aside: {rows} with new values and the wrong clock that {shift} has corrected by {amount}",
      Remedy.of(
          "see them at their corrected times with 'mesohub aside', and store them with 'mesohub aside --apply'",
          "to store them at their corrected times, choose “Rows set aside” on the station's page")),
  MOVED_ROWS_KEPT(
      Severity.WARNING,
      "set aside: {rows} that would overwrite earlier ones of this source, which {shift} has moved by {amount}",
      Remedy.of(
          "if the clock is still wrong, withdraw the shift, run 'mesohub aside --apply' and shift again; otherwise only apply them",
          "if the clock is still wrong, withdraw the shift, store them under “Rows set aside” and shift again; otherwise only store them")),
  ROWS_IN_SHIFTED_PERIOD(
      Severity.WARNING,
      "taken at the times given: {rows} of a period whose clock {shift} has corrected by {amount}",
      Remedy.of(
          "if they have the same wrong clock, revert this put and withdraw the shift, then put and shift again",
          "if they have the same wrong clock, undo this upload and withdraw the shift, then upload and shift again")),
  DELETIONS_KEPT(
      Severity.WARNING,
      "not stored: {rows} that this source had sent before, and that somebody has deleted since",
      Remedy.of(
          "to take a deletion back, use 'mesohub revert'", "to take a deletion back, undo it")),
  DELETED_ROWS_RETURNED(
      Severity.WARNING,
      "stored again: {rows} that somebody had deleted",
      Remedy.of(
          "if that is unwanted, undo this put with 'mesohub revert --put ID'",
          "if that is unwanted, undo this upload")),
  CORRECTIONS_UNDONE(
      Severity.WARNING,
      "undone: the corrections of {values}, which this source sends for the first time as they were before",
      Remedy.of(
          "if that is unwanted, undo this put with 'mesohub revert --put ID'",
          "if that is unwanted, undo this upload")),
  SENSORS_CHANGED(
      Severity.ERROR,
      "nothing was stored: a sensor of the input was corrected while the input was read",
      Remedy.of("send it again", "upload it again")),
  RECORD_DIFFERS(
      Severity.WARNING,
      "'{heading}' is read as {reading}, but later files follow its record, which says {record}",
      Remedy.of(
          "to change the record, use 'mesohub sensors set' or put with --remember",
          "to change the record, use “Sensors” on the station's page")),
  CORRECTION_STAYS(
      Severity.WARNING,
      "'{heading}' is read as {reading}, but later files follow its correction to {record}",
      Remedy.of(
          "to change that, use 'mesohub sensors set'",
          "to change that, use “Sensors” on the station's page")),
  RECORDS_JOINED(
      Severity.WARNING,
      "this station joins ids whose files were read differently, and the later id's records apply to both",
      Remedy.of(
          "check the reading; for a file of the other id, give --zone, --units and --column",
          "check the time zone and the columns")),
  SETTING_DIFFERS(
      Severity.WARNING,
      "this put has '{line}', but later files without such a setting keep '{record}'",
      Remedy.of(
          "to change that, put with --remember", "to change that, tick “Remember the answers”")),
  RECORD_REPLACED(
      Severity.WARNING,
      "'{heading}' is now read as {reading}, and earlier values remain {record}",
      Remedy.of(
          "to correct those, use 'mesohub sensors set' with --apply",
          "to correct those, use “Sensors” on the station's page")),
  RECORD_UNFIT(Severity.WARNING, "the record of earlier files does not fit: {reason}", Remedy.NONE),
  NOTHING_TO_REMEMBER(
      Severity.WARNING,
      "nothing was remembered: that needs rows from a table that is read by its headings",
      Remedy.of(
          "save a complete mapping as a profile, and use 'mesohub sensors set' for senders", "")),
  LINE_NOT_REMEMBERED(
      Severity.WARNING,
      "'{line}' is not remembered, because it may not hold for another file with these headings",
      Remedy.of("give it with each put", "give it with each upload")),
  ANSWER_REPLACED(
      Severity.WARNING,
      "the remembered answers have changed",
      Remedy.of(
          "table {answer} no longer has '{lines}', for any station; files that were stored with it keep that reading: if it was wrong for them, put them again",
          "if it was wrong for other files, upload those again")),
  REPLACEMENT_PLANNED(
      Severity.NOTE,
      "replacing source {source} would delete {deleted} {deleted_noun} and withdraw cells of {changed} {changed_noun}",
      Remedy.NONE),
  REPLACEMENT_UNCLEAR(
      Severity.ERROR,
      "it is unclear whether this file or another one named {source} stored the values of {stations} from {first} to {last}",
      Remedy.of(
          "nothing was stored or removed: find the wrong put with 'mesohub commits', undo it with 'mesohub revert --put ID', and put the file without --replace; or pass --replace-all to remove all that any file of this name has stored",
          "undo the wrong upload on the History page, and store this one")),
  REPLACEMENT_SPARES_OTHERS(
      Severity.NOTE,
      "other files named {source} keep their values of {stations} from {first} to {last}",
      Remedy.of("--replace-all would remove them too", "")),
  REPLACEMENT_INCOMPLETE(
      Severity.ERROR,
      "the rows were stored, but earlier rows of source {source} may remain ({cause})",
      Remedy.of("put the file again with --replace", "replace them again")),
  REPLACED_ROWS_SCATTERED(
      Severity.ERROR,
      "replacing would have to delete {rows} rows of source {source} that are scattered among other rows, in more than {ranges} time ranges or {stations} stations",
      Remedy.of(
          "delete their stations and period with mesohub delete, then put the files of that period again",
          "undo the wrong uploads on the History page instead")),
  NETWORK_HAS_OTHER_COLUMN(
      Severity.NOTE, "but the network already has it as {column}", Remedy.NONE),
  UNIT_INFERRED(Severity.NOTE, "'{heading}' is in {unit}, because {reason}", Remedy.NONE),
  FORMAT_UNIT_USED(
      Severity.WARNING,
      "the mapping reads '{heading}' as {column}, but in this {format} table it has the unit {unit}, which is used",
      Remedy.NONE),
  MAPPING_UNIT_USED(
      Severity.WARNING,
      "the header of '{heading}' says {stated}, but the mapping says {mapped}, which is used",
      Remedy.NONE),
  UNKNOWN_UNIT_KEPT_APART(
      Severity.WARNING,
      "column '{heading}' has the unknown unit '{unit}', and is stored under its own name instead of {variable}",
      Remedy.NONE),
  WEEWX_UNIT_DIFFERS(
      Severity.WARNING,
      "weewx has '{heading}' in {stated}, but with the mapping it is stored as {mapped}",
      Remedy.everywhere("correct or omit the mapping")),
  UNKNOWN_UNIT_STORED(
      Severity.WARNING,
      "column '{heading}': the unit '{unit}' of {variable} is unknown and cannot be converted to {usual}, so totals, indices and checks ignore it: map it to a known unit, with 'scale' if needed",
      Remedy.NONE),
  VALUES_OF_COLUMN(Severity.WARNING, "column '{heading}': {values} {finding}", Remedy.NONE),
  VALUES_IMPOSSIBLE(
      Severity.WARNING, "impossible for {column}, and stored anyway: check the unit", Remedy.NONE);

  private final Template template;

  PutCode(Severity severity, String pattern, Remedy remedy) {
    this.template = new Template(severity, pattern, remedy);
  }

  @Override
  public Template template() {
    return template;
  }
}
