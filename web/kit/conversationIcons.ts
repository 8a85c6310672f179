/** The icons that only a conversation needs, in a module of their own so that the chat's first load lacks them. */
export const bot = '<path d="M5 9h14v10H5zM12 9V5.5M10.5 4.5h3M9.5 13.2v1M14.5 13.2v1M3 13v3M21 13v3"/>';
export const checks = '<path d="M2.5 12.5 7 17l8.5-9.5M12 15.5l1.7 1.5 7.8-9.5"/>';
export const clip =
  '<path d="M20 11.5l-7.8 7.8a5 5 0 0 1-7-7L13 4.5a3.3 3.3 0 0 1 4.7 4.7l-7.7 7.7a1.7 1.7 0 0 1-2.4-2.4l7-7"/>';
export const clock = '<path d="M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM12 7.5V12l3 2"/>';
export const down = '<path d="M12 4v11M7 10.5l5 5 5-5M5 20h14"/>';
export const mail = '<path d="M3.5 6h17v12h-17zM4 7l8 6 8-6"/>';
export const meh = '<path d="M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM8.5 15h7M9 9.7v.6M15 9.7v.6"/>';
export const reply = '<path d="M10 7 5 12l5 5M5 12h9a5 5 0 0 1 5 5v1"/>';
export const sad =
  '<path d="M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM8.5 16c.8-1.3 2-2 3.5-2s2.7.7 3.5 2M9 9.7v.6M15 9.7v.6"/>';
export const smile =
  '<path d="M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM8.5 14c.8 1.3 2 2 3.5 2s2.7-.7 3.5-2M9 9.7v.6M15 9.7v.6"/>';
export const up = '<path d="M12 19V5M6 11l6-6 6 6"/>';
export const x = '<path d="M6 6l12 12M18 6 6 18"/>';
