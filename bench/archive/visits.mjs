// What a manager and a visitor ask of the network of "generate --mesonet".
import { DAY_MS } from "./data.mjs";
import { compact, iso } from "./subject.mjs";

const ZONE = "Europe/Madrid";
const date = (/** @type {number} */ daysAgo) => iso(Date.now() - daysAgo * DAY_MS).slice(0, 10);

/**
 * Names and URLs. Those of one station are about the first, which gets an offset and a flag.
 * @param {string[]} stations
 * @returns {[string, string][]}
 */
export function questions([one]) {
  const year = `start=${compact(Date.parse(date(365)))}&end=${compact(Date.parse(date(0)))}`;
  const month = date(45).slice(0, 7);
  return [
    ["monthly means of all", "/stats.csv?var=air_temperature&stat=mean&every=month"],
    ["daily highs and lows of all, 90 days", `/stats.csv?var=daily_temperature&stat=min,max&zone=station&from=${date(90)}`],
    ["monthly rain of all", "/stats.csv?var=precipitation&every=month&zone=station"],
    ["degree days of all", "/stats.csv?var=daily_temperature&stat=hdd,cdd&every=month&zone=station"],
    ["three indices of all", "/indices.csv?index=FD,TXx,Rx1day&every=month"],
    ["monthly normals of one", `/stats.csv?station=${one}&var=air_temperature&stat=mean&every=month&normals=true`],
    ["daily rain of one, a year", `/stats.csv?station=${one}&var=precipitation&zone=station&from=${date(365)}`],
    ["a month's report", `/report.json?station=${one}&month=${month}`],
    ["a year's report", `/report.html?station=${one}&year=${date(180).slice(0, 4)}`],
    ["a month's workbook of all", `/workbook.xlsx?network=demo&from=${date(40)}&to=${date(10)}`],
    ["overview", "/overview.json?wait=0"],
    ["`/v2` rain totals of all, a year", `/v2/stations/precip?network=demo&pmode=totals&${year}`],
    ["`/v2` statistics of all, a year", `/v2/stations/statistics?network=demo&vars=air_temp&type=min,max,avg&${year}`],
    ["`/v2` latest values of all", "/v2/stations/latest?network=demo"],
    ["a week's rows of one", `/erddap/tabledap/network_demo.csv?time,air_temperature,wind_speed&station="${one}"&time>=${date(7)}`],
  ];
}

/**
 * The reads of the map, and then those of a station's page.
 * @param {string} id
 * @param {number} last the time of its last row
 */
export function visit(id, last) {
  const station = `station=demo/${id}`;
  const day = `${station}&from=${iso(last - DAY_MS)}&to=${iso(last + 1000)}&units=metric`;
  const season = `from=${date(0).slice(0, 4)}-01-01&to=${date(-1)}&base-period=${date(730).slice(0, 4)}-${date(365).slice(0, 4)}`;
  return [
    "/pages/session",
    "/pages/field?variable=air_temperature&units=metric&partial=allow",
    "/pages/variables?partial=allow",
    "/overview.json?units=metric&var=air_temperature&wait=0&partial=allow&state=silent,late,suspect,maintenance,unavailable&scope=all",
    `/pages/stations?q=demo/${id}&partial=allow`,
    `/pages/series?${day}&partial=allow`,
    `/pages/series?${day}&derived=heat_index_of_air_temperature,wind_chill_of_air_temperature&partial=allow`,
    `/overview.json?${station}&units=metric&wait=0&scope=all&partial=allow`,
    `/indices.json?${station}&index=RR&every=all&max-missing=31,366&${season}&departure=true&zone=${ZONE}&units=metric&partial=deny`,
    `/stats.json?${day}&zone=${ZONE}&var=precipitation&stat=sum,count&every=all&partial=deny`,
    `/pages/variables?${station}&partial=allow`,
  ];
}
