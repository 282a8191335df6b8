// Formats times in the browser's time zone.

const CLOCK = { hour: "2-digit", minute: "2-digit", second: "2-digit", timeZoneName: "short" };
// This locale writes dates in ISO 8601 order.
const TIME_OF_DAY = new Intl.DateTimeFormat("sv-SE", CLOCK);
const DATE_AND_TIME = new Intl.DateTimeFormat("sv-SE", { year: "numeric", month: "2-digit", day: "2-digit", ...CLOCK });

/** The two forms in which messages contain a time: "2027-01-04T17:41:39Z" and "at 17:41:39 UTC". */
const UTC_TIME = /\b\d{4}-\d\d-\d\dT[\d:.]+Z\b|(?<=\bat )(\d\d:\d\d:\d\d) UTC\b/g;

export const localTime = time => DATE_AND_TIME.format(new Date(time));

/** Converts the times in a message. The controller writes them in UTC, because it does not know the reader's zone. */
export const withLocalTimes = text => text.replace(UTC_TIME, (match, timeOfDay) => {
  // A time without a date is recent. The date only selects the offset from UTC.
  const time = Date.parse(timeOfDay ? `${new Date().toISOString().slice(0, 10)}T${timeOfDay}Z` : match);
  return Number.isNaN(time) ? match : (timeOfDay ? TIME_OF_DAY : DATE_AND_TIME).format(time);
});
