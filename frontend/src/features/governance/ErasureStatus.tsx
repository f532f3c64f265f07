import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { ErasureResult } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import { useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { NumberedRecordLink } from './RecordLines';

interface ErasureStatusProps {
  mayErase: boolean;
  /** The confirmation text, which says what will be erased. */
  message: string;
  disabled: boolean;
  remove: () => void;
}

/** A button that erases data after confirmation, or a notice if the user lacks the permission. */
export function ErasureStatus({ mayErase, message, disabled, remove }: ErasureStatusProps) {
  const t = useText();
  if (!mayErase) return <span className="muted">{t.governance.mayNotErase}</span>;
  return (
    <ConfirmButton
      danger
      size="sm"
      label={t.governance.erase}
      message={message}
      disabled={disabled}
      onConfirm={remove}
    />
  );
}

/**
 * Reports how many items were erased, and which were left and why. It shows the erasure as pending until this device has no tentative
 * edits at all, including unrelated ones, and then as committed, followed by its children.
 */
export function ErasureReceipt({
  result: { removed, left },
  children,
}: {
  result: ErasureResult;
  children?: ReactNode;
}) {
  const t = useText();
  const { data, isFetchedAfterMount } = useQuery({ ...queries.sync(), refetchOnMount: 'always' });
  const committed = data?.waiting === 0 && isFetchedAfterMount;
  const paging = useShowMore(left, 10);
  return (
    <>
      <p role="status">
        {committed
          ? t.governance.erasureCommitted({ count: removed })
          : t.governance.erasurePending({ count: removed })}
      </p>
      {left.length > 0 && (
        <>
          <p role="alert">{t.governance.erasureLeft({ count: left.length })}</p>
          <ul className={shared.lines}>
            {paging.shown.map(({ record, label, why }, i) => (
              <li key={i}>
                <div className={shared.wide}>
                  <NumberedRecordLink record={record} />
                  <div>
                    <span className="muted">{fieldLabel(t, label)}:</span> {why}
                  </div>
                </div>
              </li>
            ))}
          </ul>
          <ShowMore state={paging} />
        </>
      )}
      {committed && children}
    </>
  );
}
