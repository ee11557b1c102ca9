/** Names the site in the header of the manual. */

import { siteName } from "../common/site.js";

document.getElementById("site-name")?.replaceChildren(siteName);
