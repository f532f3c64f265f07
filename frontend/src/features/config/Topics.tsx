import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import type { ConfigFileInfo } from '@/bridge/api.gen';
import { type Catalogue, lookUp } from '@/lib/i18n';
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

/** Returns a file's own label, the label of the record type that it is named after, or else its name without the extension. */
function displayName(t: Catalogue, { path, label }: ConfigFileInfo): string {
  if (label !== undefined) return t.term(label);
  const name = path.replaceAll(/^.*\/|\.yaml$/g, '');
  return lookUp<{ singular: string }>(t.kinds, name)?.singular ?? name;
}

/** Links to the configuration files by topic, with buttons to add a file. It shows the topics whose path starts with `only`. */
export function Topics({ files, only, onNewFile }: TopicsProps) {
  const t = useText();
  return (
    <div className={classes.topics}>
      {topics
        .filter(({ path }) => path.startsWith(only))
        .map(({ path, label }) => (
          <div key={path} className={classes.topic}>
            <h2>{label(t)}</h2>
            {isFolder(path) ? (
              files
                .filter((file) => file.path.startsWith(path))
                .map((file) => (
                  <Link key={file.path} to="/configuration" search={{ file: file.path }}>
                    {displayName(t, file)}
                  </Link>
                ))
            ) : (
              <Link to="/configuration" search={{ file: path }}>
                {label(t)}
              </Link>
            )}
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
