import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import type { ConfigFileInfo } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './config.module.css';
import { isFolder, topics } from './topicList';

interface TopicsProps {
  files: readonly ConfigFileInfo[];
  /** Restricts the list to the topic of this folder. Empty shows all topics. */
  only: string;
  /** Prompts for the name of a new file in a folder. */
  onNewFile: (folder: string) => void;
}

const displayName = (path: string): string => path.replaceAll(/^.*\/|\.yaml$/g, '').replaceAll('-', ' ');

/** Lists the configuration by topic, for users who do not know the file layout. */
export function Topics({ files, only, onNewFile }: TopicsProps) {
  const t = useText();
  return (
    <div className={classes.topics}>
      {topics
        .filter(({ path }) => path.startsWith(only))
        .map(({ path, label }) => (
          <div key={path} className={classes.topic}>
            <h2>{label(t)}</h2>
            {files
              .filter((file) => file.path.startsWith(path))
              .map((file) => (
                <Link key={file.path} to="/configuration" search={{ file: file.path }}>
                  {isFolder(path) ? displayName(file.path) : label(t)}
                </Link>
              ))}
            {isFolder(path) && (
              <Button
                size="compact-xs"
                variant="default"
                aria-label={`${t.common.add}: ${label(t)}`}
                onClick={() => {
                  onNewFile(path);
                }}
              >
                {t.common.add}
              </Button>
            )}
          </div>
        ))}
    </div>
  );
}
