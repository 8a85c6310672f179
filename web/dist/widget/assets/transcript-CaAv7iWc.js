import{n as e}from"./markup-D8n3xYbq.js";import{T as t,f as n,y as r}from"./index-CbtnKULe.js";function i(i,a){let o=[i];for(let i of a){if(i.kind===`ask`)continue;if(i.kind===`note`){i.at>0&&o.push(`${n(i.at)}\n${i.text}`);continue}let a=i.mine?t(`youSay`):`${i.from?r(i.from):``}:`,s=i.files.map(e=>`[${e.name}]`),c=i.offer?.choices.map(e=>`• ${e.label}`)??[],l=`${a} ${[e(i.text),...s].filter(Boolean).join(` `)}`;o.push([n(i.at),l,...c].join(`
`))}return`${o.join(`

`)}\n`}export{i as transcript};