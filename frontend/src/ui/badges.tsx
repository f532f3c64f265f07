import {
  IconAlertTriangleFilled,
  IconArchive,
  IconArrowDown,
  IconArrowBarToDown,
  IconArrowMerge,
  IconArrowRight,
  IconArrowUp,
  IconBolt,
  IconCircle,
  IconCircleCheck,
  IconCircleHalf2,
  IconCircleX,
  IconEqual,
  IconEye,
  IconPencil,
  IconPlayerPause,
  IconThumbUp,
  IconPoint,
  IconRubberStamp,
  IconUserCircle,
  type Icon,
} from '@tabler/icons-react';
import type { CSSProperties } from 'react';
import { useText } from '@/state/language';
import classes from './badges.module.css';
import type { Tone } from './tokens';

const toneStyle = (tone: Tone): CSSProperties => ({
  ['--tone' as string]: `var(--hf-${tone})`,
  ['--soft' as string]: `var(--hf-${tone}Soft)`,
});

interface ToneBadgeProps {
  tone: Tone;
  icon: Icon;
  label: string;
  /** adds a tinted background; otherwise only the icon is coloured */
  filled?: boolean;
  /** allows the label to wrap */
  wrap?: boolean;
}

/**
 * A badge that conveys its meaning by colour, icon and label together. `filled` adds a tinted background; otherwise
 * only the icon is coloured.
 */
export function ToneBadge({ tone, icon: BadgeIcon, label, filled = false, wrap = false }: ToneBadgeProps) {
  return (
    <span
      className={`${classes.badge ?? ''} ${(filled ? classes.filled : classes.plain) ?? ''} ${wrap ? (classes.wrap ?? '') : ''}`}
      style={toneStyle(tone)}
    >
      <BadgeIcon size={14} stroke={2} aria-hidden />
      <span>{label}</span>
    </span>
  );
}

const phaseStyles: Record<string, [Tone, Icon]> = {
  open: ['busy', IconCircleHalf2],
  paused: ['idle', IconPlayerPause],
  resolved: ['good', IconCircleCheck],
  closed: ['idle', IconCircleX],
  moved: ['idle', IconArrowRight],
  merged: ['idle', IconArrowMerge],
};

/** Styles for the open states in which work has not started. */
const unstartedStyles: Record<string, [Tone, Icon]> = {
  new: ['idle', IconCircle],
  assigned: ['busy', IconUserCircle],
  awaiting_approval: ['busy', IconRubberStamp],
};

/** Styles for the closed states that state the outcome of a check. */
const outcomeStyles: Record<string, [Tone, Icon]> = {
  passed: ['good', IconCircleCheck],
  failed: ['bad', IconCircleX],
};

/** Styles for states that describe whether something is in use, approved or rejected, as opposed to the progress of work. */
const usageStyles: Record<string, [Tone, Icon]> = {
  pipeline: ['idle', IconPencil],
  draft: ['idle', IconPencil],
  review: ['busy', IconEye],
  live: ['good', IconBolt],
  published: ['good', IconBolt],
  retired: ['idle', IconArchive],
  approved: ['busy', IconThumbUp],
  rejected: ['idle', IconCircleX],
};

/**
 * Shows a record's status. New work has an empty circle and work in progress a half-filled one. For a record that was
 * merged or moved to another site, the badge says so instead of showing `label`.
 */
export function StatusBadge({
  status,
  label,
  phase,
  filled,
}: {
  status: string;
  label: string;
  phase: string;
  filled?: boolean;
}) {
  const ownStyle = usageStyles[status] ?? { open: unstartedStyles, closed: outcomeStyles }[phase]?.[status];
  const [tone, icon] = ownStyle ?? phaseStyles[phase] ?? ['idle', IconCircle];
  const t = useText();
  return (
    <ToneBadge
      tone={tone}
      icon={icon}
      label={
        phase === 'moved'
          ? t.siteTransfer.phase
          : phase === 'merged' && label !== 'Converted'
            ? t.ticketMerge.phase
            : t.term(label)
      }
      {...(filled === undefined ? {} : { filled })}
    />
  );
}

/**
 * Priority keys are configurable, so their style is chosen by pattern: "1", "p1" or "critical" is the highest. The icons are arrows,
 * because a chevron at the start of a row looks like a button that expands it.
 */
const priorityStyles: [RegExp, Tone, Icon][] = [
  [/^(p?1|critical|urgent|very_high)/i, 'bad', IconAlertTriangleFilled],
  [/^(p?2|high)/i, 'risk', IconArrowUp],
  [/^(p?3|medium|moderate|normal)/i, 'busy', IconEqual],
  [/^(p?4|low)/i, 'idle', IconArrowDown],
  [/^(p?5|very_low|planning|lowest)/i, 'idle', IconArrowBarToDown],
];

/** Shows a priority with the colour and icon that its key suggests. An unrecognised key is neutral. */
export function PriorityBadge({
  priority,
  label,
  filled,
  bare = false,
}: {
  priority: string;
  label: string;
  filled?: boolean;
  /** shows only the icon, with the label as a tooltip and for screen readers */ bare?: boolean;
}) {
  const found = priorityStyles.find(([pattern]) => pattern.test(priority));
  const [, tone, icon] = found ?? [null, 'idle', IconPoint];
  const t = useText();
  if (bare)
    return (
      <span title={`${t.fields.priority}: ${t.term(label)}`}>
        <ToneBadge tone={tone} icon={icon} label="" />
        <span className="srOnly">{`${t.fields.priority}: ${t.term(label)}`}</span>
      </span>
    );
  return <ToneBadge tone={tone} icon={icon} label={t.term(label)} {...(filled === undefined ? {} : { filled })} />;
}

/** The first letters of a name's first and last word. */
export function initialsOf(name: string): string {
  const words = name
    .trim()
    .split(/\s+/)
    .filter((word) => word !== '');
  const letters = [words[0], words.length > 1 ? words.at(-1) : undefined].map((word) =>
    word === undefined ? '' : ([...word][0] ?? ''),
  );
  return letters.join('').toUpperCase() || '?';
}

/** A decorative avatar with a name's initials; `size` is in pixels. */
export function Initials({ name, size = 20 }: { name: string; size?: number }) {
  return (
    <span
      className={classes.avatar}
      style={{ width: size, height: size, fontSize: Math.round(size * 0.42) }}
      aria-hidden
      data-initials={initialsOf(name)}
    />
  );
}

/** Shows a name after an avatar with its initials. */
export function PersonName({ name }: { name: string }) {
  return (
    <span className={classes.person}>
      <Initials name={name} />
      <span>{name}</span>
    </span>
  );
}
