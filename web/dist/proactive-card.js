// kit/contrast.ts
function e(e) {
	let [t, n, r] = [
		1,
		3,
		5
	].map((t) => {
		let n = Number.parseInt(e.slice(t, t + 2), 16) / 255;
		return n <= .04045 ? n / 12.92 : ((n + .055) / 1.055) ** 2.4;
	});
	return .2126 * t + .7152 * n + .0722 * r > .2;
}
// kit/locale.ts
function t(e, t) {
	return t.map((e) => e?.toLowerCase().split(/[-_]/)[0]).find((t) => Object.keys(e).includes(t)) ?? "en";
}
// loader/styles.ts
function n(e, t) {
	try {
		let n = new CSSStyleSheet();
		n.replaceSync(t), e.adoptedStyleSheets = [n];
	} catch {
		e.appendChild(document.createElement("style")).textContent = t;
	}
}
// loader/words.ts
var r = {
	en: ["Answer", "Not now"],
	de: ["Antworten", "Jetzt nicht"],
	pl: ["Odpowiedz", "Nie teraz"],
	fr: ["Répondre", "Pas maintenant"],
	es: ["Responder", "Ahora no"],
	ar: ["الرد", "ليس الآن"]
}, i = "\n:host{all:initial!important;--b:#0b6c80;--on:#fff;--z:2147483000;--x:24px;--y:24px;--card:#fff;--ink:#121a1c;--edge:#1020241f}\nsection{position:fixed;bottom:calc(74px + var(--y));right:var(--x);z-index:var(--z);box-sizing:border-box;width:21.43em;max-width:calc(100vw - 48px);max-height:calc(100vh - 98px - var(--y));overflow:auto;padding:14px 16px 12px;border-radius:16px;background:var(--card);color:var(--ink);box-shadow:0 0 0 1px var(--edge),0 16px 40px #10202433;font:.875em/1.45 system-ui,sans-serif}\nsection:empty{display:none}\n.left{right:auto;left:var(--x)}.low{bottom:var(--y)}\nb{font-weight:600}p{margin:2px 0 12px;overflow-wrap:anywhere;white-space:pre-line}\ndiv{display:flex;gap:8px}\nbutton{min-height:44px;padding:0 14px;border:0;border-radius:8px;background:none;color:inherit;font:600 1em/1 system-ui,sans-serif;cursor:pointer}\nbutton:first-child{background:var(--b);color:var(--on)}\nbutton:focus-visible{outline:2px solid var(--ink);outline-offset:2px}\n.dark{--card:#1b2325;--ink:#e6ecee;--edge:#ffffff24}\n@media(prefers-reduced-motion:no-preference){section{animation:in .18s ease-out}@keyframes in{from{opacity:0;transform:translateY(8px)}}}\n@media(forced-colors:active){section,button{border:1px solid}}\n@media print{section{display:none}}\n";
function a(e, { origin: t, pathname: n, search: r }) {
	let i = o(n), a = [
		i,
		i + r,
		t + i,
		t + i + r
	], s = (e) => RegExp(`^${o(e).replace(/[.+?^${}()|[\]\\]/g, "\\$&").replace(/\*/g, ".*")}$`, "i");
	return e.length === 0 || e.some((e) => a.some((t) => s(e).test(t)));
}
function o(e) {
	try {
		return decodeURI(e);
	} catch {
		return e;
	}
}
function s() {
	let e = document.activeElement;
	for (; e?.shadowRoot?.activeElement;) e = e.shadowRoot.activeElement;
	return e?.matches("input,textarea,select,iframe,[contenteditable]") === !0;
}
function c(e) {
	let t = document.querySelector(`script[data-key="${e}"]`);
	return {
		...window.parleySettings,
		...t?.dataset
	};
}
function l(e, n) {
	let [{ locale: i }, a] = [c(e), n.get("state").locale];
	return t(r, [i, ...navigator.languages]) === a ? i || navigator.language : a;
}
var u = Date.now();
function d(e, t) {
	let n = new URLSearchParams({
		...t,
		n: `${++u}`
	});
	return import(
		/* @vite-ignore */
		`${import.meta.url.replace(/[^/]*$/, "")}${e}?${n}`
).then((e) => e.default, () => void 0);
}
var f = /token|secret|passw|pwd|signature|session|jwt|credential|api_?key|^(o?auth|pass|pin|otp|key|code|sig|sid|hash|hmac|nonce|state|ticket)$/i;
function p(e) {
	return e.replace(/([?&;#])([^=&;#]*)=([^&;#]+)/g, (e, t, n, r) => {
		let i = /[a-z\d]{20,}/i.exec(r)?.[0] ?? "";
		return f.test(o(n)) || /\d/.test(i) && /\D/.test(i) ? `${t}${n}=` : e;
	});
}
var m = 200, h = 0;
async function g(e, t) {
	let n = e.text && a(e.pages ?? [], location) ? [e] : [], r = {
		key: e.key,
		page: p(location.href).slice(0, 2e3),
		language: t
	};
	return [...e.rules && ++h <= m && await d("proactive-visit.js", r) || [], ...n];
}
var _ = (e, { rule: t, text: n }) => t ? [`parley:${e}:said:${t}`, "1"] : [`parley:${e}:said`, n], v = /* @__PURE__ */ new Set();
function y(e) {
	let t = new URL(import.meta.url).origin;
	if (v.has(e.key) || e.origins?.length && ![...e.origins, t].includes(location.origin)) return;
	let { key: n } = e;
	v.add(n);
	let r = /* @__PURE__ */ new Set(), i = (e) => {
		let [t, i] = _(n, e);
		return !r.has(t) && C(t) !== i;
	}, a, o, c = setInterval(() => {
		let u = /"known":true/.test(C(`parley:${n}`) ?? ""), f = (window.parleyLoaded?.key ?? n) !== n;
		if ((u || f) && (o?.remove(), o = void 0), u || !e.rules && !i(e)) return clearInterval(c);
		if (f) return;
		let p = window.$parley;
		if (!p?.isOpen) return;
		let m = {
			href: location.href,
			language: l(n, p)
		};
		if (a?.href !== m.href || a.language !== m.language) {
			let t = a = {
				...a?.href === m.href ? a : { since: Date.now() },
				...m
			};
			g(e, m.language).then((e) => Object.assign(t, { messages: e }));
		}
		if (!a.messages) return;
		let h = a.messages.find(i), v = o?.message.rule === h?.rule && (!h || o?.message.text === h.text);
		o && !v && (o.remove(), o = void 0), o || !h || a.done || Date.now() - a.since < (h.after_ms ?? 0) || p.isOpen() || s() || (o = {
			message: h,
			remove: b(e, h, p, () => {
				let [e, t] = _(n, h);
				w(e, t), r.add(e), a.done = !0, o = void 0;
			}, t)
		}, h.rule && d("proactive-shown.js", {
			key: n,
			rule: h.rule
		}));
	}, 500);
}
function b(a, o, s, l, u) {
	let d = c(a.key), { locale: f } = s.get("state"), [p, m] = r[t(r, [f])], h = document.createElement("div"), g = h.attachShadow({ mode: "open" });
	n(g, i);
	let _ = d.color ?? a.brand;
	_ && h.style.setProperty("--b", _), _ && e(_) && h.style.setProperty("--on", "#121a1c"), d.zIndex && h.style.setProperty("--z", d.zIndex);
	for (let e of ["x", "y"]) a.place?.[e] && h.style.setProperty(`--${e}`, `${a.place[e]}px`);
	let v = g.appendChild(document.createElement("section"));
	v.setAttribute("role", "status"), v.setAttribute("aria-label", o.from), v.dir = f === "ar" ? "rtl" : "ltr";
	let y = d.theme === "dark" || d.theme !== "light" && matchMedia("(prefers-color-scheme:dark)").matches;
	for (let [e, t] of Object.entries({
		dark: y,
		left: d.position ? d.position === "left" : !!a.place?.left,
		low: !!d.launcher
	})) v.classList.toggle(e, t);
	let b = () => {
		g.activeElement && document.getElementById("parley")?.shadowRoot?.querySelector("button")?.focus(), h.remove(), removeEventListener("parley:visibility_changed", C);
	}, C = () => {
		l(), b();
	}, w = (e) => {
		l(), b(), S(e);
	}, T = (e, t, n = "") => {
		let r = e.appendChild(document.createElement(t));
		return r.textContent = n, r;
	};
	return v.onkeydown = ({ key: e }) => {
		e === "Escape" && w("dismissed");
	}, addEventListener("parley:visibility_changed", C), document.documentElement.append(h), requestAnimationFrame(() => {
		T(v, "b", o.from).dir = "auto", T(v, "p", o.text).dir = "auto";
		let e = T(v, "div");
		T(e, "button", p).onclick = () => {
			w("answered"), x(o, s, u);
		}, T(e, "button", m).onclick = () => w("dismissed"), S("shown");
	}), b;
}
function x({ text: e, from: t }, n, r) {
	let i = () => {
		(document.getElementById("parley")?.shadowRoot?.querySelector("iframe"))?.contentWindow?.postMessage({
			parley: "proactive",
			text: e,
			from: t
		}, r);
	};
	n.get("state").ready ? i() : addEventListener("parley:ready", i, { once: !0 }), n.open();
}
function S(e) {
	let t = {
		id: `proactive ${e}`,
		at: Date.now(),
		type: "proactive",
		data: { how: e }
	};
	for (let e of ["proactive", "*"]) dispatchEvent(new CustomEvent(`parley:${e}`, { detail: t }));
}
function C(e) {
	try {
		return localStorage.getItem(e);
	} catch {
		return null;
	}
}
function w(e, t) {
	try {
		localStorage.setItem(e, t);
	} catch {}
}
export { y as default, a as here, p as withoutSecrets };
