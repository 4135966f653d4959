import {h} from "./dom.js";

const CIRCLE = "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0";

const PATHS = {
  overview: "M4 4h6v8H4zM14 4h6v4h-6zM14 12h6v8h-6zM4 16h6v4H4z",
  letter: "M3 6h18v13H3zM3 7l9 7 9-7",
  handler: "M13 3L5 14h6l-1 7 8-11h-6z",
  saga: "M3 4h7v6H3zM14 14h7v6h-7zM6.5 10v7H14",
  clock: CIRCLE + "M12 7v5l3 2",
  check: CIRCLE + "M8 12l3 3 5-6",
  alert: "M12 4L2.5 20h19zM12 10v4M12 17v.01",
  pulse: "M3 12h4l3-8 4 16 3-8h4",
  box: "M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9",
  server: "M4 4h16v7H4zM4 13h16v7H4zM8 7.5v.01M8 16.5v.01",
  user: "M8 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M4 21a8 6 0 0 1 16 0",
  search: "M4 11a7 7 0 1 0 14 0a7 7 0 1 0-14 0M16 16l5 5",
  lock: "M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4",
  back: "M14 6l-6 6 6 6",
  next: "M10 6l6 6-6 6",
};

export const icon = (name) =>
  h("svg", {class: "icon", viewBox: "0 0 24 24", "aria-hidden": "true"}, h("path", {d: PATHS[name]}));
