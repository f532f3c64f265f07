import { ActionIcon, Button } from '@mantine/core';
import { IconFile, IconPaperclip, IconX } from '@tabler/icons-react';
import { useRef } from 'react';
import { formatFileSize } from '@/lib/fileSize';
import { useLanguage, useText } from '@/state/language';
import { toast } from '@/state/toasts';
import classes from './attachments.module.css';
import { type NamedFile, useDroppedFiles } from './useDroppedFiles';

interface PendingFilesProps {
  files: readonly NamedFile[];
  onChange: (files: NamedFile[]) => void;
}

/** Lists the files of a new record's form, which the user can pick, drop or remove. The caller attaches them once the record exists. */
export function PendingFiles({ files, onChange }: PendingFilesProps) {
  const t = useText();
  const language = useLanguage();
  const picker = useRef<HTMLInputElement>(null);
  const addFiles = (more: NamedFile[]) => {
    onChange([...files, ...more]);
  };
  const isDraggingOver = useDroppedFiles(t.attachments.screenshot, addFiles, () => {
    toast({ tone: 'bad', message: t.attachments.noFolder });
  });
  return (
    <div>
      <div className={classes.head}>
        <Button
          variant="default"
          size="compact-xs"
          leftSection={<IconPaperclip size={14} stroke={1.5} aria-hidden />}
          onClick={() => picker.current?.click()}
        >
          {t.attachments.attach}
        </Button>
        <span className={classes.hint}>{t.attachments.hint}</span>
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          tabIndex={-1}
          aria-label={t.attachments.attach}
          onChange={(e) => {
            addFiles([...(e.currentTarget.files ?? [])].map((file) => ({ file, name: file.name })));
            e.currentTarget.value = '';
          }}
        />
      </div>
      {files.length > 0 && (
        <ul className={classes.list} aria-label={t.attachments.list}>
          {files.map(({ file, name }, i) => (
            <li key={`${name}-${String(i)}`} className={classes.row}>
              <IconFile size={16} stroke={1.5} aria-hidden />
              <span>{name}</span>
              <span className={classes.actions}>
                <span className="muted num">{formatFileSize(file.size, language)}</span>
                <ActionIcon
                  size={22}
                  aria-label={`${t.common.remove}: ${name}`}
                  onClick={() => {
                    onChange(files.filter((_one, at) => at !== i));
                  }}
                >
                  <IconX size={14} stroke={1.5} />
                </ActionIcon>
              </span>
            </li>
          ))}
        </ul>
      )}
      {isDraggingOver && (
        <div className={classes.drop} role="status">
          {t.attachments.drop}
        </div>
      )}
    </div>
  );
}
