// Renders a section of docs/troubleshooting/problems.md, which the controller serves so that it needs no internet
// access and always matches the controller's version. Supports only the Markdown that this file uses.
import { element } from "./dom.js";
import { command, link } from "./format.js";
import { get, RequestError } from "./model.js";

const BLOCK = /^ *```\w*\n[^]*?^ *```$|^ *\S.*(?:\n(?! *```) *\S.*)*/gm;
const CODE_OR_COMMENT = /(```[^]*?```|`[^`]+`)|<!--[^]*?-->/g;
const LIST_MARKER = /^(?:-|\d+\.) /m;
const INLINE = /(`[^`]+`|\*\*[^*]+\*\*|\[[^\]]+\]\([^)]+\))/;
const COMMAND = /^(kubectl|helm|arping|sysctl|tcpdump|ip) /;

let markdown = "";

/** Returns the DOM nodes of the section whose heading is a problem code. */
export async function troubleshootingSection(code) {
  markdown ||= (await get("problems.md")).replace(CODE_OR_COMMENT, "$1");
  const section = findSection(code);
  if (!section) throw new RequestError(`The troubleshooting guide has no section for "${code}".`);
  return section.match(BLOCK).map(renderBlock);
}

function findSection(code) {
  const heading = `### ${code}\n`;
  return markdown.split(/^(?=##+ )/m).find(section => section.startsWith(heading))?.slice(heading.length).trim();
}

function renderBlock(block) {
  if (block.trimStart().startsWith("```")) {
    const indent = block.indexOf("`");
    return element("p", {}, command(block.split("\n").slice(1, -1).map(line => line.slice(indent)).join("\n")));
  }
  if (block.search(LIST_MARKER) !== 0) return element("p", {}, renderInline(block));
  const items = block.split(LIST_MARKER).slice(1).map(item => element("li", {}, renderInline(item)));
  return block.startsWith("-") ? element("ul", {}, items) : element("ol", { start: parseInt(block, 10) }, items);
}

function renderInline(text) {
  return text.replace(/\s*\n\s*/g, " ").split(INLINE).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith("**")) return element("b", {}, renderInline(part.slice(2, -2)));
    if (part.startsWith("[")) return renderLink(...part.slice(1, -1).split("]("));
    const code = part.slice(1, -1);
    return COMMAND.test(code) ? command(code) : element("code", {}, code);
  });
}

/** Links to another problem. The rest of the manual is not served, so other links show the path of their page. */
function renderLink(text, target) {
  if (target.startsWith("#") && findSection(target.slice(1))) return link("help", target.slice(1), renderInline(text));
  const url = new URL(target, "file:///docs/troubleshooting/problems.md");
  const place = url.protocol === "file:" ? url.pathname.slice(1) + url.hash : target;
  return [renderInline(text), element("small", {}, ` (${place})`)];
}
