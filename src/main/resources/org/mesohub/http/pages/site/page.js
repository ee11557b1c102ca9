/** The Site page: the name, the default units and the zone of these pages. */

import { form } from "../common/form.js";
import { chooseUnits, site, siteUnits, titleOf } from "../common/site.js";
import { UNIT_CHOICES } from "../common/units.js";
import { note } from "../common/widgets.js";
import { h } from "../common/words.js";
import { call } from "../common/write.js";

const SAVED_KEY = "mesohub-site-saved";

/** @param {import("../common/form.js").Values} values */
async function save({ name, units, zone }) {
  await call("SettingsService/SetSite", { name, units, zone });
  chooseUnits(units);
  sessionStorage.setItem(SAVED_KEY, "yes");
  location.reload();
}

/** @param {HTMLElement} page */
export function show(page) {
  document.title = titleOf("Site");
  const isSaved = sessionStorage.getItem(SAVED_KEY) !== null;
  sessionStorage.removeItem(SAVED_KEY);
  page.replaceChildren(
    h("div", { className: "titled" }, h("h1", {}, "Site")),
    note(
      "These apply to the pages, and to the messages of alerts that are made here. Everybody who reaches this server can see them.",
    ),
    form({
      fields: [
        {
          name: "name",
          label: "Name",
          value: site.name,
          hint: "Such as Valley Weather Network.",
          properties: { maxLength: 60 },
        },
        {
          name: "units",
          label: "Default units",
          options: Object.entries(UNIT_CHOICES),
          value: siteUnits,
          hint: "Each reader can choose others.",
        },
        {
          name: "zone",
          label: "Time zone",
          type: "text",
          options: Intl.supportedValuesOf("timeZone").map((id) => [id, id]),
          value: site.zone,
          hint: "Such as America/Denver. It gives days to stations without a zone of their own.",
        },
      ],
      submit: "Save",
      onSubmit: save,
    }),
    h("p", { className: "saved", role: "status" }, isSaved ? "The site's settings are saved." : ""),
  );
}
