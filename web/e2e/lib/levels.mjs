// Which tests a run consists of. DESIGN.md says what belongs to each level.

/** The titles of each level. A test also runs if a parent matches: the suite of its file, or <root>. */
const TITLES = { everyday: /^everyday: /, ci: /^ci: /, proofs: /^(?!everyday: |ci: |<root>|\S+\.e2e\.mjs)/ };
/** The end of the titles of tests that are repeated with a delay of each frame to the console. */
const DELAYED = /.* \(also delayed\)/;
/** Where the second and the third part of the proofs begin, by the names of files. The parts take about the same time. */
const [SECOND_PART, THIRD_PART] = ['console-w', 's'];

const isBenchmark = (name) => name.includes('bench');

/** Reports whether a file may have tests of a level. Only a file in which every title is marked has no proofs. */
function mayHave(level, source) {
  if (level !== 'proofs') return new RegExp(`['"\`]${level}: `).test(source);
  const calls = [...source.matchAll(/(?<![.\w])(?:test|it|describe|suite)(?:\.\w+)?\(\s*(['"`](?:everyday|ci): )?/g)];
  return calls.length === 0 || calls.some(([, mark]) => !mark);
}

/**
 * Returns the rounds of a run: `{names, titles, delay, alone, frugal}`. sources has the text of each file by its name. words are an
 * optional level, and parts of the names of files. Without a level, all tests of the named files run.
 */
export function rounds(sources, words) {
  const tests = Object.keys(sources).filter((name) => !isBenchmark(name));
  const of = (level, wanted = () => true) => ({
    names: tests.filter((name) => wanted(name) && mayHave(level, sources[name])),
    titles: TITLES[level],
  });
  const levels = {
    // These are tuned for a short run. Proofs use Chromium as people do, and need spare CPU time for clusters and timers.
    everyday: [{ ...of('everyday'), frugal: true }],
    ci: [{ ...of('ci'), frugal: true }],
    'proofs-1': [
      of('proofs', (name) => name < SECOND_PART),
      { names: tests.filter((name) => DELAYED.test(sources[name])), titles: DELAYED, delay: 300 },
    ],
    'proofs-2': [of('proofs', (name) => name >= SECOND_PART && name < THIRD_PART)],
    'proofs-3': [of('proofs', (name) => name >= THIRD_PART)],
  };
  levels.all = Object.values(levels).flat();
  const whole = [{ names: tests }, { names: Object.keys(sources).filter(isBenchmark), alone: true }];

  const [level = 'everyday', ...rest] = words;
  const [chosen, parts] = Object.hasOwn(levels, level) ? [levels[level], rest] : [whole, words];
  const named = (name) => parts.length === 0 || parts.some((part) => name.includes(part));
  return chosen
    .map((round) => ({ ...round, names: round.names.filter(named) }))
    .filter(({ names }) => names.length > 0);
}
