// Reads the manual and checks its links. Paths are relative to the project's root unless they are called site paths.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { posix as path } from 'node:path';
import { fileURLToPath } from 'node:url';
import Slugger from 'github-slugger';
import MarkdownIt from 'markdown-it';
import { bundledLanguages } from 'shiki';

export const siteFolder = fileURLToPath(new URL('.', import.meta.url));
export const project = path.join(siteFolder, '../..');

const INDEX = 'docs/README.md';
const parser = new MarkdownIt({ html: true });

const onDisk = (file) => path.join(project, file);
const read = (file) => readFileSync(onDisk(file), 'utf8');
const isFolder = (file) => statSync(onDisk(file)).isDirectory();
const isImage = (file) => /\.(png|jpe?g|gif|svg|webp)$/i.test(file);
const isManualPage = (file) => /^docs\/.*\.md$/.test(file);
const textOf = (inline) =>
  inline.children
    .filter((token) => token.type === 'text' || token.type === 'code_inline')
    .map((token) => token.content)
    .join('');

/** Returns the site path of a file. VitePress skips names that start with a dot, so the dot is replaced. */
export function sitePath(file) {
  return file.startsWith('docs/') ? file.slice('docs/'.length) : `source/${file}`.replaceAll('/.', '/_');
}

/** Returns the site path of the page that shows a file or a folder. */
export function pagePath(file) {
  if (file === INDEX) return 'index.md';
  if (isFolder(file)) return path.join(sitePath(file), 'index.md');
  // The router would take the ending .html for that of the page itself.
  return file.endsWith('.md') ? sitePath(file) : `${sitePath(file).replace(/\.html$/, '_html')}.md`;
}

/** Returns the links and images that point into the project, each with the file and the anchor that it names. */
export function localLinks(tokens, page) {
  return tokens
    .flatMap((token) => token.children ?? [])
    .map((token) => ({ token, url: token.attrGet('href') ?? token.attrGet('src') }))
    .filter(({ url }) => url && !/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(url))
    .map(({ token, url }) => {
      const [name, anchor] = parser.normalizeLinkText(url).split('#');
      const file = name ? path.join(name.startsWith('/') ? '.' : path.dirname(page), name) : page;
      return { token, url, anchor, file: file.replace(/\/$/, '') };
    });
}

/** Returns the sections of docs/README.md: each heading with the first link of each list item below it. */
export function sections() {
  const found = [];
  let part = '';
  parser.parse(read(INDEX), {}).forEach((token, at, tokens) => {
    if (token.type === 'heading_open' && token.tag === 'h2') {
      part = textOf(tokens[at + 1]);
      found.push({ title: part, pages: [] });
    } else if (token.type === 'heading_open' && token.tag === 'h3') {
      found.push({ title: `${part}: ${textOf(tokens[at + 1]).toLowerCase()}`, pages: [] });
    } else if (token.type === 'inline' && tokens[at - 2]?.type === 'list_item_open') {
      const [link] = localLinks([token], INDEX);
      const label = token.children.slice(0, token.children.findIndex((child) => child.type === 'link_close'));
      if (link) found.at(-1)?.pages.push({ title: textOf({ children: label }), file: link.file });
    }
  });
  return found.filter((section) => section.pages.length > 0);
}

/**
 * Returns the content of the site's pages and images by site path, and the problems found.
 * Each other file or folder that a page links to gets a page too, so the site needs no repository URL. Such a page is
 * left out of the search.
 */
export function readManual() {
  const manual = readdirSync(onDisk('docs'), { recursive: true })
    .map((name) => `docs/${name}`)
    .filter(isManualPage);
  const listed = [INDEX, ...sections().flatMap((section) => section.pages.map((page) => page.file))];
  const problems = manual.filter((page) => !listed.includes(page)).map((page) => `${INDEX}: ${page} is not listed`);
  const files = new Map();
  const pages = new Set(manual);
  for (const page of pages) {
    const markdown = markdownOf(page);
    const frontMatter = isManualPage(page) ? { origin: page } : { origin: page, search: false, prev: false, next: false };
    files.set(pagePath(page), `---\n${JSON.stringify(frontMatter)}\n---\n${markdown}`);
    for (const { token, url, file, anchor } of localLinks(parser.parse(markdown, {}), page)) {
      if (file.startsWith('..') || !existsSync(onDisk(file))) {
        problems.push(`${page}: dead link ${url} (no such file in the project)`);
      } else if (anchor && file.endsWith('.md') && !anchorsOf(file).includes(anchor)) {
        problems.push(`${page}: dead link ${url} (no such heading)`);
      } else if (token.type === 'image') {
        files.set(sitePath(file), readFileSync(onDisk(file)));
      } else {
        pages.add(file);
      }
    }
  }
  return { files, problems };
}

function anchorsOf(page) {
  const slugger = new Slugger();
  return parser
    .parse(read(page), {})
    .flatMap((token, at, tokens) => (token.type === 'heading_open' ? [slugger.slug(textOf(tokens[at + 1]))] : []));
}

function markdownOf(file) {
  if (file.endsWith('.md')) return read(file);
  const kind = isFolder(file) ? 'folder' : 'file';
  return `# ${path.basename(file)}\n\nThis is the ${kind} \`${file}\` in Warren's source code.\n\n${contentOf(file)}\n`;
}

function contentOf(file) {
  if (isFolder(file)) return trackedFiles(file).map((name) => `- [\`${name}\`](</${file}/${name}>)`).join('\n');
  if (isImage(file)) return `![${path.basename(file)}](</${file}>)`;
  const text = read(file);
  if (text.includes('\0')) return 'It is a binary file.';
  const extension = path.extname(file).slice(1);
  const fence = '`'.repeat(10);
  return `${fence}${extension in bundledLanguages ? extension : 'text'}\n${text.trimEnd()}\n${fence}`;
}

/** Lists only what Git tracks, so that build output and local secrets are never published. */
function trackedFiles(folder) {
  try {
    return execFileSync('git', ['ls-files', '-z'], { cwd: onDisk(folder), encoding: 'utf8', stdio: 'pipe' })
      .split('\0')
      .filter((name) => name && existsSync(onDisk(`${folder}/${name}`)));
  } catch {
    console.warn(`The page for ${folder} lists no files, because this is not a Git checkout.`);
    return [];
  }
}
