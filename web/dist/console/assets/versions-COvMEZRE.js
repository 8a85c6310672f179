var e=[`en`,`de`,`es`,`pl`,`fr`,`ar`],t=/^[ \t]*\[([a-z]{2,3}(?:-[A-Za-z\d]{2,8})*)\][ \t]*\r?$/;function n(e){let n=[{language:``,lines:[]}];for(let r of e.split(`
`)){let e=t.exec(r)?.[1];e?n.push({language:e,lines:[]}):n.at(-1).lines.push(r)}return n.map(({language:e,lines:t})=>({language:e,text:t.join(`
`)}))}function r(e){return e.map(({language:e,text:t})=>e?`[${e}]\n${t}`:t).join(`
`)}function i(e,t){let r=n(e);return((r.find(e=>e.language===t)??r.find(e=>e.text.trim()!==``))?.text??``).replace(/\{\{\s*[\w.]+\s*(?:\|([^{}]*))?\}\}/g,`$1`).trim()}export{n as i,r as n,i as r,e as t};