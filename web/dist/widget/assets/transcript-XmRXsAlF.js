import{n as e}from"./markup-D8n3xYbq.js";import{O as t,S as n,c as r}from"./index-3NzXAHHx.js";function i(i,a){let o=[i];for(let i of a){if(i.kind===`ask`)continue;if(i.kind===`note`){i.at>0&&o.push(`${r(i.at)}\n${i.text}`);continue}let a=i.mine?t(`youSay`):`${i.from?n(i.from):``}:`,s=i.files.map(e=>`[${e.name}]`),c=i.offer?.choices.map(e=>`• ${e.label}`)??[],l=`${a} ${[e(i.text),...s].filter(Boolean).join(` `)}`;o.push([r(i.at),l,...c].join(`
`))}return`${o.join(`

`)}\n`}export{i as transcript};