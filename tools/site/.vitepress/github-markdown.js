// Makes VitePress read the pages as GitHub does, instead of as Vue templates.
import { posix as path } from 'node:path';
import { localLinks, pagePath, sitePath } from '../manual.js';

// Each page is rendered for the server, the browser and the search, and highlighting takes most of that time.
const highlighted = new Map();

export function githubMarkdown(md) {
  const { rules } = md.renderer;
  const { escapeHtml } = md.utils;
  const noInterpolation = (html) => html.replaceAll('{', '&#123;');

  md.disable(['emoji', 'html_block', 'snippet']);

  md.core.ruler.push('site-links', ({ tokens, env }) => {
    const page = env.frontmatter?.origin;
    for (const { token, url, file, anchor } of page ? localLinks(tokens, page) : []) {
      if (token.type === 'image') {
        token.attrSet('src', `./${path.relative(path.dirname(pagePath(page)), sitePath(file))}`);
      } else if (!url.startsWith('#')) {
        token.attrSet('href', `/${pagePath(file)}${anchor ? `#${anchor}` : ''}`);
      }
    }
  });

  for (const type of ['text', 'code_inline', 'code_block']) {
    const render = rules[type];
    rules[type] = (...args) => noInterpolation(render(...args));
  }

  // Comments are removed and <br> is kept. Any other tag, such as <id>, is shown as text.
  rules.html_inline = (tokens, at) => {
    const html = tokens[at].content;
    if (html.startsWith('<!--')) return '';
    return /^<(?!br\s*\/?>)/.test(html) ? noInterpolation(escapeHtml(html)) : html;
  };

  const { highlight } = md.options;
  md.options.highlight = (...args) => {
    const key = JSON.stringify(args);
    if (!highlighted.has(key)) highlighted.set(key, highlight(...args));
    return highlighted.get(key);
  };

  const fence = rules.fence;
  rules.fence = (tokens, at, ...rest) =>
    tokens[at].info.trim() === 'mermaid'
      ? `<Mermaid source="${encodeURIComponent(tokens[at].content)}" />\n`
      : fence(tokens, at, ...rest);
}
