// Builds target/site from the manual and from the Javadoc that ./warren site has put into target/apidocs.
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'vitepress';
import { project, readManual, siteFolder } from './manual.js';

const { files, problems } = readManual();
if (problems.length > 0) {
  console.error(`${problems.join('\n')}\nSITE_FAILED: the site was not built. Fix the links above.`);
  process.exit(1);
}

const pages = path.join(siteFolder, 'target/pages');
rmSync(pages, { recursive: true, force: true });
for (const [name, content] of files) {
  mkdirSync(path.dirname(path.join(pages, name)), { recursive: true });
  writeFileSync(path.join(pages, name), content);
}
cpSync(path.join(siteFolder, 'target/apidocs'), path.join(pages, 'public/javadoc'), { recursive: true });
cpSync(path.join(project, 'library/console/src/main/resources/dev/warren/console/page/icon.svg'), path.join(pages, 'public/icon.svg'));

await build(siteFolder);
