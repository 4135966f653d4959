// Applies ESLint's recommended rules to the scripts below a folder. Usage: node lint.mjs FOLDER
import {readFileSync} from "node:fs";
import {resolve} from "node:path";
import js from "@eslint/js";
import {ESLint} from "eslint";
import globals from "globals";

const NODE = ["tools/**/*.{js,mjs,cjs}", "examples/node*/**/*.{js,mjs,cjs}"];
const unlinted = readFileSync(new URL("unlinted.txt", import.meta.url), "utf8").split("\n").filter((it) => /^\w/.test(it));

const eslint = new ESLint({
  cwd: resolve(process.argv[2]),
  overrideConfigFile: true,
  overrideConfig: [
    {ignores: ["**/target/", ".git/", ".warren/", "tools/site/.vitepress/{cache,dist,.temp}/", ...unlinted]},
    js.configs.recommended,
    {files: NODE, languageOptions: {globals: globals.node}},
    {ignores: NODE, languageOptions: {globals: globals.browser}},
  ],
});
const results = await eslint.lintFiles(".");
const problems = results.flatMap(({filePath, messages}) => messages.map((it) => `${filePath}:${it.line} ${it.message} (${it.ruleId})`));
console.log([...problems, `${results.length} files checked`].join("\n"));
process.exitCode = problems.length === 0 ? 0 : 1;
