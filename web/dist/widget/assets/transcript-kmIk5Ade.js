import{n}from"./markup-D8n3xYbq.js";import{C as t,c,k as r}from"./index-DB79oakJ.js";function i(i,a){let o=[i];for(let i of a){if(i.kind===`ask`)continue;if(i.kind===`note`){i.at>0&&o.push(`${c(i.at)}
${i.text}`);continue}let a=i.mine?r(`youSay`):`${i.from?t(i.from):``}:`,s=i.files.map(n=>`[${n.name}]`),e=i.offer?.choices.map(n=>`• ${n.label}`)??[],l=`${a} ${[n(i.text),...s].filter(Boolean).join(` `)}`;o.push([c(i.at),l,...e].join(`
`))}return`${o.join(`

`)}
`}export{i as transcript};