// Links that lead nowhere: in Markdown, as a code host shows it, and in a built site. Asks no
// network: what is elsewhere is not followed, and a built page may fetch nothing from there.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, extname, join, relative } from "node:path";
import { Failure } from "../lib/stages.mjs";

const ELSEWHERE = /^(?:[a-z][a-z+.-]*:|\/\/)/i;

/** The file at the end of a link, and the place in it. @param {string} from @param {string} link */
function target(from, link) {
  const [path = "", place = ""] = link.split("#");
  const file =
    path === "" ? from : join(dirname(from), decodeURIComponent(path.split("?")[0] ?? ""));
  return { file, place: decodeURIComponent(place) };
}

/** The name that a code host gives to a heading. @param {string} heading */
const nameOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .trim()
    .replaceAll(/\s/g, "-");

/** The names of all headings. @param {string} text */
function places(text) {
  const headings = text.replace(/^(`{3,}|~{3,})[^]*?^\1`*$/gm, "").matchAll(/^#{1,6} +(.+)$/gm);
  return new Set([...headings].map((match) => nameOf(match[1] ?? "")));
}

/** Dead links of Markdown files, as `FILE: LINK`. @param {string[]} files */
export function deadInMarkdown(files) {
  return files.flatMap((from) => {
    const text = readFileSync(from, "utf8");
    const prose = text.replace(/^(`{3,}|~{3,})[^]*?^\1`*$/gm, "").replace(/`[^`\n]*`/g, "");
    const links = [
      ...prose.matchAll(/\]\(([^)\s]+)\)/g),
      ...prose.matchAll(/\b(?:src|href)="([^"]+)"/g),
    ].map((match) => match[1] ?? "");
    return links
      .filter((link) => !ELSEWHERE.test(link))
      .filter((link) => {
        const { file, place } = target(from, link);
        if (!existsSync(file)) return true;
        return (
          place !== "" && extname(file) === ".md" && !places(readFileSync(file, "utf8")).has(place)
        );
      })
      .map((link) => `${from}: ${link}`);
  });
}

/** What a built page fetches by itself. */
const FETCHED =
  /<(?:script|img|source|iframe)\b[^>]*?\bsrc="([^"]+)"|<link\b[^>]*?\bhref="([^"]+)"/g;
const LINKS = /<a\b[^>]*?\bhref="([^"]+)"/g;

/** Dead links of a built site, and what it would fetch from elsewhere. @param {string} folder */
function deadInSite(folder) {
  const pages = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(".html"))
    .map((entry) => join(entry.parentPath, entry.name))
    // What rustdoc makes it has checked itself.
    .filter((file) => !relative(folder, file).startsWith("api"));
  return pages.flatMap((from) => {
    const html = readFileSync(from, "utf8");
    const fetched = [...html.matchAll(FETCHED)].map((match) => match[1] ?? match[2] ?? "");
    const links = [...html.matchAll(LINKS)].map((match) => match[1] ?? "");
    const dead = [...fetched, ...links].filter((link) => {
      if (ELSEWHERE.test(link)) return false;
      const { file, place } = target(from, link.replaceAll("&amp;", "&"));
      if (!existsSync(file)) return true;
      const page = statSync(file).isDirectory() ? join(file, "index.html") : file;
      if (!existsSync(page)) return true;
      // The page of the runs knows its own places.
      const own = !relative(folder, page).startsWith("..") && extname(page) === ".html";
      return place !== "" && own && !readFileSync(page, "utf8").includes(`id="${place}"`);
    });
    const abroad = fetched.filter((link) => ELSEWHERE.test(link) && !link.startsWith("data:"));
    return [...dead, ...abroad].map((link) => `${from}: ${link}`);
  });
}

/** Fails with every dead link of a built site. @param {string} folder */
export function checkLinks(folder) {
  const dead = [...new Set(deadInSite(folder))];
  if (dead.length > 0) throw new Failure(`links that lead nowhere:\n${dead.join("\n")}`);
}
