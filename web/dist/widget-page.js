// loader/words.ts
var e = {
	en: {
		wait: "Nobody is free at the moment",
		message: "Leave a message"
	},
	de: {
		wait: "Im Moment ist niemand frei",
		message: "Nachricht hinterlassen"
	},
	pl: {
		wait: "W tej chwili nikt nie jest wolny",
		message: "Zostaw wiadomość"
	},
	fr: {
		wait: "Personne n’est libre pour le moment",
		message: "Laisser un message"
	},
	es: {
		wait: "En este momento no hay nadie libre",
		message: "Dejar un mensaje"
	},
	ar: {
		wait: "لا أحد متفرغ الآن",
		message: "اترك رسالة"
	}
}, 
// loader/keeper.ts
t = `parley:${new URL(import.meta.url).searchParams.get("key")}:open`, n = 1e3, r = "[data-parley]";
function i(i, c, l = "") {
	let u = i(), d = null, f = new AbortController();
	(function(e) {
		let t = [...e.adoptedStyleSheets ?? []];
		(
		// loader/styles.ts
		function(e, t) {
			try {
				let n = new CSSStyleSheet();
				n.replaceSync(t), e.adoptedStyleSheets = [n];
			} catch {
				e.appendChild(document.createElement("style")).textContent = t;
			}
		})(e, "@media(prefers-reduced-motion:no-preference){.open iframe{transition:opacity .18s}}\n:host([data-state=wait]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M12 4a8 8 0 100 16 8 8 0 000-16zM11.2 7.5h1.7v4.1l2.8 1.9-.9 1.4-3.6-2.4z')}\n:host([data-state=message]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M5.5 6h13A1.5 1.5 0 0120 7.5v9a1.5 1.5 0 01-1.5 1.5h-13A1.5 1.5 0 014 16.5v-9A1.5 1.5 0 015.5 6zM5.5 8v1.7L12 14l6.5-4.3V8L12 12.3z')}\n@media(forced-colors:active){button,iframe{outline:1px solid CanvasText}i{background:ButtonText}}\n@media print{div{display:none}}"), t.length > 0 && (e.adoptedStyleSheets = [...t, ...e.adoptedStyleSheets]);
	})(u.shadowRoot), v();
	let p = new MutationObserver(() => {
		document.documentElement && (u.isConnected || (i(), h(), v()), m());
	});
	function m() {
		p.disconnect(), p.observe(document, { childList: !0 }), p.observe(document.documentElement, { childList: !0 });
	}
	function h() {
		let { signal: e } = f;
		addEventListener("parley:visibility_changed", s, { signal: e }), addEventListener("parley:visibility_changed", x, { signal: e }), addEventListener("parley:availability_changed", _, { signal: e }), document.addEventListener("click", g, { signal: e });
	}
	function g(e) {
		let t = e.target.closest(r);
		!t || e.defaultPrevented || e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), d = t, c(!0), u.shadowRoot.querySelector("iframe")?.focus());
	}
	function _(e) {
		l = e.detail.data.state ?? l, v();
	}
	function v() {
		l && (u.dataset.state = document.documentElement.dataset.parleyState = l, u.shadowRoot.querySelector("button").title = e[a().get("state").locale][l] ?? "");
	}
	let y = "", b = "";
	function x(e) {
		o(e) || (d?.focus({ preventScroll: !0 }), d = null);
	}
	m(), h();
	let S = setInterval(function() {
		let e = a().get("chat"), t = function(e) {
			let [t, n = ""] = e.split("#"), r = /^!?\/[^?&;=]*(?=[?&;]|$)/.exec(n);
			return r ? `${t}#${r[0]}` : t;
		}(location.href).slice(0, 2e3), n = `${e?.conversation} ${t}`;
		if (t === y && n !== b && e && !/resolved|closed/.test(e.status) && !document.hidden && a().get("state").ready) {
			b = n;
			let e = {
				parley: "describe",
				about: { visit: {
					page: t,
					title: [...document.title.trim()].slice(0, 200).join("")
				} }
			};
			u.shadowRoot.querySelector("iframe").contentWindow.postMessage(e, new URL(import.meta.url).origin);
		}
		y = t;
	}, n);
	u.addEventListener("removed", () => {
		p.disconnect(), f.abort(), clearInterval(S), delete document.documentElement.dataset.parleyState;
	});
	try {
		sessionStorage.getItem(t) && c(!0, !0);
	} catch {}
}
var a = () => window.$parley, o = (e) => e.detail.data.visible;
function s(e) {
	try {
		o(e) ? sessionStorage.setItem(t, "1") : sessionStorage.removeItem(t);
	} catch {}
}
export { i as default };
