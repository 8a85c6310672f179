import{n as e}from"./markup-D8n3xYbq.js";import{S as t,d as n}from"./index-Bluaf4UG.js";function r(r,i){let a=[r];for(let r of i){if(r.kind===`ask`)continue;if(r.kind===`note`){r.at>0&&a.push(`${n(r.at)}\n${r.text}`);continue}let i=r.mine?t(`youSay`):`${r.from?.name??``}:`,o=r.files.map(e=>`[${e.name}]`);a.push([`${n(r.at)}`,`${i} ${[e(r.text),...o].filter(Boolean).join(` `)}`].join(`
`))}return`${a.join(`

`)}\n`}export{r as transcript};