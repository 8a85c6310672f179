// kit/locale.ts
var e = (e) => e?.toLowerCase().split(/[-_]/)[0];
function t(t, n) {
	return n.map(e).find((e) => Object.keys(t).includes(e)) ?? "en";
}
// loader/words.ts
var n = {
	en: ["Answer", "Not now"],
	de: ["Antworten", "Jetzt nicht"],
	pl: ["Odpowiedz", "Nie teraz"],
	fr: ["Répondre", "Pas maintenant"],
	es: ["Responder", "Ahora no"],
	ar: ["الرد", "ليس الآن"]
}, 
// loader/proactive.ts
r = "\n:host{all:initial!important;--b:#0b6c80;--on:#fff;--z:2147483000;--x:24px;--y:24px;--card:#fff;--ink:#121a1c;--edge:#1020241f}\nsection{position:fixed;bottom:calc(74px + var(--y));right:var(--x);z-index:var(--z);box-sizing:border-box;width:21.43em;max-width:calc(100vw - 48px);max-height:calc(100vh - 98px - var(--y));overflow:auto;padding:14px 16px 12px;border-radius:16px;background:var(--card);color:var(--ink);box-shadow:0 0 0 1px var(--edge),0 16px 40px #10202433;font:.875em/1.45 system-ui,sans-serif}\nsection:empty{display:none}\n.left{right:auto;left:var(--x)}.low{bottom:var(--y)}\nb{font-weight:600}p{margin:2px 0 12px;overflow-wrap:anywhere;white-space:pre-line}\ndiv{display:flex;gap:8px}\nbutton{min-height:44px;padding:0 14px;border:0;border-radius:8px;background:none;color:inherit;font:600 1em/1 system-ui,sans-serif;cursor:pointer}\nbutton:first-child{background:var(--b);color:var(--on)}\nbutton:focus-visible{outline:2px solid var(--ink);outline-offset:2px}\n.dark{--card:#1b2325;--ink:#e6ecee;--edge:#ffffff24}\n@media(prefers-reduced-motion:no-preference){section{animation:in .18s ease-out}@keyframes in{from{opacity:0;transform:translateY(8px)}}}\n@media(forced-colors:active){section,button{border:1px solid}}\n@media print{section{display:none}}\n";
function i(e, { origin: t, pathname: n, search: r }) {
	let i = a(n), o = [
		i,
		i + r,
		t + i,
		t + i + r
	];
	return e.length === 0 || e.some((e) => o.some((t) => ((e) => RegExp(`^${a(e).replace(/[.+?^${}()|[\]\\]/g, "\\$&").replace(/\*/g, ".*")}$`, "i"))(e).test(t)));
}
function a(e) {
	try {
		return decodeURI(e);
	} catch {
		return e;
	}
}
function o(e) {
	let t = document.querySelector(`script[data-key="${e}"]`);
	return {
		...window.parleySettings,
		...t?.dataset
	};
}
var s = Date.now();
function c(e, t) {
	let n = new URLSearchParams({
		...t,
		n: `${++s}`
	});
	return import(
		/* @vite-ignore */
		`${import.meta.url.replace(/[^/]*$/, "")}${e}?${n}`
).then((e) => e.default, () => void 0);
}
var l = /token|secret|passw|pwd|signature|session|jwt|credential|api_?key|^(o?auth|pass|pin|otp|key|code|sig|sid|hash|hmac|nonce|state|ticket)$/i;
function u(e) {
	return e.replace(/([?&;#])([^=&;#]*)=([^&;#]+)/g, (e, t, n, r) => {
		let i = /[a-z\d]{20,}/i.exec(r)?.[0] ?? "";
		return l.test(a(n)) || /\d/.test(i) && /\D/.test(i) ? `${t}${n}=` : e;
	});
}
var d = 200, f = 0;
async function p(e, t) {
	let n = e.text && i(e.pages ?? [], location) ? [e] : [], r = {
		key: e.key,
		page: u(location.href).slice(0, 2e3),
		language: t
	};
	return [...e.rules && ++f <= d && await c("proactive-visit.js", r) || [], ...n];
}
var m = (e, { rule: t, text: n }) => t ? [`parley:${e}:said:${t}`, "1"] : [`parley:${e}:said`, n], h = /* @__PURE__ */ new Set();
function g(e) {
	let i = new URL(import.meta.url).origin;
	if (h.has(e.key) || e.origins?.length && ![...e.origins, i].includes(location.origin)) return;
	let { key: a } = e;
	h.add(a);
	let s = /* @__PURE__ */ new Set(), l = (e) => {
		let [t, n] = m(a, e);
		return !s.has(t) && y(t) !== n;
	}, u, d, f = setInterval(() => {
		let h = /"known":true/.test(y(`parley:${a}`) ?? ""), g = (window.parleyLoaded?.key ?? a) !== a;
		if ((h || g) && (d?.remove(), d = void 0), h || !e.rules && !l(e)) return clearInterval(f);
		if (g) return;
		let b = window.$parley;
		if (!b?.isOpen) return;
		let x = {
			href: location.href,
			language: function(e, r) {
				let [{ locale: i }, a] = [o(e), r.get("state").locale];
				return t(n, [i, ...navigator.languages]) === a ? i || navigator.language : a;
			}(a, b)
		};
		if (u?.href !== x.href || u.language !== x.language) {
			let t = u = {
				...u?.href === x.href ? u : { since: Date.now() },
				...x
			};
			p(e, x.language).then((e) => Object.assign(t, { messages: e }));
		}
		if (!u.messages) return;
		let S = u.messages.find(l), C = d?.message.rule === S?.rule && (!S || d?.message.text === S.text);
		d && !C && (d.remove(), d = void 0), d || !S || u.done || Date.now() - u.since < (S.after_ms ?? 0) || b.isOpen() || function() {
			let e = document.activeElement;
			for (; e?.shadowRoot?.activeElement;) e = e.shadowRoot.activeElement;
			return e?.matches("input,textarea,select,iframe,[contenteditable]") === !0;
		}() || (d = {
			message: S,
			remove: function(e, i, a, s, c) {
				let l = o(e.key), { locale: u } = a.get("state"), [d, f] = n[t(n, [u])], p = document.createElement("div"), m = p.attachShadow({ mode: "open" });
				{
					let e = m, t = r;
					try {
						let n = new CSSStyleSheet();
						n.replaceSync(t), e.adoptedStyleSheets = [n];
					} catch {
						e.appendChild(document.createElement("style")).textContent = t;
					}
				}
				let h = l.color ?? e.brand;
				h && p.style.setProperty("--b", h), h && (
				// kit/contrast.ts
				function(e) {
					let [t, n, r] = [
						1,
						3,
						5
					].map((t) => {
						let n = Number.parseInt(e.slice(t, t + 2), 16) / 255;
						return n <= .04045 ? n / 12.92 : ((n + .055) / 1.055) ** 2.4;
					});
					return .2126 * t + .7152 * n + .0722 * r > .2;
				})(h) && p.style.setProperty("--on", "#121a1c"), l.zIndex && p.style.setProperty("--z", l.zIndex);
				for (let t of ["x", "y"]) e.place?.[t] && p.style.setProperty(`--${t}`, `${e.place[t]}px`);
				let g = m.appendChild(document.createElement("section"));
				g.setAttribute("role", "status"), g.setAttribute("aria-label", i.from), g.dir = u === "ar" ? "rtl" : "ltr";
				let y = l.theme === "dark" || l.theme !== "light" && matchMedia("(prefers-color-scheme:dark)").matches;
				for (let [t, n] of Object.entries({
					dark: y,
					left: l.position ? l.position === "left" : !!e.place?.left,
					low: !!l.launcher
				})) g.classList.toggle(t, n);
				let b = () => {
					m.activeElement && document.getElementById("parley")?.shadowRoot?.querySelector("button")?.focus(), p.remove(), removeEventListener("parley:visibility_changed", x);
				}, x = () => {
					s(), b();
				}, S = (e) => {
					s(), b(), v(e);
				}, C = (e, t, n = "") => {
					let r = e.appendChild(document.createElement(t));
					return r.textContent = n, r;
				};
				return g.onkeydown = ({ key: e }) => {
					e === "Escape" && S("dismissed");
				}, addEventListener("parley:visibility_changed", x), document.documentElement.append(p), requestAnimationFrame(() => {
					C(g, "b", i.from).dir = "auto", C(g, "p", i.text).dir = "auto";
					let e = C(g, "div");
					C(e, "button", d).onclick = () => {
						S("answered"), _(i, a, c);
					}, C(e, "button", f).onclick = () => S("dismissed"), v("shown");
				}), b;
			}(e, S, b, () => {
				let [e, t] = m(a, S);
				(function(e, t) {
					try {
						localStorage.setItem(e, t);
					} catch {}
				})(e, t), s.add(e), u.done = !0, d = void 0;
			}, i)
		}, S.rule && c("proactive-shown.js", {
			key: a,
			rule: S.rule
		}));
	}, 500);
}
function _({ text: e, from: t }, n, r) {
	let i = () => {
		(document.getElementById("parley")?.shadowRoot?.querySelector("iframe"))?.contentWindow?.postMessage({
			parley: "proactive",
			text: e,
			from: t
		}, r);
	};
	n.get("state").ready ? i() : addEventListener("parley:ready", i, { once: !0 }), n.open();
}
function v(e) {
	let t = {
		id: `proactive ${e}`,
		at: Date.now(),
		type: "proactive",
		data: { how: e }
	};
	for (let e of ["proactive", "*"]) dispatchEvent(new CustomEvent(`parley:${e}`, { detail: t }));
}
function y(e) {
	try {
		return localStorage.getItem(e);
	} catch {
		return null;
	}
}
export { g as default, i as here, u as withoutSecrets };
