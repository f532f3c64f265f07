import { ActionIcon, Tooltip } from '@mantine/core';
import { IconCamera, IconCameraOff } from '@tabler/icons-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { codesIn } from './labelReader';
import classes from './stock.module.css';

const lookMs = 200;
/** A label stays in front of the camera for a while: it counts once. */
const sameMs = 3000;

/** Reads labels with the camera; nothing where the window knows no cameras. */
export function Camera({ onCode }: { onCode: (code: string) => void }) {
  const t = useText();
  const [on, setOn] = useState(false);
  if (!('mediaDevices' in navigator)) return null;
  const label = on ? t.stock.stopCamera : t.stock.camera;
  const Picture = on ? IconCameraOff : IconCamera;
  return (
    <>
      <Tooltip label={label}>
        <ActionIcon
          size={44}
          variant="default"
          aria-label={label}
          onClick={() => {
            setOn(!on);
          }}
        >
          <Picture size={20} stroke={1.5} />
        </ActionIcon>
      </Tooltip>
      {on && (
        <Looking
          onCode={onCode}
          onFailed={() => {
            setOn(false);
            toast({ tone: 'bad', sentence: t.stock.cameraFailed });
          }}
        />
      )}
    </>
  );
}

interface LookingProps {
  onCode: (code: string) => void;
  onFailed: () => void;
}

function Looking({ onCode, onFailed }: LookingProps) {
  const t = useText();
  const video = useRef<HTMLVideoElement>(null);
  const last = useRef(new Map<string, number>());
  const read = useEffectEvent((code: string) => {
    const now = Date.now();
    const same = now - (last.current.get(code) ?? 0) < sameMs;
    last.current.set(code, now);
    if (!same) onCode(code);
  });
  const failed = useEffectEvent(onFailed);
  useEffect(() => {
    let stream: MediaStream | undefined;
    let ended = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const canvas = document.createElement('canvas');
    const look = async () => {
      const picture = video.current;
      if (ended || picture === null) return;
      if (picture.readyState >= HTMLMediaElement.HAVE_CURRENT_DATA)
        for (const code of await codesIn(picture, canvas)) read(code);
      timer = setTimeout(() => {
        look().catch(failed);
      }, lookMs);
    };
    const begin = async () => {
      stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 1280 } });
      const picture = video.current;
      if (ended || picture === null) {
        stream.getTracks().forEach((track) => {
          track.stop();
        });
        return;
      }
      picture.srcObject = stream;
      await picture.play();
      await look();
    };
    begin().catch(() => {
      if (!ended) failed();
    });
    return () => {
      ended = true;
      clearTimeout(timer);
      stream?.getTracks().forEach((track) => {
        track.stop();
      });
    };
  }, []);
  return <video ref={video} className={classes.camera} muted playsInline aria-label={t.stock.camera} />;
}
