import { useQuery } from '@tanstack/react-query';
import { Fragment, useState } from 'react';
import type { ConfigDiffLine, ConfigFileDiff } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { pairLines, splitIntoHunks, countDiffLines } from '@/lib/diff';
import { labelOf } from '@/lib/i18n';
import { readStored, writeStored } from '@/lib/storage';
import { useText } from '@/state/language';
import { Loaded } from '@/ui/states';
import { SegmentedControl } from '@/ui/SegmentedControl';
import classes from './config.module.css';
import { useFileTitle } from './fileNames';
import { withoutLogoData } from './mail/logoDiff';
import { brandingFile } from './mail/templates';

type Mode = 'inline' | 'beside';

/**
 * Shows the diff between two configuration versions, or between a version and the draft if `to` is empty. The user can switch between
 * inline and side by side, and the choice is remembered.
 */
export function DiffView({ from, to }: { from: string; to: string }) {
  const t = useText();
  const query = useQuery(queries.configDiff(from, to));
  const [mode, setMode] = useState<Mode>(() => (readStored('diff-mode') === 'beside' ? 'beside' : 'inline'));
  const choose = (next: Mode) => {
    setMode(next);
    writeStored('diff-mode', next);
  };
  return (
    <Loaded query={query}>
      {({ files }) =>
        files === null || files.length === 0 ? (
          <p className="muted">{t.config.noDifference}</p>
        ) : (
          <div>
            <SegmentedControl
              size="xs"
              aria-label={t.config.diffMode}
              value={mode}
              onChange={(next) => {
                choose(next === 'beside' ? 'beside' : 'inline');
              }}
              data={[
                { value: 'inline', label: t.config.inline },
                { value: 'beside', label: t.config.sideBySide },
              ]}
              style={{ marginBottom: 'var(--mantine-spacing-sm)', display: 'inline-flex' }}
            />
            {files.map((file) => (
              <FileDiff key={file.path} file={file} mode={mode} />
            ))}
          </div>
        )
      }
    </Loaded>
  );
}

/** Shows one file's diff with its status and line counts. Long unchanged runs are collapsed. */
function FileDiff({ file, mode }: { file: ConfigFileDiff; mode: Mode }) {
  const t = useText();
  const lines =
    file.path === brandingFile ? withoutLogoData(file.lines, (size) => t.config.pictureData({ size })) : file.lines;
  const { added, removed } = countDiffLines(lines);
  const title = useFileTitle()(file.path);
  const status = labelOf(t.config.status, file.status);
  return (
    <section className={classes.diff} aria-label={title}>
      <h3>
        {title}{' '}
        <span className="muted">
          {status} · {t.config.lines({ added, removed })}
          {title !== file.path && ` · ${file.path}`}
        </span>
      </h3>
      <div className={classes.diffScroll}>
        <table aria-label={file.path} data-mode={mode}>
          <tbody>
            {splitIntoHunks(lines).map((hunk, i) =>
              hunk.folded ? (
                <CollapsedLines key={i} lines={hunk.lines} mode={mode} />
              ) : (
                <DiffLines key={i} lines={hunk.lines} mode={mode} />
              ),
            )}
          </tbody>
        </table>
      </div>
    </section>
  );
}

/** A row that stands for unchanged lines and expands to them when clicked. */
function CollapsedLines({ lines, mode }: { lines: ConfigDiffLine[]; mode: Mode }) {
  const t = useText();
  const [open, setOpen] = useState(false);
  if (open) return <DiffLines lines={lines} mode={mode} />;
  return (
    <tr>
      <td colSpan={4} className={classes.diffFold}>
        <button
          type="button"
          onClick={() => {
            setOpen(true);
          }}
        >
          {t.config.unchanged({ count: lines.length })}
        </button>
      </td>
    </tr>
  );
}

/** Renders diff lines as table rows, inline or side by side. */
function DiffLines({ lines, mode }: { lines: ConfigDiffLine[]; mode: Mode }) {
  if (mode === 'inline') {
    return lines.map((line, i) => (
      <tr key={i} data-op={line.op}>
        <td className={classes.diffNumber}>{line.old}</td>
        <td className={classes.diffNumber}>{line.new}</td>
        <td className={classes.diffOp}>{line.op}</td>
        <td className={classes.diffText}>{line.text}</td>
      </tr>
    ));
  }
  return pairLines(lines).map((pair, i) => (
    <tr key={i}>
      <DiffCells line={pair.left} side="old" />
      <DiffCells line={pair.right} side="new" />
    </tr>
  ));
}

/** The line number and text cells of one side of a side-by-side diff. */
function DiffCells({ line, side }: { line: ConfigDiffLine | null; side: 'old' | 'new' }) {
  return (
    <Fragment>
      <td className={classes.diffNumber} data-op={line?.op}>
        {line?.[side]}
      </td>
      <td className={classes.diffHalf} data-op={line?.op ?? 'none'}>
        {line !== null && line.op !== ' ' && <span className="srOnly">{line.op}</span>}
        {line?.text}
      </td>
    </Fragment>
  );
}
