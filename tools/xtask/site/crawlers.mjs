// The files that lead programs through a site: llms.txt for coding assistants, and sitemap.xml for search engines.

import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { COMMAND_REFERENCE, asMarkdown, plainPath, siteMarkdown, summary } from "./markdown.mjs";
import { SITE_URL, escape } from "./page.mjs";

/** The group of the manual's contents that an assistant needs first. */
const FIRST_GROUP = "Check a design";

/**
 * Writes llms.txt (llmstxt.org) from the manual's contents. It links to the Markdown of `documents`, which is written beside
 * their pages.
 */
export function writeLlmsText(site, groups, documents) {
  const ofManual = documents.filter(({ path }) => !path.startsWith("../") || path === COMMAND_REFERENCE);
  const markdownPath = (path) => asMarkdown(plainPath(path));
  const paths = ofManual.map(({ path }) => path);
  for (const document of ofManual) writeFileSync(join(site, "read", markdownPath(document.path)), siteMarkdown(document, paths));
  const link = (title, path) => `[${title}](${SITE_URL ?? ""}read/${markdownPath(path)})`;
  const section = ({ title, entries }) => {
    const listed = entries.filter((entry) => paths.includes(entry.path));
    return `## ${title[0]}\n\n${listed.map((it) => `- ${link(it.title[0], it.path)}: ${it.about}`).join("\n")}`;
  };
  const isListed = (path) => groups.some(({ entries }) => entries.some((entry) => entry.path === path));
  const articles = ofManual.filter(({ path }) => !isListed(path)).map(({ path, text }) => `- ${link(summary(text).title, path)}`);
  const isFirst = (group) => group.title[0] === FIRST_GROUP;
  const parts = [
    "# Netsplit",
    `> ${summary(documents.find(({ path }) => path === "../README.md").text).description}`,
    `To check a design, write it in Netsplit's ${link("script language", "protocols/script.md")}, and search for a run that breaks it with \`netsplit hunt\`.`,
    ...[...groups.filter(isFirst), ...groups.filter((group) => !isFirst(group))].map(section),
    `## Protocols\n\n${articles.join("\n")}`,
  ];
  writeFileSync(join(site, "llms.txt"), `${parts.join("\n\n")}\n`);
}

/** A sitemap needs whole addresses, so a site without SITE_URL has none. */
export function writeSitemap(site) {
  if (!SITE_URL) return;
  const pages = readdirSync(join(site, "read"), { recursive: true }).map((path) => path.replaceAll("\\", "/"));
  const wanted = pages.filter((path) => path.endsWith(".html") && !/^source\/|^(zh\/)?search\.html$/.test(path));
  const urls = ["", ...wanted.sort().map((path) => `read/${path}`)].map((path) => `<url><loc>${escape(SITE_URL + path)}</loc></url>\n`);
  const start = '<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n';
  writeFileSync(join(site, "sitemap.xml"), `${start}${urls.join("")}</urlset>\n`);
}
